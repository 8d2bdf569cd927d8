import type { Step } from '../../../../contract/task.ts';

/**
 * - `parallel`: a subtask that runs beside others and is at most merged with other results. It can be overlooked.
 * - `sequential`: continues from the state that an earlier step left. A team can lose that state.
 * - `other`: starts a chain, or only merges parallel subtasks.
 */
export type StepRole = 'parallel' | 'sequential' | 'other';

/** Classifies the steps of a task by their place in its dependency graph. */
export function classifySteps(steps: readonly Pick<Step, 'needs'>[]): StepRole[] {
  // A step's depth is its longest chain of dependencies, and `widths` counts the steps at each depth. A step is
  // continued if it is the only input of a later one.
  const depths: number[] = [];
  const widths = new Array<number>(steps.length).fill(0);
  const isContinued = new Array<boolean>(steps.length).fill(false);
  for (const { needs } of steps) {
    let depth = 0;
    for (const need of needs) depth = Math.max(depth, depths[need] + 1);
    depths.push(depth);
    widths[depth] += 1;
    if (needs.length === 1) isContinued[needs[0]] = true;
  }
  const isParallel = (step: number): boolean => widths[depths[step]] > 1 && !isContinued[step];
  const roles: StepRole[] = [];
  for (let step = 0; step < steps.length; step++) {
    if (isParallel(step)) roles.push('parallel');
    else roles.push(steps[step].needs.every(isParallel) ? 'other' : 'sequential');
  }
  return roles;
}
