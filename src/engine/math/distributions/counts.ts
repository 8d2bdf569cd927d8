import { exp, log, log1p } from '../index.ts';
import { logBinomialProbability, logPoissonProbability } from './probability.ts';
import { isCount, isNonNegative, MAX_COUNT, rejectArgument, type RandomSource } from './source.ts';

/** Below this mean, sequential inversion is used. From it on, rejection is both valid and faster. */
const REJECTION_THRESHOLD = 10;
/** Inversion stops this many standard deviations above the mean. Only rounding errors can get that far. */
const STOP_DEVIATIONS = 40;

/** An exact Poisson sampler. It uses inversion for means below 10, and otherwise W. Hörmann's PTRS (1993). */
export function poisson(source: RandomSource, mean: number): number {
  if (!(isNonNegative(mean) && mean <= MAX_COUNT))
    rejectArgument('poisson', 'mean', mean, 'a number from 0 to 1e15');
  if (mean >= REJECTION_THRESHOLD) return poissonByRejection(source, mean);
  const maxCount = mean + STOP_DEVIATIONS * Math.sqrt(mean + 1);
  let remaining = source.uniform();
  let probability = exp(-mean);
  let k = 0;
  // Subtracts P(0), P(1), … from a uniform until one does not fit. P(k) = P(k − 1)·mean/k.
  while (remaining >= probability && k < maxCount) {
    remaining -= probability;
    k++;
    probability *= mean / k;
  }
  return k;
}

/**
 * Transformed rejection with squeeze. The constants, and the names a, b, u and v, are the paper's. `edge` is
 * its uₛ and `squeeze` its vᵣ, which together accept most draws without a logarithm.
 */
function poissonByRejection(source: RandomSource, mean: number): number {
  const b = 0.931 + 2.53 * Math.sqrt(mean);
  const a = -0.059 + 0.02483 * b;
  // With the published constants, the hat function is up to 0.5% below the probabilities of a few counts,
  // which loses 6e-7 of the mass. The factors 1.006 and 0.99 keep it above them everywhere.
  const inverseAlpha = (1.1239 + 1.1328 / (b - 3.4)) * 1.006;
  const squeeze = (0.9277 - 3.6224 / (b - 2)) * 0.99;
  for (;;) {
    const u = source.uniform() - 0.5;
    const v = source.uniform();
    const edge = 0.5 - Math.abs(u);
    const k = Math.floor(((2 * a) / edge + b) * u + mean + 0.43);
    if (edge >= 0.07 && v <= squeeze) return k;
    if (k < 0 || (edge < 0.013 && v > edge)) continue;
    if (log((v * inverseAlpha) / (a / (edge * edge) + b)) <= logPoissonProbability(k, mean)) return k;
  }
}

/** An exact binomial sampler. It uses inversion if n·p < 10, and otherwise W. Hörmann's BTRS (1993). */
export function binomial(source: RandomSource, n: number, p: number): number {
  if (!isCount(n, 0)) rejectArgument('binomial', 'n', n, 'an integer from 0 to 1e15');
  if (!(p >= 0 && p <= 1)) rejectArgument('binomial', 'p', p, 'a number from 0 to 1');
  if (p > 0.5) return n - binomialWithSmallP(source, n, 1 - p);
  return binomialWithSmallP(source, n, p);
}

function binomialWithSmallP(source: RandomSource, n: number, p: number): number {
  if (n * p >= REJECTION_THRESHOLD) return binomialByRejection(source, n, p);
  const odds = p / (1 - p);
  const maxCount = Math.min(n, n * p + STOP_DEVIATIONS * Math.sqrt(n * p + 1));
  let remaining = source.uniform();
  // Inversion as in `poisson`, with P(0) = (1 − p)ⁿ and P(k) = P(k − 1)·odds·(n − k + 1)/k.
  let probability = exp(n * log1p(-p));
  let k = 0;
  while (remaining >= probability && k < maxCount) {
    remaining -= probability;
    k++;
    probability *= ((n - k + 1) / k) * odds;
  }
  return k;
}

/** The same method as `poissonByRejection`, with the paper's constants for the binomial distribution. */
function binomialByRejection(source: RandomSource, n: number, p: number): number {
  const deviation = Math.sqrt(n * p * (1 - p));
  const b = 1.15 + 2.53 * deviation;
  const a = -0.0873 + 0.0248 * b + 0.01 * p;
  const center = n * p + 0.5;
  const squeeze = 0.92 - 4.2 / b;
  const alpha = (2.83 + 5.1 / b) * deviation;
  const mode = Math.floor((n + 1) * p);
  for (;;) {
    const u = source.uniform() - 0.5;
    const v = source.uniform();
    const edge = 0.5 - Math.abs(u);
    const k = Math.floor(((2 * a) / edge + b) * u + center);
    if (edge >= 0.07 && v <= squeeze) return k;
    if (!(k >= 0 && k <= n)) continue;
    const logRatio = logBinomialProbability(k, n, p) - logBinomialProbability(mode, n, p);
    if (log((v * alpha) / (a / (edge * edge) + b)) <= logRatio) return k;
  }
}

/** The number of trials up to and including the first success (mean 1/p), sampled by inversion. */
export function geometric(source: RandomSource, p: number): number {
  if (!(p >= 1e-15 && p <= 1)) rejectArgument('geometric', 'p', p, 'a number from 1e-15 to 1');
  if (p === 1) return 1;
  // More than k trials are needed with probability (1 − p)^k.
  return 1 + Math.floor(log(1 - source.uniform()) / log1p(-p));
}
