/** The versions of a draft that students may have, and whether their answers still apply to it. */
import { sort } from 'd3';
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';
import type { Lesson, Prediction, Step } from '../../../teaching/lessons/lesson.ts';
import { type Draft, findDraft, listDrafts, saveDraft, writeDraft } from './drafts.ts';
import { hashWording, identifyLesson } from './identity.ts';
import { findAnswer } from './options.ts';

function gradedContentOf(lesson: Lesson): string {
  const { title, tasks, runs } = identifyLesson(lesson);
  return JSON.stringify([title, tasks, runs, lesson.steps.map(({ id, prediction }) => [id, prediction?.id])]);
}

/** Keeps a version that leaves this browser with its drafts, so that it can be graded whatever is edited later. */
export function handOut(lesson: Lesson): void {
  const content = gradedContentOf(lesson);
  for (const [id, draft] of listDrafts()) {
    if (draft.lesson.id !== lesson.id) continue;
    const others = draft.handedOut.filter((version) => gradedContentOf(version) !== content);
    const handedOut = sort(
      [{ models: MODEL_REVISION, ...lesson }, ...others],
      ({ revision = 0 }) => -revision,
    );
    writeDraft(id, { ...draft, handedOut, sameQuestions: [] });
  }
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

/** Answers to the same question stay. Any other gets a new id, so that students may answer it afresh. */
export function settleQuestion(
  id: string,
  index: number,
  isSame: boolean,
  reworded?: Prediction['reworded'],
): void {
  const draft = findDraft(id);
  const prediction = draft?.lesson.steps[index].prediction;
  if (!draft || !prediction) return;
  const { lesson, sameQuestions } = draft;
  const all = { ...prediction.reworded, ...reworded };
  const settled = isSame
    ? { ...prediction, reworded: Object.keys(all).length > 0 ? all : undefined }
    : { ...prediction, id: undefined, reworded: undefined };
  if (isSame) writeDraft(id, { ...draft, sameQuestions: [...sameQuestions, hashWording(prediction)] });
  saveDraft(id, {
    ...lesson,
    steps: lesson.steps.with(index, { ...lesson.steps[index], prediction: settled }),
  });
}

/** A draft's versions for grading, newest first. An unsettled question counts as students have it. */
export function listGradedVersions(draft: Draft): Lesson[] {
  const steps = draft.lesson.steps.map((step) => ({
    ...step,
    prediction: findUnsettledQuestion(draft, step) ?? step.prediction,
  }));
  return [{ ...draft.lesson, steps }, ...draft.handedOut];
}
