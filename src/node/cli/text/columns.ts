import { formatFixed, formatNumber } from '../../../engine/contract/format.ts';

/** A cell that is empty, or starts with a digit, a point, a minus sign or the dash of a missing value. */
const NUMERIC_CELL = /^[-−–\d.]|^$/;

/** Aligns rows in columns, with numbers on the right. The first row is the header. */
export function formatColumns(rows: readonly (readonly string[])[], alignsNumbers = true): string {
  const widths = rows[0].map((_, i) => Math.max(...rows.map((row) => row[i].length)));
  const isNumber = rows[0].map(
    (_, i) => alignsNumbers && rows.slice(1).every((row) => NUMERIC_CELL.test(row[i])),
  );
  return rows
    .map((row) =>
      row
        .map((cell, i) => (isNumber[i] ? cell.padStart(widths[i]) : cell.padEnd(widths[i])))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** A half-width below this share of the mean is only the rounding of floating-point sums. */
const ROUNDING = 1e-9;

/** "43.2 ± 1.4", rounded to two significant digits of the half-width. */
export function formatInterval({ mean, half }: { mean: number; half: number }): string {
  if (!Number.isFinite(half)) return formatNumber(mean, 4);
  if (half <= ROUNDING * Math.abs(mean)) return formatNumber(mean, 6);
  const decimals = Math.max(0, 1 - Math.floor(Math.log10(half)));
  return `${formatFixed(mean, decimals)} ± ${formatFixed(half, decimals)}`;
}

/** Fits a long or multi-line value into one cell. */
export const abbreviate = (text: string): string =>
  (text.length > 60 ? `${text.slice(0, 59)}…` : text).replaceAll('\n', ' ');
