/**
 * Gives the list of traces and an opened trace a history entry each, so that Back returns to the list. Imported
 * traces have no address, so the entry's state says which of the two it shows.
 */
import { replaceHash, sectionOf, updateHistory } from '../../../../app/common/store/route.ts';

type Screen = 'list' | 'trace';

/** What an entry shows. "opened" is a trace that was opened from the list, which is thus the entry before it. */
type TraceEntry = Screen | 'opened';

export const currentEntry = (): TraceEntry | undefined => history.state?.traceEntry;

function setEntry(traceEntry: TraceEntry): void {
  if (traceEntry !== currentEntry()) updateHistory('replaceState', { traceEntry });
}

/** Records that the user has moved to `screen`, under the fragment `hash`. */
export function recordInHistory(screen: Screen, hash: string): void {
  if (sectionOf(location.hash) !== 'traces') return;
  const entry = currentEntry();
  const returnsToList = screen === 'list' && entry === 'opened';
  if (returnsToList) return history.back();
  const leavesList = screen === 'trace' && entry === 'list';
  const hasOwnEntry = leavesList ? updateHistory('pushState', null) : entry === 'opened';
  replaceHash(hash);
  setEntry(hasOwnEntry ? 'opened' : screen);
}

/** Marks a new or reloaded entry with what it shows. A trace that was opened from the list keeps that mark. */
export function markEntry(screen: Screen): void {
  const keepsMark = screen === 'trace' && currentEntry() === 'opened';
  if (!keepsMark) setEntry(screen);
}
