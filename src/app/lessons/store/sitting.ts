/**
 * What a learner does in an open lesson. Everything is recorded for handing in, also during a presentation. But each
 * presentation shows only what was done in it, so that a lecturer can give the lesson afresh.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunSpec } from '../../../content/schema/document.ts';
import { stepIdOf } from '../../../teaching/lessons/lesson.ts';
import { withAttempt } from './attempts.ts';
import type { ChallengeResult } from './challenge.ts';
import { questionIdOf } from './identity.ts';
import { noProgress, type Progress } from './progress.ts';
import { type OpenedLesson, updateProgress } from './storedProgress.ts';
import { withEvent, type WorkEvent, workOf } from './work.ts';

type Change = (progress: Progress) => Partial<Progress>;

export interface Sitting {
  /** The progress that a presentation shows. */
  presented: StoreApi<Progress>;
  /** Answers a prediction, or guesses in a tour. Undefined asks again, and the first answer still counts. */
  answer(index: number, choice: number | undefined): void;
  record(index: number, event: WorkEvent): void;
  addAttempt(index: number, settings: string, result: ChallengeResult): void;
  markSolved(index: number, run: RunSpec): void;
  startOver(): void;
}

export function beginSitting(opened: OpenedLesson, isPresenting: boolean): Sitting {
  const { lesson } = opened;
  const presented = createStore(() => noProgress);
  const idAt = (index: number): string => stepIdOf(lesson.steps[index], index);

  function update(change: Change): void {
    if (isPresenting) presented.setState(change);
    updateProgress(opened, change);
  }
  const record = (index: number, event: WorkEvent): void =>
    update((progress) => ({ work: withEvent(lesson, workOf(lesson, progress), index, event) }));

  function answer(index: number, choice: number | undefined): void {
    const id = idAt(index);
    const { prediction } = lesson.steps[index];
    if (choice !== undefined && prediction) record(index, { kind: 'answered', answer: choice });
    const show: Change = ({ answers, asked }) => ({
      answers: { ...answers, [id]: choice },
      asked: {
        ...asked,
        [id]: prediction && { question: questionIdOf(prediction), options: prediction.options },
      },
    });
    if (isPresenting) presented.setState(show);
    updateProgress(opened, (stored) =>
      isPresenting && stored.answers[id] !== undefined ? {} : show(stored),
    );
  }

  function startOver(): void {
    if (isPresenting) return presented.setState(noProgress, true);
    updateProgress(opened, (progress) => {
      const work = workOf(lesson, progress);
      return { ...noProgress, work: { ...work, restarts: work.restarts + 1 } };
    });
  }

  return {
    presented,
    answer,
    record,
    startOver,
    addAttempt: (index, settings, result) =>
      update(({ attempts }) => ({
        attempts: {
          ...attempts,
          [idAt(index)]: withAttempt(attempts?.[idAt(index)] ?? [], settings, result),
        },
      })),
    markSolved: (index, run) =>
      update(({ solved, solutions }) => ({
        solved: { ...solved, [idAt(index)]: true },
        solutions: { ...solutions, [idAt(index)]: run },
      })),
  };
}
