/** Gives a clicker's keys back to the slide deck around an embed, which gets none while the frame has the focus. */
import { type Direction, listenToClicker } from '../../common/store/clicker.ts';
import { isEmbedded } from '../../common/store/embed.ts';

const isFramed = (): boolean => isEmbedded() && parent !== window;

/** reveal.js turns on this message. Any other deck gets the focus, and with it the next key. */
export function turnSlide(method: Direction): void {
  if (!isFramed()) return;
  parent.postMessage(JSON.stringify({ method, args: [] }), '*');
  parent.focus();
}

/** Returns a function that stops it. */
export const passClickerKeys = (): (() => void) | undefined =>
  isFramed() ? listenToClicker(turnSlide) : undefined;
