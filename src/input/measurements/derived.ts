/** Finds the columns of a table of measurements that follow from others, and so are not the system's own result. */
import { extent, sum } from 'd3';
import { quote } from '../report.ts';
import { conversionFactor } from '../tables/quantity.ts';
import { isComparisonName, isPerAgentName, isTotalName } from './names.ts';
import type { MeasuredKind } from './table.ts';

export interface NumericColumn {
  name: string;
  unit?: string;
  kind?: MeasuredKind;
  /** One for each row. NaN stands for a missing value. */
  values: readonly number[];
}

/** Fewer rows could agree by chance. */
const MIN_ROWS = 3;
/** A total is within this factor of its shares' sum. It is timed apart from them, and often includes their waits. */
const SUM_FACTOR = 1.4;
/** A mean of quotients is within this factor of the quotient of the means. */
const QUOTIENT_FACTOR = 1.1;
/** Values that span less than this factor do not depend on the size. */
const STEADY_SPAN = 1.25;
/** A comparison may miss by this share, because the compared values were rounded too. */
const COMPARISON_ERROR = 0.02;

const comparisons: readonly ((a: number, b: number) => number)[] = [
  (a, b) => a / b,
  (a, b) => a - b,
  (a, b) => (100 * a) / b,
  (a, b) => (100 * (a - b)) / b,
  (a, b) => (100 * (a - b)) / a,
];

function spanOf(values: readonly number[]): number {
  const [least = 1, most = 1] = extent(values);
  return most / least;
}

type IsClose = (value: number, expected: number) => boolean;

const withinFactor =
  (factor: number): IsClose =>
  (value, expected) =>
    value <= factor * expected && expected <= factor * value;

function withinRounding(values: readonly number[]): IsClose {
  const decimals = Math.max(...values.map((value) => String(value).split('.').at(1)?.length ?? 0));
  const rounding = 0.5 / 10 ** decimals;
  return (value, expected) => Math.abs(value - expected) <= rounding + COMPARISON_ERROR * Math.abs(value);
}

/** Whether the values are as expected in every row that has both. */
function follows(values: readonly number[], expectedAt: (row: number) => number, isClose: IsClose): boolean {
  let matches = 0;
  for (let row = 0; row < values.length; row++) {
    const expected = expectedAt(row);
    if (!Number.isFinite(values[row] + expected)) continue;
    if (!isClose(values[row], expected)) return false;
    // Zeros follow from other zeros by any rule.
    if (values[row] !== 0) matches += 1;
  }
  return matches >= MIN_ROWS;
}

const mayBeRate = ({ kind = 'rate' }: NumericColumn): boolean => kind === 'rate';

function explainShare(
  share: NumericColumn,
  columns: readonly NumericColumn[],
  sizes: readonly number[],
): string | undefined {
  // Over a narrow range of sizes, any two similar columns would pass.
  if (!mayBeRate(share) || spanOf(sizes) <= SUM_FACTOR ** 2) return undefined;
  const sumAt = (row: number): number => share.values[row] * sizes[row];
  const total = columns.find(
    (other) => other !== share && mayBeRate(other) && follows(other.values, sumAt, withinFactor(SUM_FACTOR)),
  );
  return total && `one user’s share of ${quote(total.name)}`;
}

/** A steady amount over a latency is the speed of one request, unless more requests at once make it faster. */
function explainSingleSpeed(
  { kind, values }: NumericColumn,
  latencies: readonly NumericColumn[],
  amounts: readonly NumericColumn[],
  sizes: readonly number[],
): string | undefined {
  const [atSmallest, atLargest] = extent(sizes).map((size = NaN) => values[sizes.indexOf(size)]);
  if (kind !== 'rate' || atLargest > STEADY_SPAN * atSmallest) return undefined;
  for (const latency of latencies) {
    const seconds = latency.unit === 'ms' ? 0.001 : 1;
    const amountAt = (row: number): number => values[row] * latency.values[row] * seconds;
    const amount = amounts.find((other) => follows(other.values, amountAt, withinFactor(QUOTIENT_FACTOR)));
    if (amount)
      return `the speed of one request, since it equals ${quote(amount.name)} over ${quote(latency.name)}`;
  }
  return undefined;
}

