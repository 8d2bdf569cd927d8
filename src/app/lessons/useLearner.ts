import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { routeStore, updateHistory } from '../common/store/route.ts';
import { itemStore } from '../common/store/work/items.ts';
import { endPractice, goBackTo, hasAnswers, startAfresh } from './store/learner.ts';
import { findPlace, noProgress, type Progress } from './store/progress.ts';
import {
  currentLearner,
  currentProgress,
  listItemsOf,
  progressWork,
  startsStore,
  updateProgress,
} from './store/storedProgress.ts';
import { LESSON_ENTRY, type PlayerProps, usePosition } from './usePosition.ts';

/** The stored progress of a lesson's current learner. */
export function useProgress(progressKey: string): Progress {
  useStore(startsStore, (all) => all.get(progressKey));
  return useStore(progressWork.store, () => currentProgress(progressKey));
}

const isJustReloaded = (): boolean =>
  routeStore.getState().visit === 1 &&
  performance
    .getEntriesByType('navigation')
    .some((entry) => entry instanceof PerformanceNavigationTiming && entry.type === 'reload');

/**
 * Calls `onArrive` when the lesson on screen is opened again or returned to. Someone else may have come.
 * `onLink` is called only if a link has opened it.
 */
function useArrivals(onArrive: () => void, onLink: () => void): void {
  const visit = useStore(routeStore, (route) => route.visit);
  const arrive = useEffectEvent(onArrive);
  const followLink = useEffectEvent(onLink);
  // While rendering, so that the linked step neither shows the last learner's answers nor writes to their progress.
  const [seenVisit, setSeenVisit] = useState(visit);
  if (seenVisit !== visit) {
    setSeenVisit(visit);
    if (!history.state?.isInLesson) onArrive();
  }
  useLayoutEffect(() => {
    const { hash } = location;
    // Within the lesson, the browser's Back and Forward come to an entry that has its mark.
    function checkEntry(): void {
      if (history.state?.isInLesson || location.hash !== hash) return;
      updateHistory('replaceState', { ...history.state, ...LESSON_ENTRY });
      followLink();
      arrive();
    }
    checkEntry();
    // A link to the very address on screen replaces its entry, without a `hashchange`.
    addEventListener('popstate', checkEntry);
    return () => removeEventListener('popstate', checkEntry);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- each navigation has its own entry
  }, [visit]);
  useEffect(() => {
    const checkReturn = ({ persisted }: PageTransitionEvent): void => (persisted ? arrive() : undefined);
    addEventListener('pageshow', checkReturn);
    return () => removeEventListener('pageshow', checkReturn);
  }, []);
}

export interface Learner {
  /** The id of their progress. */
  id: string;
  progress: Progress;
  /** The page on screen. The summary follows the last step. */
  index: number;
  goTo(index: number): void;
  /** Their answers were there when the lesson was opened, or another tab has turned to them. They must not show. */
  isInDoubt: boolean;
  hasAnswers(): boolean;
  confirm(): void;
  startAfresh(): void;
  goBackTo(id: string): void;
}

/** Whose answers a lesson or tour shows, and where in it they are. */
export function useLearner(props: PlayerProps): Learner {
  const { progressKey, lesson } = props;
  const progress = useProgress(progressKey);
  const id = currentLearner(progressKey);
  const doubt = (): string | undefined => (hasAnswers(props) ? undefined : currentLearner(progressKey));
  // The learner whom this tab knows to be at the screen. A reload neither asks again nor settles an open question.
  const [confirmed, setConfirmed] = useState(() =>
    isJustReloaded() && !history.state?.isInDoubt ? id : doubt(),
  );
  const confirm = (): void => setConfirmed(currentLearner(progressKey));
  const isInDoubt = confirmed !== id && hasAnswers(props);
  // It comes first, so that the address of a resumed step is the one that `useArrivals` sees.
  const [index, goTo] = usePosition(props, !isInDoubt);
  // Homework is set by a link to the whole lesson or to a student's copy, and must not open a practice case.
  const isHomework =
    props.sharedCase === undefined && (props.page === undefined || lesson.teacherNotes === false);
  useArrivals(
    () => setConfirmed(doubt()),
    () => isHomework && endPractice(props),
  );
  useEffect(() => {
    if (Boolean(history.state?.isInDoubt) !== isInDoubt)
      updateHistory('replaceState', { ...history.state, isInDoubt });
  });
  // Only progress ties a learner's programs to the lesson, also after a crash or in another browser.
  const isNewWithCode = useStore(itemStore, () => progress === noProgress && listItemsOf(id).length > 0);
  const begin = useEffectEvent(() => updateProgress(props, () => ({})));
  useEffect(() => {
    if (isNewWithCode) begin();
  }, [isNewWithCode]);
  return {
    id,
    progress,
    index,
    goTo,
    isInDoubt,
    hasAnswers: () => hasAnswers(props),
    confirm,
    startAfresh() {
      startAfresh(props);
      confirm();
      // A link that names a case is meant for its step.
      if (props.sharedCase === undefined) goTo(0);
    },
    goBackTo(other) {
      goBackTo(props, other);
      confirm();
      goTo(findPlace(lesson, currentProgress(progressKey)));
    },
  };
}
