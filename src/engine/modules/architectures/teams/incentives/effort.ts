/** Selfish agents learn how much effort to make, treating the effort levels as an ε-greedy bandit. */
import type { Host } from '../../../../contract/host.ts';

/** As fractions of full effort. */
const EFFORT_LEVELS = [0.2, 0.6, 1] as const;
/** An index into `EFFORT_LEVELS`, like every `level` in this file. */
export const FULL_EFFORT = EFFORT_LEVELS.length - 1;
/** The skill lost at zero effort. */
const MAX_SKILL_PENALTY = 0.3;
/** The probability of trying a random level. */
const EPSILON = 0.1;
/** The weight of the latest task in the moving averages of utility and cost. */
const MIN_STEP_SIZE = 0.05;
/** The number of tasks over which the Effort metric is averaged. */
const METRIC_WINDOW = 100;

export interface EffortLearner {
  /** Estimated utility and number of trials, by agent × levels + level. */
  utility: Float64Array;
  trials: Float64Array;
  /** By agent: the mean cost per task of full effort, weighted by the agent's selfishness. */
  fullCost: Float64Array;
  /** By agent: a moving average of the effort that it made per task. */
  recent: Float64Array;
  /** Moving average of the effort per turn of work, and the number of tasks in it. */
  mean: number;
  tasks: number;
}

export const createEffortLearner = ({ n }: Host): EffortLearner => ({
  utility: new Float64Array(n * EFFORT_LEVELS.length),
  trials: new Float64Array(n * EFFORT_LEVELS.length),
  fullCost: new Float64Array(n),
  recent: new Float64Array(n),
  mean: 1,
  tasks: 0,
});

/** Discards what an agent has learned about effort, which no longer holds once its selfishness changes. */
export function forgetEffort({ utility, trials, fullCost }: EffortLearner, agent: number): void {
  const offset = agent * EFFORT_LEVELS.length;
  utility.fill(0, offset, offset + EFFORT_LEVELS.length);
  trials.fill(0, offset, offset + EFFORT_LEVELS.length);
  fullCost[agent] = 0;
}

export const effortAt = (level: number): number => EFFORT_LEVELS[level];

export const skillPenalty = (level: number): number => MAX_SKILL_PENALTY * (1 - EFFORT_LEVELS[level]);

const untriedLevels = ({ trials }: EffortLearner, agent: number): number[] =>
  EFFORT_LEVELS.map((_, level) => level).filter(
    (level) => trials[agent * EFFORT_LEVELS.length + level] === 0,
  );

/** Whether the agent has tried every level. */
export const hasLearned = (learner: EffortLearner, agent: number): boolean =>
  untriedLevels(learner, agent).length === 0;

/** What the agent expects to earn and to pay in addition per task, if it goes from the lowest to full effort. */
export function weighFullEffort(
  { utility, fullCost }: EffortLearner,
  agent: number,
): { gain: number; cost: number } {
  const offset = agent * EFFORT_LEVELS.length;
  const cost = fullCost[agent] * (1 - EFFORT_LEVELS[0]);
  // Utility is earnings minus cost, so adding the cost back leaves the extra earnings.
  const extraUtility = utility[offset + FULL_EFFORT] - utility[offset];
  return { gain: extraUtility + cost, cost };
}

export function recordFullCost({ fullCost }: EffortLearner, agent: number, cost: number): void {
  const isFirstSample = fullCost[agent] === 0;
  const stepSize = isFirstSample ? 1 : MIN_STEP_SIZE;
  fullCost[agent] += stepSize * (cost - fullCost[agent]);
}

/** The agent's level for one task. An unselfish agent always makes the full effort. */
export function chooseEffortLevel(learner: EffortLearner, host: Host, agent: number): number {
  if (host.traits.selfishness[agent] === 0) return FULL_EFFORT;
  const random = host.chance.at(agent);
  const untried = untriedLevels(learner, agent);
  if (untried.length > 0) return untried[random.below(untried.length)];
  if (random.uniform() < EPSILON) return random.below(EFFORT_LEVELS.length);
  return preferredEffortLevel(learner, agent);
}

/** The level with the highest estimated utility, or full effort until every level has been tried. */
export function preferredEffortLevel(learner: EffortLearner, agent: number): number {
  if (!hasLearned(learner, agent)) return FULL_EFFORT;
  const { utility } = learner;
  const offset = agent * EFFORT_LEVELS.length;
  let best = 0;
  for (let level = 1; level < EFFORT_LEVELS.length; level++)
    if (utility[offset + level] > utility[offset + best]) best = level;
  return best;
}

/**
 * Learns from the utility that a task gave the agent at an effort level. The estimate is a sample mean at
 * first, and an exponential moving average later.
 */
export function updateUtility(
  { utility, trials, recent }: EffortLearner,
  host: Host,
  agent: number,
  level: number,
  observed: number,
): void {
  const offset = agent * EFFORT_LEVELS.length;
  const index = offset + level;
  trials[index] += 1;
  const stepSize = Math.min(1, Math.max(1 / trials[index], MIN_STEP_SIZE * host.traits.stepSize[agent]));
  utility[index] += stepSize * (observed - utility[index]);
  // Each task is one trial of some level.
  const tasks = EFFORT_LEVELS.reduce((sum, _, other) => sum + trials[offset + other], 0);
  recent[agent] += (EFFORT_LEVELS[level] - recent[agent]) / Math.min(tasks, METRIC_WINDOW);
}

export function recordTaskEffort(learner: EffortLearner, effort: number): void {
  learner.tasks += 1;
  learner.mean += (effort - learner.mean) / Math.min(learner.tasks, METRIC_WINDOW);
}
