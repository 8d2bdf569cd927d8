/**
 * Forecasts the success of fresh attempts from the recorded ones, the pilot. Each task has its own chance of success
 * and of giving no answer, both from Beta distributions, and wrong answers repeat as in a Chinese restaurant process.
 * A size is a number of attempts per task, and a run makes that many at every task.
 */
import { groups, mean, range, sum, variance } from 'd3';
import { Chance } from '../../engine/math/chance.ts';
import { exp, lgamma } from '../../engine/math/index.ts';
import { scoreInterval } from '../statistics/interval.ts';
import { type Checker, chancesOfPicking, expectPicked } from './checker.ts';
import { type BetaNode, fitBeta } from './posterior.ts';
import { shareOfMatches, type TaskTally } from './tally.ts';

/** In percent, with the 90% interval of the score of one run on the pilot's tasks. */
export interface ForecastValue {
  value: number;
  low: number;
  high: number;
  /** The wider interval for as many other tasks of the same kind. */
  newTasks: { low: number; high: number };
}

export interface ForecastPoint {
  n: number;
  /** The most frequent answer is correct. Null if the answers allow no vote. */
  vote: ForecastValue | null;
  /** At least one attempt is correct. */
  pass: ForecastValue;
  /** With the checker that the options describe, if they do. */
  checked?: ForecastValue;
}

/** The mean and variance of the share of tasks that one run solves. */
interface Moments {
  mean: number;
  variance: number;
}

/** The normal quantile of a two-sided 90% interval. */
export const Z_90 = 1.645;
/** Votes are simulated on about this many tasks in all, within these numbers of runs. */
const SIMULATED_TASKS = 40_000;
const MIN_RUNS = 24;
const MAX_RUNS = 400;

/**
 * The model's own error, which more tasks do not reduce, as a standard deviation: a share of the gain that it
 * forecasts, and for a vote also a share of the tasks. They are set from synthetic tasks that break its assumptions.
 */
const MODEL_ERROR = { voteGain: 0.35, voteTasks: 0.005, passGain: 0.1 };

const clampShare = (value: number): number => Math.min(1, Math.max(0, value));

/**
 * In percent. Near 0 or 100% a score is skewed, and the normal interval too short on the far side. It is therefore
 * joined with Wilson's interval for the number of trials that has the same variance.
 */
function findInterval(share: number, shareVariance: number, minTrials = 1): { low: number; high: number } {
  const reach = Z_90 * Math.sqrt(shareVariance);
  const trials = shareVariance > 0 ? Math.max(minTrials, (share * (1 - share)) / shareVariance) : Infinity;
  const { low, high } = scoreInterval(share, trials, Z_90);
  return {
    low: 100 * clampShare(Math.min(low, share - reach)),
    high: 100 * clampShare(Math.max(high, share + reach)),
  };
}

/** One attempt needs no model, a long pilot leaves little to it, and a vote near 0 or 100% is seldom close. */
function estimateVoteError(share: number, accuracy: number, n: number, pilotSize: number): number {
  const reliance = (n - 1) / (n - 1 + pilotSize);
  const closeness = 2 * Math.sqrt(share * (1 - share));
  return reliance * closeness * (MODEL_ERROR.voteGain * Math.abs(share - accuracy) + MODEL_ERROR.voteTasks);
}

function toForecastValue(moments: Moments, tasks: number, modelError: number): ForecastValue {
  const share = clampShare(moments.mean);
  // The pilot's tasks and the new ones are two samples. One success and one failure are added, as by Agresti and Coull.
  const adjusted = (share * tasks + 1) / (tasks + 2);
  const sampling = (2 * adjusted * (1 - adjusted)) / tasks;
  const sameTasks = findInterval(share, moments.variance);
  // The two samples count as half as many trials, also at a share of 100%, whose variance would imply none.
  const minTrials = moments.variance < sampling ? tasks / 2 : 1;
  const newTasks = findInterval(share, Math.max(moments.variance, sampling), minTrials);
  const value = 100 * share;
  const widen = (low: number, high: number): ForecastValue['newTasks'] => ({
    low: Math.max(0, value - Math.hypot(value - low, 100 * Z_90 * modelError)),
    high: Math.min(100, value + Math.hypot(high - value, 100 * Z_90 * modelError)),
  });
  return {
    value,
    ...widen(sameTasks.low, sameTasks.high),
    newTasks: widen(Math.min(sameTasks.low, newTasks.low), Math.max(sameTasks.high, newTasks.high)),
  };
}

