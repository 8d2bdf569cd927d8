import { exp, log } from '../index.ts';
import { quantileFromCenter } from '../normal.ts';
import {
  FINITE,
  isNonNegative,
  isPositive,
  NON_NEGATIVE,
  POSITIVE,
  rejectArgument,
  type RandomSource,
} from './source.ts';

/** 2^-54, half the spacing of the uniform's values. */
const HALF_STEP = 1 / 18014398509481984;

/** Samples by inversion. It uses exactly one uniform, so changing the mean only rescales the same draw. */
export function exponential(source: RandomSource, mean: number): number {
  if (!isNonNegative(mean)) rejectArgument('exponential', 'mean', mean, NON_NEGATIVE);
  return mean * standardExponential(source);
}

/** -log of a uniform in (0, 1]. Subtracting from 0 gives +0 rather than -0 when the uniform is 1. */
function standardExponential(source: RandomSource): number {
  return 0 - log(1 - source.uniform());
}

/** Samples by inversion. It uses exactly one uniform and caches nothing, whatever the parameters are. */
export function normal(source: RandomSource, mean: number, standardDeviation: number): number {
  if (!Number.isFinite(mean)) rejectArgument('normal', 'mean', mean, FINITE);
  if (!isNonNegative(standardDeviation))
    rejectArgument('normal', 'standardDeviation', standardDeviation, NON_NEGATIVE);
  return mean + standardDeviation * standardNormal(source);
}

/** Shifting the uniform by half a step avoids 0 and 1, and makes the two tails symmetric. */
function standardNormal(source: RandomSource): number {
  const q = source.uniform() - 0.5 + HALF_STEP;
  return quantileFromCenter(q, 0.5 - Math.abs(q));
}

/** Log-normal: its logarithm has mean mu and standard deviation sigma, so its median is e^mu. */
export function logNormal(source: RandomSource, mu: number, sigma: number): number {
  if (!Number.isFinite(mu)) rejectArgument('logNormal', 'mu', mu, FINITE);
  if (!isNonNegative(sigma)) rejectArgument('logNormal', 'sigma', sigma, NON_NEGATIVE);
  return exp(mu + sigma * standardNormal(source));
}

/** Pareto (type I) with minimum `scale`: P(X > x) = (scale/x)^shape. */
export function pareto(source: RandomSource, shape: number, scale: number): number {
  if (!isPositive(shape)) rejectArgument('pareto', 'shape', shape, POSITIVE);
  if (!isPositive(scale)) rejectArgument('pareto', 'scale', scale, POSITIVE);
  return scale * exp(standardExponential(source) / shape);
}

/**
 * Gamma with mean shape·scale. G. Marsaglia and W. Tsang, A simple method for generating gamma variables,
 * 2000.
 */
export function gamma(source: RandomSource, shape: number, scale: number): number {
  if (!isPositive(shape)) rejectArgument('gamma', 'shape', shape, POSITIVE);
  if (!isPositive(scale)) rejectArgument('gamma', 'scale', scale, POSITIVE);
  return scale * standardGamma(source, shape);
}

function standardGamma(source: RandomSource, shape: number): number {
  // Gamma(shape) = Gamma(shape + 1) · U^(1/shape) for a uniform U, and U = e^−E for an exponential E.
  if (shape < 1) return marsagliaTsang(source, shape + 1) * exp(-standardExponential(source) / shape);
  return marsagliaTsang(source, shape);
}

/** Rejection sampling of d·(1 + c·x)³ for a normal x, with the paper's names and constants. Requires shape ≥ 1. */
function marsagliaTsang(source: RandomSource, shape: number): number {
  const d = shape - 1 / 3;
  const c = 1 / Math.sqrt(9 * d);
  for (;;) {
    const x = standardNormal(source);
    const root = 1 + c * x;
    if (root <= 0) continue;
    const v = root * root * root;
    const square = x * x;
    const u = 1 - source.uniform();
    // The first test is a cheap bound that accepts most draws without a logarithm. The second is exact.
    if (u < 1 - 0.0331 * square * square) return d * v;
    if (log(u) < 0.5 * square + d * (1 - v + log(v))) return d * v;
  }
}

/** The logarithm of a gamma variate. For a shape near zero, the variate itself would underflow. */
function logGammaVariate(source: RandomSource, shape: number): number {
  if (shape >= 1) return log(marsagliaTsang(source, shape));
  return log(marsagliaTsang(source, shape + 1)) - standardExponential(source) / shape;
}

/** Beta with mean a/(a + b), sampled as X/(X + Y) for gamma variates with shapes a and b. */
export function beta(source: RandomSource, a: number, b: number): number {
  if (!isPositive(a)) rejectArgument('beta', 'a', a, POSITIVE);
  if (!isPositive(b)) rejectArgument('beta', 'b', b, POSITIVE);
  if (a >= 1 && b >= 1) {
    const x = marsagliaTsang(source, a);
    return x / (x + marsagliaTsang(source, b));
  }
  // X/(X + Y) = 1/(1 + e^(log Y − log X)), which holds up even if both variates underflow.
  const logX = logGammaVariate(source, a);
  return 1 / (1 + exp(logGammaVariate(source, b) - logX));
}

/** Normalized gamma variates. They sum to 1, and component i has mean alpha[i]/Σ alpha. */
export function dirichlet(source: RandomSource, alpha: ArrayLike<number>): Float64Array {
  if (alpha.length === 0) rejectArgument('dirichlet', 'alpha', 'empty', 'at least one positive number');
  const proportions = new Float64Array(alpha.length);
  let maxLog = -Infinity;
  for (let i = 0; i < alpha.length; i++) {
    const shape = alpha[i];
    if (!isPositive(shape)) rejectArgument('dirichlet', `alpha[${i}]`, shape, POSITIVE);
    const logVariate = logGammaVariate(source, shape);
    proportions[i] = logVariate;
    if (logVariate > maxLog) maxLog = logVariate;
  }
  // Dividing by the largest variate keeps them from all underflowing to 0.
  let sum = 0;
  for (let i = 0; i < proportions.length; i++) {
    proportions[i] = exp(proportions[i] - maxLog);
    sum += proportions[i];
  }
  for (let i = 0; i < proportions.length; i++) proportions[i] = proportions[i] / sum;
  return proportions;
}
