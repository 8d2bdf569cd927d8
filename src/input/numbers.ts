/** A file's decimal mark. With `unknown`, the ambiguous "1,234" is not accepted. */
export type DecimalMark = '.' | ',' | 'unknown';

const PLAIN = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
/** "1,234" or "1.234", whose mark may separate decimals or thousands. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
/** Digits in groups of three before a decimal point, as in "1,234,567.8". */
const GROUPED_WITH_POINT = /^[+-]?[1-9]\d{0,2}(?:[,'’\s]\d{3}){1,6}(?:\.\d+)?$/;
/** The same before a decimal comma, as in "1.234.567,8". */
const GROUPED_WITH_COMMA = /^[+-]?[1-9]\d{0,2}(?:[.'’\s]\d{3}){1,6}(?:,\d+)?$/;

/** Missing values as R, pandas, SQL and spreadsheets write them. */
export const isMissing = (cell: string): boolean =>
  /^(?:|NA|#?N\/A|n\/a|<NA>|NaN|nan|NULL|null|\\N|\?)$/.test(cell);

/** Parses a number with either decimal mark and optional digit grouping. Returns NaN for anything else. */
export function parseNumber(cell: string, mark: DecimalMark = '.'): number {
  if (mark !== ',' && PLAIN.test(cell)) return Number(cell);
  const text = cell.replace('−', '-');
  if (AMBIGUOUS.test(text)) {
    // Without a known mark, "1.234" is a decimal and "1,234" is NaN.
    if (mark === 'unknown') return Number(text);
    return Number(text.replace(/[.,]/, (found) => (found === mark ? '.' : '')));
  }
  const withPoint = text.replace(',', '.');
  if (PLAIN.test(withPoint)) return Number(withPoint);
  if (GROUPED_WITH_POINT.test(text)) return Number(text.replace(/[,'’\s]/g, ''));
  if (GROUPED_WITH_COMMA.test(text)) return Number(text.replace(/[.'’\s]/g, '').replace(',', '.'));
  return Number.NaN;
}

export const isNumeric = (cell: string): boolean => !Number.isNaN(parseNumber(cell));

/** Infers the decimal mark from the cells that can be read in only one way. */
export function detectDecimalMark(rows: readonly { cells: string[] }[], delimiter: string): DecimalMark {
  const marks = new Set<string>();
  let hasAmbiguousComma = false;
  for (const { cells } of rows)
    for (const cell of cells) {
      const last = Math.max(cell.lastIndexOf('.'), cell.lastIndexOf(','));
      if (last < 0) continue;
      const mark = cell[last];
      if (marks.has(mark)) continue;
      // A mark that occurs several times groups digits.
      const occursOnce = cell.indexOf(mark) === last;
      if (AMBIGUOUS.test(cell)) hasAmbiguousComma ||= mark === ',';
      else if (occursOnce && isNumeric(cell)) marks.add(mark);
    }
  if (marks.size === 1) return marks.has(',') ? ',' : '.';
  // Spreadsheets separate cells with semicolons where the decimal mark is a comma.
  return marks.size === 0 && hasAmbiguousComma && delimiter === ';' ? ',' : 'unknown';
}