/** Each of three such columns follows from the other two, so the comparison is the one that stands last. */
function explainComparison(column: NumericColumn, earlier: readonly NumericColumn[]): string | undefined {
  const { name, kind, unit, values } = column;
  if (kind && unit !== '×' && unit !== '%' && !isComparisonName(name)) return undefined;
  const isClose = withinRounding(values);
  for (const a of earlier)
    for (const b of earlier) {
      if (a === b || a.kind !== b.kind || a.unit !== b.unit) continue;
      if (
        comparisons.some((compare) =>
          follows(values, (row) => compare(a.values[row], b.values[row]), isClose),
        )
      )
        return `a comparison of ${quote(a.name)} with ${quote(b.name)}`;
    }
  return undefined;
}

/** The phases that were timed make up at least this share of a column that is named like their total. */
const MIN_TIMED_SHARE = 0.7;
const MAX_PARTS = 12;

/** Times add up, and so do costs. A column whose name says nothing may be a time too. */
function canAddUp(columns: readonly NumericColumn[]): boolean {
  const kinds = columns.flatMap(({ kind }) => kind ?? []);
  const areTimes = kinds.length > 0 && kinds.every((kind) => kind === 'time' || kind === 'latency');
  return areTimes || columns.every(({ kind }) => kind === 'cost');
}

/** The columns directly before `total` that add up to it, as the phases of a job do. */
function findParts(total: NumericColumn, earlier: readonly NumericColumn[]): readonly NumericColumn[] {
  const isEqual = withinFactor(1 + COMPARISON_ERROR);
  const isMostOf: IsClose = (whole, timed) => timed < whole && timed >= MIN_TIMED_SHARE * whole;
  const isClose: IsClose = (whole, timed) =>
    isEqual(whole, timed) || (isTotalName(total.name) && isMostOf(whole, timed));
  for (let count = Math.min(MAX_PARTS, earlier.length); count >= 2; count--) {
    const parts = earlier.slice(-count);
    const factors = parts.map(({ unit }) => (unit && total.unit ? conversionFactor(unit, total.unit) : 1));
    const sumAt = (row: number): number => sum(parts, ({ values }, i) => values[row] * factors[i]);
    if (canAddUp([...parts, total]) && follows(total.values, sumAt, isClose)) return parts;
  }
  return [];
}

/** A comparison stands at most this many varying columns after those that it compares. */
const COMPARISON_REACH = 8;

/** What each derived column is, such as "one user’s share of “Total”", by its name. */
export function findDerivedColumns(
  all: readonly NumericColumn[],
  sizes: readonly number[],
): Map<string, string> {
  const columns = all.filter(({ values }) => values.some(Boolean));
  const steady = columns.filter(({ values }) => spanOf(values) < STEADY_SPAN);
  const latencies = columns.filter(({ kind }) => kind === 'latency');
  const derived = new Map<string, string>();
  for (const [i, column] of columns.entries()) {
    // A quotient with a steady baseline is a speed-up, which is a result in its own right.
    const comparable = columns.slice(0, i).filter((other) => !steady.includes(other));
    const meaning =
      explainShare(column, columns, sizes) ??
      explainSingleSpeed(column, latencies, steady, sizes) ??
      explainComparison(column, comparable.slice(-COMPARISON_REACH));
    if (meaning) derived.set(column.name, meaning);
    else if (column.kind === 'rate' && isPerAgentName(column.name))
      derived.set(column.name, 'one user’s share, and not the total');
    for (const part of findParts(column, columns.slice(0, i)))
      derived.set(part.name, `a part of ${quote(column.name)}`);
  }
  return derived;
}
