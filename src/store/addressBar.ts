import type { Controller } from './controller.ts';
import type { Page, PageStore } from './page.ts';
import { isTooLong, questionOf, shownAddress, type Work } from './work.ts';

/**
 * Keeps the browser's address and the page alike, both ways: what is shown is named, and what is named is shown. Back leads out of a door,
 * or to the question before, and not through every dial. `named` hears whether it is too long for a link.
 */
export function keepAddress(
  store: PageStore,
  controller: Controller,
  work: Work,
  named: (isTooLong: boolean) => void,
): void {
  void work.open(location.hash);
  // The address itself may already name the page as it was when the event comes.
  window.addEventListener('hashchange', ({ newURL }) => {
    const { hash } = new URL(newURL);
    const [place, door] = hash.split('&door=');
    // Back from a door leads to what stands behind it, as it is.
    if (place === `#${shownAddress({ ...store.getState(), door: null })}`)
      controller.through((door as Page['door'] | undefined) ?? null);
    else void work.open(hash);
  });
  store.subscribe((page) => {
    const hash = `#${shownAddress(page)}`;
    // While an address is opened the page may still show another.
    if (work.isOpening) return;
    named(isTooLong(page));
    if (location.hash === hash) return;
    const isBehindDoor = page.door !== null && !location.hash.includes('&door=');
    const isOther = location.hash !== '' && (isBehindDoor || questionOf(location.hash) !== questionOf(hash));
    history[isOther ? 'pushState' : 'replaceState'](null, '', hash);
  });
}
