/** Time and peak memory of validating one graph as CSV and as DOT, each in a process of its own. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { built } from '../../../../src/node/tools/cli.mjs';

const NODES = 50_000;
const EDGES_PER_NODE = 3;
const REPEATS = 3;
const REPORT_USAGE = `import { peakMegabytes } from ${JSON.stringify(import.meta.resolve('../../peakMemory.mjs'))};
process.on('exit', () => {
  const { userCPUTime, systemCPUTime } = process.resourceUsage();
  console.log(JSON.stringify([(userCPUTime + systemCPUTime) / 1e6, peakMegabytes()]));
});`;

const edges = Array.from({ length: NODES * EDGES_PER_NODE }, (_, i) => {
  const source = Math.floor(i / EDGES_PER_NODE);
  return [`n${source}`, `n${(source + 101 ** (i % EDGES_PER_NODE)) % NODES}`];
});
const program = join(await built(), 'murmuration.js');
const folder = mkdtempSync(join(tmpdir(), 'murmuration-graphs-'));

/** The lowest CPU time and peak memory of a few runs. @param {string} name @param {string} text */
function measure(name, text) {
  const path = join(folder, name);
  writeFileSync(path, text);
  const args = [
    '--import',
    `data:text/javascript,${encodeURIComponent(REPORT_USAGE)}`,
    program,
    'validate',
    path,
  ];
  const runs = Array.from({ length: REPEATS }, () =>
    JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }).trim().split('\n').at(-1) ?? ''),
  );
  return {
    seconds: Math.min(...runs.map((run) => run[0])),
    megabytes: Math.min(...runs.map((run) => run[1])),
  };
}

try {
  const csv = measure('graph.csv', `source,target\n${edges.join('\n')}\n`);
  const dot = measure('graph.dot', `graph {\n${edges.map(([a, b]) => `  ${a} -- ${b};\n`).join('')}}\n`);
  /** @param {typeof csv} usage */
  const format = ({ seconds, megabytes }) => `${seconds.toFixed(1)} s, ${megabytes.toFixed(0)} MB`;
  console.log(
    `| CPU time and peak memory of validating 50,000 nodes as DOT | ${format(dot)} (CSV: ${format(csv)}) | ≤ twice CSV |`,
  );
} finally {
  rmSync(folder, { recursive: true });
}
