/**
 * Finds the rate of all agents together, where a table gives it only indirectly: as the times of larger teams that were
 * given more tasks, or as one user's share. Fitted as they stand, both would make more agents look harmful.
 */
import { extent, mean } from 'd3';
import { quote } from '../report.ts';
import { conversionFactor } from '../tables/quantity.ts';
import type { Choice } from './choose.ts';
import {
  AGENT_COUNT_NAME_SCORE,
  countsWork,
  isPerAgentName,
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

type RateChoice = Choice & { table: MeasurementTable };

/** Adds a column of rates, and chooses it in place of the guessed value for this `reason`. */
function chooseRate(
  table: MeasurementTable,
  { reading, ambiguities }: Choice,
  { name, rateAt }: { name: string; rateAt: (row: number) => number },
  reason: string,
): RateChoice {
  return {
    table: {
      columns: [...table.columns, name],
      rows: table.rows.map((cells, row) => [...cells, Number.isFinite(rateAt(row)) ? rateAt(row) : null]),
      details: [...table.columns.map((column) => detailOf(table, column)), { kind: 'rate' }],
    },
    reading: { ...reading, y: name, kind: 'rate' },
    ambiguities: [
      ...ambiguities.filter(({ option }) => option === 'x' || option === 'group'),
      { option: 'y', reason, alternatives: [reading.y] },
    ],
  };
}

const numbersIn = (table: MeasurementTable, name: string): number[] =>
  valuesOf(table, name).map((value) => value ?? NaN);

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

function readAsTaskRate(table: MeasurementTable, choice: Choice): RateChoice | undefined {
  const { reading } = choice;
  const { x, y, kind } = reading;
  if (kind !== 'time' || detailOf(table, y).role || detailOf(table, y).kind || isPerItemName(y))
    return undefined;
  const work = findGrowingWork(table, reading);
  const toSeconds = conversionFactor(detailOf(table, y).unit ?? '', 's');
  const rate = `${work} per ${toSeconds ? 'second' : 'unit of time'}`;
  if (work === undefined || table.columns.includes(rate)) return undefined;
  const advice = toSeconds ? '' : ` To give the unit, name the column as in ${quote(`${y} (min)`)}.`;
  const reason = `${quote(work)} grows with ${quote(x)}, so ${quote(y)} is not the time of one job. The ${quote(rate)} were fitted.${advice}`;
  const [counts, times] = [numbersIn(table, work), numbersIn(table, y)];
  return chooseRate(
    table,
    choice,
    { name: rate, rateAt: (row) => counts[row] / (times[row] * (toSeconds || 1)) },
    reason,
  );
}

/** A guessed value may hide what all agents achieve together. If so, the table and the reading with that rate. */
export function readAsTotalRate(table: MeasurementTable, choice: Choice): RateChoice | undefined {
  const { x, y, kind } = choice.reading;
  if (kind !== 'rate' || !isPerAgentName(y) || sizeNameScore(x) < AGENT_COUNT_NAME_SCORE)
    return readAsTaskRate(table, choice);
  const [sizes, shares] = [numbersIn(table, x), numbersIn(table, y)];
  const total = { name: `${y} × ${x}`, rateAt: (row: number) => sizes[row] * shares[row] };
  return chooseRate(
    table,
    choice,
    total,
    `${quote(y)} is named like one user’s share, so the total was fitted.`,
  );
}
