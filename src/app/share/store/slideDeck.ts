/** Gives a clicker's keys back to the slide deck around an embed, which gets none while the frame has the focus. */
import { isEmbedded } from '../../common/store/embed.ts';

type Direction = 'prev' | 'next';

const directions: Partial<Record<string, Direction>> = { PageUp: 'prev', PageDown: 'next' };

const isFramed = (): boolean => isEmbedded() && parent !== window;

/** reveal.js turns on this message. Any other deck gets the focus, and with it the next key. */
export function turnSlide(method: Direction): void {
  if (!isFramed()) return;
  parent.postMessage(JSON.stringify({ method, args: [] }), '*');
  parent.focus();
}

/** Takes the keys before a slider does. Returns a function that stops it. */
export function passClickerKeys(): () => void {
  const listener = (event: KeyboardEvent): void => {
    const direction = directions[event.key];
    const scrollsText =
      event.target instanceof Element && event.target.closest('dialog, textarea, [contenteditable]');
    if (!direction || !isFramed() || scrollsText || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) turnSlide(direction);
  };
  addEventListener('keydown', listener, true);
  return () => removeEventListener('keydown', listener, true);
}
