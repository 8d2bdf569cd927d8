/**
 * Gives the list of traces and an opened trace a history entry each, so that Back returns to the list. Imported
 * traces have no address, so the entry's state says which of the two it shows.
 */
import { replaceHash, sectionOf } from '../../common/store/route.ts';

/** "opened" is a trace whose previous entry is the list; "trace" is any other. */
type TraceEntry = 'list' | 'opened' | 'trace';

export const currentEntry = (): TraceEntry | undefined => history.state?.traceEntry;

/** Records that the list or a trace is now shown, under the fragment `hash`. */
export function recordInHistory(showsList: boolean, hash: string): void {
  if (sectionOf(location.hash) !== 'traces') return;
  const entry = currentEntry();
  if (showsList && entry === 'opened') return history.back();
  const opensFromList = !showsList && entry === 'list';
  if (opensFromList) history.pushState(null, '');
  replaceHash(hash);
  let traceEntry: TraceEntry = 'trace';
  if (showsList) traceEntry = 'list';
  else if (opensFromList || entry === 'opened') traceEntry = 'opened';
  history.replaceState({ traceEntry }, '');
}

/** Marks a new or reloaded entry with what it shows. */
export function markEntry(showsList: boolean): void {
  if (showsList || currentEntry() !== 'opened')
    history.replaceState({ traceEntry: showsList ? 'list' : 'trace' }, '');
}
