/**
 * Omissions: the parallel subtasks that agents fail to notice when they read a task, and so never attempt.
 * Tests and retries cannot repair an omission, because no agent knows of it. Each team design calls
 * `planSubtasks` when it starts a task.
 */
import type { Workload } from '../../../../contract/task.ts';
import { agentSkill, meanErrorRate } from '../../../tasks/success.ts';
import { commonDrawsFor } from './correlation.ts';
import { type Group, acceptStep, type Team } from './state.ts';

/** An agent overlooks a subtask with probability `overlook`, capped at its mean step error rate. */
export const overlookProbability = (
  overlook: number,
  workload: Workload,
  tools: number,
  skill: number,
): number => Math.min(overlook, meanErrorRate(workload, tools, skill));

/**
 * The latest result of `overlookProbability`, which is slow. Within a task it depends only on the skill, because
 * the steps of a generated task all have the same number of tools.
 */
interface ProbabilityCache {
  skill: number;
  probability: number;
}

/** Draws the parallel subtasks that all `readers` of the task overlook, and removes them from the group's plan. */
export function planSubtasks(team: Team, group: Group, readers: readonly number[]): void {
  const { values, run } = team;
  const { steps, workload } = run.task;
  // Only a generated task has a `workload`. The steps of any other are listed in advance, so none is overlooked.
  if (workload === undefined || values.overlook === 0 || readers.length === 0) return;
  if (run.trail) for (const reader of readers) run.trail.planners.push(reader);
  const cache: ProbabilityCache = { skill: Number.NaN, probability: 0 };
  // A plan always keeps at least one step.
  const maxOverlooked = steps.length - 1;
  for (let step = 0; step < steps.length; step++) {
    if (run.roles[step] !== 'parallel') continue;
    const isOverlooked = drawIsOverlooked(team, workload, readers, step, cache);
    if (isOverlooked && group.overlooked.length < maxOverlooked) group.overlooked.push(step);
  }
  if (group === run.groups[0]) run.trail?.missedByFirst.push(...group.overlooked);
  // An overlooked step counts as done once it is ready, so that the steps that depend on it can start.
  for (const step of group.overlooked) if (steps[step].needs.length === 0) acceptStep(team, group, step);
}

/** Whether one uniform draw falls below the probability that all readers miss the step. */
function drawIsOverlooked(
  team: Team,
  workload: Workload,
  readers: readonly number[],
  step: number,
  cache: ProbabilityCache,
): boolean {
  const { host, values, run } = team;
  const commonDraws = commonDrawsFor(team, step);
  const draw = commonDraws?.overlook ?? host.moduleRandom.uniform();
  // A shortcut: no reader's probability exceeds `overlook`.
  if (draw >= values.overlook) return false;
  const { skill: skillType, tools } = run.task.steps[step];
  let allMiss = 1;
  for (let i = 0; i < readers.length; i++) {
    const skill = agentSkill(host.traits, readers[i], skillType);
    if (skill !== cache.skill) {
      cache.skill = skill;
      cache.probability = overlookProbability(values.overlook, workload, tools, skill);
    }
    // If their errors are correlated on this step, all miss it when the best reader does.
    if (commonDraws) allMiss = Math.min(allMiss, cache.probability);
    else allMiss *= cache.probability;
    if (draw < allMiss) continue;
    if (i > 0) run.trail?.missedByFirst.push(step);
    return false;
  }
  return true;
}

/** Subtasks that are missing from every group's plan. */
export function overlookedByAll({ run: { groups } }: Pick<Team, 'run'>): number[] {
  if (groups.length === 0) return [];
  return groups[0].overlooked.filter((step) => groups.every(({ overlooked }) => overlooked.includes(step)));
}
