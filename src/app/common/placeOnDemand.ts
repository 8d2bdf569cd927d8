import type { Placement } from '@floating-ui/dom';
import type * as Positioning from './placePopover.ts';

/** The positioning library loads when somebody first reaches for a menu or a tooltip. Undefined if it cannot be loaded. */
export const loadPlacement = (): Promise<typeof Positioning | undefined> =>
  import('./placePopover.ts').catch(() => undefined);

/**
 * `placePopover`, once its code has arrived. Until then the popover is transparent rather than hidden, so that it
 * can take the focus. If the code does not arrive, the popover appears in the corner of the window.
 */
export function placeOnDemand(anchor: Element, popover: HTMLElement, placement: Placement): () => void {
  let isWanted = true;
  let stopTracking: (() => void) | undefined;
  Object.assign(popover.style, { opacity: '0', pointerEvents: 'none' });
  void loadPlacement().then((module) => {
    if (!isWanted) return;
    stopTracking = module?.placePopover(anchor, popover, placement);
    Object.assign(popover.style, { opacity: '', pointerEvents: '' });
  });
  return () => {
    isWanted = false;
    stopTracking?.();
  };
}
