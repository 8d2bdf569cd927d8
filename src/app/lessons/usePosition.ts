import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import type { Lesson } from '../../teaching/lessons/lesson.ts';
import { lessonLink } from '../../teaching/lessons/links.ts';
import { type Direction, listenToClicker } from '../common/store/clicker.ts';
import { showNotice } from '../common/store/notices.ts';
import { navigate, replaceHash } from '../common/store/route.ts';
import { progressStore, updateProgress } from './store/storedProgress.ts';

/** Moves between steps with a clicker or the arrow keys. */
export function useClicker(onPrevious: () => void, onNext: () => void): void {
  const move = useEffectEvent((direction: Direction) => (direction === 'next' ? onNext() : onPrevious()));
  // Listens before the first paint, so that a press on a step that has just appeared is not lost.
  useLayoutEffect(() => listenToClicker((direction) => move(direction), { withArrows: true }), []);
}

export interface PlayerProps {
  id: string;
  lesson: Lesson;
  /** A step number or "summary". Without one the lesson resumes. */
  page?: string;
}

/** The index of the page on screen, kept in the URL and in the reader's progress. The summary follows the last step. */
export function usePosition(
  { id, lesson: { steps, tour }, page }: PlayerProps,
  storageKey: string,
): [number, (index: number) => void] {
  const numbers = steps.map((_, index) => index + 1);
  const pages = tour ? numbers : [...numbers, 'summary' as const];
  const [saved] = useState(() => progressStore.getState().get(storageKey)?.step ?? 0);
  const namedIndex = pages.findIndex((name) => String(name) === page);
  const isNamed = namedIndex >= 0;
  // A finished lesson starts again.
  const resumedIndex = saved < steps.length ? saved : 0;
  const index = isNamed ? namedIndex : resumedIndex;
  const link = lessonLink(id, pages[index]);
  // A tour has no summary, and is finished on its last step.
  const reached = index === pages.length - 1 ? steps.length : index;
  useEffect(() => updateProgress(storageKey, () => ({ step: reached })), [storageKey, reached]);
  useEffect(() => {
    if (isNamed) return;
    replaceHash(link);
    if (page) showNotice({ id: 'lesson-step', text: `This lesson has no step “${page.slice(0, 20)}”.` });
  }, [isNamed, link, page]);
  const goTo = (target: number): void => {
    if (target >= 0 && target < pages.length) navigate(lessonLink(id, pages[target]));
  };
  return [index, goTo];
}
