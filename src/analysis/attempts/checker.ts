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
 * The probability of submitting a correct attempt, indexed by the number of correct ones among n in random order.
 * The first attempt that the checker accepts is submitted, or else the last.
 */
export function chancesOfPicking({ catches, alarms }: Checker, n: number): number[] {
  // A single attempt is always submitted. Each pass of the loop puts one more attempt in front.
  let chances = [0, 1];
  for (let size = 2; size <= n; size++) {
    const ofRest = chances;
    chances = Array.from({ length: size + 1 }, (_, correct) => {
      // A correct first attempt is accepted, or the search goes on. A wrong one must be caught for it to go on.
      const ifCorrectFirst = 1 - alarms + alarms * (ofRest[correct - 1] ?? 0);
      return (correct * ifCorrectFirst + (size - correct) * catches * (ofRest[correct] ?? 0)) / size;
    });
  }
  return chances;
}

/** The mean of `chances` over the beta-binomial distribution of the number of correct attempts. */
export function expectPicked(chances: readonly number[], { a, b }: Pick<BetaNode, 'a' | 'b'>): number {
  const n = chances.length - 1;
  // `weight` is the probability of each count relative to that of 0, and `total` normalizes it at the end.
  let weight = 1;
  let total = 1;
  let picked = 0;
  for (let correct = 1; correct <= n; correct++) {
    weight *= ((n - correct + 1) * (a + correct - 1)) / (correct * (b + n - correct));
    total += weight;
    picked += weight * chances[correct];
    if (total > MAX_WEIGHT) {
      weight /= total;
      picked /= total;
      total = 1;
    }
  }
  return picked / total;
}
