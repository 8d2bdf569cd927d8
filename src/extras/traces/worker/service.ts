/**
 * What the page's Traces section can ask of its worker: open files or follow a live receiver of OpenTelemetry
 * spans, list the traces, and replay, inspect or analyze them by id.
 */
import type { AnalysisOptions } from '../../../analysis/attempts/report.ts';
import type { AttemptColumns } from '../../../input/attempts/names.ts';
import type { AttemptSet } from '../../../input/attempts/read.ts';
import { type ExampleId, exampleFile } from '../examples.ts';
import { type RunRow, runRow } from '../groups/runs.ts';
import { splitDuration } from '../groups/scaling.ts';
import { LiveTraces } from '../liveTraces.ts';
import type { Trace } from '../model.ts';
import { buildTraces, type RecordSet, readRecords } from '../read.ts';
import { inspectTrace, type TraceInspection, type TraceTarget } from '../replay/inspect.ts';
import { createReplay, type Replay } from '../replay/replay.ts';
import { getOrCreate } from '../values.ts';
import { type Changes, Replayer } from '../whatIf/replayer.ts';
import { drawReplay, listOptions, type WhatIfOptions, type WhatIfResult } from '../whatIf/timeline.ts';
import { type LearnedWorkflow, learnFromPilot } from '../workflow/learn.ts';
import type { WorkRule } from '../workflow/nodes.ts';
import { readPilot } from '../workflow/pilot.ts';
import { hasWorkflow } from '../workflow/trees.ts';
import { type AttemptsResult, holdsEvaluation, readContents, reportAttempts } from './attempts.ts';

/**
 * Live listings are at least this far apart, and at least this multiple of the time that the last one took.
 */
const MIN_UPDATE_MS = 300;
const UPDATE_PAUSE_FACTOR = 8;
/** Progress is reported in steps of this fraction. */
const PROGRESS_STEP = 0.05;

export interface TraceListing {
  /** Their ids are unique within the listing. */
  rows: RunRow[];
  /** The attribute that the user chose to identify agents, and those that could. */
  agentKey?: string;
  agentKeys: string[];
  /** Whether there are enough runs to learn their workflow. */
  hasWorkflow: boolean;
  warnings: string[];
}

export type LiveStatus = 'connecting' | 'connected' | 'unavailable';

/** Holds the traces of one import, with all their text, off the main thread. */
export class TraceService {
  private traces = new Map<string, Trace>();
  private replayers = new Map<string, Replayer>();
  private records: RecordSet = { records: [], warnings: [] };
  private agentKey?: string;

  /** Builds the traces from records, in place of those held so far, and lists them. */
  private rebuild(records: RecordSet): TraceListing {
    const { agentKey } = this;
    const { traces, warnings } = buildTraces(records, { agentKey });
    this.records = records;
    this.traces = new Map();
    this.replayers = new Map();
    const rows = traces.map(runRow);
    for (const [index, trace] of traces.entries()) {
      if (this.traces.has(trace.id)) trace.id += ` #${index}`;
      rows[index].id = trace.id;
      this.traces.set(trace.id, trace);
    }
    const agentKeys = [...new Set(traces.flatMap((trace) => trace.agentKeys))].toSorted();
    return { rows, agentKey, agentKeys, hasWorkflow: hasWorkflow(traces), warnings };
  }

  /** Rebuilds the traces with agents named by an attribute, or by the built-in rules. */
  identifyAgents(key?: string): TraceListing {
    this.agentKey = key;
    return this.rebuild(this.records);
  }

  private trace(id: string): Trace {
    const trace = this.traces.get(id);
    if (!trace) throw new RangeError('The receiver no longer holds this trace.');
    return trace;
  }

  private replayer(id: string): Replayer {
    return getOrCreate(this.replayers, id, () => new Replayer(this.trace(id)));
  }

  async openFiles(files: readonly File[], onProgress: (fraction: number) => void): Promise<TraceListing> {
    const contents = (await readContents(files)).map((file) => ({ ...file, isUnordered: true }));
    let reported = 0;
    const report = (fraction: number): void => {
      if (fraction < reported + PROGRESS_STEP) return;
      reported = fraction;
      onProgress(fraction);
    };
    return this.rebuild(readRecords(contents, report));
  }

  openExample(id: ExampleId): TraceListing {
    return this.rebuild(readRecords([exampleFile(id)]));
  }

  /** Follows a receiver until the worker ends. Updates slow down as they get more expensive. */
  listen(
    url: string,
    onListing: (listing: TraceListing) => void,
    onStatus: (status: LiveStatus) => void,
  ): void {
    const live = new LiveTraces();
    const events = new EventSource(url);
    let timer: ReturnType<typeof setTimeout> | undefined;
    let delay = MIN_UPDATE_MS;
    const update = (): void => {
      const started = performance.now();
      timer = undefined;
      onListing(this.rebuild(live.records()));
      delay = Math.max(MIN_UPDATE_MS, UPDATE_PAUSE_FACTOR * (performance.now() - started));
    };
    events.addEventListener('open', () => onStatus('connected'));
    events.addEventListener('error', () =>
      onStatus(events.readyState === EventSource.CLOSED ? 'unavailable' : 'connecting'),
    );
    events.addEventListener('message', ({ data }) => {
      live.add(JSON.parse(data));
      timer ??= setTimeout(update, delay);
    });
  }

  replay(id: string): Replay {
    return createReplay(this.trace(id));
  }

  inspect(id: string, target: TraceTarget): TraceInspection | null {
    return inspectTrace(this.trace(id), target);
  }

  /** Where the time of each trace went, by trace id. */
  durations(): Map<string, number[] | null> {
    return new Map(Array.from(this.traces, ([id, trace]) => [id, splitDuration(trace)]));
  }

  holdsEvaluation(files: readonly File[]): Promise<boolean> {
    return holdsEvaluation(files);
  }

  reportAttempts(
    source: readonly File[] | AttemptSet,
    columns: AttemptColumns,
    options: AnalysisOptions,
  ): Promise<AttemptsResult> {
    return reportAttempts(source, columns, options);
  }

  whatIfOptions(id: string): WhatIfOptions {
    return listOptions(this.replayer(id));
  }

  whatIf(id: string, changes: Changes): WhatIfResult {
    return drawReplay(this.replayer(id), changes);
  }

  learnWorkflow(work?: WorkRule): LearnedWorkflow {
    return learnFromPilot(readPilot([...this.traces.values()]), work);
  }
}
