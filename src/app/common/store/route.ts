/** Routing by URL fragment: which section a fragment names, and how to navigate or rewrite the address. */
import { createStore } from 'zustand/vanilla';
import { trimPunctuation, YOUR_SYSTEM_LINK } from '../../../document/links/fragment.ts';
import { questionPageOf } from '../../../document/links/questionPage.ts';

export type SectionId = 'overview' | 'playground' | 'build' | 'questions' | 'lessons' | 'traces' | 'evidence';

export interface Route {
  /** The URL fragment that was navigated to, without "#". `replaceHash` does not change it. */
  hash: string;
  /** Counts navigations, so that opening the same link twice is noticed. */
  visit: number;
}

/** The tour's first step. `lessonLink` would bring the code of lesson links into the start page. */
export const TOUR_HASH = '#lessons/when-and-why';

export const routeStore = createStore<Route>(() => ({ hash: '', visit: 0 }));

/** The Playground's latest fragment, so that leaving the section loses no work. */
export const lastPlaygroundHash = createStore<string>(() => 'playground');

/** The latest fragments of Your system and of the Playground's other documents, to which Build and the header return. */
export const placesStore = createStore(() => ({ yourSystem: YOUR_SYSTEM_LINK, other: 'playground' }));

/** The fragment that was last read or written. The address changes before `hashchange` is dispatched. */
let knownHash = '';

/**
 * Safari throws after 100 history updates in 30 s. After a `burst` of them within that window, the address is rewritten
 * only once per interval, which leaves 20 updates for navigation.
 */
const HISTORY_LIMIT = { windowMs: 30_000, burst: 40, intervalMs: 750 };

/**
 * A reload opens the address as it was at its start. If the address changes before the new page arrives, Chromium drops
 * the entry's state, and with it the way to the latest edit. No event says that a page stays after all, so the wait ends
 * after this time, or when the user goes on working.
 */
const UNLOAD_WAIT_MS = 5000;
let unloadBeganAt = -Infinity;

/** When the latest updates were made, up to a burst of them, oldest first. */
let updateTimes: number[] = [];
/** What `replaceHash` has yet to write. */
let pending: { target: string; addsEntry: boolean; workId?: string } | null = null;
let pendingTimer: ReturnType<typeof setTimeout> | undefined;

/** Every update of the browser's history goes through here. Returns false if the browser refuses it. */
export function updateHistory(method: 'pushState' | 'replaceState', state: unknown, url?: string): boolean {
  updateTimes = [...updateTimes, Date.now()].slice(-HISTORY_LIMIT.burst);
  try {
    history[method](state, '', url);
    return true;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'SecurityError') return false;
    throw error;
  }
}

const isBurstSpent = (): boolean =>
  updateTimes.length === HISTORY_LIMIT.burst && Date.now() < updateTimes[0] + HISTORY_LIMIT.windowMs;

/** The id of the item in Your work that the present history entry shows, if any. */
export const workOfEntry = (): string | undefined => history.state?.workId;

function writePending(): void {
  // A link that has been followed but not yet read goes first.
  if (!pending || location.hash !== knownHash) return;
  if (Date.now() < unloadBeganAt + UNLOAD_WAIT_MS) return writePendingLater();
  const { target, addsEntry, workId } = pending;
  const isSameAddress = target === location.hash;
  const isWritten =
    (isSameAddress && workId === workOfEntry()) ||
    (addsEntry && !isSameAddress
      ? updateHistory('pushState', { workId }, target)
      : updateHistory('replaceState', { ...history.state, workId }, target));
  if (!isWritten) return writePendingLater();
  pending = null;
  knownHash = location.hash;
}

function writePendingLater(): void {
  pendingTimer ??= setTimeout(() => {
    pendingTimer = undefined;
    writePending();
  }, HISTORY_LIMIT.intervalMs);
}

const withoutHashSign = (hash: string): string => hash.replace(/^#/, '');

/** Every fragment that names no other section belongs to Examples. */
export function sectionOf(hash: string): SectionId {
  const [name] = withoutHashSign(hash).split(/[?/]/, 1);
  // A fragment such as "v1.…" is an encoded Playground document.
  if (['', 'playground', YOUR_SYSTEM_LINK].includes(name) || /^v\d+\./.test(name)) return 'playground';
  const page = questionPageOf(withoutHashSign(hash));
  if (page === 'playground') return page;
  if (page === 'paper') return 'evidence';
  return name === 'overview' ||
    name === 'build' ||
    name === 'lessons' ||
    name === 'traces' ||
    name === 'evidence'
    ? name
    : 'questions';
}

function rememberPlayground(hash: string): void {
  if (sectionOf(hash) === 'playground') lastPlaygroundHash.setState(hash || 'playground');
}

function readLocation(): void {
  const hash = trimPunctuation(withoutHashSign(location.hash));
  if (hash !== withoutHashSign(location.hash)) updateHistory('replaceState', null, `#${hash}`);
  pending = null;
  knownHash = location.hash;
  rememberPlayground(hash);
  routeStore.setState(({ visit }) => ({ hash, visit: visit + 1 }));
}

export function startRouting(): void {
  addEventListener('hashchange', readLocation);
  addEventListener('beforeunload', () => {
    unloadBeganAt = Date.now();
  });
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => (unloadBeganAt = -Infinity), { capture: true });
  readLocation();
}

/** Opens a fragment and adds a history entry with that `state`, as clicking a link does. */
export function navigate(hash: string, state: object | null = null): void {
  const target = `#${withoutHashSign(hash)}`;
  writePending();
  if (target === location.hash || updateHistory('pushState', state, target)) readLocation();
  else location.hash = target;
}

/** Writes a section's state to the address bar without navigating. With `addsEntry`, Back returns to the old state. */
export function replaceHash(hash: string, addsEntry = false, workId?: string): void {
  const fragment = withoutHashSign(hash);
  rememberPlayground(fragment);
  // A debounced write can arrive after the user has left the section, or has followed a link not yet read.
  if (sectionOf(fragment) !== sectionOf(location.hash) || location.hash !== knownHash) return;
  // The entry that is being left gets its last state.
  if (addsEntry) writePending();
  pending = { target: `#${fragment}`, addsEntry: addsEntry || pending?.addsEntry === true, workId };
  if (!addsEntry && isBurstSpent()) writePendingLater();
  else writePending();
}

/** `?wall` hides the header and enlarges the type. */
export const isProjectorMode = (): boolean => new URLSearchParams(location.search).has('wall');