/** The chance of solving a task whose chance per attempt has a Beta distribution. */
type Solver = (task: Pick<BetaNode, 'a' | 'b'>) => number;

/** For c of k correct, pass@n = 1 − B(a + c, b + k − c + n) / B(a + c, b + k − c). */
function solveWithPerfectChecker(n: number): Solver {
  const logRise = (x: number): number => lgamma(x + n) - lgamma(x);
  return ({ a, b }) => 1 - exp(logRise(b) - logRise(a + b));
}

function solveWithChecker(checker: Checker, n: number): Solver {
  const chances = chancesOfPicking(checker, n);
  return (task) => expectPicked(chances, task);
}

/**
 * The moments for each solver, computed without simulation. `posterior` lists the Beta(a, b) distributions that the
 * tasks' chances may come from, each with its probability as `weight`.
 */
function forecastSolved(
  tasks: readonly TaskTally[],
  posterior: readonly BetaNode[],
  solvers: readonly Solver[],
): Moments[] {
  // Tasks with the same record have the same forecast, so it is computed once for each record.
  const patterns = groups(tasks, ({ attempts, correct }) => `${correct}/${attempts}`);
  return solvers.map((solve) => {
    // The first and second moments of the share of solved tasks, over the posterior.
    let [first, second] = [0, 0];
    for (const { a, b, weight } of posterior) {
      // `noise` is the variance of the share, since each task is either solved or not.
      let [share, noise] = [0, 0];
      for (const [, alike] of patterns) {
        const { attempts, correct } = alike[0];
        const solved = solve({ a: a + correct, b: b + attempts - correct });
        share += (alike.length * solved) / tasks.length;
        noise += (alike.length * solved * (1 - solved)) / (tasks.length * tasks.length);
      }
      first += weight * share;
      second += weight * (share * share + noise);
    }
    return { mean: first, variance: Math.max(0, second - first * first) };
  });
}

/** One draw from the posterior. Without `noAnswer`, every attempt gives an answer. */
interface Draw {
  success: BetaNode;
  noAnswer?: BetaNode;
  /** θ = 1/q − 1, the weight of a wrong answer that nobody has given yet. Two wrong answers match with chance q. */
  novelty: number;
}

/** Shares of tasks, by position in the list of sizes. */
interface RunScores {
  /** Some attempt was correct. */
  found: Float64Array;
  /** The correct answer won the vote. A tie counts in part. */
  won: Float64Array;
}

/** Returns a function that adds fresh attempts at the task to a run. Each attempt continues the pilot's Pólya urns. */
function createVoteSimulator(task: TaskTally, sizes: readonly number[], taskShare: number, chance: Chance) {
  // Every wrong answer so far: the pilot's, then those of the current run.
  const given = [...task.wrongAnswers.values()].flatMap((count, answer) => range(count).map(() => answer));
  const pilotAnswers = given.length;
  return ({ success, noAnswer, novelty }: Draw, { found, won }: RunScores): void => {
    given.length = pilotAnswers;
    const votes = new Array<number>(task.wrongAnswers.size).fill(0);
    let n = 0;
    let right = 0;
    let { unanswered } = task;
    // The votes of the most frequent wrong answer, and how many answers have them.
    let topWrongVotes = 0;
    let topWrongAnswers = 0;
    for (let at = 0; at < sizes.length; at++) {
      for (; n < sizes[at]; n++) {
        // The chance of success is (a + correct so far) / (a + b + attempts so far), the pilot's included.
        const urnSize = success.a + success.b + task.attempts + n;
        if (chance.uniform() * urnSize < success.a + task.correct + right) {
          right += 1;
          continue;
        }
        const failures = unanswered + given.length;
        if (noAnswer && chance.uniform() * (noAnswer.a + noAnswer.b + failures) < noAnswer.a + unanswered) {
          unanswered += 1;
          continue;
        }
        // A wrong answer repeats an earlier one, or else is new and gets the next index in `votes`.
        const copied = Math.floor(chance.uniform() * (given.length + novelty));
        const answer = copied < given.length ? given[copied] : votes.push(0) - 1;
        given.push(answer);
        votes[answer] += 1;
        if (votes[answer] > topWrongVotes) topWrongAnswers = 0;
        topWrongVotes = Math.max(topWrongVotes, votes[answer]);
        if (votes[answer] === topWrongVotes) topWrongAnswers += 1;
      }
      if (right === 0) continue;
      found[at] += taskShare;
      if (right > topWrongVotes) won[at] += taskShare;
      else if (right === topWrongVotes) won[at] += taskShare / (topWrongAnswers + 1);
    }
  };
}

