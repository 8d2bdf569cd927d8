/** What a reader has done in a lesson and how far they have got, as it is stored in the browser. */
import type { RunSpec } from '../../../content/schema/document.ts';
import type { Choice } from '../../../engine/contract/scenario.ts';
import { type Lesson, stepIdOf } from '../../../teaching/lessons/lesson.ts';
import type { CheckedAttempt } from './attempts.ts';
import type { Casebook, CaseWork } from './cases.ts';
import type { Changes } from './changes.ts';
import type { LessonIdentity } from './identity.ts';

/** The answer of a reader who revealed the result without choosing. */
export const SKIPPED = -1;

type ByStepId<T> = Readonly<Record<string, T | undefined>>;

export interface Answer {
  /** The position of the chosen option. */
  answer?: number;
  /** The options among which it was chosen. */
  options?: readonly string[];
}

/** Its answer is the first one to the step's prediction. */
export interface StepWork extends Answer {
  /** The step's id. */
  id?: string;
  /** The id of the step's prediction. */
  question?: string;
  /** The first answers to the questions that the step has in other versions of the lesson, by their ids. */
  otherAnswers?: Readonly<Record<string, Answer>>;
  /** The hash of the challenge or exercise, as it was when it was solved. */
  task?: string;
  /** The reader's own presses of Check. */
  attempts?: readonly CheckedAttempt[];
  isSolved?: boolean;
  /** In place of `task`, the hash of all the lesson's scenarios. Only `former/upgrade.ts` reads it. */
  runs?: string;
  /** The changes with which the challenge was first solved. */
  solution?: Changes;
  /** The program that first solved the exercise, with its sliders, or else the latest one. */
  program?: Choice;
  /** By the id of the step's mystery, also of any that it has in other versions of the lesson. */
  cases?: Readonly<Record<string, CaseWork | undefined>>;
  /** What the reader wrote under the step's `explain`. Never blank, since older copies of the app refuse the field. */
  reason?: string;
  /** Whether the hint was opened before solving. */
  sawHint?: boolean;
  /** When Show a solution was first pressed. */
  sawSolution?: 'before solving' | 'after solving';
}

export interface Work {
  /** One per step, and then those of steps that only other versions of the lesson have. */
  steps: readonly StepWork[];
  /** How often the learner started over within this record. Nothing raises it any more, but gradebooks show it. */
  restarts: number;
  /** The revision of the models when the first task was solved, which may be before an upgrade. */
  models?: number;
  /** A random id of the browser, this learner's place among those who began the lesson there, and how many have. */
  start?: { browser: string; number: number; of?: number };
}

/** Under whose name work is handed in. */
export interface Signature {
  name: string;
  /** An email address or a student id, by which a learning platform knows the student. */
  studentId?: string;
  /** The names under which the same work was handed in before the student corrected it. */
  formerNames?: readonly string[];
}

/** Its signature is the one with which it was last handed in. */
export interface Progress extends Partial<Signature> {
  /** Index of the latest step. The number of steps stands for the summary. Read it with `findPlace`. */
  step: number;
  /** That step's id. Absent on the summary, and in progress that knows only the index. */
  stepId?: string;
  /** The chosen option of each guess in a tour. Progress without `work` has its predictions here too. */
  answers: ByStepId<number>;
  /** Progress without `work` has these three in its place. `former/upgrade.ts` reads them. */
  solved?: ByStepId<boolean>;
  solutions?: ByStepId<RunSpec>;
  attempts?: ByStepId<readonly CheckedAttempt[]>;
  /** What the steps show, and what is handed in. Read it with `workOf`. */
  work?: unknown;
  /** By the step's id. It is not handed in. */
  casebooks?: ByStepId<Casebook>;
  /** For a learner who came in the link of an embedded lesson, the hash of that link's answers. */
  carriedIn?: string;
  /** The lesson as it was last opened. Progress without it has the lesson's key as its id. */
  opened?: { id: string; progressKey: string; identity: LessonIdentity };
}

export const noProgress: Progress = { step: 0, answers: {} };

/** The index of the step at which the reader left off, wherever an edit has moved it. If it is gone, the first step's. */
export function findPlace({ steps }: Lesson, { step, stepId }: Progress): number {
  if (stepId === undefined) return Math.min(step, steps.length);
  const index = steps.findIndex((one, at) => stepIdOf(one, at) === stepId);
  return Math.max(index, 0);
}
