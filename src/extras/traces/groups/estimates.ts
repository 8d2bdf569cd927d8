/** Means and differences of runs with 95% intervals. Runs of one task are not independent, so the task is the unit. */
import type { Interval } from '../../../analysis/statistics/bootstrap.ts';
import {
  difference,
  type Estimate,
  estimate,
  meanOf,
  wilson,
} from '../../../analysis/statistics/interval.ts';
import { getOrCreate } from '../values.ts';
import type { Run } from './runs.ts';

export type Measure = 'score' | 'seconds' | 'tokens' | 'dollars';

/** Fewer runs or tasks than this support no conclusion. */
export const MIN_SAMPLE = 5;

/** `low` and `high` are null for a single value. */
export interface Mean {
  mean: number;
  low: number | null;
  high: number | null;
  /** The number of runs or tasks behind it. */
  n: number;
}

export interface Difference extends Mean {
  paired: boolean;
  /** The two means that were compared. If paired, they cover only the shared tasks. */
  means: [group: number, baseline: number];
}

const isBinary = (values: readonly number[]): boolean => values.every((value) => value === 0 || value === 1);

/** `half` is the half-width of the interval. */
const toMean = ({ mean, half }: Estimate, n: number): Mean =>
  Number.isFinite(half)
    ? { mean, low: mean - half, high: mean + half, n }
    : { mean, low: null, high: null, n };

/** A run that ended in an error has no time, tokens or cost to compare, because breaking off would look cheap. */
export const countedValue = (run: Run, measure: Measure): number | null =>
  measure !== 'score' && run.row.failed ? null : run[measure];

/** A run without a task counts as a task of its own, and is its own key. */
function meansByTask(runs: readonly Run[], measure: Measure): Map<string | Run, number> {
  const values = new Map<string | Run, number[]>();
  for (const run of runs) {
    const value = countedValue(run, measure);
    if (value !== null) getOrCreate(values, run.task ?? run, () => []).push(value);
  }
  return new Map(Array.from(values, ([task, list]) => [task, meanOf(list)]));
}

/** One value per task. With only a few tasks the runs are the units, and the result holds for those tasks only. */
function sample(runs: readonly Run[], measure: Measure): number[] {
  const byTask = meansByTask(runs, measure);
  return byTask.size >= MIN_SAMPLE
    ? [...byTask.values()]
    : runs.flatMap((run) => countedValue(run, measure) ?? []);
}

export function estimateMean(runs: readonly Run[], measure: Measure): Mean | null {
  const values = sample(runs, measure);
  const n = values.length;
  if (n === 0) return null;
  if (measure === 'score' && isBinary(values)) return { ...proportion(values), n };
  const result = toMean(estimate(values), n);
  // The interval is clipped to the range that the values keep to.
  if (result.low !== null && values.every((value) => value >= 0)) result.low = Math.max(0, result.low);
  if (result.high !== null && measure === 'score' && values.every((value) => value <= 1))
    result.high = Math.min(1, result.high);
  return result;
}

function proportion(values: readonly number[]): Interval {
  const mean = values.filter(Boolean).length / values.length;
  return { mean, ...wilson(mean, values.length) };
}

/** The phi coefficient of paired outcomes, with Newcombe's continuity correction. */
function correlation(a: readonly number[], b: readonly number[]): number {
  const n = a.length;
  const [first, second] = [a, b].map((values) => values.filter(Boolean).length);
  const both = a.filter((value, index) => value && b[index]).length;
  // With the counts of the 2 × 2 table, φ = (n·both − first·second) / √(product of the four margins).
  const excess = both * n - first * second;
  const spread = Math.sqrt(first * (n - first) * second * (n - second));
  if (spread === 0) return 0;
  const corrected = excess > 0 ? Math.max(0, excess - n / 2) : excess;
  return corrected / spread;
}

/** Combines two Wilson intervals (Newcombe, Stat. Med. 17, 1998: method 10, for paired and for independent data). */
function proportionDifference(
  first: readonly number[],
  second: readonly number[],
  paired: boolean,
): Interval {
  const [a, b] = [proportion(first), proportion(second)];
  const phi = paired ? correlation(first, second) : 0;
  const combine = (x: number, y: number): number => Math.sqrt(x * x - 2 * phi * x * y + y * y);
  const mean = a.mean - b.mean;
  return {
    mean,
    low: mean - combine(a.mean - a.low, b.high - b.mean),
    high: mean + combine(a.high - a.mean, b.mean - b.low),
  };
}

/** Two success rates differ by at most 100 points. */
const clipToShares = ({ low, high, ...rest }: Mean): Mean => ({
  ...rest,
  low: low === null ? null : Math.max(-1, low),
  high: high === null ? null : Math.min(1, high),
});

/** Group minus baseline. Paired if they share enough tasks, and at least half of those of the smaller one. */
export function estimateDifference(
  group: readonly Run[],
  baseline: readonly Run[],
  measure: Measure,
): Difference | null {
  const groupMeans = meansByTask(group, measure);
  const baselineMeans = meansByTask(baseline, measure);
  const shared = [...groupMeans.keys()].filter((task) => baselineMeans.has(task));
  const paired = shared.length >= Math.max(MIN_SAMPLE, Math.min(groupMeans.size, baselineMeans.size) / 2);
  const a = paired ? shared.flatMap((task) => groupMeans.get(task) ?? []) : sample(group, measure);
  const b = paired ? shared.flatMap((task) => baselineMeans.get(task) ?? []) : sample(baseline, measure);
  const n = Math.min(a.length, b.length);
  if (n === 0) return null;
  const means: Difference['means'] = [meanOf(a), meanOf(b)];
  if (measure === 'score' && isBinary(a) && isBinary(b))
    return { ...clipToShares({ ...proportionDifference(a, b, paired), n }), paired, means };
  // Adding the half-widths in quadrature is a little wider than Welch's interval.
  const result = paired
    ? difference(a, b)
    : { mean: means[0] - means[1], half: Math.hypot(estimate(a).half, estimate(b).half) };
  const areShares = measure === 'score' && [...a, ...b].every((value) => value >= 0 && value <= 1);
  return { ...(areShares ? clipToShares(toMean(result, n)) : toMean(result, n)), paired, means };
}
