/** Writes the lines of a study's result table, as CSV or JSON Lines: a header with the study, then one line per run. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Value } from '../../../engine/contract/params.ts';
import { formatCsvRow } from '../../../input/csv.ts';
import type { Row, Study } from '../../../analysis/studies/study.ts';
import type { Header } from './header.ts';

export type TableFormat = 'csv' | 'jsonl';

/** The format that a file name implies. Throws a RangeError for any other extension. */
export function formatOf(path: string): TableFormat {
  if (/\.jsonl$/i.test(path)) return 'jsonl';
  if (/\.csv$/i.test(path)) return 'csv';
  throw new RangeError(`${path}: unknown table format; expected a name that ends in .jsonl or .csv`);
}

/** Throws a RangeError unless a table can be created at this path. */
export function checkOutputPath(path: string): void {
  formatOf(path);
  if (!existsSync(dirname(path))) throw new RangeError(`${path}: the folder ${dirname(path)} does not exist`);
}

export const variedPaths = ({ vary, points = [] }: Study): string[] => [
  ...new Set([...Object.keys(vary), ...points.flatMap((point) => Object.keys(point))]),
];

/** Both formats have these columns. A parameter that a design does not have is left empty. */
export const columnNames = (study: Study): string[] => [
  'run',
  'seed',
  'design',
  ...variedPaths(study),
  'ended',
  ...study.measure,
];

/** A value as a CSV cell. Line breaks are escaped because each run takes exactly one line. */
export const valueText = (value: Value): string =>
  typeof value === 'string' ? value.replaceAll('\n', '\\n').replaceAll('\r', '\\r') : JSON.stringify(value);

const FORMULA_SIGNS = '=+@-';
/** A spreadsheet may start a cell after any of these characters. */
const CELL_BOUNDARIES = '",; ';

/** A spreadsheet splits the JSON header into cells too, so characters that could start a formula become Unicode escapes. */
function escapeFormulas(json: string): string {
  let isInString = false;
  // An escape sequence is matched as a whole, so that an escaped quote does not end the string.
  return json.replace(/\\.|["=+@-]/g, (token, index: number) => {
    if (token === '"') isInString = !isInString;
    const startsFormula =
      isInString && FORMULA_SIGNS.includes(token) && CELL_BOUNDARIES.includes(json[index - 1]);
    return startsFormula ? `\\u00${token.charCodeAt(0).toString(16)}` : token;
  });
}

/** The lines before the first run. */
export function formatHeader(header: Header, format: TableFormat): string[] {
  const json = JSON.stringify(header);
  return format === 'jsonl' ? [json] : [`# ${escapeFormulas(json)}`, formatCsvRow(columnNames(header.study))];
}

function formatJsonRow({ run, seed, design, values, ended, measures }: Row): string {
  const record: Record<string, unknown> = { run, seed, design, ...values, ended };
  // JSON has no NaN or Infinity, so they are written as strings.
  for (const [name, value] of Object.entries(measures))
    record[name] = Number.isFinite(value) ? value : String(value);
  return JSON.stringify(record);
}

/** Returns a function that formats one run as one line. */
export function createRowFormatter(study: Study, format: TableFormat): (row: Row) => string {
  if (format === 'jsonl') return formatJsonRow;
  const paths = variedPaths(study);
  const toCell = (value: Value = ''): string | number =>
    typeof value === 'number' ? value : valueText(value);
  return ({ run, seed, design, values, ended, measures }) =>
    formatCsvRow([
      run,
      seed,
      valueText(design),
      ...paths.map((path) => toCell(values[path])),
      ended,
      ...study.measure.map((name) => measures[name]),
    ]);
}
