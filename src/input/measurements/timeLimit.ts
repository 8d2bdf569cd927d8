/** Notices the runs in a user's own table that a time limit cut off, whose times would pass for results. */
import { groups, max, median, sort } from 'd3';
import { formatNumber } from '../../engine/contract/format.ts';
import { countOf, listSome, quote } from '../report.ts';
import type { TableChoice } from './choose.ts';
import type { Column } from './columns.ts';
import { isEndingName, isTimedOutName, kindFromName, kindOf } from './names.ts';
import { detailOf, type MeasurementTable, type Reading, valuesOf, withValues } from './table.ts';

/** With fewer other times, the largest may be the roundest by chance. */
const MIN_OTHER_TIMES = 3;
/** A sure limit has this many digits fewer than the median time. Coarser times often agree by chance. */
const SURE_DIGITS = 2;

export interface TimeLimit {
  /** The rows of each point at which a run reached the limit. */
  rows: ReadonlySet<number>;
  /** The evidence is enough to leave those rows out. */
  isSure: boolean;
  /** What to say if they are left out, and if they are not. */
  reason: string;
  doubt: string;
}

/** The power of ten of a number's last digit that is not 0: 2 for 600, and −1 for 584.3. */
function roundnessOf(value: number): number {
  const [digits, exponent] = Number(value.toPrecision(12)).toExponential().split('e');
  return Number(exponent) - (digits.split('.').at(1)?.length ?? 0);
}

/** Whether the lost rows of a curve come before all others, or after them. */
function areAtOneEnd(reached: readonly boolean[]): boolean {
  const firstMiss = reached.indexOf(false);
  return (
    firstMiss < 0 ||
    reached.lastIndexOf(true) < firstMiss ||
    reached.indexOf(true) > reached.lastIndexOf(false)
  );
}

/** A column that says how a run ended would set the lucky repeats apart from those that reached the limit. */
const listSystems = (group: readonly string[]): string[] => group.filter((name) => !isEndingName(name));

/** The rows that such a column marks as cut off, by a word or by a flag. */
function listMarkedRows({ name, values, categories, cutOff = [] }: Column): number[] {
  if (!isTimedOutName(name)) return isEndingName(name) ? cutOff : [];
  const isSet = (value: number | null): boolean =>
    value !== null && (categories ? /^(?:true|yes)$/i.test(categories[value]) : value === 1);
  // Larger numbers count requests within a run.
  const isFlag = values.every((value) => categories !== undefined || (value ?? 0) <= 1);
  return isFlag ? values.flatMap((value, row) => (isSet(value) ? row : [])) : [];
}

type Values = Column['values'];

/**
 * A point is lost whole if one of its runs was cut off, because its other runs are only the faster ones. Returns the rows
 * of such points that have a value, and their sizes as text. `keys` has the sizes, and then the columns of the systems.
 */
function findLostPoints(keys: readonly Values[], values: Values, cutOff: readonly number[]) {
  const pointOf = (row: number): string => keys.map((key) => key[row]).join();
  const points = new Set(cutOff.map(pointOf));
  const rows = [...values.keys()].filter((row) => values[row] !== null && points.has(pointOf(row)));
  const places = listSome(sort(new Set(rows.map((row) => Number(keys[0][row])))));
  return { count: points.size, rows: new Set(rows), places };
}

/**
 * Empties a measurement at the points where the table says that a run was cut off: in the measurement's own cell or,
 * for the time of a run, in another column.
 */
export function withoutCutOffPoints(columns: readonly Column[], { x, y, group = [] }: Reading): Column[] {
  const keys = [x, ...listSystems(group)].flatMap((key) => columns.filter(({ name }) => name === key));
  const marked = columns.flatMap(listMarkedRows);
  return columns.map((column) => {
    const { name, unit, values, categories, cutOff = [] } = column;
    const kind = kindFromName(name, unit);
    if (categories || keys.includes(column) || (name !== y && !kind)) return column;
    const lost = findLostPoints(
      keys.map((key) => key.values),
      values,
      kind === 'time' ? [...cutOff, ...marked] : cutOff,
    );
    if (lost.rows.size === 0) return column;
    const warning = `At ${x} = ${lost.places}, some runs were cut off. They were left out with their repeats, since those that finished are the lucky ones.`;
    return {
      ...column,
      values: values.map((value, row) => (lost.rows.has(row) ? null : value)),
      warnings: [...column.warnings, warning],
    };
  });
}

/** The largest time is a limit if it repeats at the slow end of the curves, and is rounder than all other times. */
export function findTimeLimit(table: MeasurementTable, { x, y, group = [] }: Reading): TimeLimit | undefined {
  const kind = kindOf(table, y);
  // The lengths of a simulator's runs have a rule of their own, in `unfinished.ts`.
  if (detailOf(table, y).role || (kind !== 'time' && kind !== 'latency')) return undefined;
  const [sizes, times, ...labels] = [x, y, ...listSystems(group)].map((name) => valuesOf(table, name));
  const rows = [...times.keys()].filter((row) => sizes[row] !== null && times[row] !== null);
  const limit = max(rows, (row) => times[row]) ?? 0;
  const isCapped = (row: number): boolean => times[row] === limit;
  const capped = rows.filter(isCapped);
  const others = rows
    .filter((row) => times[row] && !isCapped(row))
    .map((row) => roundnessOf(Number(times[row])));
  const roundness = roundnessOf(limit);
  if (capped.length < 2 || others.length < MIN_OTHER_TIMES || others.some((other) => other >= roundness))
    return undefined;

  const lost = findLostPoints([sizes, ...labels], times, capped);
  const curves = groups(
    sort(rows, (row) => sizes[row]),
    (row) => labels.map((label) => label[row]).join(),
  );
  if (!curves.every(([, own]) => areAtOneEnd(own.map((row) => lost.rows.has(row))))) return undefined;
  // One size may always take equally long.
  const signs = [lost.count > 1, roundness - (median(others) ?? 0) >= SURE_DIGITS];
  if (!signs.includes(true)) return undefined;
  const pile = `${countOf(capped.length, 'runs')} have a ${quote(y)} of exactly ${formatNumber(limit)}`;
  return {
    rows: lost.rows,
    isSure: !signs.includes(false),
    reason: `${pile}, which was taken as a time limit. They were left out with their repeats, at ${x} = ${lost.places}.`,
    doubt: `${pile}, and were read as finished. If that is a time limit, remove all rows of their sizes.`,
  };
}

/** Chooses a copy of the value's column that lacks the limit's rows. The whole column stays as an alternative. */
export function withoutTimedOut(
  { table, reading, ambiguities }: TableChoice,
  { rows, reason }: TimeLimit,
): TableChoice {
  const { y } = reading;
  const values = valuesOf(table, y);
  const name = `Finished ${y}`;
  return {
    table: withValues(table, name, detailOf(table, y), (row) => (rows.has(row) ? NaN : (values[row] ?? NaN))),
    reading: { ...reading, y: name },
    ambiguities: [...ambiguities, { option: 'y', reason, alternatives: [y] }],
  };
}
