import { useMemo } from 'react';
import { useStore } from 'zustand';
import { presentingStore } from '../common/store/presentation.ts';
import type { Progress } from './store/progress.ts';
import { beginSitting, type Sitting } from './store/sitting.ts';
import { currentProgress, type OpenedLesson, progressWork, startsStore } from './store/storedProgress.ts';

/** The stored progress of a lesson's current learner. */
export function useProgress(progressKey: string): Progress {
  useStore(startsStore, (all) => all.get(progressKey));
  return useStore(progressWork.store, () => currentProgress(progressKey));
}

/** The progress to show, and the ways to add to it. */
export function useSitting({ id, progressKey, lesson }: OpenedLesson): [Progress, Sitting] {
  const isPresenting = useStore(presentingStore);
  const sitting = useMemo(
    () => beginSitting({ id, progressKey, lesson }, isPresenting),
    [id, progressKey, lesson, isPresenting],
  );
  const presented = useStore(sitting.presented);
  const stored = useProgress(progressKey);
  return [isPresenting ? presented : stored, sitting];
}
