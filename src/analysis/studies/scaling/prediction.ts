/** Predictions for curves without a fitted law: from a formula, or from the level that they have reached. */
import { meanOf } from '../../statistics/interval.ts';
import type { Prediction } from '../../statistics/scaling/fit.ts';
import { type Bounds, clamp } from '../../statistics/scaling/sizes.ts';
import type { CurvePoint, MatchedFormula, ScalingCurve } from './curve.ts';
import { reachOf, valueAt } from './formula.ts';

/** A prediction allows for the misses at this many of the largest sizes. */
const RECENT = 3;
/** A prediction whose interval reaches further than this fraction of its value says too little. */
const MAX_REACH = 0.5;
/** The level without the largest size may miss that size by this fraction, besides its noise. */
const MAX_LEVEL_MISS = 0.03;

const bounded = (n: number, value: number, reach: number, bounds: Bounds): Prediction | undefined =>
  value !== 0 && reach <= MAX_REACH * Math.abs(value)
    ? { n, value, low: clamp(value - reach, bounds), high: clamp(value + reach, bounds) }
    : undefined;

/** The formula's value at `n`. Its interval allows for the noise and the misses at the largest simulated sizes. */
export function predictByFormula(
  formula: MatchedFormula,
  points: readonly CurvePoint[],
  n: number,
  bounds: Bounds,
): Prediction | undefined {
  const value = valueAt(formula, n);
  const recent = points.slice(-RECENT).map((point) => {
    const expected = valueAt(formula, point.n);
    const ratio = Math.abs(value / expected) || 1;
    // The noise of a falling value shrinks more slowly than the value, as that of a count does.
    const scale = Number.isFinite(ratio) ? Math.max(ratio, Math.sqrt(ratio)) : 1;
    return { miss: scale * Math.abs(point.mean - expected), noise: scale * reachOf(point) };
  });
  const reach = Math.max(...recent.map(({ miss }) => miss)) + meanOf(recent.map(({ noise }) => noise));
  return bounded(n, value, reach, bounds);
}

/** The level of the last points, if at least two of them predicted the largest size. */
export function predictLevel(
  { points, shape }: ScalingCurve,
  n: number,
  bounds: Bounds,
): Prediction | undefined {
  const level = points.filter((point) => point.n >= (shape.levelFrom ?? Infinity));
  if (level.length < RECENT) return undefined;
  const means = level.map(({ mean }) => mean);
  const last = level[level.length - 1];
  const miss = Math.abs(last.mean - meanOf(means.slice(0, -1)));
  if (miss > Math.max(reachOf(last), MAX_LEVEL_MISS * Math.abs(last.mean))) return undefined;
  return bounded(n, meanOf(means), miss + meanOf(level.map(reachOf)), bounds);
}

/** Whether a simulated mean lies in a prediction's interval, apart from rounding. */
export function isPredicted({ low, high }: Prediction, { mean }: CurvePoint): boolean {
  const rounding = 1e-9 * Math.abs(mean);
  return low - rounding <= mean && mean <= high + rounding;
}
