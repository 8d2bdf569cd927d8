import { proxy } from 'comlink';
import { LIVE_PATH } from '../../../traces/live.ts';
import type { LiveStatus, TraceListing } from '../../../worker/traces/service.ts';
import { connectTraceWorker } from './connection.ts';
import { recordInHistory } from './history.ts';
import { fetchTrace, library, reportError, type ShownTrace, type TraceSource } from './library.ts';

/** Reloads the shown live traces that have grown, or switches to the newest while following. */
async function refresh(source: TraceSource): Promise<void> {
  const { shown, following } = library.getState();
  const reload = async (trace: ShownTrace): Promise<ShownTrace> => {
    const row = trace.source.origin === 'live' && source.rows.find(({ id }) => id === trace.id);
    return row && row.spans !== trace.replay.totals.spans ? fetchTrace(source, row.id) : trace;
  };
  const newest = following ? source.rows.findLast(({ agents }) => agents > 0) : undefined;
  const next = await Promise.all(
    newest && newest.id !== shown[0]?.id ? [fetchTrace(source, newest.id)] : shown.map(reload),
  );
  const state = library.getState();
  // The user may have chosen something else meanwhile.
  if (
    state.following !== following ||
    state.shown.length !== shown.length ||
    state.shown.some((trace, index) => trace !== shown[index])
  )
    return;
  if (next.some((trace, index) => trace !== shown[index])) library.setState({ shown: next });
  if (newest && state.choosing !== null) {
    library.setState({ choosing: null });
    recordInHistory(false, 'traces?live');
  }
}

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
