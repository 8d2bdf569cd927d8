/** Routing by URL fragment: which section a fragment names, and how to navigate or rewrite the address. */
import { createStore } from 'zustand/vanilla';
import { trimPunctuation } from '../../../content/documents/fragment.ts';
import { questionPageOf } from '../../../content/documents/questionPage.ts';

export type SectionId = 'overview' | 'playground' | 'questions' | 'lessons' | 'traces' | 'evidence';

export interface Route {
  /** The URL fragment that was navigated to, without "#". `replaceHash` does not change it. */
  hash: string;
  /** Counts navigations, so that opening the same link twice is noticed. */
  visit: number;
}

/** The tour's first step. `lessonLink` would bring the code of lesson links into the start page. */
export const TOUR_HASH = '#lessons/tour/1';

export const routeStore = createStore<Route>(() => ({ hash: '', visit: 0 }));

/** The Playground's latest fragment, so that leaving the section loses no work. */
export const lastPlaygroundHash = createStore<string>(() => 'playground');

/** The fragment that was last read or written. The address changes before `hashchange` is dispatched. */
let knownHash = '';

const withoutHashSign = (hash: string): string => hash.replace(/^#/, '');

/** Every fragment that names no other section belongs to Examples. */
export function sectionOf(hash: string): SectionId {
  const [name] = withoutHashSign(hash).split(/[?/]/, 1);
  // A fragment such as "v1.…" is an encoded Playground document.
  if (name === '' || name === 'playground' || /^v\d+\./.test(name)) return 'playground';
  const page = questionPageOf(withoutHashSign(hash));
  if (page === 'playground') return page;
  if (page === 'paper') return 'evidence';
  return name === 'overview' || name === 'lessons' || name === 'traces' || name === 'evidence'
    ? name
    : 'questions';
}

function rememberPlayground(hash: string): void {
  if (sectionOf(hash) === 'playground') lastPlaygroundHash.setState(hash || 'playground');
}

function readLocation(): void {
  const hash = trimPunctuation(withoutHashSign(location.hash));
  if (hash !== withoutHashSign(location.hash)) history.replaceState(null, '', `#${hash}`);
  knownHash = location.hash;
  rememberPlayground(hash);
  routeStore.setState(({ visit }) => ({ hash, visit: visit + 1 }));
}

export function startRouting(): void {
  addEventListener('hashchange', readLocation);
  readLocation();
}

/** Opens a fragment and adds a history entry, as clicking a link does. */
export function navigate(hash: string): void {
  const target = `#${withoutHashSign(hash)}`;
  if (target !== location.hash) history.pushState(null, '', target);
  readLocation();
}

/** Writes a section's state to the address bar without navigating. With `addsEntry`, Back returns to the old state. */
export function replaceHash(hash: string, addsEntry = false): void {
  const fragment = withoutHashSign(hash);
  rememberPlayground(fragment);
  // A debounced write can arrive after the user has left the section, or has followed a link not yet read.
  if (sectionOf(fragment) !== sectionOf(location.hash) || location.hash !== knownHash) return;
  if (addsEntry && location.hash !== `#${fragment}`) history.pushState(null, '', `#${fragment}`);
  else history.replaceState(null, '', `#${fragment}`);
  knownHash = location.hash;
}

/** `?wall` hides the header and enlarges the type. */
export const isProjectorMode = (): boolean => new URLSearchParams(location.search).has('wall');
