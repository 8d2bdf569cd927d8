import { autoUpdate, computePosition, flip, offset, type Placement, shift } from '@floating-ui/dom';

const MARGIN = 8;

/** Keeps a popover next to its anchor, inside the window. Returns a function that stops the tracking. */
export function placePopover(anchor: Element, popover: HTMLElement, placement: Placement): () => void {
  const middleware = [
    offset(6),
    flip(),
    shift({ padding: MARGIN, crossAxis: popover.matches(':not(.tooltip)') }),
  ];
  return autoUpdate(anchor, popover, async () => {
    const { x, y } = await computePosition(anchor, popover, { placement, strategy: 'fixed', middleware });
    popover.style.left = `${x}px`;
    popover.style.top = `${y}px`;
  });
}
