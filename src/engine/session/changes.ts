import type { Command } from '../contract/command.ts';
import type { Note } from '../contract/frame.ts';
import type { Resumable } from '../contract/resumable.ts';
import type { LinkState } from '../contract/recording.ts';
import { type SessionUpdate, type Splice, tableNames } from '../contract/session.ts';
import { type TaskStep, toStepColumns } from '../kernel/recording/eventLog.ts';
import { type Sample, toSeries } from '../kernel/recording/metricSampler.ts';
import type { Recorder } from '../kernel/recording/recorder.ts';

/** Finds what is new in a list that is only ever appended to or replaced. */
class ListChanges<T> {
  /** The list at the previous call, and its length then. It may have grown since. */
  private sent: readonly T[] = [];
  private length = 0;

  /** The entries from the first changed index on, or null if nothing has changed since the previous call. */
  take(list: readonly T[]): Splice<T[]> | null {
    const shared = Math.min(this.length, list.length);
    let start = list === this.sent ? shared : 0;
    while (start < shared && list[start] === this.sent[start]) start++;
    const isSame = start === list.length && start === this.length;
    this.sent = list;
    this.length = list.length;
    return isSame ? null : { start, rows: list.slice(start) };
  }
}

/**
 * Works out what a session's next update must carry, by tracking what the page already has. Table rows are
 * handed over and not kept in the worker.
 */
export class Changes {
  private readonly recorder: Recorder;
  private readonly steps = new ListChanges<TaskStep>();
  private readonly samples = new ListChanges<Sample>();
  private readonly notes = new ListChanges<Note>();
  private readonly commands = new ListChanges<Command>();
  private links: readonly LinkState[] | null = null;
  /** For each table, the index in the whole run of its first row. */
  private starts = tableNames.map(() => 0);
  /** After a rewind, even an empty table is sent, so that the page drops its later rows. */
  private wasRestored = true;
  /** The run's event count at the previous update. */
  private events = 0;

  constructor(recorder: Recorder) {
    this.recorder = recorder;
  }

  /** Rows recorded since time 0, per table. */
  rowCounts(): number[] {
    return tableNames.map((name, i) => this.starts[i] + this.recorder.tables[name].count);
  }

  /** Continues from a checkpoint's row counts. */
  restore(rowCounts: readonly number[]): void {
    for (const name of tableNames) this.recorder.tables[name].clear();
    this.starts = rowCounts.slice();
    this.wasRestored = true;
  }

  /** Adds everything that changed since the previous call to an update. */
  *collect(update: SessionUpdate): Resumable {
    const { tables, log, messages, sampler, world } = this.recorder;
    for (const [i, name] of tableNames.entries()) {
      const table = tables[name];
      if (table.count === 0 && !this.wasRestored) continue;
      Object.assign(update.tables, { [name]: { start: this.starts[i], rows: table.take() } });
      this.starts[i] += table.count;
      table.clear();
    }
    if (this.wasRestored || world.events !== this.events)
      update.pending = { messages: messages.inFlight(), activities: log.activitiesInProgress() };
    this.wasRestored = false;
    this.events = world.events;

    const steps = this.steps.take(log.steps);
    if (steps) update.steps = { start: steps.start, rows: toStepColumns(steps.rows) };
    if (log.links !== this.links) update.links = this.links = log.links;
    const commands = world.commands.slice();
    if (this.commands.take(commands)) update.commands = commands;

    // After a rewind, charts and the timeline keep showing the run up to its end.
    if (update.time < update.end) return;
    const samples = this.samples.take(update.finished ? yield* sampler.samplesUntilNow() : sampler.samples);
    if (samples) update.series = { start: samples.start, rows: toSeries(samples.rows) };
    const notes = this.notes.take(world.notes);
    if (notes) update.notes = notes;
  }
}
