/**
 * Repeated attempts of one LLM at a set of tasks. Each task has its own success probability, drawn from a Beta
 * distribution, and its wrong answers repeat as in a Chinese restaurant process.
 */
import { exp, lgamma, log } from '../../math/index.ts';

/** All four are fractions. */
export interface AttemptModel {
  /** The probability that one attempt is correct. */
  accuracy: number;
  /** The correlation between the correctness of two attempts at one task. At 0, all tasks are equally hard. */
  correlation: number;
  /** The probability that two wrong answers to one task are identical. */
  sameError: number;
  /** The share of failed attempts that give no answer, and so cast no vote. */
  noAnswer: number;
}

/** The terms of the exact vote overflow for more voters than this. */
export const MAX_VOTERS = 256;
/** Probabilities are kept this far from 0 and 1, where the distributions are undefined. */
const MARGIN = 0.001;

const clampProbability = (p: number): number => Math.min(1 - MARGIN, Math.max(MARGIN, p));
const logBeta = (a: number, b: number): number => lgamma(a) + lgamma(b) - lgamma(a + b);
const logChoose = (n: number, k: number): number => lgamma(n + 1) - lgamma(k + 1) - lgamma(n - k + 1);

/** The parameters a and b of the Beta distribution of a task's success probability. */
export function betaShape({ accuracy, correlation }: AttemptModel): [a: number, b: number] {
  const sum = 1 / clampProbability(correlation) - 1;
  return [sum * clampProbability(accuracy), sum * (1 - clampProbability(accuracy))];
}

/** θ of the process: after k wrong answers to a task, the next is a new one with probability θ / (k + θ). */
export const errorDiversity = (sameError: number): number => 1 / clampProbability(sameError) - 1;

function binomial(n: number, k: number, p: number): number {
  if (p === 0 || p === 1) return Number(k === p * n);
  return exp(logChoose(n, k) + k * log(p) + (n - k) * log(1 - p));
}

/** The probability that exactly `correct` of `n` attempts at a task are correct. */
function correctProbability(model: AttemptModel, n: number, correct: number): number {
  if (model.correlation === 0) return binomial(n, correct, model.accuracy);
  const [a, b] = betaShape(model);
  return exp(logChoose(n, correct) + logBeta(a + correct, b + n - correct) - logBeta(a, b));
}

/**
 * By the number of wrong answers, up to `maxWrong`: the probability that `correct` equal answers win the vote.
 * It sums Ewens' sampling formula over the partitions with no larger group, and splits ties evenly.
 */
function winProbabilities(correct: number, maxWrong: number, theta: number): number[] {
  // A partition divides the wrong answers into groups of equal ones. Index k holds the total weight of the
  // partitions of k answers: of all of them, and of those whose groups are all smaller than `correct`.
  const all = [1];
  const smaller = [1];
  for (let k = 1; k <= maxWrong; k++) {
    let sum = 0;
    for (let size = 1; size < correct && size <= k; size++) sum += smaller[k - size];
    smaller.push((theta * sum) / k);
    all.push((all[k - 1] * (theta + k - 1)) / k);
  }
  return all.map((total, wrong) => {
    let wins = 0;
    let weight = 1;
    // If `tied` groups have exactly `correct` answers, the correct answer wins 1 in `tied` + 1 times.
    for (let tied = 0; tied * correct <= wrong; tied++) {
      wins += (weight * smaller[wrong - tied * correct]) / (tied + 1);
      weight *= theta / correct / (tied + 1);
    }
    return wins / total;
  });
}

/** The probability that at least one of `n` attempts is correct: pass@n. */
export const passProbability = (model: AttemptModel, n: number): number =>
  1 - correctProbability(model, n, 0);

/** The probability that the most common of `n` answers is correct. NaN above 256 voters. */
export function voteProbability(model: AttemptModel, n: number): number {
  if (n > MAX_VOTERS) return Number.NaN;
  const theta = errorDiversity(model.sameError);
  let success = 0;
  for (let correct = 1; correct <= n; correct++) {
    const failed = n - correct;
    const wins = winProbabilities(correct, failed, theta).reduce(
      (sum, win, wrong) => sum + win * binomial(failed, wrong, 1 - model.noAnswer),
      0,
    );
    success += wins * correctProbability(model, n, correct);
  }
  return success;
}
