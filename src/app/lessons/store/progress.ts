/** How far a reader has got in a lesson, as it is stored in the browser. */
import type { RunSpec } from '../../../content/schema/document.ts';
import { type Lesson, stepIdOf } from '../../../teaching/lessons/lesson.ts';
import type { CheckedAttempt } from './attempts.ts';
import type { LessonIdentity } from './identity.ts';

/** The answer of a reader who revealed the result without choosing. */
export const SKIPPED = -1;

type ByStepId<T> = Readonly<Record<string, T | undefined>>;

export interface Progress {
  /** Index of the latest step. The number of steps stands for the summary. Read it with `findPlace`. */
  step: number;
  /** That step's id. Absent on the summary, and up to release 0.15. */
  stepId?: string;
  /** The chosen option of each guess in a tour. Earlier releases also stored predictions here. */
  answers: ByStepId<number>;
  /** Earlier releases stored these beside `work`, or in its place. Release 0.15 takes progress without `solved` for damaged. */
  solved: ByStepId<boolean>;
  solutions?: ByStepId<RunSpec>;
  attempts?: ByStepId<readonly CheckedAttempt[]>;
  /** What the steps show, and what is handed in. Read it with `workOf`. */
  work?: unknown;
  /** The name under which it was last handed in. */
  name?: string;
  /** The lesson as it was last opened. Releases up to 0.14 did not store it. */
  opened?: { id: string; progressKey: string; identity: LessonIdentity };
}

export const noProgress: Progress = { step: 0, answers: {}, solved: {} };

/** The index of the step at which the reader left off, wherever an edit has moved it. If it is gone, the first step's. */
export function findPlace({ steps }: Lesson, { step, stepId }: Progress): number {
  if (stepId === undefined) return Math.min(step, steps.length);
  const index = steps.findIndex((one, at) => stepIdOf(one, at) === stepId);
  return Math.max(index, 0);
}
