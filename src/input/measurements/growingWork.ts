/**
 * Reads a table in which larger teams were given more tasks. Its times are not those of one job, so they cannot be
 * compared as they stand, but the tasks per second can.
 */
import { extent, mean } from 'd3';
import { quote } from '../report.ts';
import { conversionFactor } from '../tables/quantity.ts';
import type { Choice } from './choose.ts';
import { countsWork, isPerItemName } from './names.ts';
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

/** If a guessed time stands beside a growing count of tasks, the table and the reading with the tasks per second. */
export function readAsTaskRate(
  table: MeasurementTable,
  { reading, ambiguities }: Choice,
): (Choice & { table: MeasurementTable }) | undefined {
  const { x, y, kind } = reading;
  if (kind !== 'time' || detailOf(table, y).role || isPerItemName(y)) return undefined;
  const growthOf = (name: string): number => measureGrowth(table, { ...reading, y: name }).value;
  const work = numericColumns(table).find(
    (name) => name !== x && countsWork(name, x) && growthOf(name) > CLEAR_GROWTH,
  );
  const rate = `${work} per second`;
  if (work === undefined || table.columns.includes(rate)) return undefined;
  const time = measureGrowth(table, reading);
  if (growthOf(work) / time.value > MAX_SUPERLINEAR * time.size) return undefined;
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
