import { useEffect, useState } from 'react';
import { useController, usePlayground } from '../context.ts';
import { useHost } from '../host.ts';
import { useSource } from '../source.ts';
import { type FramePlan, isLiveChartMinor } from './store/frame.ts';

interface CurveUnderCard {
  /** A card is open, and the time chart is worth the one place that is left. */
  mayYield: boolean;
  /** The scaling curve has that place nevertheless. */
  isBack: boolean;
  setBack(isBack: boolean): void;
}

/** The scaling curve yields to the selection's card, until the user asks for it or drags along its axis. */
export function useCurveUnderCard({ live, curves }: FramePlan): CurveUnderCard {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const hasCard = usePlayground('selection') !== null;
  const { store } = useController();
  const axis = document.view.scaling?.against ?? 'agents';
  const { Companion } = useSource();
  // A curve that the reader draws is what its step is about.
  const isNeeded = (useHost().curve === 'revealed' || Companion !== undefined) && !document.view.eachAgent;
  const [isBack, setBack] = useState(false);
  if (isBack && !hasCard) setBack(false);
  useEffect(
    () =>
      store.subscribe((state, before) => {
        // A key or a typed number changes the size without a drag.
        const isResized = state.document.scenario.agents !== before.document.scenario.agents;
        if (state.selection && (isResized || state.dragged?.path === axis)) setBack(true);
      }),
    [store, axis],
  );
  const mayYield = hasCard && live > 0 && curves > 0 && !isNeeded && !isLiveChartMinor(catalog, document);
  return { mayYield, isBack, setBack };
}
