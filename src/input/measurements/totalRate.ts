/**
 * Finds the rate of all agents together, where a table gives it only indirectly: as the times of larger teams that were
 * given more tasks, or as one user's share. Fitted as they stand, both would make more agents look harmful.
 */
import { extent, mean } from 'd3';
import { quote } from '../report.ts';
import { conversionFactor } from '../tables/quantity.ts';
import type { Choice, TableChoice } from './choose.ts';
import {
  AGENT_COUNT_NAME_SCORE,
  countsWork,
  isPerAgentName,
  endsInAgentsName,
  isAuxiliaryName,
  isOverheadName,
  isPerItemName,
  isRequestCountName,
  kindFromName,
  sizeNameScore,
} from './names.ts';
import { OpenQuestion } from './question.ts';
import {
  detailOf,
  findMainGroup,
  groupsOf,
  type MeasurementTable,
  numericColumns,
  type Reading,
  valuesOf,
  withValues,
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

/** Adds a column of rates, and chooses it in place of the guessed value for this `reason`. */
function chooseRate(
  table: MeasurementTable,
  { reading, ambiguities }: Choice,
  { name, rateAt }: { name: string; rateAt: (row: number) => number },
  reason: string,
): TableChoice {
  return {
    table: withValues(table, name, { kind: 'rate' }, rateAt),
    reading: { ...reading, y: name, kind: 'rate' },
    ambiguities: [
      ...ambiguities.filter(({ option }) => option === 'x' || option === 'group'),
      { option: 'y', reason, alternatives: [reading.y] },
    ],
  };
}

const numbersIn = (table: MeasurementTable, name: string): number[] =>
  valuesOf(table, name).map((value) => value ?? NaN);

const PER_SECOND = ' per second';
const PER_UNIT_OF_TIME = ' per unit of time';

/** 0 or NaN if the column's unit is not known. */
const secondsPerUnit = (table: MeasurementTable, time: string): number =>
  conversionFactor(detailOf(table, time).unit ?? '', 's');

const nameRate = (table: MeasurementTable, work: string, time: string): string =>
  work + (secondsPerUnit(table, time) ? PER_SECOND : PER_UNIT_OF_TIME);

/** The column of work whose rate the user asks for, with a `y` such as "builds per second" that is no column itself. */
export const findNamedWork = (table: MeasurementTable, y = ''): string | undefined =>
  table.columns.includes(y)
    ? undefined
    : numericColumns(table).find((name) => y === name + PER_SECOND || y === name + PER_UNIT_OF_TIME);

/** Whether `y` is the name that `readAsTotalRate` gives to the total of one user's share, as in "tok/s × users". */
export const namesTotalRate = ({ columns }: MeasurementTable, y = ''): boolean =>
  !columns.includes(y) && columns.some((name) => y.startsWith(`${name} × `));

/**
 * The column that counts the work, if more of it was done at larger sizes. Throws an OpenQuestion if a column of
 * unknown meaning would turn a rising time into a gain.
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
    ![sizeNameScore, endsInAgentsName, isAuxiliaryName, isOverheadName].some((test) => test(name)) &&
    valuesOf(table, name).every((value) => value === null || Number.isInteger(value));
  const unknown = growing.find((name) => isUnknownCount(name) && growthOf(name) > CLEAR_GROWTH * time.value);
  if (unknown === undefined) return undefined;
  const rate = nameRate(table, unknown, y);
  throw new OpenQuestion(`${quote(unknown)} grows with ${quote(x)}. Is it the work that was done?`, [
    { label: `Yes, fit ${rate}`, option: 'y', values: [rate] },
    { label: `No, fit ${y}`, option: 'y', values: [y] },
  ]);
}

function readAsTaskRate(
  table: MeasurementTable,
  choice: Choice,
  namedWork?: string,
): TableChoice | undefined {
  const { reading } = choice;
  const { x, y, kind } = reading;
  if (kind !== 'time' || detailOf(table, y).role || detailOf(table, y).kind || isPerItemName(y))
    return undefined;
  const work = namedWork ?? findGrowingWork(table, reading);
  if (work === undefined) return undefined;
  const [rate, toSeconds] = [nameRate(table, work, y), secondsPerUnit(table, y)];
  if (table.columns.includes(rate)) return undefined;
  const advice = toSeconds ? '' : ` To give the unit, name the column as in ${quote(`${y} (min)`)}.`;
  const reason = namedWork
    ? `${quote(work)} was divided by ${quote(y)}.${advice}`
    : `${quote(work)} grows with ${quote(x)}, so ${quote(y)} is not the time of one job. The ${quote(rate)} were fitted.${advice}`;
  const [counts, times] = [numbersIn(table, work), numbersIn(table, y)];
  return chooseRate(
    table,
    choice,
    { name: rate, rateAt: (row) => counts[row] / (times[row] * (toSeconds || 1)) },
    reason,
  );
}

/** A guessed value may hide what all agents achieve together. If so, the table and the reading with that rate. */
export function readAsTotalRate(
  table: MeasurementTable,
  choice: Choice,
  namedWork?: string,
): TableChoice | undefined {
  const { x, y, kind } = choice.reading;
  if (namedWork || kind !== 'rate' || !isPerAgentName(y) || sizeNameScore(x) < AGENT_COUNT_NAME_SCORE)
    return readAsTaskRate(table, choice, namedWork);
  const [sizes, shares] = [numbersIn(table, x), numbersIn(table, y)];
  const total = { name: `${y} × ${x}`, rateAt: (row: number) => sizes[row] * shares[row] };
  return chooseRate(
    table,
    choice,
    total,
    `${quote(y)} is named like one user’s share, so the total was fitted.`,
  );
}
