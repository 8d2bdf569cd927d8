/** Reads how much of each row's work failed, from a column such as "errors", "Error %" or "Failures/s". */
import { greatest, max } from 'd3';
import { conversionFactor } from '../tables/quantity.ts';
import { listMarkedRows } from './failedRuns.ts';
import {
  countsWork,
  isFailedWorkName,
  isPerTime,
  isRequestCountName,
  isShareName,
  isSucceededName,
  kindOf,
} from './names.ts';
import {
  detailOf,
  type MeasurementTable,
  numbersOf,
  numericColumns,
  type Reading,
  valuesOf,
} from './table.ts';

export interface FailedShare {
  /** The column that it comes from. */
  name: string;
  /** For each row, from 0 to 1. NaN where something failed, but the table does not say of how much. */
  shares: number[];
  /** Nothing in the table shows whether the column holds fractions, as was assumed, or small percentages. */
  mayBePercent?: boolean;
}

/** A rounded share lies within this part of the exact one. */
const ROUNDING = 0.1;

const showsPercent = (table: MeasurementTable, name: string): boolean =>
  detailOf(table, name).unit === '%' ||
  /%|pct|percent/i.test(name) ||
  numbersOf(table, name).some((value) => value > 1);

/** A share may be written from 0 to 1, or in percent. */
function readShares(table: MeasurementTable, name: string): (number | null)[] {
  const whole = showsPercent(table, name) ? 100 : 1;
  return valuesOf(table, name).map((value) => value && value / whole);
}

/** A low estimate of the requests in one second, beside a latency: one from each user, or fewer if they take longer. */
function estimateRates(table: MeasurementTable, { x, y }: Reading): number[] {
  const toSeconds = conversionFactor(detailOf(table, y).unit ?? '', 's') || 0;
  const latencies = valuesOf(table, y);
  return valuesOf(table, x).map(
    (size, row) => Number(size) / Math.max(1, Number(latencies[row]) * toSeconds),
  );
}

function readFailures(table: MeasurementTable, reading: Reading, name: string): number[] {
  const { x, y } = reading;
  if (isShareName(name) || detailOf(table, name).unit === '%')
    return readShares(table, name).map((share) => share ?? 0);
  const counts = valuesOf(table, name).map((count) => count ?? 0);
  const others = [y, ...numericColumns(table)].filter((other) => other !== x && other !== name);
  const rate = others.find((other) => kindOf(table, other) === 'rate');
  const whole = isPerTime(name)
    ? rate
    : others.find((other) => isRequestCountName(other) || countsWork(other, x));
  if (whole === undefined) {
    if (isPerTime(name)) return counts.map((count) => count && NaN);
    // Fewer failures than one second's work are a small share of any test that is worth fitting.
    const negligible = rate === undefined ? estimateRates(table, reading) : valuesOf(table, rate);
    return counts.map((count, row) => (count > (negligible[row] ?? 0) ? NaN : 0));
  }
  const totals = valuesOf(table, whole);
  const isNet = isSucceededName(whole) || counts.some((count, row) => count > (totals[row] ?? Infinity));
  return counts.map((count, row) => count && count / ((totals[row] ?? NaN) + (isNet ? count : 0)));
}

/** Undefined if no column counts failed or successful work. Of several, the one with the largest share counts. */
export function findFailedShare(table: MeasurementTable, reading: Reading): FailedShare | undefined {
  const { x, y, group = [] } = reading;
  const names = numericColumns(table).filter(
    (name) =>
      ![x, y, ...group].includes(name) &&
      !detailOf(table, name).role &&
      listMarkedRows(table, name).length === 0,
  );
  const failures = names.filter((name) => isFailedWorkName(name, detailOf(table, name).unit));
  const successes = names.filter((name) => isSucceededName(name) && isShareName(name));
  const found: FailedShare[] = [
    ...failures.map((name) => ({
      name,
      shares: readFailures(table, reading, name),
      mayBePercent: isShareName(name) && !showsPercent(table, name) && !/frac/i.test(name),
    })),
    ...successes.map((name) => ({ name, shares: readShares(table, name).map((share) => 1 - (share ?? 1)) })),
  ].filter(
    ({ shares }) => shares.some((share) => share !== 0) && !shares.some((share) => share < 0 || share > 1),
  );
  // A count and a share often describe the same failures, so the columns are not added up.
  const worst = ({ shares }: FailedShare): number => max(shares, (share) => share || undefined) ?? 0;
  // Another column that gives the same share, read either way, takes the place of a doubtful one.
  const isSettled = (one: FailedShare): boolean =>
    found.some(
      (other) =>
        !other.mayBePercent &&
        [1, 100].some((whole) => Math.abs(worst(one) / (whole * worst(other)) - 1) < ROUNDING),
    );
  return greatest(
    found.filter((one) => !(one.mayBePercent && isSettled(one))),
    worst,
  );
}
