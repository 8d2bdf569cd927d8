/** Gives a clicker's keys back to the slide deck around an embed, which gets none while the frame has the focus. */
import { type Direction, listenToClicker } from '../../common/store/clicker.ts';
import { isEmbedded } from '../../common/store/embed.ts';

const isFramed = (): boolean => isEmbedded() && parent !== window;

/**
 * Asks the surrounding deck for another slide. reveal.js obeys the message; any other gets the focus for the next
 * key.
 */
export function turnSlide(method: Direction): void {
  if (!isFramed()) return;
  parent.postMessage(JSON.stringify({ method, args: [] }), '*');
  parent.focus();
}

/** Turns the deck's slides on a clicker's keys. Returns a function that stops this, if the page is framed. */
export const passClickerKeys = (): (() => void) | undefined =>
  isFramed() ? listenToClicker(turnSlide) : undefined;
