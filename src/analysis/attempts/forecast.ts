/**
 * Forecasts the success of fresh attempts from the recorded ones, the pilot. Each task has its own chance of success
 * and of giving no answer, both from Beta distributions, and wrong answers repeat as in a Chinese restaurant process.
 * A size is a number of attempts per task, and a run makes that many at every task.
 */
import { groups, mean, sum, variance } from 'd3';
import { scoreInterval } from '../statistics/interval.ts';
import { type Checker, chancesOfPicking, expectPicked } from './checker.ts';
import { type BetaNode, chanceOfNoHit, fitBeta } from './posterior.ts';
import type { TaskTally } from './tally.ts';
import { simulateVotes } from './votes.ts';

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
  /** At least one attempt is correct. Only a range is known, and `value` is its middle, as for `checked`. */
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

/**
 * The model's own error, which more tasks do not reduce, as a standard deviation: a share of the gain that it
 * forecasts, and for a vote also a share of the tasks. They are set from synthetic tasks that break its assumptions.
 */
const MODEL_ERROR = { voteGain: 0.35, voteTasks: 0.005, passGain: 0.1 };

/** A smaller variance is rounding error, which at a share of 100% would pass for the spread of a single trial. */
const MIN_VARIANCE = 1e-12;

const clampShare = (value: number): number => Math.min(1, Math.max(0, value));

/**
 * In percent. Near 0 or 100% a score is skewed, and the normal interval too short on the far side. It is therefore
 * joined with Wilson's interval for the number of trials that has the same variance.
 */
