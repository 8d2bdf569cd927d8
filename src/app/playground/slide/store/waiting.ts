import { delay } from '../../../common/delay.ts';

/** One part's result may start the work on another, so a slide must stay ready for this long. */
const SETTLE_MS = 120;

/** Calls the listener after each change, until the returned function is called. */
export type Subscribe = (listener: () => void) => () => void;

function nextChange(sources: readonly Subscribe[], signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const stops = sources.map((subscribe) => subscribe(finish));
    signal.addEventListener('abort', finish);
    function finish(): void {
      for (const stop of stops) stop();
      signal.removeEventListener('abort', finish);
      resolve();
    }
  });
}

/** Resolves once `isReady` holds and goes on holding. It needs no animation frame, which a hidden tab never gets. */
export async function waitUntil(
  isReady: () => boolean,
  sources: readonly Subscribe[],
  signal: AbortSignal,
): Promise<void> {
  for (let wasReady = false; ;) {
    signal.throwIfAborted();
    const isReadyNow = isReady();
    if (isReadyNow && wasReady) return;
    wasReady = isReadyNow;
    await (isReadyNow ? delay(SETTLE_MS) : nextChange(sources, signal));
  }
}
