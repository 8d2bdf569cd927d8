/** Messages for screen readers. `LiveRegion` puts them in the page. */
import { createStore } from 'zustand/vanilla';

/** A burst of actions, such as a held key or a drag, is announced once, when it has paused for this long. */
const SETTLE_MS = 250;
/** Old text is removed, so that it is not found while reading the page. */
const CLEAR_MS = 5000;
/** Changes of the run within this time of an action's own message are taken to result from that action. */
const ACTION_MS = 1500;
/** A busy browser passes the region on with a delay, and skips a text that has been replaced by then. */
const VERDICT_MS = 1500;

export const announcementStore = createStore<string>(() => '');

let timer: ReturnType<typeof setTimeout> | undefined;
let lastActionAt = -Infinity;
let unreadVerdict = '';
let verdictStaysUntil = -Infinity;

function publish(text: string): void {
  clearTimeout(timer);
  const waitMs = verdictStaysUntil - Date.now();
  if (waitMs > 0) {
    timer = setTimeout(() => publish(text), waitMs);
    return;
  }
  // Emptying the region first makes a repeated message a change, which is read again.
  announcementStore.setState('');
  timer = setTimeout(() => {
    announcementStore.setState(`${unreadVerdict} ${text}`.trim());
    if (unreadVerdict) verdictStaysUntil = Date.now() + VERDICT_MS;
    unreadVerdict = '';
    timer = setTimeout(() => announcementStore.setState(''), CLEAR_MS);
  }, SETTLE_MS);
}

/** Reads out the result of a user's action, such as "Link from A to B added". Of several in a row, the last is read. */
export function announce(text: string): void {
  lastActionAt = Date.now();
  publish(text);
}

/** Reads out an answer that the user waits for, such as "Solved". No later message replaces it. */
export function announceVerdict(text: string): void {
  unreadVerdict = text;
  announce('');
}

/** Reads out a general message, such as "New run", unless an action has just given its own. */
export function announceIfQuiet(text: string): void {
  if (Date.now() - lastActionAt >= ACTION_MS) publish(text);
}
