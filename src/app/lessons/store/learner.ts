/** What a learner can do with their record of a lesson. The screen and the result file both read that one record. */
import { PROGRAM_ID } from '../../../engine/contract/program.ts';
import { stepIdOf } from '../../../teaching/lessons/lesson.ts';
import { eraseItem, exerciseSlot } from '../../common/store/work/items.ts';
import { draftStore } from '../../playground/code/store/drafts.ts';
import type { Casebook } from './cases.ts';
import { identifyLesson } from './identity.ts';
import { encodeResultFile } from './resultFile.ts';
import {
  currentLearner,
  currentProgress,
  listItemsOf,
  type OpenedLesson,
  switchLearner,
  updateProgress,
} from './storedProgress.ts';
import type { StepWork, Work } from './progress.ts';
import { countWork, withEvent, type WorkEvent, workOf } from './work.ts';

/** A check can end after someone else has started, so the page names the `learner` whose step it was. */
export function recordWork(opened: OpenedLesson, index: number, event: WorkEvent, learner?: string): void {
  const { lesson } = opened;
  updateProgress(
    opened,
    (progress) => ({ work: withEvent(lesson, workOf(lesson, progress), index, event) }),
    learner,
  );
}

export const recordGuess = (opened: OpenedLesson, index: number, choice: number): void =>
  updateProgress(opened, ({ answers }) => ({
    answers: { ...answers, [stepIdOf(opened.lesson.steps[index], index)]: choice },
  }));

function changeCasebook(opened: OpenedLesson, index: number, change: (casebook: Casebook) => Casebook): void {
  const id = stepIdOf(opened.lesson.steps[index], index);
  updateProgress(opened, ({ casebooks = {} }) => ({
    casebooks: { ...casebooks, [id]: change(casebooks[id] ?? {}) },
  }));
}

/** Turns a step's mystery to a case for practice, or without a seed back to the graded one. */
export function practise(opened: OpenedLesson, index: number, seed?: number): void {
  const { mystery } = opened.lesson.steps[index];
  changeCasebook(opened, index, (casebook) => ({ ...casebook, practiceSeed: seed }));
  if (mystery && seed !== undefined) recordWork(opened, index, { kind: 'practised', mystery, seed });
}

/** Turns every step's mystery back to the graded case. */
export function endPractice(opened: OpenedLesson): void {
  const { casebooks } = currentProgress(opened.progressKey);
  for (const [index, step] of opened.lesson.steps.entries())
    if (casebooks?.[stepIdOf(step, index)]?.practiceSeed !== undefined) practise(opened, index);
}

export const recordSize = (opened: OpenedLesson, index: number, seed: number, agents: number): void =>
  changeCasebook(opened, index, ({ sizes = {}, ...rest }) => ({
    ...rest,
    sizes: { ...sizes, [seed]: [...new Set(sizes[seed]).add(agents)] },
  }));

export const exerciseDraftId = (learner: string, { id = '' }: StepWork): string => exerciseSlot(learner, id);

/** The current learner's work, with the latest code of each exercise that has no passing program. */
export function collectWork({ progressKey, lesson }: OpenedLesson): Work {
  const work = workOf(lesson, currentProgress(progressKey));
  const steps = work.steps.map((step) => {
    const draft = draftStore.getState().get(exerciseDraftId(currentLearner(progressKey), step));
    const hasPassed = step.isSolved && step.program;
    return draft && !hasPassed ? { ...step, program: { id: PROGRAM_ID, source: draft.source } } : step;
  });
  return { ...work, steps };
}

/** Whether the current learner has answered, guessed, tried, typed or handed in anything. */
export function hasAnswers(opened: OpenedLesson): boolean {
  const progress = currentProgress(opened.progressKey);
  return progress.name !== undefined || countWork({ ...progress, work: collectWork(opened) }) > 0;
}

/** Call it before another learner takes over. One who has only typed code is otherwise not among the earlier learners. */
export function keepLearner(opened: OpenedLesson): void {
  if (hasAnswers(opened)) updateProgress(opened, () => ({ work: collectWork(opened) }));
}

/** Begins a new learner, and keeps the current one to go back to. One without answers is already new. */
export function startAfresh(opened: OpenedLesson): void {
  if (!hasAnswers(opened)) return;
  keepLearner(opened);
  switchLearner(opened.progressKey);
}

export function goBackTo(opened: OpenedLesson, learner: string): void {
  keepLearner(opened);
  switchLearner(opened.progressKey, learner);
}

/** Signs the current learner's work, and returns the text of their result file. */
export function handIn(opened: OpenedLesson, name: string, studentId?: string): string {
  updateProgress(opened, ({ name: before = name, formerNames = [] }) => {
    const others = [...new Set([...formerNames, before])].filter((one) => one !== name);
    return {
      name,
      studentId,
      formerNames: others.length > 0 ? others : undefined,
      work: collectWork(opened),
    };
  });
  return encodeResultFile(
    name,
    identifyLesson(opened.lesson),
    collectWork(opened),
    currentProgress(opened.progressKey),
  );
}

/** Erases a learner's answers, programs and name for good. The next learner still counts as a later start. */
export async function eraseLearner(learner: string): Promise<void> {
  await Promise.all(listItemsOf(learner).map(eraseItem));
}
