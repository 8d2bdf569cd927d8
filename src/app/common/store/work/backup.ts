/** Asks the browser to keep the user's work, and offers a download where it does not promise to. */
import { createStore } from 'zustand/vanilla';

/** The offer waits this long after new work, so that it does not greet a visitor's first edit. */
export const OFFER_DELAY_MS = 180_000;

export const backupStore = createStore(() => ({ isOffered: false }));

/** The browser is asked only once a visit, because Firefox asks the user. */
let isKept: Promise<boolean> | undefined;
let offerTimer: ReturnType<typeof setTimeout> | undefined;

/** Call this whenever the user has made something. */
export function protectWork(): void {
  // A page that is served without HTTPS has no `navigator.storage`.
  isKept ??= navigator.storage?.persist().catch(() => false);
  offerTimer ??= setTimeout(async () => {
    // Firefox's question may stay unanswered, so the offer stands until the browser agrees.
    backupStore.setState({ isOffered: true });
    if (await isKept) backupStore.setState({ isOffered: false });
  }, OFFER_DELAY_MS);
}

/** Call this once all work has been downloaded. Further work brings the offer back. */
export function withdrawOffer(): void {
  clearTimeout(offerTimer);
  offerTimer = undefined;
  backupStore.setState({ isOffered: false });
}
