/** Predictions for curves without a fitted law: from a formula, or from the level that they have reached. */
import { meanOf } from '../../statistics/interval.ts';
import type { Prediction } from '../../statistics/scaling/fit.ts';
import { type Bounds, clamp } from '../../statistics/scaling/sizes.ts';
import type { CurvePoint, MatchedFormula, ScalingCurve } from './curve.ts';
import { marginOf, valueAt } from './formula.ts';

/** A prediction allows for the misses at this many of the largest sizes. */
const RECENT_SIZES = 3;
const MIN_LEVEL_POINTS = 3;
/** A prediction whose interval reaches further than this fraction of its value says too little. */
const MAX_MARGIN = 0.5;
/** The last point may miss the level of those before it by this fraction, or by its noise if that is more. */
const MAX_LEVEL_MISS = 0.03;

/** A prediction of `value` ± `margin`, or undefined if that says too little. */
function toPrediction(n: number, value: number, margin: number, bounds: Bounds): Prediction | undefined {
  const isInformative = value !== 0 && margin <= MAX_MARGIN * Math.abs(value);
  if (!isInformative) return undefined;
  return { n, value, low: clamp(value - margin, bounds), high: clamp(value + margin, bounds) };
}

/** The factor by which a miss or noise grows as the value goes `from` one `to` another. 1 if either is 0 or unknown. */
function errorGrowth(from: number, to: number): number {
  const ratio = Math.abs(to / from);
  if (ratio === 0 || !Number.isFinite(ratio)) return 1;
  // The noise of a falling value shrinks only with its square root, as that of a count does.
  return Math.max(ratio, Math.sqrt(ratio));
}

/** The formula's value at `n`. Its interval allows for the noise and the misses at the largest simulated sizes. */
export function predictByFormula(
  formula: MatchedFormula,
  points: readonly CurvePoint[],
  n: number,
  bounds: Bounds,
): Prediction | undefined {
  const value = valueAt(formula, n);
  const recent = points.slice(-RECENT_SIZES).map((point) => {
    const expected = valueAt(formula, point.n);
    const scale = errorGrowth(expected, value);
    return { miss: scale * Math.abs(point.mean - expected), noise: scale * marginOf(point) };
  });
  const margin = Math.max(...recent.map(({ miss }) => miss)) + meanOf(recent.map(({ noise }) => noise));
  return toPrediction(n, value, margin, bounds);
}

/** Predicts that a curve that has levelled off stays there, provided that its last point has done so. */
export function predictLevel(
  { points, shape }: ScalingCurve,
  n: number,
  bounds: Bounds,
): Prediction | undefined {
  const levelPoints = points.filter((point) => point.n >= (shape.levelFrom ?? Infinity));
  if (levelPoints.length < MIN_LEVEL_POINTS) return undefined;
  const means = levelPoints.map(({ mean }) => mean);
  const last = levelPoints[levelPoints.length - 1];
  const miss = Math.abs(last.mean - meanOf(means.slice(0, -1)));
  if (miss > Math.max(marginOf(last), MAX_LEVEL_MISS * Math.abs(last.mean))) return undefined;
  return toPrediction(n, meanOf(means), miss + meanOf(levelPoints.map(marginOf)), bounds);
}

/** Whether a simulated mean lies in a prediction's interval, apart from rounding. */
export function isPredicted({ low, high }: Prediction, { mean }: CurvePoint): boolean {
  const rounding = 1e-9 * Math.abs(mean);
  return low - rounding <= mean && mean <= high + rounding;
}
