import { csvFormatRow } from 'd3-dsv';

export type CsvCell = string | number | boolean | null | undefined;

/** Text that a spreadsheet would evaluate. Leading apostrophes count, so that escaping is reversible. */
const FORMULA = /^'*(?:[\t\r]|\s*[=+\-@＝＋－＠])/;

/** Prefixes an apostrophe to text that a spreadsheet would treat as a formula. */
const escapeCell = (text: string): string => (FORMULA.test(text) ? `'${text}` : text);

/** The inverse of `escapeCell`. */
export const unescapeCell = (text: string): string =>
  text.startsWith("'") && FORMULA.test(text) ? text.slice(1) : text;

/** Spreadsheets in many languages also end a cell at a semicolon, unless it is quoted. */
const quoteCell = (text: string): string =>
  text.includes(';') ? `"${text.replaceAll('"', '""')}"` : csvFormatRow([text]);

/** One CSV record. Strings are escaped, so pass numbers as numbers. */
export const formatCsvRow = (cells: readonly CsvCell[]): string =>
  cells.map((cell) => quoteCell(typeof cell === 'string' ? escapeCell(cell) : String(cell ?? ''))).join(',');

/** A CSV file that is safe to open in a spreadsheet. */
export const formatCsv = (rows: readonly (readonly CsvCell[])[]): string =>
  rows.map((row) => `${formatCsvRow(row)}\n`).join('');

/** CSV for a download. The byte order mark makes spreadsheets read labels such as "ε" as UTF-8. */
export function encodeCsv(rows: readonly (readonly CsvCell[])[]): string {
  const text = formatCsv(rows);
  return /\P{ASCII}/u.test(text) ? `\uFEFF${text}` : text;
}
