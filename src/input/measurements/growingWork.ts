/**
 * Reads a table in which larger teams were given more tasks. Its times are not those of one job, so they cannot be
 * compared as they stand, but the tasks per second can.
 */
import { extent, mean } from 'd3';
import { quote } from '../report.ts';
import { conversionFactor } from '../tables/quantity.ts';
import type { Choice } from './choose.ts';
import {
  countsWork,
  endsInAgentsName,
  isLabelName,
  isOverheadName,
  isPerItemName,
  isReferenceName,
  isRequestCountName,
  isSpreadName,
  kindFromName,
  sizeNameScore,
} from './names.ts';
import {
  detailOf,
  findMainGroup,
  groupsOf,
  type MeasurementTable,
  numericColumns,
  type Reading,
  valuesOf,
} from './table.ts';

/** Work that grows by less than this factor over the sizes counts as the same job. */
const CLEAR_GROWTH = 1.2;
/** Tasks per second may grow this many times as fast as the size. Beyond that, the tasks are pieces of one job. */
const MAX_SUPERLINEAR = 1.5;

/** The factors by which the size and a column's mean grow from the smallest size to the largest, in the main curve. */
function measureGrowth(table: MeasurementTable, reading: Reading): { size: number; value: number } {
  const groups = groupsOf(table, reading);
  const pairs = groups.at(findMainGroup(groups))?.pairs ?? [];
  const [smallest = NaN, largest = NaN] = extent(pairs, ([size]) => size);
  const meanAt = (at: number): number => mean(pairs, ([size, value]) => (size === at ? value : null)) ?? NaN;
  return { size: largest / smallest, value: meanAt(largest) / meanAt(smallest) };
}

/** Adds the column `name`, with the `work` of each row over its `time`. A time without a unit is taken as seconds. */
function withRateColumn(table: MeasurementTable, name: string, work: string, time: string): MeasurementTable {
  const toSeconds = conversionFactor(detailOf(table, time).unit ?? 's', 's') || 1;
  const [counts, times] = [valuesOf(table, work), valuesOf(table, time)];
  const rateAt = (row: number): number | null =>
    counts[row] === null || !times[row] ? null : counts[row] / (times[row] * toSeconds);
  return {
    columns: [...table.columns, name],
    rows: table.rows.map((cells, row) => [...cells, rateAt(row)]),
    details: [...table.columns.map((column) => detailOf(table, column)), { kind: 'rate' }],
  };
}

/**
 * The column that counts the work, if more of it was done at larger sizes. Throws a RangeError if a column of unknown
 * meaning would turn a rising time into a gain.
 */
function findGrowingWork(table: MeasurementTable, reading: Reading): string | undefined {
  const { x, y } = reading;
  const time = measureGrowth(table, reading);
  const growthOf = (name: string): number => measureGrowth(table, { ...reading, y: name }).value;
  const growing = numericColumns(table).filter((name) => {
    const growth = name === x || name === y ? 1 : growthOf(name);
    return growth > CLEAR_GROWTH && growth / time.value <= MAX_SUPERLINEAR * time.size;
  });
  const named = growing.find((name) => countsWork(name, x) || isRequestCountName(name));
  if (named !== undefined || time.value < 1 / CLEAR_GROWTH) return named;
  const isUnknownCount = (name: string): boolean =>
    !kindFromName(name, detailOf(table, name).unit) &&
    ![sizeNameScore, endsInAgentsName, isLabelName, isSpreadName, isReferenceName, isOverheadName].some(
      (test) => test(name),
    ) &&
    valuesOf(table, name).every((value) => value === null || Number.isInteger(value));
  const unknown = growing.find((name) => isUnknownCount(name) && growthOf(name) > CLEAR_GROWTH * time.value);
  if (unknown === undefined) return undefined;
  throw new RangeError(
    `${quote(unknown)} grows with ${quote(x)}. Is it the work that was done? If so, rename it to ${quote(`${unknown} done`)}. If not, remove it, or pass --y ${quote(y)}`,
  );
}

/** If a guessed time stands beside a growing count of tasks, the table and the reading with the tasks per second. */
export function readAsTaskRate(
  table: MeasurementTable,
  { reading, ambiguities }: Choice,
): (Choice & { table: MeasurementTable }) | undefined {
  const { x, y, kind } = reading;
  if (kind !== 'time' || detailOf(table, y).role || detailOf(table, y).kind || isPerItemName(y))
    return undefined;
  const work = findGrowingWork(table, reading);
  const rate = `${work} per second`;
  if (work === undefined || table.columns.includes(rate)) return undefined;
  const reason = `${quote(work)} grows with ${quote(x)}, so ${quote(y)} is not the time of one job. The ${quote(rate)} were fitted.`;
  return {
    table: withRateColumn(table, rate, work, y),
    reading: { ...reading, y: rate, kind: 'rate' },
    ambiguities: [
      ...ambiguities.filter(({ option }) => option === 'x' || option === 'group'),
      { option: 'y', reason, alternatives: [y] },
    ],
  };
}
