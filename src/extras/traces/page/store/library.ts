/** The imported traces. They stay in memory while other sections are open, and are never stored. */
import { proxy } from 'comlink';
import { createStore } from 'zustand/vanilla';
import { errorText } from '../../../../engine/contract/values.ts';
import type { ExampleId } from '../../examples.ts';
import type { Replay } from '../../replay/replay.ts';
import type { LiveStatus, TraceListing } from '../../worker/service.ts';
import { askBeforeUnload } from '../../../../app/common/store/work/collection.ts';
import { RecordedRun } from '../../../../app/session/recordedRun.ts';
import { connectTraceWorker, type TraceConnection } from './connection.ts';
import { currentEntry, recordInHistory } from './history.ts';

/** One import, such as a file or a folder, with the list of its traces and the worker that holds them. */
export interface TraceSource extends TraceListing {
  connection: TraceConnection;
  /** The user's files, a live stream, or one of the bundled examples. */
  origin: 'file' | 'live' | ExampleId;
  /** Set if the import was a single file. */
  fileName?: string;
  /** What was imported, so that another folder can join it. */
  files?: readonly File[];
}

export interface ShownTrace {
  source: TraceSource;
  id: string;
  replay: Replay;
  run: RecordedRun;
}

interface Library {
  sources: readonly TraceSource[];
  /** One trace, or two side by side. */
  shown: readonly ShownTrace[];
  /** Set while the user picks a trace from the list, to open it or to compare it. Null while `shown` is on screen. */
  choosing: 'open' | 'compare' | null;
  loading: { label: string; fraction?: number } | null;
  error: string | null;
  live: LiveStatus | null;
  /** Whether the newest live trace is shown as it arrives. */
  following: boolean;
  /** Nothing has been opened or tried yet, so the section opens on a sample. */
  isUnused: boolean;
}

export const library = createStore<Library>(() => ({
  sources: [],
  shown: [],
  choosing: 'open',
  loading: null,
  error: null,
  live: null,
  following: false,
  isUnused: true,
}));

askBeforeUnload(() =>
  library.getState().sources.some(({ origin, rows }) => !isExample(origin) && rows.length > 0),
);

/** Cancels the import that is in progress. */
let currentImport = new AbortController();
/** The trace that the section opened on. The user's first import replaces it. */
let sample: TraceSource | undefined;

export const isExample = (origin: TraceSource['origin']): boolean => origin !== 'file' && origin !== 'live';

export const reportError = (error: unknown): void =>
  library.setState({ error: errorText(error), isUnused: false });

export function cancelLoading(): void {
  currentImport.abort();
  library.setState({ loading: null, isUnused: false });
}

/**
 * Changes the state and records it in the browser's history. Only examples and the live view have their own
 * address.
 */
function update(change: Partial<Library>): void {
  library.setState({ ...change, isUnused: false });
  const { shown, live, choosing } = library.getState();
  const origins = shown.map(({ source }) => source.origin);
  const screen = choosing === 'open' ? 'list' : 'trace';
  const showsExamples = screen === 'trace' && origins.length > 0 && origins.every(isExample);
  const plainHash = live === 'connected' ? 'traces?live' : 'traces';
  recordInHistory(screen, showsExamples ? `traces?example=${origins.join(',')}` : plainHash);
}

/** Shows what the current history entry showed, after Back or Forward. */
export function followHistory(): void {
  const entry = currentEntry();
  if (entry === 'list') library.setState({ choosing: 'open', following: false });
  else if (entry && library.getState().shown.length > 0) library.setState({ choosing: null });
}

export const choose = (choosing: Library['choosing']): void =>
  update({ choosing, error: null, following: false });

export const endComparison = (): void => update({ shown: library.getState().shown.slice(0, 1) });

export async function fetchTrace(source: TraceSource, id: string): Promise<ShownTrace> {
  const replay = await source.connection.guard(source.connection.remote.replay(id));
  return { source, id, replay, run: new RecordedRun(replay.recording) };
}

/** Performs an import. It starts workers through `connect`, so that cancelling ends them, and returns what to show. */
type Loader = (connect: () => TraceConnection) => Promise<{ sources: TraceSource[]; traces: ShownTrace[] }>;

