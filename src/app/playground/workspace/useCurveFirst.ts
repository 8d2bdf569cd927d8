import { type RefObject, useEffect } from 'react';
import { useStore } from 'zustand';
import { type ViewName, viewNames } from '../../../content/documents/document.ts';
import { useAllowsCurve } from '../charts/FrameCharts.tsx';
import type { PlaygroundController } from '../store/controller.ts';
import { findParameter } from '../../../findings/document/parameters.ts';
import { acceptedSettings, type PlaygroundState } from '../store/state.ts';
import { hasSteps } from '../../../findings/document/presentation.ts';

/** Whether the controls show a setting whose run is not on the screen yet. */
function isAheadOfRun(state: PlaygroundState): boolean {
  const { catalog, session, draft, dragged } = state;
  if (draft) return session !== null;
  return (
    dragged !== null && findParameter(catalog, acceptedSettings(state), dragged.path)?.value !== dragged.value
  );
}

/**
 * Whether the scaling curve leads the page. It also gives `box` `data-ahead` while the runs are out of date. That is set
 * outside React, so that a drag does not render the workspace.
 */
export function useCurveFirst(
  { store, clock }: PlaygroundController,
  box: RefObject<HTMLElement | null>,
  views: readonly ViewName[] = viewNames,
): boolean {
  const followsDrag = useStore(store, ({ catalog, session, document, draft }) => {
    const shown = session ? document : draft;
    return shown !== null && (shown.display?.sliderStops !== undefined || hasSteps(catalog, shown.scenario));
  });
  useEffect(() => {
    let isAhead = false;
    // A new run is first adopted and then sent to its starting time, so the mark waits for both.
    const mark = (): void =>
      queueMicrotask(() => {
        const { caughtUp, isSuspended } = clock.status.getState();
        // The clock is suspended while no run is on screen, and then none catches up.
        isAhead = !isSuspended && (isAheadOfRun(store.getState()) || (isAhead && caughtUp !== null));
        box.current?.toggleAttribute('data-ahead', isAhead);
      });
    const subscriptions = [store.subscribe(mark), clock.status.subscribe(mark)];
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [store, clock, box]);
  return useAllowsCurve(views) && followsDrag;
}
