/**
 * Differential privacy for model updates: clipping, Gaussian noise, and the privacy loss that they guarantee.
 */
import type { Chance } from '../../../../contract/chance.ts';
import { log } from '../../../../math/index.ts';

export interface PrivacyValues {
  /** Who adds the noise: 'none', 'server' or 'agents'. */
  privacy: string;
  /** The largest L2 norm of an update. */
  clip: number;
  /** The noise's standard deviation σ, as a multiple of `clip`. */
  noise: number;
  delta: number;
}

/** Scales a vector down in place so that its L2 norm is at most `maxNorm`. */
export function clipNorm(vector: Float64Array, maxNorm: number): void {
  let squares = 0;
  for (const x of vector) squares += x * x;
  const norm = Math.sqrt(squares);
  if (!(norm > maxNorm)) return;
  for (let d = 0; d < vector.length; d++) vector[d] *= maxNorm / norm;
}

export function addGaussianNoise(vector: Float64Array, deviation: number, chance: Chance): void {
  for (let d = 0; d < vector.length; d++) vector[d] += deviation * chance.normal(0, 1);
}

/**
 * ε of (ε, δ)-differential privacy after T releases by the Gaussian mechanism, with noise σ × sensitivity.
 *
 * Each release has Rényi privacy (α, α / 2σ²) for every α > 1. These compose additively, and imply
 *   ε = T α / 2σ² + ln(1/δ) / (α − 1)
 * (Mironov, Rényi differential privacy, CSF 2017, Corollary 3 and Propositions 1 and 3). The result is its
 * minimum, at α = 1 + σ √(2 ln(1/δ) / T). Amplification by sampling is not counted.
 */
export function privacyLoss(releases: number, sigma: number, delta: number): number {
  if (releases === 0) return 0;
  if (!(sigma > 0)) return Infinity;
  const rate = releases / (2 * sigma * sigma);
  return rate + 2 * Math.sqrt(rate * log(1 / delta));
}
