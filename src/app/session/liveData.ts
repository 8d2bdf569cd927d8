import { sum } from 'd3';
import type { AgentTag } from '../../engine/contract/action.ts';
import type { GlyphValues, RuleActivity } from '../../engine/contract/explanation.ts';
import type { AgentInside, MessageInside } from '../../engine/contract/inside.ts';
import type { Scene } from '../../engine/contract/scene.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import type { Series } from '../../engine/contract/series.ts';
import {
  type CurrentState,
  type SessionUpdate,
  type Splice,
  type TableName,
  tableNames,
} from '../../engine/contract/session.ts';
import { haveSameBytes } from './bytes.ts';
import { RunData } from './runData.ts';
import { TableWindow } from './tableWindow.ts';
import { withViolationStated } from './violations.ts';

function spliceNumbers(old: Float64Array, start: number, added: Float64Array): Float64Array {
  const all = new Float64Array(start + added.length);
  all.set(old.subarray(0, start));
  all.set(added, start);
  return all;
}

/** The series with its samples from row `start` on replaced. Values are stored row by row, `width` metrics to a row. */
function spliceSeries(old: Series, { start, rows }: Splice<Series>, width: number): Series {
  const none = new Float64Array(0);
  const { counts = none, weights = none, histograms = [] } = old.totals ?? {};
  return {
    times: spliceNumbers(old.times, start, rows.times),
    values: spliceNumbers(old.values, start * width, rows.values),
    totals: rows.totals && {
      counts: spliceNumbers(counts, start * width, rows.totals.counts),
      weights: spliceNumbers(weights, start * width, rows.totals.weights),
      histograms: histograms.slice(0, start).concat(rows.totals.histograms),
    },
  };
}

/** Histograms only grow, so the latest sample bounds the others. Percentiles of one quantity share their pairs. */
function estimateSeriesBytes({ times, values, totals }: Series): number {
  const latest = new Set(Object.values(totals?.histograms.at(-1) ?? {}).map((one) => one?.pairs));
  const columnBytes = sum([values, totals?.counts, totals?.weights], (column) => column?.byteLength);
  return columnBytes + times.length * sum(latest, (pairs) => pairs?.byteLength);
}

/** Keeps the old array if nothing changed, so that views can cache by identity. */
const reuseIfEqual = <T extends Float32Array | Int32Array | Uint8Array>(old: T | undefined, fresh: T): T =>
  old && haveSameBytes(old, fresh) ? old : fresh;

const haveSameGlyphs = (a: readonly GlyphValues[], b: readonly GlyphValues[]): boolean =>
  a.length === b.length &&
  a.every(
    ({ label, values, texts, pairs, target }, i) =>
      label === b[i].label &&
      haveSameBytes(values, b[i].values) &&
      target?.join() === b[i].target?.join() &&
      texts?.join() === b[i].texts?.join() &&
      pairs?.join() === b[i].pairs?.join(),
  );

/** The fresh state, with the old arrays wherever they are equal. */
function reuseUnchanged(old: CurrentState | null, fresh: CurrentState): CurrentState {
  return {
    ...fresh,
    scenes: fresh.scenes ?? old?.scenes,
    channels: fresh.channels.map((values, i) => reuseIfEqual(old?.channels[i], values)),
    alive: reuseIfEqual(old?.alive, fresh.alive),
    byzantine: reuseIfEqual(old?.byzantine, fresh.byzantine),
    addedLinks: reuseIfEqual(old?.addedLinks, fresh.addedLinks),
    glyphs: old && haveSameGlyphs(old.glyphs, fresh.glyphs) ? old.glyphs : fresh.glyphs,
  };
}

/** The data of a live session. Agent state and scenes are those at `time`, whichever time is asked for. */
export class LiveData extends RunData {
  /** Where the simulation is. After a rewind, this is before `end`. */
  time = 0;
  /** When the agents' state was read. A busy worker leaves it out of some updates, so it can be older than `time`. */
  currentTime = 0;
  /** The time up to which the earlier messages may be only a sample. */
  sampledUntil = 0;
  private readonly windows: Map<TableName, TableWindow>;
  /** Agent state, scenes and metrics at `time`. Null until an update has brought them. */
  private current: CurrentState | null = null;
  private checkpointBytes = 0;

