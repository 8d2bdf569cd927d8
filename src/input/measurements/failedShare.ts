/** Reads how much of each row's work failed, from a column such as "errors", "Error %" or "Failures/s". */
import { greatest, max } from 'd3';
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
}

/** A rounded share lies within this part of the exact one. */
const ROUNDING = 0.1;

/** A share may be written from 0 to 1, or in percent. */
function readShares(table: MeasurementTable, name: string): (number | null)[] {
  const isPercent =
    detailOf(table, name).unit === '%' ||
    /%|pct|percent/i.test(name) ||
    numbersOf(table, name).some((value) => value > 1);
  return valuesOf(table, name).map((value) => value && value / (isPercent ? 100 : 1));
}

function readFailures(table: MeasurementTable, { x, y }: Reading, name: string): number[] {
  if (isShareName(name) || detailOf(table, name).unit === '%')
    return readShares(table, name).map((share) => share ?? 0);
  const counts = valuesOf(table, name).map((count) => count ?? 0);
  const others = [y, ...numericColumns(table)].filter((other) => other !== x && other !== name);
  const rate = others.find((other) => kindOf(table, other) === 'rate');
  const whole = isPerTime(name)
    ? rate
    : others.find((other) => isRequestCountName(other) || countsWork(other, x));
  if (whole === undefined) {
    // Fewer failures than one second's work are a small share of any test that is worth fitting.
    const negligible = rate === undefined ? [] : valuesOf(table, rate);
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
  const found = [
    ...failures.map((name) => ({ name, shares: readFailures(table, reading, name) })),
    ...successes.map((name) => ({ name, shares: readShares(table, name).map((share) => 1 - (share ?? 1)) })),
  ].filter(
    ({ shares }) => shares.some((share) => share !== 0) && !shares.some((share) => share < 0 || share > 1),
  );
  // A count and a share often describe the same failures, so the columns are not added up.
  const worst = ({ shares }: FailedShare): number => max(shares, (share) => share || undefined) ?? 0;
  // A small percentage without its sign reads as a fraction, unless another column gives it away.
  const isMisread = (one: FailedShare): boolean =>
    found.some((other) => Math.abs(worst(one) / (100 * worst(other)) - 1) < ROUNDING);
  return greatest(
    found.filter((one) => !(isShareName(one.name) && isMisread(one))),
    worst,
  );
}
