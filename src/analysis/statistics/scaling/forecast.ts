/** Predicts the mean at a larger size, if the law has shown that it can. */
import { quantile95 } from '../tDistribution.ts';
import { type Candidate, EXACT, fitLaw } from './candidate.ts';
import type { Shape } from './shape.ts';
import { clamp, countRepeats, noiseScales, relativeErrors, type Size } from './sizes.ts';

/** `low` and `high` are the 95% interval of a new mean, from as many runs as the largest size has. */
export interface Prediction {
  n: number;
  value: number;
  low: number;
  high: number;
}

/** Fitted without the largest size, a law may miss that size by this fraction, or by more if noise explains it. */
const SMALL_MISS = 0.1;
const MAX_MISS = 0.3;
/** A law's error is expected to grow by this factor with each further step beyond the data. */
const MISS_GROWTH = 1.5;
/** An interval that reaches further than this fraction of the value says too little. */
const MAX_HALF_WIDTH = 0.5;

/** Whether the value goes against the direction in which the last measurements moved. */
function reverses({ trend }: Shape, change: number, tolerance: number): boolean {
  if (trend === 'rises' || trend === 'dips') return change < -tolerance;
  return (trend === 'falls' || trend === 'peaks') && change > tolerance;
}

/**
 * The noise of the largest size's mean: half of its 95% interval, as a fraction of its scale. Without repeated
 * measurements, the residuals of `fit`, which was fitted to `fittedSizes` sizes, stand in.
 */
function estimateNoise(sizes: readonly Size[], { method, fit }: Candidate, fittedSizes: number): number {
  const repeats = countRepeats(sizes);
  if (repeats > 0) {
    const errors = relativeErrors(sizes, noiseScales(sizes, method.bounds));
    return quantile95(repeats) * errors[sizes.length - 1];
  }
  const freedom = fittedSizes - method.law.parameters.length;
  return quantile95(freedom) * fit.error * Math.sqrt(fittedSizes / freedom);
}

/**
 * Tests a law by fitting it without the largest size and predicting that size. Returns the miss as a fraction of
 * `scale`, or null if the law fails the test.
 */
function testOnLargestSize(sizes: readonly Size[], { method }: Candidate, scale: number): number | null {
  const refitted = fitLaw(sizes.slice(0, -1), method);
  if (!refitted) return null;
  const last = sizes[sizes.length - 1];
  const miss = Math.abs(refitted.fit.predict(last.n) - last.mean) / scale;
  // The prediction and the measurement are both noisy, so their difference has √2 times the noise.
  const explainedByNoise = Math.SQRT2 * estimateNoise(sizes, refitted, sizes.length - 1);
  return miss <= Math.min(MAX_MISS, Math.max(SMALL_MISS, explainedByNoise)) ? miss : null;
}

/** The relative error of the law itself, `steps` times as far beyond the data as the last two sizes are apart. */
function estimateModelError(miss: number, noise: number, steps: number): number {
  // Only the part of the miss that noise does not explain is the law's own.
  // `noise` is half of a 95% interval, so half of it is about one standard error.
  const bias = Math.sqrt(Math.max(0, miss ** 2 - (noise / 2) ** 2));
  // It grows with the distance up to two steps, and with its square root from there.
  const distanceFactor = Math.max(1, Math.min(steps, Math.sqrt(2 * steps)));
  return MISS_GROWTH * bias * distanceFactor + 2 * EXACT;
}

/** `others` are laws that fit about as well as `best`. Null if the prediction would be doubtful. */
export function forecast(
  sizes: readonly Size[],
  shape: Shape,
  [best, ...others]: readonly Candidate[],
  n: number,
): Prediction | null {
  const { bounds } = best.method;
  const [previous, last] = sizes.slice(-2);
  if (!(n > last.n && sizes.length > 3)) return null;
  // Noise and errors are fractions of this, which is usually the last mean.
  const scale = noiseScales(sizes, bounds)[sizes.length - 1];
  const miss = testOnLargestSize(sizes, best, scale);
  if (miss === null) return null;

  const { value, half: parameterError } = best.extrapolate(n);
  if (value !== clamp(value, bounds) || last.mean === 0) return null;
  const noise = estimateNoise(sizes, best, sizes.length);
  const mayReverseByNoise = shape.levelFrom || countRepeats(sizes) > 0;
  const tolerance = EXACT + (mayReverseByNoise ? noise : 0);
  if (reverses(shape, (value - last.mean) / scale, tolerance)) return null;

  const isNoiseProportional = scale === last.mean && bounds.max === undefined;
  const newScale = isNoiseProportional ? value : scale;
  const steps = Math.log(n / last.n) / Math.log(last.n / previous.n);
  const modelError = estimateModelError(miss, noise, steps);
  const half = Math.hypot(parameterError, noise * newScale, modelError * newScale);
  const alternatives = others.map((other) => other.fit.predict(n));
  const low = clamp(Math.min(value - half, ...alternatives), bounds);
  const high = clamp(Math.max(value + half, ...alternatives), bounds);
  return (high - low) / 2 <= MAX_HALF_WIDTH * Math.abs(value) ? { n, value, low, high } : null;
}
