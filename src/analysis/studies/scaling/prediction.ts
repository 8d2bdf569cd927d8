/** Predictions for curves without a fitted law: from a formula, or from the level that they have reached. */
import { meanOf } from '../../statistics/interval.ts';
import type { Prediction } from '../../statistics/scaling/fit.ts';
import { type Bounds, clamp } from '../../statistics/scaling/sizes.ts';
import type { CurvePoint, MatchedFormula, ScalingCurve } from './curve.ts';
import { marginOf, valueAt } from './formula.ts';

/** A prediction allows for the misses at this many of the largest sizes. */
const RECENT = 3;
/** A prediction whose interval reaches further than this fraction of its value says too little. */
const MAX_MARGIN = 0.5;
/** The level without the largest size may miss that size by this fraction, besides its noise. */
const MAX_LEVEL_MISS = 0.03;

/** A prediction of `value` ± `margin`, or undefined if that says too little. */
function toPrediction(n: number, value: number, margin: number, bounds: Bounds): Prediction | undefined {
  const isInformative = value !== 0 && margin <= MAX_MARGIN * Math.abs(value);
  if (!isInformative) return undefined;
  return { n, value, low: clamp(value - margin, bounds), high: clamp(value + margin, bounds) };
}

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
    // A point's miss and noise are scaled by the growth from there to `n`.
    const ratio = Math.abs(value / expected) || 1;
    // The noise of a falling value shrinks more slowly than the value, as that of a count does.
    const scale = Number.isFinite(ratio) ? Math.max(ratio, Math.sqrt(ratio)) : 1;
    return { miss: scale * Math.abs(point.mean - expected), noise: scale * marginOf(point) };
  });
  const margin = Math.max(...recent.map(({ miss }) => miss)) + meanOf(recent.map(({ noise }) => noise));
  return toPrediction(n, value, margin, bounds);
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
  if (miss > Math.max(marginOf(last), MAX_LEVEL_MISS * Math.abs(last.mean))) return undefined;
  return toPrediction(n, meanOf(means), miss + meanOf(level.map(marginOf)), bounds);
}

/** Whether a simulated mean lies in a prediction's interval, apart from rounding. */
export function isPredicted({ low, high }: Prediction, { mean }: CurvePoint): boolean {
  const rounding = 1e-9 * Math.abs(mean);
  return low - rounding <= mean && mean <= high + rounding;
}
