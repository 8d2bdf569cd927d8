/**
 * Closed forms for how often n attempts of one LLM solve a task: by any attempt (`passProbability`) or by a
 * vote (`voteProbability`). The `attempts` environment simulates the same model, and draws these curves
 * beside its results.
 *
 * Each task has its own success probability, drawn from a Beta distribution. Wrong answers follow a Chinese
 * restaurant process: a wrong answer is either new, or repeats one of the earlier wrong answers at random.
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
/** ln k!, by k. A vote of n has about n² / 2 terms, which share these few values. */
const logFactorials = Array.from({ length: MAX_VOTERS + 1 }, (_, k) => lgamma(k + 1));
const logFactorial = (k: number): number => logFactorials[k] ?? lgamma(k + 1);
const logChoose = (n: number, k: number): number => logFactorial(n) - logFactorial(k) - logFactorial(n - k);

/** The probability that at least one of `n` attempts is correct: pass@n. */
export const passProbability = (model: AttemptModel, n: number): number =>
  1 - correctCountProbability(model, n, 0);

/** The probability that the most common of `n` answers is correct. NaN above `MAX_VOTERS`. */
export function voteProbability(model: AttemptModel, n: number): number {
  if (n > MAX_VOTERS) return Number.NaN;
  let success = 0;
  for (let correct = 1; correct <= n; correct++)
    success += winProbability(model, correct, n - correct) * correctCountProbability(model, n, correct);
  return success;
}

/**
 * The parameters of the Beta distribution of a task's success probability. Its mean a / (a + b) is the
 * accuracy, and the correlation is 1 / (a + b + 1).
 */
export function betaShape({ accuracy, correlation }: AttemptModel): [a: number, b: number] {
  const sum = 1 / clampProbability(correlation) - 1;
  return [sum * clampProbability(accuracy), sum * (1 - clampProbability(accuracy))];
}

/** θ of the process: after k wrong answers to a task, the next is a new one with probability θ / (k + θ). */
export const errorDiversity = (sameError: number): number => 1 / clampProbability(sameError) - 1;

/** The probability of exactly `k` successes in `n` independent trials. */
function binomial(n: number, k: number, p: number): number {
  if (p === 0) return k === 0 ? 1 : 0;
  if (p === 1) return k === n ? 1 : 0;
  return exp(logChoose(n, k) + k * log(p) + (n - k) * log(1 - p));
}

/** The probability that exactly `correct` of `n` attempts at a task are correct: a beta-binomial distribution. */
function correctCountProbability(model: AttemptModel, n: number, correct: number): number {
  if (model.correlation === 0) return binomial(n, correct, model.accuracy);
  const [a, b] = betaShape(model);
  return exp(logChoose(n, correct) + logBeta(a + correct, b + n - correct) - logBeta(a, b));
}

/**
 * The probability that the correct answer wins the vote, if `correct` attempts give it and `failed` do not.
 * Some failed attempts give no answer, so this averages over the number of wrong votes.
 */
function winProbability(model: AttemptModel, correct: number, failed: number): number {
  const theta = errorDiversity(model.sameError);
  const weights = weighPartitions(correct, failed, theta);
  let probability = 0;
  for (let wrong = 0; wrong <= failed; wrong++) {
    const winsAgainstWrong = winningWeight(weights, correct, wrong, theta) / weights.all[wrong];
    probability += winsAgainstWrong * binomial(failed, wrong, 1 - model.noAnswer);
  }
  return probability;
}

/**
 * A partition divides the wrong votes into groups of identical answers. By Ewens' sampling formula, its
 * probability is proportional to a weight: the product, over each group size s that occurs m times, of
 * (θ / s)ᵐ / m!. Index k of each array holds a sum of these weights over partitions of k wrong votes.
 */
interface PartitionWeights {
  all: number[];
  /** Only the partitions in which every group has fewer votes than the correct answer. */
  outvoted: number[];
}

/** Both sums satisfy the recurrence w(k) = θ / k × Σ w(k − s), where s runs over the permitted group sizes. */
function weighPartitions(correct: number, maxWrong: number, theta: number): PartitionWeights {
  const all = [1];
  const outvoted = [1];
  for (let k = 1; k <= maxWrong; k++) {
    let sum = 0;
    for (let size = 1; size < correct && size <= k; size++) sum += outvoted[k - size];
    outvoted.push((theta * sum) / k);
    // If every size is permitted, the recurrence simplifies to this.
    all.push((all[k - 1] * (theta + k - 1)) / k);
  }
  return { all, outvoted };
}

/**
 * The total weight of the partitions of `wrong` votes that the correct answer beats. If `ties` groups have as
 * many votes as the correct answer and the rest have fewer, it wins one time in `ties` + 1.
 */
function winningWeight(
  { outvoted }: PartitionWeights,
  correct: number,
  wrong: number,
  theta: number,
): number {
  let total = 0;
  // The tied groups' factor in the weight: (θ / correct)^ties / ties!.
  let tiedWeight = 1;
  for (let ties = 0; ties * correct <= wrong; ties++) {
    const otherVotes = wrong - ties * correct;
    total += (tiedWeight * outvoted[otherVotes]) / (ties + 1);
    tiedWeight *= theta / correct / (ties + 1);
  }
  return total;
}
