import { advisorFields, type AdvisorInputs } from '../questions/advisor/inputs.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { type Candidate, MIN_SUCCESS } from './recommend.ts';

/** Deadline and budget are binding if together they stop at least this share of tasks, in %. */
const MIN_STOPPED = 50;

export interface Failure {
  cause: string;
  fix?: { label: string; changes: Partial<AdvisorInputs> };
}

const removeDeadline: Failure['fix'] = { label: 'Remove the deadline', changes: { deadline: 0 } };

/**
 * The deadline or token budget, if it is what stops the best design. `best` is absent if no design gets a step
 * right.
 */
function bindingLimit({ deadline, passes }: AdvisorInputs, best?: Candidate): Failure | undefined {
  const deadlineName = `The ${formatNumber(deadline)} min deadline`;
  if (!best) {
    if (deadline === 0) return undefined;
    return {
      cause: `${deadlineName} is too short to read the task and get a step right.`,
      fix: removeDeadline,
    };
  }
  const { stoppedByDeadline, stoppedByBudget } = best;
  if (stoppedByDeadline + stoppedByBudget < MIN_STOPPED) return undefined;
  const stops = (share: number): string => `stops the best design in ${Math.round(share)}% of tasks.`;
  if (stoppedByDeadline >= stoppedByBudget)
    return { cause: `${deadlineName} ${stops(stoppedByDeadline)}`, fix: removeDeadline };
  const raised = Math.min(advisorFields.passes.max, 2 * passes);
  return {
    cause: `The ${passes}× token budget ${stops(stoppedByBudget)}`,
    ...(raised > passes && {
      fix: { label: `Raise the token budget to ${raised}×`, changes: { passes: raised } },
    }),
  };
}

/** Why no design solves the task, judged by the design that comes closest, and what to try next. */
export function explainFailure(inputs: AdvisorInputs, best?: Candidate): Failure {
  const { accuracy, steps, tests } = inputs;
  const limit = bindingLimit(inputs, best);
  const errors = `At ${accuracy}% step accuracy, all ${steps} steps are rarely correct: split the task or raise the accuracy.`;
  if (!limit)
    return {
      cause: errors,
      ...(!tests && { fix: { label: 'Add automated tests', changes: { tests: true } } }),
    };
  const isErrorProne = 100 * (accuracy / 100) ** steps < MIN_SUCCESS;
  return isErrorProne ? { ...limit, cause: `${limit.cause} ${errors}` } : limit;
}
