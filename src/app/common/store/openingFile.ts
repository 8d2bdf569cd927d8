/** A large file takes a while to read. If the user goes to another page meanwhile, the file must not replace that page. */
import { createStore } from 'zustand/vanilla';
import { showNotice } from './notices.ts';
import { routeStore } from './route.ts';

interface Opening {
  file: File;
  /** The visit during which the user gave the file. */
  visit: number;
}

/** The files that are being read. Of several that were given together, only the first is listed. */
export const openingStore = createStore<readonly Opening[]>(() => []);

class PageLeftError extends Error {}

/** Call this before a file takes over the page. It ends `trackOpening` if the user has gone elsewhere. */
export function requireSamePage(file: File): void {
  const opening = openingStore.getState().findLast((one) => one.file === file);
  if (opening && opening.visit !== routeStore.getState().visit) throw new PageLeftError();
}

export const offerToOpen = ({ name }: File, run: () => void): void =>
  showNotice({
    id: 'file-left',
    text: `${name} was not opened, because you went to another page.`,
    action: { label: 'Open it', run },
  });

/** Lists the file while `open` runs. `reopen` is offered if the user has left the page before the file could open. */
export async function trackOpening(file: File, open: () => Promise<void>, reopen: () => void): Promise<void> {
  const opening = { file, visit: routeStore.getState().visit };
  openingStore.setState((all) => [...all, opening], true);
  try {
    await open();
  } catch (error) {
    if (!(error instanceof PageLeftError)) throw error;
    offerToOpen(file, reopen);
  } finally {
    openingStore.setState((all) => all.filter((one) => one !== opening), true);
  }
}
