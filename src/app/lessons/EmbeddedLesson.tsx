import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { lessonLink } from '../../teaching/lessons/links.ts';
import { draftStore } from '../playground/code/store/drafts.ts';
import { packAnswers } from './store/carriedAnswers.ts';
import { findPlace } from './store/progress.ts';
import type { OpenedLesson } from './store/storedProgress.ts';
import { useProgress } from './useLearner.ts';
import '../share/share.css';

/** Safari discards the storage of a frame on another site without an error, so an embed offers a way out with the answers. */
export function EmbeddedLesson({
  opened,
  children,
}: {
  opened: OpenedLesson;
  children: ReactNode;
}): ReactNode {
  const { id, progressKey, lesson } = opened;
  const place = findPlace(lesson, useProgress(progressKey));
  // The answers include the programs.
  useStore(draftStore);
  const answers = packAnswers(opened);
  const last = lesson.tour ? lesson.steps.length : 'summary';
  const link = lessonLink(id, place < lesson.steps.length ? place + 1 : last);
  return (
    <div className="share-embed">
      <div>{children}</div>
      <a href={answers ? `?#${link}?answers=${answers}` : `?#${link}`} target="_blank" rel="noreferrer">
        {answers ? 'Open in a new tab, with your answers' : 'Open in a new tab'}
      </a>
    </div>
  );
}
