/** The exact error rate of a plurality vote among independent agents, for comparison with a simulated team. */
import { exp, lgamma, log, sqrt } from '../../../../math/index.ts';

/** Larger votes give NaN, because the sum has about n² terms. */
const MAX_VOTERS = 200;

/** ln(pᵏ / k!), one factor of a multinomial probability. */
const logTerm = (p: number, k: number): number => (k === 0 ? 0 : k * log(p) - lgamma(k + 1));

/**
 * The probability that the right answer wins with `right` of n votes, if the typical error has `same` votes and
 * every other answer is unique. Each of the tied answers is equally likely to be the earliest.
 */
function winProbability(n: number, right: number, same: number): number {
  if (right === 0 || right < same) return 0;
  const areAllDistinct = right === 1;
  if (areAllDistinct) return 1 / n;
  return right === same ? 1 / 2 : 1;
}

/**
 * The probability that the most common of `n` independent answers is wrong, if each is right with probability `p`
 * and two wrong answers are the same with probability `sameError`. The earliest answer wins a tie.
 */
export function voteError(n: number, p: number, sameError: number): number {
  if (n > MAX_VOTERS) return Number.NaN;
  // An answer is right, the step's typical error, or an error that nobody else makes. Two errors are the same
  // only if both are the typical one, hence the square root.
  const typicalProbability = (1 - p) * sqrt(sameError);
  const uniqueProbability = 1 - p - typicalProbability;
  let error = 0;
  for (let right = 0; right <= n; right++)
    for (let same = 0; right + same <= n; same++) {
      const others = n - right - same;
      const wins = winProbability(n, right, same);
      if (wins === 1) continue;
      const logProbability =
        lgamma(n + 1) +
        logTerm(p, right) +
        logTerm(typicalProbability, same) +
        logTerm(uniqueProbability, others);
      error += (1 - wins) * exp(logProbability);
    }
  return error;
}