function simulateVotes(
  tasks: readonly TaskTally[],
  posterior: readonly BetaNode[],
  sizes: readonly number[],
): RunScores[] {
  const chance = new Chance(1, 'attempts');
  const pick = (nodes: readonly BetaNode[]): BetaNode =>
    nodes[chance.categorical(nodes.map(({ weight }) => weight))];
  const answered = tasks.map(({ wrongAnswers }) => sum(wrongAnswers.values()));
  const noAnswerPosterior = tasks.some(({ unanswered }) => unanswered > 0)
    ? fitBeta(tasks.map(({ unanswered }, i) => [unanswered, answered[i]]))
    : undefined;
  // Pairs share their answers, so w wrong answers to a task count as w − 1 comparisons.
  const comparisons = sum(answered, (count) => Math.max(0, count - 1));
  const matches = comparisons * (shareOfMatches(tasks, 'wrongAnswers') ?? 0);
  const simulators = tasks.map((task) => createVoteSimulator(task, sizes, 1 / tasks.length, chance));
  const runs = Math.min(MAX_RUNS, Math.max(MIN_RUNS, Math.round(SIMULATED_TASKS / tasks.length)));
  return range(runs).map(() => {
    const draw = {
      success: pick(posterior),
      noAnswer: noAnswerPosterior && pick(noAnswerPosterior),
      novelty: 1 / chance.beta(matches + 1, comparisons - matches + 1) - 1,
    };
    const scores = { found: new Float64Array(sizes.length), won: new Float64Array(sizes.length) };
    for (const simulate of simulators) simulate(draw, scores);
    return scores;
  });
}

const USUAL_SIZES = [1, 2, 3, 5, 8, 16, 32, 64, 128, 256, 512];

export const listSizes = (last: number, asked: readonly number[]): number[] =>
  [...new Set([...USUAL_SIZES.filter((n) => n < last), last, ...asked])].sort((a, b) => a - b);

/** The same tasks always give the same result. */
export function forecastAttempts(
  tasks: readonly TaskTally[],
  hasAnswers: boolean,
  sizes: readonly number[],
  checker?: Checker,
): ForecastPoint[] {
  const posterior = fitBeta(tasks.map(({ attempts, correct }) => [correct, attempts - correct]));
  const runs = hasAnswers ? simulateVotes(tasks, posterior, sizes) : [];
  const checked =
    checker &&
    forecastSolved(
      tasks,
      posterior,
      sizes.map((n) => solveWithChecker(checker, n)),
    );
  const pilotSize = mean(tasks, ({ attempts }) => attempts) ?? 0;
  const accuracy = mean(tasks, ({ correct, attempts }) => correct / attempts) ?? 0;
  const solvedInPilot = mean(tasks, ({ correct }) => Number(correct > 0)) ?? 0;
  const toSolvedValue = (solved: Moments): ForecastValue =>
    toForecastValue(solved, tasks.length, MODEL_ERROR.passGain * Math.max(0, solved.mean - solvedInPilot));
  return forecastSolved(tasks, posterior, sizes.map(solveWithPerfectChecker)).map((pass, at) => {
    // Subtracting from the exact pass@n removes part of the simulation's noise, and keeps the vote below it.
    const outvoted = mean(runs, ({ found, won }) => found[at] - won[at]) ?? 0;
    const vote = { mean: pass.mean - outvoted, variance: variance(runs, ({ won }) => won[at]) ?? 0 };
    const voteError = estimateVoteError(clampShare(vote.mean), accuracy, sizes[at], pilotSize);
    return {
      n: sizes[at],
      vote: hasAnswers ? toForecastValue(vote, tasks.length, voteError) : null,
      pass: toSolvedValue(pass),
      ...(checked && { checked: toSolvedValue(checked[at]) }),
    };
  });
}
