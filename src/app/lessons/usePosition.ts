import { useEffect, useEffectEvent, useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { lessonLink } from '../../teaching/lessons/links.ts';
import { type Direction, listenToClicker } from '../common/store/clicker.ts';
import { showNotice } from '../common/store/notices.ts';
import { navigate, replaceHash, routeStore } from '../common/store/route.ts';
import { findPlace } from './store/progress.ts';
import { currentProgress, type OpenedLesson, updateProgress } from './store/storedProgress.ts';

/** Moves between steps with a clicker or the arrow keys. */
export function useClicker(onPrevious: () => void, onNext: () => void): void {
  const move = useEffectEvent((direction: Direction) => (direction === 'next' ? onNext() : onPrevious()));
  // Listens before the first paint, so that a press on a step that has just appeared is not lost.
  useLayoutEffect(() => listenToClicker((direction) => move(direction), { withArrows: true }), []);
}

export interface PlayerProps extends OpenedLesson {
  /** A step number or "summary". Without one the lesson resumes. */
  page?: string;
  /** The text of the link's `SharedCase`, which is not checked yet. */
  sharedCase?: string;
}

/** The state of a history entry that the reader has had on screen, or has made by moving between steps. */
export const LESSON_ENTRY = { isInLesson: true };

/** The index of the page on screen, kept in the URL and in the reader's progress. The summary follows the last step. */
export function usePosition(
  { id, progressKey, lesson, page }: PlayerProps,
  isOwnProgress: boolean,
): [number, (index: number) => void] {
  const { steps, tour } = lesson;
  const visit = useStore(routeStore, (route) => route.visit);
  const numbers = steps.map((_, index) => index + 1);
  const pages = tour ? numbers : [...numbers, 'summary' as const];
  // oxlint-disable-next-line react/exhaustive-deps, react/memo-dependencies -- a link resumes once, and does not follow another tab
  const saved = useMemo(() => findPlace(lesson, currentProgress(progressKey)), [lesson, progressKey, visit]);
  const namedIndex = pages.findIndex((name) => String(name) === page);
  const isNamed = namedIndex >= 0;
  // A finished lesson starts again.
  const resumedIndex = saved < steps.length ? saved : 0;
  const index = isNamed ? namedIndex : resumedIndex;
  const link = lessonLink(id, pages[index]);
  // A tour has no summary, and is finished on its last step.
  const reached = index === pages.length - 1 ? steps.length : index;
  useEffect(() => {
    if (!isOwnProgress || findPlace(lesson, currentProgress(progressKey)) === reached) return;
    updateProgress({ id, progressKey, lesson }, () => ({ step: reached, stepId: undefined }));
  }, [id, progressKey, lesson, reached, isOwnProgress]);
  useLayoutEffect(() => {
    if (isNamed) return;
    replaceHash(link);
    if (page) showNotice({ id: 'lesson-step', text: `This lesson has no step “${page.slice(0, 20)}”.` });
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the same link may be opened again
  }, [isNamed, link, page, visit]);
  const goTo = (target: number): void => {
    if (target >= 0 && target < pages.length) navigate(lessonLink(id, pages[target]), LESSON_ENTRY);
  };
  return [index, goTo];
}
