/** Forecasts the success of attempts that are repeated until an imperfect checker accepts one. */
import type { BetaNode } from './posterior.ts';

/** Fractions. The checker judges each attempt anew. */
export interface Checker {
  /** The share of wrong attempts that it rejects. */
  catches: number;
  /** The share of correct attempts that it rejects. */
  alarms: number;
}

/** Weights are rescaled beyond this, since they span hundreds of orders of magnitude. */
const MAX_WEIGHT = 1e200;

/**
 * By the number of correct attempts among n in random order, the chance of handing in a correct one: the first that is
 * accepted, or else the last.
 */
export function chancesOfPicking({ catches, alarms }: Checker, n: number): number[] {
  let chances = [0, 1];
  for (let size = 2; size <= n; size++) {
    const rest = chances;
    chances = Array.from({ length: size + 1 }, (_, right) => {
      const ifRightFirst = 1 - alarms + alarms * (rest[right - 1] ?? 0);
      return (right * ifRightFirst + (size - right) * catches * (rest[right] ?? 0)) / size;
    });
  }
  return chances;
}

/** The mean of `chances` over the beta-binomial distribution of the number of correct attempts. */
export function expectPicked(chances: readonly number[], { a, b }: Pick<BetaNode, 'a' | 'b'>): number {
  const n = chances.length - 1;
  let [weight, total, picked] = [1, 1, 0];
  for (let right = 1; right <= n; right++) {
    weight *= ((n - right + 1) * (a + right - 1)) / (right * (b + n - right));
    total += weight;
    picked += weight * chances[right];
    if (total > MAX_WEIGHT) [weight, picked, total] = [weight / total, picked / total, 1];
  }
  return picked / total;
}
