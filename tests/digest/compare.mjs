/** Compares run digests between Node and a browser. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'vite';
import { collectReport } from '../crossBrowser/browsers.mjs';

/** @typedef {import('./rows.ts').Row} Row */
/** @typedef {{ oneIn: number, rows: Row[] }} Reference */

/** @param {string} path */
const locate = (path) => fileURLToPath(new URL(path, import.meta.url));

/** Builds the digest page and computes every `oneIn`-th digest in Node. @param {number} oneIn @returns {Promise<Reference>} */
export async function prepareDigests(oneIn) {
  const configFile = locate('vite.config.ts');
  await build({ configFile, logLevel: 'warn', build: { ssr: true } });
  const [{ stdout }] = await Promise.all([
    promisify(execFile)(process.execPath, [locate('../output/digest/node/node.js'), String(oneIn)]),
    build({ configFile, logLevel: 'warn' }),
  ]);
  const rows = JSON.parse(stdout);
  console.log(`Node ${process.version}: ${rows.length} digests`);
  return { oneIn, rows };
}

/** @param {string} name @param {Row[]} rows @param {Row[]} expected */
function compareRows(name, rows, expected) {
  const digests = new Map(rows.map((row) => [row.name, row.digest]));
  const mismatches = expected.filter((row) => digests.get(row.name) !== row.digest);
  for (const row of mismatches)
    console.log(`  ${row.name}: Node ${row.digest}, ${name} ${digests.get(row.name)}`);
  console.log(`${name}: ${expected.length - mismatches.length} of ${expected.length} equal`);
  return mismatches.length === 0;
}

/** Prints the comparison for the browser's page and worker, and returns whether all are equal. @param {string} browser @param {Reference} reference */
export async function compareDigests(browser, { oneIn, rows }) {
  /** @type {{ agent: string, error?: string, page?: Row[], worker?: Row[] }} */
  const report = await collectReport(browser, { folder: locate('../output/digest/page') }, `?oneIn=${oneIn}`);
  if (!report.page || !report.worker) throw new Error(report.error ?? 'an empty report');
  const isPageEqual = compareRows(`${browser}, page`, report.page, rows);
  const isWorkerEqual = compareRows(`${browser}, worker`, report.worker, rows);
  console.log(`  ${report.agent}`);
  return isPageEqual && isWorkerEqual;
}