/** Shows the traces that an import has opened. Without any, the user chooses one from its list. */
function showLoaded(traces: ShownTrace[]): void {
  const { choosing, shown } = library.getState();
  if (traces.length === 0) return update({ loading: null, choosing: choosing ?? 'open' });
  const joinsShown = choosing === 'compare' && traces.length === 1;
  update({ loading: null, choosing: null, shown: joinsShown ? [shown[0], ...traces] : traces });
}

/** Runs one import at a time. If it fails or is cancelled, its workers end and the page keeps what it had. */
async function load(label: string, loader: Loader): Promise<void> {
  currentImport.abort();
  currentImport = new AbortController();
  const { signal } = currentImport;
  library.setState({ loading: { label }, error: null, following: false });
  try {
    const { sources, traces } = await loader(() => {
      const connection = connectTraceWorker();
      signal.addEventListener('abort', () => connection.close());
      return connection;
    });
    signal.throwIfAborted();
    // The import has succeeded, so a later abort must not close its workers.
    currentImport = new AbortController();
    library.setState((state) => ({ sources: [...new Set([...sources, ...state.sources])] }));
    // Read before `showLoaded` resets it. The sample stays if the user's file is to be compared with it.
    const isComparing = library.getState().choosing === 'compare';
    showLoaded(traces);
    if (sample && sources.some(({ origin }) => origin === 'file')) {
      if (!isComparing) closeSource(sample);
      sample = undefined;
    }
  } catch (error) {
    if (signal.aborted) return;
    cancelLoading();
    reportError(error);
  }
}

export const showTrace = (source: TraceSource, id: string): Promise<void> =>
  load('Opening the trace', async () => ({ sources: [], traces: [await fetchTrace(source, id)] }));

/** Rebuilds an import's traces with agents named by an attribute, or by the built-in rules. */
export async function identifyAgents({ connection }: TraceSource, key?: string): Promise<void> {
  try {
    const listing = await connection.guard(connection.remote.identifyAgents(key));
    const sources = library
      .getState()
      .sources.map((source) => (source.connection === connection ? { ...source, ...listing } : source));
    library.setState({ sources });
    const source = sources.find((one) => one.connection === connection);
    const { shown } = library.getState();
    const reloaded = await Promise.all(
      shown.map(async (trace) =>
        source && trace.source.connection === connection ? fetchTrace(source, trace.id) : trace,
      ),
    );
    // The user may have opened another trace meanwhile.
    if (library.getState().shown === shown) library.setState({ shown: reloaded });
  } catch (error) {
    reportError(error);
  }
}

export function closeSource({ connection }: TraceSource): void {
  const { sources, shown } = library.getState();
  const isOther = (source: TraceSource): boolean => source.connection !== connection;
  library.setState({
    sources: sources.filter(isOther),
    shown: shown.filter(({ source }) => isOther(source)),
  });
  connection.close();
}

export function openFiles(files: readonly File[]): Promise<void> {
  const label = `Reading ${files.length === 1 ? files[0].name : `${files.length} files`}`;
  return load(label, async (connect) => {
    const connection = connect();
    const onProgress = (fraction: number): void => {
      if (library.getState().loading?.label === label) library.setState({ loading: { label, fraction } });
    };
    const listing = await connection.guard(connection.remote.openFiles(files, proxy(onProgress)));
    const source: TraceSource = {
      ...listing,
      connection,
      origin: 'file',
      files,
      fileName: files.length === 1 ? files[0].name : undefined,
    };
    return {
      sources: [source],
      traces: source.rows.length === 1 ? [await fetchTrace(source, source.rows[0].id)] : [],
    };
  });
}

export function openExamples(ids: readonly ExampleId[]): Promise<void> {
  return load('Opening the example', async (connect) => {
    const open = async (origin: ExampleId): Promise<TraceSource> => {
      const known = library.getState().sources.find((source) => source.origin === origin);
      if (known) return known;
      const connection = connect();
      return { ...(await connection.guard(connection.remote.openExample(origin))), connection, origin };
    };
    const sources = await Promise.all(ids.map(open));
    return {
      sources,
      traces: await Promise.all(sources.map((source) => fetchTrace(source, source.rows[0].id))),
    };
  });
}

export async function openSample(): Promise<void> {
  await openExamples(['team']);
  sample = library.getState().sources.find(({ origin }) => origin === 'team');
}
