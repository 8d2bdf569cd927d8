/**
 * Decides whether a team can afford a turn (one LLM call), given the task's token budget and its deadline. A `group` is
 * the agents that share one budget, and a pass is one of several independent solutions of the task.
 */
import { inTime, type Task } from '../../../../contract/task.ts';
import { turnTokens } from './context.ts';
import { BUDGET, DEADLINE, type Group, type Team } from './state.ts';

/** The team's tokens for one task. The parameter is in thousands, for the whole team or for each agent. */
export function taskBudget({ values, run }: Team): number {
  const tokens = values.budget * 1000;
  if (values.budgetFor !== 'each') return tokens;
  // `without` lists the agents that must not work on this task.
  const excludedAgents = run.task.without?.length ?? 0;
  return tokens * Math.max(1, run.agentCount - excludedAgents);
}

/**
 * The limits of the current pass. Several passes get equal shares, after reserving a final turn with the
 * largest possible context for the vote.
 */
export function passLimits(team: Team): { budget: number; deadline: number } {
  const { values, run } = team;
  const budget = taskBudget(team);
  const { deadline, steps } = run.task;
  const passes = values.passes ?? 1;
  if (passes === 1) return { budget, deadline };
  // `evidence` measures how much of a context the result of a step fills.
  const resultsSize = steps.reduce((sum, step) => sum + step.evidence, 0);
  const contextSize = resultsSize * (values.compactsContext ? values.summarySize : 1);
  const voteTokens = turnTokens(team, contextSize);
  const seconds = deadline - values.turnSeconds - run.startedAt;
  return {
    budget: (budget - voteTokens) / passes,
    deadline: run.startedAt + ((run.pass + 1) * seconds) / passes,
  };
}

/** Whether a turn fits the budget and the deadline. If not, the limit is recorded in `blockedBy`. */
export function canAfford({ host, run }: Team, group: Group, tokens: number, seconds: number): boolean {
  if (!inTime(host.now + seconds, group.deadline)) {
    run.blockedBy = DEADLINE;
    return false;
  }
  if (group.spent + tokens > group.budget) {
    run.blockedBy = BUDGET;
    return false;
  }
  return true;
}

/**
 * Whether a retry or review fits while leaving enough for the steps that have not started. `tokens` and
 * `seconds` include any reports, and `firstAttemptTokens` is the estimated cost of each remaining step.
 */
export function canAffordExtra(
  team: Team,
  group: Group,
  step: number,
  tokens: number,
  seconds: number,
  firstAttemptTokens: number,
): boolean {
  const unstartedSteps = team.values.hasTests ? countViableSteps(team, group) : countUnstartedSteps(group);
  const reservedAttempts = unstartedSteps * reservedAttemptsPerStep(team, group, step);
  const totalTokens = tokens + reservedAttempts * firstAttemptTokens;
  // The remaining steps take at least their work divided among the members, and at least their longest chain.
  const secondsIfDivided = seconds * (1 + reservedAttempts / group.members.length);
  const secondsOfChain = seconds + dependentSeconds(team, group, step);
  return canAfford(team, group, totalTokens, Math.max(secondsIfDivided, secondsOfChain));
}

/**
 * Every unstarted step is reserved as many attempts as this step would have with one more. With tests, only attempts that
 * are still running count, because work on a step stops when it passes. Without tests, nothing stops it, so all count.
 */
function reservedAttemptsPerStep({ values }: Team, group: Group, step: number): number {
  const otherAttempts = values.hasTests ? group.attemptsRunning[step] : group.attemptsStarted[step];
  return 1 + otherAttempts;
}

/**
 * The time to reserve for the longest chain of steps that wait for this one, which more agents cannot
 * shorten.
 */
function dependentSeconds({ values, run }: Team, group: Group, step: number): number {
  // With tests the step is known to be wrong, so its dependents cannot succeed unless it is repaired.
  if (values.hasTests) return 0;
  // One agent does all remaining work in sequence, which `secondsIfDivided` already covers.
  if (group.members.length === 1) return 0;
  const isAwaited = !group.accepted[step];
  if (group.deadline === Infinity || !isAwaited) return 0;
  run.turnsAfter ??= measureLongestChains(run.task, values.messageTurns);
  return run.turnsAfter[step] * values.turnSeconds;
}

/** By step, the turns of the longest chain of steps that depend on it. A step needs only earlier ones. */
function measureLongestChains({ steps }: Task, messageTurns: number): number[] {
  const turnsAfter = steps.map(() => 0);
  for (let step = steps.length - 1; step > 0; step--) {
    const turnsFromStep = steps[step].work + messageTurns + turnsAfter[step];
    for (const input of steps[step].needs) turnsAfter[input] = Math.max(turnsAfter[input], turnsFromStep);
  }
  return turnsAfter;
}

/** The steps without an attempt, except those that the group has overlooked and so will never attempt. */
function countUnstartedSteps({ attemptsStarted, overlooked }: Group): number {
  let count = 0;
  for (let step = 0; step < attemptsStarted.length; step++) if (attemptsStarted[step] === 0) count += 1;
  for (let i = 0; i < overlooked.length; i++) if (attemptsStarted[overlooked[i]] === 0) count -= 1;
  return count;
}

/**
 * By step, 1 if it has failed its tests or waits for a step that has. Only `countViableSteps` uses it. The
 * array is reused, because that function runs before every retry.
 */
let isFailing = new Uint8Array(64);

/**
 * Like `countUnstartedSteps`, but without the steps that cannot succeed until a failed result is repaired.
 */
function countViableSteps({ run }: Team, group: Group): number {
  const { attemptsStarted, attemptsRunning, accepted, overlooked } = group;
  const { steps } = run.task;
  if (isFailing.length < steps.length) isFailing = new Uint8Array(steps.length);
  let count = 0;
  for (let step = 0; step < steps.length; step++) {
    if (attemptsStarted[step] > 0) {
      const hasResult = attemptsStarted[step] > attemptsRunning[step];
      isFailing[step] = hasResult && !accepted[step] ? 1 : 0;
    } else {
      isFailing[step] = hasFailingInput(steps[step].needs) ? 1 : 0;
      if (!isFailing[step]) count += 1;
    }
  }
  for (let i = 0; i < overlooked.length; i++) {
    const step = overlooked[i];
    if (attemptsStarted[step] === 0 && !isFailing[step]) count -= 1;
  }
  return count;
}

function hasFailingInput(needs: readonly number[]): boolean {
  for (let i = 0; i < needs.length; i++) if (isFailing[needs[i]]) return true;
  return false;
}
