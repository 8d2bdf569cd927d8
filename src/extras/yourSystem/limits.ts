/** What a process's limits allow at most. These bounds tell the searches where to look, and name the causes. */
import { sum } from 'd3';
import {
  agentStepCount,
  freezeConflicts,
  paidStartSeconds,
  passesPerTask,
  type Process,
  rateCapacityPerHour,
  SECONDS_PER_HOUR,
  slotCapacityPerHour,
  TOKEN_ROUNDING,
  usableTokens,
  workSeconds,
} from '../../engine/contract/processSteps.ts';

/** Limits whose capacities are within this factor hold the process back together. */
const TIE = 1.1;

/** A step's limit at once, or its rate limit. */
export interface Limit {
  /** The step's index. */
  step: number;
  key: 'limit' | 'rate';
  /** The most tasks an hour that it allows. */
  perHour: number;
}

export const handsOff = (process: Process): boolean => agentStepCount(process) < process.steps.length;

/** Agents beyond a batch's tasks are idle, so they add no conflicts. */
const atFullLoad = (process: Process, agents: number): Process =>
  process.tasks > 0 && agents > process.tasks ? freezeConflicts(process, process.tasks) : process;

/** A batch gets its first tokens from the full bucket, and waits only for the rest. A quota gives them in whole periods. */
function bucketCapacity({ steps, tasks }: Process, index: number, agents: number): number {
  const step = steps[index];
  if (tasks === 0 || step.rate === 0) return rateCapacityPerHour(steps, index, agents);
  const refills = (tasks * passesPerTask(steps, agents)[index] * step.uses) / usableTokens(step) - 1;
  const periods = step.resets ? Math.ceil(refills - TOKEN_ROUNDING) : refills;
  return periods > 0 ? (SECONDS_PER_HOUR * tasks) / (periods * step.rateSeconds) : Infinity;
}

/** The most tasks an hour that a limit allows with some number of agents. */
export function allowedPerHour(
  given: Process,
  { step, key }: Omit<Limit, 'perHour'>,
  agents: number,
): number {
  const process = atFullLoad(given, agents);
  return key === 'limit'
    ? slotCapacityPerHour(process.steps, step, agents)
    : bucketCapacity(process, step, agents);
}

export const listLimits = (process: Process, agents: number): Limit[] =>
  process.steps
    .flatMap((_, step) =>
      (['limit', 'rate'] as const).map((key) => ({
        step,
        key,
        perHour: allowedPerHour(process, { step, key }, agents),
      })),
    )
    .filter(({ perHour }) => perHour < Infinity);

export const listLaterLimits = (process: Process, agents: number): Limit[] =>
  listLimits(process, agents).filter(({ step }) => step >= agentStepCount(process));

/** Whether some tasks skip a limit after the hand-off, and so are finished however much piles up there. */
export const canBypassPile = (process: Process): boolean =>
  process.steps
    .slice(agentStepCount(process))
    .some(({ share, limit, rate }) => share < 1 && (limit > 0 || rate > 0));

export const ceilingOf = (limits: readonly Limit[]): number =>
  Math.min(...limits.map(({ perHour }) => perHour));

/** The tightest limit and those that tie with it. */
export const tightestOf = (limits: readonly Limit[]): Limit[] =>
  limits.filter(({ perHour }) => perHour <= TIE * ceilingOf(limits));

/** The seconds for which a task occupies its agent, without waiting. */
export const agentSeconds = (process: Process, agents: number): number =>
  sum(workSeconds(atFullLoad(process, agents).steps, agents).slice(0, agentStepCount(process)));

/** The tasks an hour that the process could keep up with if nobody waited before a limit was reached. */
export function upperBound(process: Process, agents: number): number {
  // A batch's tasks share the time that all its agents spend on starting.
  const starting = (agents * paidStartSeconds(process)) / (process.tasks || 1);
  return Math.min(
    (SECONDS_PER_HOUR * agents) / (agentSeconds(process, agents) + starting),
    ceilingOf(listLimits(process, agents)),
  );
}

/** The tasks an hour towards which slowdowns and conflicts alone take the output, from some size. Infinity without any. */
export function crowdingCeiling(process: Process, agents: number): number {
  const endless = { ...process, tasks: 0 };
  return SECONDS_PER_HOUR / (agentSeconds(endless, agents + 1) - agentSeconds(endless, agents));
}
