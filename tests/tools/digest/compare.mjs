/** Compares run digests between Node and a browser. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'vite';

/** @typedef {import('./rows.ts').Row} Row */
/** @typedef {{ oneIn: number, expected: Promise<Row[]> }} Reference */
/** @typedef {(line: string) => void} Log */

/** @param {string} path */
const locate = (path) => fileURLToPath(new URL(path, import.meta.url));

/** @param {number} oneIn @returns {Promise<Row[]>} */
async function computeInNode(oneIn) {
  const program = locate('../../output/digest/node/node.js');
  return JSON.parse((await promisify(execFile)(process.execPath, [program, String(oneIn)])).stdout);
}

/** Builds the programs for every `oneIn`-th digest, and starts Node's. @param {number} oneIn @returns {Promise<Reference>} */
export async function prepareDigests(oneIn) {
  const configFile = locate('vite.config.ts');
  await build({ configFile, logLevel: 'warn', build: { ssr: true } });
  const expected = computeInNode(oneIn);
  // The comparison reports a failure.
  expected.catch(() => {});
  await build({ configFile, logLevel: 'warn' });
  return { oneIn, expected };
}

/** @param {string} name @param {Row[]} rows @param {Row[]} expected @param {Log} log */
function compareRows(name, rows, expected, log) {
  const digests = new Map(rows.map((row) => [row.name, row.digest]));
  const mismatches = expected.filter((row) => digests.get(row.name) !== row.digest);
  for (const row of mismatches) log(`  ${row.name}: Node ${row.digest}, ${name} ${digests.get(row.name)}`);
  log(`${name}: ${expected.length - mismatches.length} of ${expected.length} equal`);
  return mismatches.length === 0;
}

/** Prints the comparison for the browser's page and worker, and returns whether all are equal. @param {string} browser @param {import('../crossBrowser/browsers.mjs').Visit} visit @param {Reference} reference @param {Log} log */
export async function compareDigests(browser, visit, { oneIn, expected }, log = console.log) {
  /** @type {Promise<{ agent: string, error?: string, page?: Row[], worker?: Row[] }>} */
  const reported = visit({ folder: locate('../../output/digest/page') }, `?oneIn=${oneIn}`);
  const [report, rows] = await Promise.all([reported, expected]);
  log(`Node ${process.version}: ${rows.length} digests`);
  if (!report.page?.length || !report.worker) throw new Error(report.error ?? 'an empty report');
  const repeated = new Set(report.page.map(({ name }) => name));
  const sample = rows.filter(({ name }) => repeated.has(name));
  const isPageEqual = compareRows(`${browser}, page`, report.page, sample, log);
  const isWorkerEqual = compareRows(`${browser}, worker`, report.worker, rows, log);
  log(`  ${report.agent}`);
  return isPageEqual && isWorkerEqual;
}
