/** Notices the runs in a user's own table that a time limit cut off, whose times would pass for results. */
import { groups, max, median, rollups, sort } from 'd3';
import { formatNumber } from '../../engine/contract/format.ts';
import { countOf, quote } from '../report.ts';
import { findLostRows, type LostRows } from './failedRuns.ts';
import { kindOf } from './names.ts';
import { detailOf, type MeasurementTable, type Reading, valuesOf } from './table.ts';

/** A run is stopped up to this share of the limit late. */
const OVERRUN = 0.001;
/** With fewer other times, the largest may be the roundest by chance. */
const MIN_OTHER_TIMES = 3;
/** A sure limit has this many digits fewer than the median time. Coarser times often agree by chance. */
const SURE_DIGITS = 2;

export interface TimeLimit extends LostRows {
  /** The evidence is enough to leave the rows out without asking. */
  isSure: boolean;
  /** That evidence, as a sentence. */
  sign: string;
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

/** The largest time may be a limit if it repeats at the slow end of the curves, more than any other time does. */
export function findTimeLimit(table: MeasurementTable, reading: Reading): TimeLimit | undefined {
  const { x, y, group = [] } = reading;
  const kind = kindOf(table, y);
  // The lengths of a simulator's runs have a rule of their own, in `unfinished.ts`.
  if (detailOf(table, y).role || (kind !== 'time' && kind !== 'latency')) return undefined;
  const [sizes, times, ...labels] = [x, y, ...group].map((name) => valuesOf(table, name));
  const rows = [...times.keys()].filter((row) => sizes[row] !== null && times[row] !== null);
  const limit = max(rows, (row) => times[row]) ?? 0;
  const isCapped = (row: number): boolean => Number(times[row]) >= (1 - OVERRUN) * limit;
  const capped = rows.filter(isCapped);
  const others = rows.filter((row) => times[row] && !isCapped(row)).map((row) => Number(times[row]));
  if (capped.length < 2 || others.length < 2) return undefined;

  const curveOf = (row: number): string => labels.map((label) => label[row]).join();
  const isAtSeveralPoints = new Set(capped.map((row) => `${sizes[row]} ${curveOf(row)}`)).size > 1;
  const roundness = roundnessOf(limit);
  const isRoundest =
    others.length >= MIN_OTHER_TIMES && others.every((time) => roundnessOf(time) < roundness);
  // Large times are often written with fewer decimals, so the next largest must be less round too.
  const isFarRounder =
    roundness - (median(others, roundnessOf) ?? 0) >= SURE_DIGITS &&
    roundness > roundnessOf(max(others) ?? 0);
  const isCommonest = rollups(others, ({ length }) => length, Number).every(
    ([, count]) => count < capped.length,
  );
  const isAtSeveralSizes = new Set(capped.map((row) => sizes[row])).size > 1;
  // One size may always take equally long, also for several systems, and coarse times often repeat.
  const isSuspect = isAtSeveralPoints ? isRoundest || (isAtSeveralSizes && isCommonest) : isFarRounder;
  if (!isSuspect) return undefined;

  const lost = findLostRows(table, reading, capped);
  const curves = groups(
    sort(rows, (row) => sizes[row]),
    curveOf,
  );
  if (!curves.every(([, own]) => areAtOneEnd(own.map((row) => lost.rows.has(row))))) return undefined;
  return {
    ...lost,
    isSure: isAtSeveralPoints && isRoundest && isFarRounder,
    sign: `${countOf(capped.length, 'runs')} share the largest ${quote(y)}, ${formatNumber(limit)}, as if a time limit had stopped them.`,
  };
}
