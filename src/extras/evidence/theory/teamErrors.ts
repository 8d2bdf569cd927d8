/** The probability that every step succeeds within its retries: (1 − (1 − p)^(retries + 1))^steps. */
export const chainSuccess = (steps: number, stepSuccess: number, retries = 0): number =>
  (1 - (1 - stepSuccess) ** (retries + 1)) ** steps;

/** The error rate 1 − p^n if any wrong part spoils the answer, and its ratio to a single agent's. */
export function unionError(success: number, agents: number): { error: number; amplification: number } {
  const error = 1 - success ** agents;
  return { error, amplification: error / (1 - success) };
}

/** Best-of-n with a perfect verifier: 1 − (1 − p)^n. */
export const bestOfSuccess = (success: number, agents: number): number => 1 - (1 - success) ** agents;

/**
 * The probability of a correct answer with an imperfect verifier. After `checkedRounds` rejections, one more
 * attempt is delivered unchecked. The result is a geometric sum.
 */
export function verifiedSuccess(
  success: number,
  detectionRate: number,
  falsePositiveRate: number,
  checkedRounds: number,
): number {
  const correctAndAccepted = success * (1 - falsePositiveRate);
  const rejected = 1 - correctAndAccepted - (1 - success) * (1 - detectionRate);
  let delivered = 0;
  let reached = 1;
  for (let round = 0; round < checkedRounds; round++) {
    delivered += reached * correctAndAccepted;
    reached *= rejected;
  }
  return delivered + reached * success;
}
