import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { LiveSession } from '../session/liveSession.ts';
import { type RunScope, RunSync } from './store/runSync.ts';
import { prefersReducedMotion } from '../common/store/motion.ts';
import type { PlaygroundController } from '../playground/store/controller.ts';
import { useSearchableAgents } from '../playground/useSearchableAgents.ts';
import { studiesUseAllCores } from '../views/sweep/store/workers.ts';
import { useQuestion } from './context.ts';

const REPLAY_DELAY_MS = 2500;
/** The frame rate of the runs while they compete with the study for processor time. */
const BUSY_FRAME_RATE = 16;

/** Whether playback rests at the end of the question's runs. */
export function useHasEnded(playground: PlaygroundController): boolean {
  const hasReachedDuration = useStore(playground.store, ({ reachedDuration }) => reachedDuration);
  return useStore(playground.clock.status, ({ ended }) => ended) || hasReachedDuration;
}

/** Starts playback again shortly after it ends, unless the reader is inspecting something or prefers less motion. */
export function useRepeat(playground: PlaygroundController, isEnabled: boolean): void {
  const { store, clock } = playground;
  const isInspecting = useStore(store, ({ selection }) => selection !== null);
  const repeats = useHasEnded(playground) && isEnabled && !isInspecting && !prefersReducedMotion();
  useEffect(() => {
    if (!repeats) return;
    const timer = setTimeout(() => {
      void clock.seek(store.getState().document.view.start ?? 0);
      clock.play();
    }, REPLAY_DELAY_MS);
    return () => clearTimeout(timer);
  }, [repeats, clock, store]);
}

/** Runs the question's designs in its Playground, or none without a `scope`. Returns the selected design's run. */
export function useRuns(scope: RunScope | null, isMeasuring: boolean): LiveSession | null {
  const [{ commands, designActions = [] }, model] = useQuestion();
  const { playground } = model;
  const { clock } = playground;
  const sync = useMemo(() => new RunSync(model), [model]);
  const isShown = scope !== null;
  useEffect(() => (scope ? sync.show(scope) : undefined), [sync, scope]);
  useEffect(() => (isShown ? () => sync.close() : undefined), [sync, isShown]);
  useSearchableAgents(playground);

  useRepeat(playground, isShown && commands.length + designActions.length === 0);

  const yieldsToStudy = isShown && isMeasuring && studiesUseAllCores;
  useEffect(
    () => (yieldsToStudy ? clock.limitFrameRate(BUSY_FRAME_RATE) : undefined),
    [yieldsToStudy, clock],
  );
  return useStore(playground.store, ({ session }) => session);
}
