/** The versions of a draft that students may have, and whether their answers still apply to it. */
import { sort } from 'd3';
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';
import type { Lesson, Prediction, Step } from '../../../teaching/lessons/lesson.ts';
import { withRowsRead } from './former/upgrade.ts';
import { hashWording, identifyLesson } from './identity.ts';
import { findAnswer } from './options.ts';

export interface Draft {
  lesson: Lesson;
  /** The versions that students may have, newest first. */
  handedOut: readonly Lesson[];
  /** The hashes of the new wordings that the author has declared to be the same questions, since the last of those. */
  sameQuestions: readonly string[];
}

function gradedContentOf(lesson: Lesson): string {
  const { title, tasks, runs } = identifyLesson(lesson);
  return JSON.stringify([title, tasks, runs, lesson.steps.map(({ id, prediction }) => [id, prediction?.id])]);
}

/** Whether two lessons are one revision, as far as grading can tell. */
export const isSameVersion = (a: Lesson, b: Lesson): boolean =>
  a.revision === b.revision && gradedContentOf(a) === gradedContentOf(b);

/** A draft that keeps `lesson` among its versions, in the place of any that is graded alike. */
export function withHandedOut(draft: Draft, lesson: Lesson): Draft {
  const content = gradedContentOf(lesson);
  const others = draft.handedOut.filter((version) => gradedContentOf(version) !== content);
  const handedOut = sort([{ models: MODEL_REVISION, ...lesson }, ...others], ({ revision = 0 }) => -revision);
  return { ...draft, handedOut, sameQuestions: [] };
}

/** A step's question as students have it, if it has changed and the author has yet to say whether it is the same. */
export function findUnsettledQuestion(
  { handedOut, sameQuestions }: Draft,
  step: Step,
): Prediction | undefined {
  const { id, prediction } = step;
  const earlier = handedOut
    .flatMap(({ steps }) => steps)
    .find((one) => one.id === id && one.prediction?.id === prediction?.id)?.prediction;
  if (!prediction || !earlier) return undefined;
  return [hashWording(earlier), ...sameQuestions].includes(hashWording(prediction)) ? undefined : earlier;
}

/** The unsettled questions whose correct option has changed too. No mark is known until the author has settled them. */
export const listDoubtfulKeys = (
  draft: Draft,
): { index: number; earlier: Prediction; prediction: Prediction }[] =>
  draft.lesson.steps.flatMap((step, index) => {
    const earlier = findUnsettledQuestion(draft, step);
    const { prediction } = step;
    const isDoubtful = earlier && prediction && findAnswer(prediction, earlier) !== earlier.answer;
    return isDoubtful ? { index, earlier, prediction } : [];
  });

/** A draft's versions for grading, newest first. An unsettled question counts as students have it. */
export function listGradedVersions(draft: Draft): Lesson[] {
  const steps = draft.lesson.steps.map((step) => ({
    ...step,
    prediction: findUnsettledQuestion(draft, step) ?? step.prediction,
  }));
  return [{ ...draft.lesson, steps }, ...draft.handedOut.map(withRowsRead)];
}
