/** `npm run evidence`: runs the comparisons with published results, and prints or stores their verdicts. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { errorText, isObject } from '../../engine/contract/values.ts';
import { readCases, selectCases } from '../../extras/evidence/select.ts';
import { originLabels } from '../../extras/evidence/originLabels.ts';
import { originOf, origins } from '../../extras/evidence/origin.ts';
import { type Row, rowOf, runCase } from '../../extras/evidence/run.ts';
import type { Case, Figure } from '../../extras/evidence/types.ts';
import { refuseForeignFile } from '../package/ownFile.ts';

const HELP = `Compares the engine with published results, measured curves and closed forms.
  --cases FILE     read cases from a JSON file instead of the bundled ones
  --family NAME    run only this family
  --id PATTERN     run only ids that match this regular expression
  --scale X        multiply the number of replicates (default 1)
  --seed N         first seed (default 1)
  --json OUT       write {"results": {"<id>": {value, reps, sd, se}}}
  --rows OUT       write the table for the Evidence page; cases that were not run keep their results in OUT
A case with an unknown scenario key, variant or metric is reported as unsupported and is not run.
Exit code: 1 if a case fails, 2 for invalid input.`;

const options = {
  cases: { type: 'string' },
  family: { type: 'string' },
  id: { type: 'string' },
  scale: { type: 'string', default: '1' },
  seed: { type: 'string', default: '1' },
  json: { type: 'string' },
  rows: { type: 'string' },
  help: { type: 'boolean' },
} as const;

const formatFigure = (figure: Figure | undefined): string => {
  if (figure === undefined) return '–';
  if (typeof figure === 'number') return Number.isInteger(figure) ? String(figure) : figure.toPrecision(6);
  if (typeof figure !== 'object') return String(figure);
  const parts = figure.slice(0, 4).map(formatFigure);
  return `[${parts.join(', ')}${figure.length > 4 ? ', …' : ''}]`;
};

/** Updates a stored table with new rows. Other cases keep their results and get their current text. */
function mergeRows(file: string, cases: readonly Case[], rows: readonly Row[]): Row[] {
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const before = stored ? (JSON.parse(stored) as Row[]) : [];
  const latest = new Map([...before, ...rows].map((row) => [row.id, row]));
  return cases.flatMap((one) => {
    const row = latest.get(one.id);
    if (row && rows.includes(row)) return [row];
    return row ? [rowOf(one, row.ours, row.error)] : [];
  });
}

/** The width of each column, by heading. The rows are printed as their cases finish, so the widths are fixed. */
const COLUMNS = {
  verdict: 11,
  reference: 22,
  case: 30,
  expected: 28,
  'computed ± 95% CI': 30,
  runs: 9,
  source: 0,
};

const alignCells = (cells: readonly string[]): string =>
  cells.map((cell, i) => cell.padEnd(Object.values(COLUMNS)[i])).join(' ');

function formatRow({ verdict, from, id, expected, ours, source, error }: Row): string {
  const interval = ours?.se ? ` ± ${(1.96 * ours.se).toPrecision(2)}` : '';
  const reason = error ? `  (${error.split('\n')[0]})` : '';
  return alignCells([
    verdict,
    originLabels[from],
    id,
    formatFigure(expected),
    ours ? formatFigure(ours.value) + interval : '–',
    ours ? `n=${ours.reps}` : '',
    source.slice(0, 70) + reason,
  ]);
}

function printCaseCounts(cases: readonly Case[]): void {
  const counts = origins.flatMap((origin) => {
    const count = cases.filter((one) => originOf(one) === origin).length;
    return count > 0 ? `${originLabels[origin]}: ${count}` : [];
  });
  console.log(`${counts.join(', ')}\n`);
}

const countVerdicts = (rows: readonly Row[], verdict: Row['verdict']): number =>
  rows.filter((row) => row.verdict === verdict).length;

function printSummary(rows: readonly Row[]): void {
  for (const { id, verdict, ours, note, error } of rows)
    if (verdict === 'fail') console.log(`\n${id} differs. ${error ?? ours?.reading ?? ''} ${note}`.trimEnd());
    else if (verdict === 'unsupported') console.log(`\n${id} is unsupported. ${note}`.trimEnd());
  const matches = origins.flatMap((origin) => {
    const own = rows.filter(({ from }) => from === origin);
    return own.length > 0 ? `${originLabels[origin]} ${countVerdicts(own, 'pass')} of ${own.length}` : [];
  });
  console.log(`\nMatches: ${matches.join(', ')}`);
  const passed = countVerdicts(rows, 'pass');
  const failed = countVerdicts(rows, 'fail');
  const unsupported = countVerdicts(rows, 'unsupported');
  console.log(`${passed} agree, ${failed} fail, ${unsupported} unsupported, of ${rows.length}`);
}

function writeResults(file: string, rows: readonly Row[]): void {
  const entries = rows.flatMap(({ id, ours }) =>
    ours ? [[id, { value: ours.value, reps: ours.reps, sd: ours.sd ?? null, se: ours.se ?? null }]] : [],
  );
  writeFileSync(file, `${JSON.stringify({ results: Object.fromEntries(entries) }, null, 1)}\n`);
}

const haveKeys = (items: readonly unknown[], keys: readonly string[]): boolean =>
  items.every((item) => isObject(item) && keys.every((key) => key in item));

const isResultsFile = (json: unknown): boolean =>
  isObject(json) &&
  Object.keys(json).length === 1 &&
  isObject(json.results) &&
  haveKeys(Object.values(json.results), ['value', 'reps', 'sd', 'se']);

const isRowsFile = (json: unknown): boolean =>
  Array.isArray(json) && haveKeys(json, ['id', 'from', 'verdict']);

/** Returns the exit code. */
function main(): number {
  const { values } = parseArgs({ options });
  if (values.help) {
    console.log(HELP);
    return 0;
  }
  if (!(Number(values.scale) > 0 && Number(values.scale) <= 1000))
    throw new Error(`--scale: ${values.scale}; expected a number above 0 and at most 1000`);
  if (!/^\d+$/.test(values.seed)) throw new Error(`--seed: ${values.seed}; expected a whole number`);
  if (values.json) refuseForeignFile('--json', values.json, isResultsFile);
  if (values.rows) refuseForeignFile('--rows', values.rows, isRowsFile);
  const cases = readCases(values.cases);
  const chosen = selectCases(cases, values.family, values.id);
  printCaseCounts(chosen);
  console.log(alignCells(Object.keys(COLUMNS)));
  const rows: Row[] = [];
  for (const one of chosen) {
    const row = runCase(one, Number(values.scale), Number(values.seed));
    rows.push(row);
    console.log(formatRow(row));
  }
  printSummary(rows);
  if (values.json) writeResults(values.json, rows);
  if (values.rows) writeFileSync(values.rows, `${JSON.stringify(mergeRows(values.rows, cases, rows))}\n`);
  return countVerdicts(rows, 'fail') > 0 ? 1 : 0;
}

try {
  process.exitCode = main();
} catch (error) {
  console.error(`evidence: ${errorText(error)}`);
  process.exitCode = 2;
}
