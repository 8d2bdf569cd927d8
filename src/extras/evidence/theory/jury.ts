import { binomialTail } from './binomial.ts';

/**
 * Condorcet's jury theorem (1785): the probability that a majority of n independent jurors is correct, if
 * each is with probability p. A coin breaks ties.
 */
export function juryCorrect(n: number, p: number): number {
  const majority = binomialTail(n, p, Math.floor(n / 2) + 1);
  if (n % 2 === 1) return majority;
  return majority + (binomialTail(n, p, n / 2) - majority) / 2;
}

const MAX_JURORS = 24;

/**
 * The probability that a weighted majority is correct, by enumerating all 2^n outcomes. A coin breaks ties.
 * The optimal weights are ln(p / (1 − p)) (Nitzan & Paroush 1982; Shapley & Grofman 1984).
 */
export function weightedJuryCorrect(competences: readonly number[], weights: readonly number[]): number {
  const n = competences.length;
  if (n > MAX_JURORS || weights.length !== n)
    throw new RangeError(
      `weightedJuryCorrect: ${n} jurors and ${weights.length} weights; expected one weight per juror and at most ${MAX_JURORS} jurors`,
    );
  const half = weights.reduce((sum, weight) => sum + weight, 0) / 2;
  // Rounding error must not break a tie between fractional weights.
  const tolerance = 1e-12 * Math.abs(half);
  let correct = 0;
  for (let outcome = 0; outcome < 1 << n; outcome++) {
    let probability = 1;
    let correctWeight = 0;
    for (let i = 0; i < n; i++) {
      const isCorrect = (outcome >> i) & 1;
      probability *= isCorrect ? competences[i] : 1 - competences[i];
      correctWeight += isCorrect * weights[i];
    }
    if (correctWeight > half + tolerance) correct += probability;
    else if (correctWeight >= half - tolerance) correct += probability / 2;
  }
  return correct;
}
