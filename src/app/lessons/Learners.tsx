/** The ways to say whose answers a lesson shows, where several people use one browser. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePageTitle } from '../common/usePageTitle.ts';
import { turnSlide } from '../share/store/slideDeck.ts';
import { describeAnswers, EarlierAnswers } from './EarlierAnswers.tsx';
import { LessonActions } from './LessonActions.tsx';
import { PageHeading } from './PageHeading.tsx';
import { listLearners, type OpenedLesson, progressWork } from './store/storedProgress.ts';
import type { Learner } from './useLearner.ts';
import { useClicker } from './usePosition.ts';

/** Takes the place of a lesson or tour until the reader has said whether its stored answers are theirs. */
export function WhoseAnswers({ opened, learner }: { opened: OpenedLesson; learner: Learner }): ReactNode {
  const { id, lesson } = opened;
  usePageTitle(lesson.title);
  // An embedding slide deck must not get stuck here.
  useClicker(
    () => turnSlide('prev'),
    () => turnSlide('next'),
  );
  return (
    <div className="lesson-player">
      <div className="lesson-whose-bar">
        <LessonActions id={id} lesson={lesson} />
      </div>
      <div className="lesson-whose">
        <strong>{lesson.title}</strong>
        <PageHeading alwaysTakesFocus>Are these answers yours?</PageHeading>
        <EarlierAnswers learner={learner} />
      </div>
    </div>
  );
}

/** Offers the other learners who have answered in this browser. */
export function EarlierLearners({
  progressKey,
  learner,
}: {
  progressKey: string;
  learner: Learner;
}): ReactNode {
  const others = listLearners(progressKey, useStore(progressWork.store)).filter(([id]) => id !== learner.id);
  if (others.length === 0) return null;
  return (
    <select
      className="select lesson-learners"
      aria-label="Go back to"
      value=""
      onChange={({ target }) => learner.goBackTo(target.value)}
    >
      <option value="">Go back to…</option>
      {others.map(([id, progress]) => (
        <option key={id} value={id}>
          {describeAnswers(id, progress)}
        </option>
      ))}
    </select>
  );
}
