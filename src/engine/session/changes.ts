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
  private previous: readonly T[] = [];
  private previousLength = 0;

  /** The entries from the first changed index on, or null if nothing has changed since the previous call. */
  take(list: readonly T[]): Splice<T[]> | null {
    const commonLength = Math.min(this.previousLength, list.length);
    let start = list === this.previous ? commonLength : 0;
    while (start < commonLength && list[start] === this.previous[start]) start++;
    const isSame = start === list.length && start === this.previousLength;
    this.previous = list;
    this.previousLength = list.length;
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
  private sentLinks: readonly LinkState[] | null = null;
  /** For each table, the index in the whole run of its first row. */
  private firstRows = tableNames.map(() => 0);
  /** After a rewind, even an empty table is sent, so that the page drops its later rows. */
  private wasRestored = true;
  /** The run's event count at the previous update. */
  private events = 0;

  constructor(recorder: Recorder) {
    this.recorder = recorder;
  }

  /** Rows recorded since time 0, per table. */
  rowCounts(): number[] {
    return tableNames.map((name, i) => this.firstRows[i] + this.recorder.tables[name].count);
  }

  /** Continues from a checkpoint's row counts. */
  restore(rowCounts: readonly number[]): void {
    for (const name of tableNames) this.recorder.tables[name].clear();
    this.firstRows = rowCounts.slice();
    this.wasRestored = true;
  }

  /** Adds everything that changed since the previous call to an update. */
  *collect(update: SessionUpdate): Resumable {
    const { log, messages, sampler, world } = this.recorder;
    this.handOverRows(update);
    update.sampledUntil = messages.sampledUntil;
    if (this.wasRestored || world.events !== this.events)
      update.pending = { messages: messages.inFlight(), activities: log.activitiesInProgress() };
    this.wasRestored = false;
    this.events = world.events;

    const steps = this.steps.take(log.steps);
    if (steps) update.steps = { start: steps.start, rows: toStepColumns(steps.rows) };
    if (log.links !== this.sentLinks) update.links = log.links;
    this.sentLinks = log.links;
    const commands = world.commands.slice();
    if (this.commands.take(commands)) update.commands = commands;

    // After a rewind, charts and the timeline keep showing the run up to its end.
    if (update.time < update.end) return;
    const allSamples = update.finished ? yield* sampler.samplesUntilNow() : sampler.samples;
    const samples = this.samples.take(allSamples);
    if (samples) update.series = { start: samples.start, rows: toSeries(samples.rows) };
    const notes = this.notes.take(world.notes);
    if (notes) update.notes = notes;
  }

  /** Moves the rows of the recorder's tables into the update. */
  private handOverRows(update: SessionUpdate): void {
    for (const [i, name] of tableNames.entries()) {
      const table = this.recorder.tables[name];
      if (table.count === 0 && !this.wasRestored) continue;
      Object.assign(update.tables, { [name]: { start: this.firstRows[i], rows: table.take() } });
      this.firstRows[i] += table.count;
      table.clear();
    }
  }
}
