import { type ReactNode, useEffect, useRef } from 'react';
import { placePopover } from '../../common/placePopover.ts';
import type { Selection } from '../network/draw/selection.ts';

/** A narrower window has no room beside a node. */
const MIN_WIDTH = 900;

interface InspectorCardProps {
  selection: Selection;
  /** False keeps the card in the flow of the page. */
  isBeside: boolean;
  children: ReactNode;
}

/** Holds an inspector beside the selected agent's node, or in the corner of its parent if no node is drawn. */
export function InspectorCard({ selection, isBeside, children }: InspectorCardProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const card = ref.current;
    const followsAgent = isBeside && innerWidth >= MIN_WIDTH && selection.kind === 'agent';
    // `AgentAnchor` puts this element over the selected agent's node.
    const anchor = followsAgent && card?.parentElement?.querySelector('[data-agent-anchor]');
    if (!card || !anchor) return;
    card.dataset.anchored = '';
    // The tabs and menus above the picture stay within reach.
    const stopTracking = placePopover(anchor, card, 'right', card.parentElement?.getBoundingClientRect().top);
    return () => {
      stopTracking();
      delete card.dataset.anchored;
      card.removeAttribute('style');
    };
  }, [selection, isBeside]);
  return (
    <div ref={ref} className={isBeside ? 'inspector-card beside' : 'inspector-card'}>
      {children}
    </div>
  );
}
