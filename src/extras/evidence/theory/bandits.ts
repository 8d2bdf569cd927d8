import { log } from '../../../engine/math/index.ts';

/**
 * The KL divergence of two Bernoulli distributions in nats: p ln(p/q) + (1 − p) ln((1 − p)/(1 − q)). It is
 * Infinity if q gives probability 0 to an outcome that is possible under p.
 */
function bernoulliDivergence(p: number, q: number): number {
  const term = (x: number, y: number): number => (x === 0 ? 0 : y === 0 ? Infinity : x * log(x / y));
  return term(p, q) + term(1 - p, 1 - q);
}

/**
 * Σ Δ/KL(mean, best) over the suboptimal arms. Asymptotically, regret is at least this constant times ln t
 * (Lai & Robbins 1985, theorem 2).
 */
export function laiRobbinsConstant(means: readonly number[]): number {
  const best = Math.max(...means);
  let sum = 0;
  for (const mean of means) if (mean < best) sum += (best - mean) / bernoulliDivergence(mean, best);
  return sum;
}

/**
 * Upper bound on EXP3's regret against the best fixed arm, when γ is tuned to the horizon T: 2 √(e − 1) √(T K
 * ln K) for K arms (Auer et al. 2002, corollary 3.2).
 */
export const exp3RegretBound = (arms: number, steps: number): number =>
  2 * Math.sqrt((Math.E - 1) * steps * arms * log(arms));

/** The exploration rate γ that the bound assumes: min(1, √(K ln K / ((e − 1) T))). */
export const exp3Gamma = (arms: number, steps: number): number =>
  Math.min(1, Math.sqrt((arms * log(arms)) / ((Math.E - 1) * steps)));
