/**
 * Receives traces from a running program, through the local receiver that serves this page. While `following` is
 * on, the page switches to each new trace as it arrives.
 */
import { proxy } from 'comlink';
import { LIVE_PATH } from '../../live.ts';
import type { LiveStatus, TraceListing } from '../../worker/service.ts';
import { connectTraceWorker } from './connection.ts';
import { recordInHistory } from './history.ts';
import { fetchTrace, library, reportError, type ShownTrace, type TraceSource } from './library.ts';

/** The trace again if it is a live one that has grown, and otherwise the same object. */
async function reloadIfGrown(source: TraceSource, trace: ShownTrace): Promise<ShownTrace> {
  if (trace.source.origin !== 'live') return trace;
  const row = source.rows.find(({ id }) => id === trace.id);
  return row && row.spans !== trace.replay.totals.spans ? fetchTrace(source, row.id) : trace;
}

const isSameList = (a: readonly ShownTrace[], b: readonly ShownTrace[]): boolean =>
  a.length === b.length && a.every((trace, index) => trace === b[index]);

/** Reloads the shown live traces that have grown, or switches to the newest while following. */
async function refresh(source: TraceSource): Promise<void> {
  const { shown, following } = library.getState();
  // A trace has nothing to show until the spans of an agent have arrived.
  const newest = following ? source.rows.findLast(({ agents }) => agents > 0) : undefined;
  const next =
    newest && newest.id !== shown[0]?.id
      ? [await fetchTrace(source, newest.id)]
      : await Promise.all(shown.map((trace) => reloadIfGrown(source, trace)));
  const state = library.getState();
  // The user may have chosen something else meanwhile.
  if (state.following !== following || !isSameList(state.shown, shown)) return;
  if (!isSameList(next, shown)) library.setState({ shown: next });
  // Leaves the list of traces, if that is on screen.
  if (newest && state.choosing !== null) {
    library.setState({ choosing: null });
    recordInHistory('trace', 'traces?live');
  }
}

/** Refreshes run one after another. This is the end of their queue. */
let refreshed = Promise.resolve();

function queueRefresh(): void {
  refreshed = refreshed
    .then(() => {
      const source = library.getState().sources.find(({ origin }) => origin === 'live');
      return source && refresh(source);
    })
    .catch(reportError);
}

export function setFollowing(following: boolean): void {
  library.setState({ following });
  if (following) queueRefresh();
}

/** Connects to the receiver that serves this page. */
export function startListening(): void {
  if (library.getState().live !== null) return;
  library.setState({ live: 'connecting', following: true, isUnused: false });
  const connection = connectTraceWorker();
  const onListing = (listing: TraceListing): void => {
    const others = library.getState().sources.filter(({ origin }) => origin !== 'live');
    library.setState({ sources: [{ ...listing, connection, origin: 'live' }, ...others] });
    queueRefresh();
  };
  const onStatus = (live: LiveStatus): void => library.setState({ live });
  connection
    .guard(
      connection.remote.listen(new URL(LIVE_PATH, location.href).href, proxy(onListing), proxy(onStatus)),
    )
    .catch(reportError);
}
