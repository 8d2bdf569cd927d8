import { WRONG } from './work.ts';

// Step results that name the cause of a failure. They follow OPEN, WRONG, RIGHT and LATE, which are 0 to 3 in work.ts.

/** Nobody noticed the step, so it is missing from the answer. */
export const OVERLOOKED = 4;
/** Wrong because the team lost the state that the previous step left. */
export const STATE_LOST = 5;
/** Wrong because one of its inputs was wrong. */
export const PROPAGATED = 6;
/** A correct result that was concatenated with another agent's wrong one. */
export const CONTAMINATED = 7;

/** Display names, indexed by result code. */
export const resultLabels = [
  'Not done',
  'Wrong',
  'Correct',
  'Late',
  'Overlooked',
  'State lost',
  'Propagated error',
  'Spoiled by concatenation',
] as const;

/** Whether a step has a wrong result, and not merely a missing one. Every code from STATE_LOST on counts as wrong. */
export const isWrong = (result: number): boolean => result === WRONG || result >= STATE_LOST;
