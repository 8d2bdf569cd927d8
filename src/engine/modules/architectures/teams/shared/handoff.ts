/**
 * Handoffs. The agent that first attempts a step owns the state that it leaves. A sequential step is handed
 * off if another agent continues from that state, and each handoff has one chance of losing it.
 * `run.stateLost[step]` holds the outcome of that draw, and is null until it is made. structure.ts defines `run.roles`.
 */
import { toggle } from '../../../../contract/params.ts';
import type { TaskRun, Team } from './state.ts';

export const stageParams = {
  dividesChains: toggle({
    label: 'Divide sequential steps',
    words: 'handoff, stages, sticky assignment',
    help: 'Each worker takes an equal stage of the sequential steps. If off, they go to the first available worker, which usually avoids handoffs.',
    default: true,
    live: true,
  }),
};

/**
 * The position in `workers` of the one that should take a sequential step, or -1 for any other step. The task
 * is cut into one equal stage per worker, and the work moves to the next worker at each stage boundary.
 */
export function findStageOwner({ run }: Team, workers: readonly number[], step: number): number {
  if (run.roles[step] !== 'sequential') return -1;
  const { steps } = run.task;
  // By definition, a sequential step has an input that is not parallel.
  const previous = steps[step].needs.findLast((need) => run.roles[need] !== 'parallel') as number;
  const previousPosition = workers.indexOf(run.owners[previous]);
  if (previousPosition < 0) return -1;
  const stages = Math.min(workers.length, steps.length);
  const stage = Math.floor((step * stages) / steps.length);
  const previousStage = Math.floor((previous * stages) / steps.length);
  return (previousPosition + stage - previousStage) % workers.length;
}

/** Called when an attempt starts. The first one makes the agent the step's owner and draws any handoff. */
export function takeOverStep({ host, values, run }: Team, agent: number, step: number): void {
  // A single agent and independent agents keep their own state.
  if (run.isSolo || run.groups.length > 1) return;
  const isAlreadyDrawn = run.stateLost[step] !== null;
  if (isAlreadyDrawn) return;
  run.owners[step] = agent;
  const previousOwner = findPreviousOwner(run, agent, step);
  const isHandoff = previousOwner >= 0;
  if (isHandoff) run.usage.handoffs += 1;
  if (run.trail) run.trail.handoffSources[step] = previousOwner;
  // Voters and reviewers work from the same incomplete report, so the draw holds for all later attempts.
  run.stateLost[step] = isHandoff && host.moduleRandom.uniform() < values.stateLoss;
}

/** Another agent whose state a sequential step continues from, or -1 if there is none. */
function findPreviousOwner({ roles, owners, task }: TaskRun, agent: number, step: number): number {
  if (roles[step] !== 'sequential') return -1;
  for (const need of task.steps[step].needs) {
    const owner = owners[need];
    if (roles[need] !== 'parallel' && owner >= 0 && owner !== agent) return owner;
  }
  return -1;
}

/** A failed test reveals lost state, so the next attempt gets a new handoff. */
export function repeatHandoff({ run }: Team, step: number): void {
  if (run.stateLost[step]) run.stateLost[step] = null;
}
