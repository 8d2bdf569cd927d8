/** The keys that presentation clickers send. */

export type Direction = 'prev' | 'next';

const PAGE_KEYS: Partial<Record<string, Direction>> = { PageUp: 'prev', PageDown: 'next' };
const ARROW_KEYS: Partial<Record<string, Direction>> = { ArrowLeft: 'prev', ArrowRight: 'next' };
const TAKES_PAGE_KEYS = 'dialog, textarea, [contenteditable]';
const TAKES_ARROWS = `${TAKES_PAGE_KEYS}, input, select, figure, [role=tablist], [role=toolbar], [role=slider]`;

function directionOf({ key, target }: KeyboardEvent, withArrows: boolean): Direction | undefined {
  const isWithin = (selector: string): boolean =>
    target instanceof Element && target.closest(selector) !== null;
  if (key in PAGE_KEYS) return isWithin(TAKES_PAGE_KEYS) ? undefined : PAGE_KEYS[key];
  return withArrows && !isWithin(TAKES_ARROWS) ? ARROW_KEYS[key] : undefined;
}

/**
 * Takes Page Up and Page Down even while a slider has the focus, since a presenter moves one and then walks away
 * from the keyboard. Returns a function that stops it.
 */
export function listenToClicker(
  onPress: (direction: Direction) => void,
  { withArrows = false } = {},
): () => void {
  const listener = (event: KeyboardEvent): void => {
    const direction = directionOf(event, withArrows);
    if (!direction || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) onPress(direction);
  };
  addEventListener('keydown', listener, true);
  return () => removeEventListener('keydown', listener, true);
}
