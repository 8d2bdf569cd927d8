/** Peak memory and time of merging a million rows in scattered order, measured in a process of its own. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { built } from '../../../../src/node/tools/cli.mjs';

const ROWS = 1_000_000;
const BATCH = 10_000;
/** Coprime to ROWS, so that stepping by it visits every run once. */
const STEP = 618_033;

const library = pathToFileURL(join(await built(), 'index.js')).href;
const { study } = await import(library);
const folder = mkdtempSync(join(tmpdir(), 'murmuration-merge-'));
const [input, output] = ['input.csv', 'output.csv'].map((name) => join(folder, name));
try {
  const measure = ['world.sent', 'world.seconds'];
  const { header } = await study({
    scenario: 'gossip',
    vary: { agents: [8] },
    designs: { a: {} },
    measure,
    seeds: 1,
    threads: 0,
    out: input,
  });
  const columns = readFileSync(input, 'utf8').split('\n')[1];
  writeFileSync(
    input,
    `# ${JSON.stringify({ ...header, study: { ...header.study, seeds: ROWS }, runs: ROWS })}\n${columns}\n`,
  );
  for (let first = 0; first < ROWS; first += BATCH) {
    const runs = Array.from({ length: BATCH }, (_, i) => ((first + i) * STEP) % ROWS);
    appendFileSync(
      input,
      runs.map((run) => `${run},${run + 1},a,8,converged,${run % 97},${run / 7}\n`).join(''),
    );
  }
  const script = `import { peakMegabytes } from ${JSON.stringify(import.meta.resolve('../../peakMemory.mjs'))};
    const [, library, input, output] = process.argv;
    (await import(library)).merge([input], output);
    console.log(JSON.stringify([peakMegabytes(), process.uptime()]));`;
  const printed = execFileSync(
    process.execPath,
    ['--input-type=module', '-e', script, library, input, output],
    { encoding: 'utf8' },
  );
  const [megabytes, seconds] = JSON.parse(printed);
  console.log(
    `| Peak memory of merging 1,000,000 unsorted rows | ${megabytes.toFixed(0)} MB in ${seconds.toFixed(1)} s | ≤ 500 MB |`,
  );
} finally {
  rmSync(folder, { recursive: true });
}