  constructor(empty: Recording) {
    super(empty);
    this.windows = new Map(tableNames.map((name) => [name, new TableWindow(empty[name])]));
  }

  /** The larger part of the memory that the run holds: its tables in the page, its saved states in the worker, and its samples in both. */
  get bytes(): number {
    const tableBytes = sum(this.windows.values(), ({ bytes }) => bytes);
    return tableBytes + this.checkpointBytes + 2 * estimateSeriesBytes(this.recording.series);
  }

  /** False once a table's oldest rows have been dropped, or skipped by a jump to a checkpoint. */
  hasFirstRows(table: TableName): boolean {
    return this.windows.get(table)?.startsAtFirstRow ?? false;
  }

  /** Merges an update from the worker. Each of its lists replaces the rows from its `start` on. */
  apply(update: SessionUpdate): void {
    const { steps, series, notes, links, commands, current } = update;
    const next = { ...this.recording, seconds: update.end, verdict: update.verdict, complete: !update.error };
    this.applyTables(next, update);
    if (steps) {
      next.needs = next.needs.slice(0, steps.start).concat(steps.rows.needs);
      next.kinds = next.kinds.slice(0, steps.start).concat(steps.rows.kinds);
      next.stepArrivals = spliceNumbers(next.stepArrivals, steps.start, steps.rows.stepArrivals);
    }
    if (series) next.series = spliceSeries(next.series, series, next.metrics.length);
    if (notes) next.notes = next.notes.slice(0, notes.start).concat(notes.rows.map(withViolationStated));
    if (links) next.links = links;
    if (commands) next.commands = commands;
    if (current) {
      this.current = reuseUnchanged(this.current, current);
      this.currentTime = update.time;
    }
    this.recording = next;
    this.time = update.time;
    this.end = update.end;
    this.finished = update.finished;
    this.messageSampling = update.messageSampling;
    this.sampledUntil = update.sampledUntil ?? 0;
    this.checkpointBytes = update.checkpointBytes ?? 0;
    this.version += 1;
  }

  override channelAt(channel: number, time: number): Float32Array {
    return this.current?.channels[channel] ?? super.channelAt(channel, time);
  }

  override aliveAt(time: number): Uint8Array {
    return this.current?.alive ?? super.aliveAt(time);
  }

  override byzantineAt(time: number): Uint8Array {
    return this.current?.byzantine ?? super.byzantineAt(time);
  }

  override scenesAt(time: number): readonly Scene[] {
    return this.current?.scenes ?? super.scenesAt(time);
  }

  override get glyphs(): readonly GlyphValues[] {
    return this.current?.glyphs ?? super.glyphs;
  }

  override get tags(): readonly AgentTag[] {
    return this.current?.tags ?? super.tags;
  }

  override get addedLinks(): Int32Array {
    return this.current?.addedLinks ?? super.addedLinks;
  }

  override get ruleActivity(): RuleActivity | null {
    return this.current?.rules ?? null;
  }

  override get inside(): AgentInside | MessageInside | null {
    return this.current?.inside ?? null;
  }

  override metricAt(id: string, time: number): number {
    // `current` has the values at `this.time`. They also hold later if the run has gone no further than that.
    const isCurrent = time === this.time || (time > this.time && this.time === this.end);
    const hasNewerSample =
      this.currentTime < this.time &&
      this.recording.series.times.some((at) => at > this.currentTime && at <= time);
    if (!this.current || !isCurrent || hasNewerSample) return super.metricAt(id, time);
    return this.current.metrics[this.recording.metrics.findIndex((metric) => metric.id === id)] ?? NaN;
  }

  /**
   * Merges the tables' new rows into `next`, and updates the indices by time. `pending` rows are the messages in flight
   * and the activities in progress, which every update replaces.
   */
  private applyTables(next: Recording, update: SessionUpdate): void {
    for (const [name, table] of this.windows) {
      const pending = name === 'messages' || name === 'activities' ? update.pending?.[name] : undefined;
      if (!update.tables[name] && !pending) continue;
      Object.assign(next, { [name]: table.apply(update.tables[name], pending) });
      const { messages, activities } = next;
      if (name === 'messages')
        this.messageIndex.update(messages.sentAt, messages.endedAt, table.firstChanged);
      if (name === 'activities')
        this.activityIndex.update(activities.from, activities.to, table.firstChanged);
    }
  }
}
