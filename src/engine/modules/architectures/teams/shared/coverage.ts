/** Omissions: the parallel subtasks that agents fail to notice when they read a task, and so never attempt. */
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
 * Draws the parallel subtasks that all `readers` of the task overlook, and removes them from the group's
 * plan. Tests and retries cannot repair an omission, because no agent knows of it. Tasks whose steps are
 * listed in advance have none.
 */
export function planSubtasks(team: Team, group: Group, readers: readonly number[]): void {
  const { host, values, run } = team;
  const { steps, workload } = run.task;
  if (workload === undefined || values.overlook === 0 || readers.length === 0) return;
  if (run.trail) for (const reader of readers) run.trail.planners.push(reader);
  // One reader's probability is cached until the skill changes. A generated task's steps share their tool count.
  let cachedSkill = Number.NaN;
  let missedByOne = 0;
  for (let step = 0; step < steps.length; step++) {
    if (run.roles[step] !== 'parallel') continue;
    const common = commonDrawsFor(team, step);
    const draw = common?.overlook ?? host.dice.uniform();
    // No reader's probability exceeds `overlook`.
    if (draw >= values.overlook) continue;
    // The step is overlooked if the draw is below the probability that all readers miss it. With a common draw,
    // that is the best reader's. Otherwise the readers overlook independently.
    let missedByAll = 1;
    for (let i = 0; i < readers.length && draw < missedByAll; i++) {
      const skill = agentSkill(host.traits, readers[i], steps[step].skill);
      if (skill !== cachedSkill) {
        cachedSkill = skill;
        missedByOne = overlookProbability(values.overlook, workload, steps[step].tools, skill);
      }
      missedByAll = common ? Math.min(missedByAll, missedByOne) : missedByAll * missedByOne;
    }
    // A plan always has at least one step.
    if (draw < missedByAll && group.overlooked.length < steps.length - 1) group.overlooked.push(step);
  }
  // Accepting an overlooked step unblocks the steps that depend on it.
  for (const step of group.overlooked) if (steps[step].needs.length === 0) acceptStep(team, group, step);
}

/** Subtasks that are missing from every group's plan. */
export function overlookedByAll({ run: { groups } }: Pick<Team, 'run'>): number[] {
  if (groups.length === 0) return [];
  return groups[0].overlooked.filter((step) => groups.every(({ overlooked }) => overlooked.includes(step)));
}