function findInterval(share: number, shareVariance: number, minTrials = 1): { low: number; high: number } {
  const reach = Z_90 * Math.sqrt(shareVariance);
  const trials =
    shareVariance > MIN_VARIANCE ? Math.max(minTrials, (share * (1 - share)) / shareVariance) : Infinity;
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

/** For each size, the chance of solving a task whose chance per attempt has a Beta distribution. */
type Solver = (task: Pick<BetaNode, 'a' | 'b'>) => number[];

function solveWithPerfectChecker(sizes: readonly number[]): Solver {
  return (task) => sizes.map((n) => 1 - chanceOfNoHit(task, n));
}

function solveWithChecker(checker: Checker, sizes: readonly number[]): Solver {
  const chancesBySize = sizes.map((n) => chancesOfPicking(checker, n));
  return (task) => chancesBySize.map((chances) => expectPicked(chances, task));
}

/** A distribution of the tasks' chances. Of the tasks that the pilot never solved, only a share may be `possible`. */
type Difficulty = BetaNode & { possible?: number };

const fitTasks = (tasks: readonly TaskTally[], isTruncated = false): BetaNode[] =>
  fitBeta(
    tasks.map(({ attempts, correct }) => [correct, attempts - correct]),
    isTruncated,
  );

/**
 * Fits the solved tasks alone, and takes the unsolved ones that this fit does not explain for impossible. As in the
 * Horvitz–Thompson estimator, a solved task stands for p / (1 − p) missed ones, where p is the chance of missing it.
 */
function fitWithImpossibleTasks(tasks: readonly TaskTally[]): Difficulty[] | undefined {
  const solved = tasks.filter(({ correct }) => correct > 0);
  if (solved.length === 0 || solved.length === tasks.length) return undefined;
  const byAttempts = groups(solved, ({ attempts }) => attempts);
  return fitTasks(solved, true).map((node) => {
    const missed = sum(
      byAttempts,
      ([attempts, { length }]) => length / (1 / chanceOfNoHit(node, attempts) - 1),
    );
    return Object.assign(node, { possible: Math.min(1, missed / (tasks.length - solved.length)) });
  });
}

/** Keeps a forecast at or below `ceiling`, and extends its intervals down to those of `other`. */
function allowFor(forecast: ForecastValue, other: ForecastValue, ceiling: number): ForecastValue {
  return {
    value: Math.min(forecast.value, ceiling),
    low: Math.min(forecast.low, other.low),
    high: forecast.high,
    newTasks: { low: Math.min(forecast.newTasks.low, other.newTasks.low), high: forecast.newTasks.high },
  };
}

/** The estimate that takes every task for possible is too high if some are not, and the pilot cannot tell. */
const centreOnRange = (range: ForecastValue): ForecastValue => ({
  ...range,
  value: (range.low + range.high) / 2,
});

/**
 * The moments for each size, computed without simulation. `posterior` lists the Beta(a, b) distributions that the
 * tasks' chances may come from, each with its probability as `weight`.
 */
function forecastSolved(
  tasks: readonly TaskTally[],
  posterior: readonly Difficulty[],
  solve: Solver,
): Moments[] {
  // Tasks with the same record have the same forecast, so it is computed once for each record.
  const records = groups(tasks, ({ attempts, correct }) => `${correct}/${attempts}`).map(([, alike]) => ({
    attempts: alike[0].attempts,
    correct: alike[0].correct,
    count: alike.length,
  }));
  // By size, the first and second moments of the share of solved tasks, over the posterior.
  const first: number[] = [];
  const second: number[] = [];
  for (const { a, b, weight, possible = 1 } of posterior) {
    const byRecord = records.map(({ attempts, correct }) =>
      solve({ a: a + correct, b: b + attempts - correct }),
    );
    for (let at = 0; at < byRecord[0].length; at++) {
      let share = 0;
      // The variance of the share, since each task is either solved or not.
      let noise = 0;
      for (let i = 0; i < records.length; i++) {
        const solved = byRecord[i][at] * (records[i].correct > 0 ? 1 : possible);
        share += (records[i].count * solved) / tasks.length;
        noise += (records[i].count * solved * (1 - solved)) / (tasks.length * tasks.length);
      }
      first[at] = (first[at] ?? 0) + weight * share;
      second[at] = (second[at] ?? 0) + weight * (share * share + noise);
    }
  }
  return first.map((share, at) => ({ mean: share, variance: Math.max(0, second[at] - share * share) }));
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
  const posterior = fitTasks(tasks);
  const withImpossible = fitWithImpossibleTasks(tasks);
  const runs = hasAnswers ? simulateVotes(tasks, posterior, sizes) : [];
  const pilotSize = mean(tasks, ({ attempts }) => attempts) ?? 0;
  const accuracy = mean(tasks, ({ correct, attempts }) => correct / attempts) ?? 0;
  const solvedInPilot = mean(tasks, ({ correct }) => Number(correct > 0)) ?? 0;
  const toSolvedValue = (solved: Moments): ForecastValue =>
    toForecastValue(solved, tasks.length, MODEL_ERROR.passGain * Math.max(0, solved.mean - solvedInPilot));
  // A short pilot hardly tells impossible tasks from hard ones, so the interval covers both readings.
  const coverBoth = (ifAllPossible: readonly Moments[], solve: Solver): ForecastValue[] => {
    const cautious = withImpossible && forecastSolved(tasks, withImpossible, solve).map(toSolvedValue);
    const hopeful = ifAllPossible.map(toSolvedValue);
    return cautious ? hopeful.map((one, at) => allowFor(one, cautious[at], cautious[at].high)) : hopeful;
  };
  const [perfect, imperfect] = [solveWithPerfectChecker(sizes), checker && solveWithChecker(checker, sizes)];
  const ifAllPossible = forecastSolved(tasks, posterior, perfect);
  const checked = imperfect && coverBoth(forecastSolved(tasks, posterior, imperfect), imperfect);
  return coverBoth(ifAllPossible, perfect).map((pass, at) => {
    // Subtracting from the exact pass@n removes part of the simulation's noise, and keeps the vote below it.
    const outvoted = mean(runs, ({ found, won }) => found[at] - won[at]) ?? 0;
    const vote = {
      mean: ifAllPossible[at].mean - outvoted,
      variance: variance(runs, ({ won }) => won[at]) ?? 0,
    };
    const voteError = estimateVoteError(clampShare(vote.mean), accuracy, sizes[at], pilotSize);
    return {
      n: sizes[at],
      vote: hasAnswers ? allowFor(toForecastValue(vote, tasks.length, voteError), pass, pass.value) : null,
      pass: centreOnRange(pass),
      ...(checked && { checked: centreOnRange(checked[at]) }),
    };
  });
}
