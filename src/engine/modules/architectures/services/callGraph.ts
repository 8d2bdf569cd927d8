/** Reads a request's steps as a call graph: a step calls the steps that depend on it. */
import type { Task } from '../../../contract/task.ts';

/** The step index of a call that covers all steps of its request, as calls to a monolith do. */
export const WHOLE_TASK = -1;

/** In place of a step: the client, which calls the steps that depend on no other. */
export const CLIENT_STEP = -1;

const FIRST_STEP: readonly number[] = [0];
export const NO_STEPS: readonly number[] = [];

/**
 * The steps to call after `step`, or the entry steps for CLIENT_STEP. A dependency graph that is not a tree runs
 * sequentially, in index order.
 */
export function nextSteps(task: Task, step: number): readonly number[] {
  const { steps } = task;
  if (steps.length === 1) return step === CLIENT_STEP ? FIRST_STEP : NO_STEPS;
  // Most steps have one follower or none, and the first push to an empty array over-allocates.
  let next: number[] | null = null;
  for (let i = 0; i < steps.length; i++) {
    const { needs } = steps[i];
    const breaksTree = needs.length > 1;
    if (breaksTree) return step + 1 < steps.length ? [step + 1] : NO_STEPS;
    const parent = needs.length === 0 ? CLIENT_STEP : needs[0];
    if (parent !== step) continue;
    if (next === null) next = [i];
    else next.push(i);
  }
  return next ?? NO_STEPS;
}

/** Whether a request can succeed without this step. */
export const isOptional = ({ requiredSteps = Infinity }: Task, step: number): boolean =>
  step >= requiredSteps;

/** The steps that the client calls. */
export const entrySteps = (task: Task, isMonolith: boolean): readonly number[] =>
  isMonolith || task.steps.length === 0 ? [WHOLE_TASK] : nextSteps(task, CLIENT_STEP);

/** In a request, a step's `skill` is the number of its service. */
export const serviceOfStep = ({ steps }: Task, step: number, serviceCount: number): number =>
  step === WHOLE_TASK ? 0 : steps[step].skill % serviceCount;

/** In seconds. */
export function workOfStep({ steps }: Task, step: number): number {
  if (step !== WHOLE_TASK) return steps[step].work;
  let total = 0;
  for (const { work } of steps) total += work;
  return total;
}
