/** The stage's own clock. It replays finished tasks slowly, while the run and its statistics go on at their pace. */
import { max, min } from 'd3';
import { createStore } from 'zustand/vanilla';
import type { OutcomeFilter, TaskReplay } from '../../../../engine/contract/replay.ts';
import type { PlaybackClock } from '../../../session/clock.ts';
import type { RunData } from '../../../session/runData.ts';
import { clamp } from '../../drawing/draw/surface.ts';
import { findEntry } from '../draw/writeScript.ts';
import { keyOf, OutcomeTurns, type RowOutcome } from './turns.ts';

/** How long the final picture of a task stays, since it shows the whole outcome. */
const HOLD_SECONDS = 3.5;
/** A task that its debaters agreed on at once has little to read. */
const UNDEBATED_HOLD_SECONDS = 1;
/** This early, a task has shown no result, so one that is chosen by outcome can take its place. */
const OPENING_SECONDS = 0.6;
/** A reason shows best in a task that only some rows solve, so this many recent ones are tried. */
const CONTRAST_TRIES = 3;
/** While the stage waits for a task, it asks this often. */
const POLL_SECONDS = 0.25;
/** The stage follows the playback speed only as far as one can still watch it. */
const [MIN_SPEED, MAX_SPEED] = [0.25, 2];
/** Longer gaps between frames, as after a pause, are not caught up. */
const MAX_FRAME_SECONDS = 0.25;
/** Moments closer than this are one step. */
const STEP_SECONDS = 0.2;
/** A step beyond the latest task simulates on for at most this many tasks' time. */
const MAX_SEEKS = 24;
/** A new run that has reached less than this share of the clock's time shows its team first. */
const NEARLY_THERE = 0.9;
/** For this many seconds of playback, a task that was fetched ahead may stand for the latest. */
const MAX_FETCHED_AGE = 2;

export interface ReplaySource {
  readonly data: RunData;
  readReplay(maxSerial: number, filter?: OutcomeFilter): Promise<TaskReplay | null>;
  readEarlyReplay?(): Promise<TaskReplay | null>;
  /** Tasks that were read at a time, before the run came on screen. */
  readonly fetchedReplays?: { time: number; replays: readonly TaskReplay[] } | undefined;
}

export interface Staged {
  /** By row. Null while a run has finished no task. */
  replays: readonly (TaskReplay | null)[];
  /** No task is finished, as after a rewind. `replays` are then kept only so that their agents can be drawn. */
  isEmpty: boolean;
  /** The runs have not yet reached their opening time. */
  isOpening: boolean;
  /** The outcome for which the task was chosen, if it was. */
  outcome?: RowOutcome;
  /** An outcome that the user asked for, and of which the run has no task. */
  unmatched?: RowOutcome;
}

type Choice = Pick<Staged, 'replays' | 'outcome'>;

/** The time of the latest command, crash or restart. A task that began earlier would not show it. */
function lastChange({ commands, recording: { alive } }: RunData, time: number): number {
  const times = [commands.findLast((one) => one.time <= time)?.time, alive.at.findLast((at) => at <= time)];
  return max(times, (at) => at) ?? 0;
}

export class StagePlayer {
  readonly store = createStore<Staged>(() => ({ replays: [], isEmpty: true, isOpening: true }));
  /** Seconds into the task on stage. Infinity is its last moment. */
  position = Infinity;
  /** The seconds that playback skips at the start of a task. Its result stays for that much longer. */
  private entry = 0;
  /** What the view made of the task: its length, and where stepping stops. */
  private plan: { duration: number; moments: readonly number[] } = { duration: 0, moments: [] };
  /** Whether a chosen task plays although the run is paused. */
  isReplaying = false;
  private outcomes: readonly RowOutcome[] = [];
  private readonly turns = new OutcomeTurns();
  private readonly clock: PlaybackClock;
  private readonly isStill: () => boolean;
  private sources: readonly (ReplaySource | undefined)[] = [];
  /** The serial of the task that the user chose, which stays on stage until it is released. */
  private chosen: number | undefined;
  /** Counts the loads, so that the answer to an earlier one can be ignored. */
  private request = 0;
  /** Whether a task is on its way from the worker. */
  isLoading = false;
  private sincePoll = POLL_SECONDS;
  private lastFrameAt = 0;
  /** True while a step seeks the clock. Those seeks must not select another task. */
  private isStepping = false;
  /** The queue of steps, which run one at a time. */
  private stepping: Promise<void> = Promise.resolve();

  /** While `isStill`, as with reduced motion, the stage shows last moments and changes only when asked to. */
  constructor(clock: PlaybackClock, isStill: () => boolean) {
    this.clock = clock;
    this.isStill = isStill;
  }

  /** A source is undefined while its run starts, and for a run without a stage. */
  async setSources(sources: readonly (ReplaySource | undefined)[]): Promise<void> {
    const isSame =
      sources.length === this.sources.length && sources.every((one, i) => one === this.sources[i]);
    const swapped = sources.map((one, row) => one !== undefined && one !== (this.sources[row] ?? one));
    const isSwap = swapped.includes(true);
    this.sources = sources;
    if (isSame) return;
    if (isSwap && this.chosen === undefined) {
      const fetched = this.listFetched();
      const shared = this.findShared(fetched);
      if (shared) return this.load(async () => ({ replays: shared }), Infinity);
      this.showNewTeams(fetched.map((replays, row) => (swapped[row] ? replays.at(0) : undefined)));
    }
    const { isOpening } = this.store.getState();
    const isBehind =
      isSwap &&
      sources.some((one) => one && !one.data.finished && one.data.end < NEARLY_THERE * this.clock.time);
    if (isBehind && !isOpening) this.store.setState({ isOpening: true, isEmpty: true });
    if (isOpening || isBehind) for (const row of sources.keys()) void this.showTeam(row);
    // A team that replaces another first shows what it achieves.
    await this.select(isSwap ? Infinity : undefined);
  }

  /** By row: the tasks that were fetched a moment ago, while the run was off screen. */
  private listFetched(): (readonly TaskReplay[])[] {
    const { playing, pace, speed } = this.clock.status.getState();
    const now = this.clock.time;
    const earliest = playing ? now - MAX_FETCHED_AGE * pace * speed : now;
    return this.sources.map((source) => {
      const { time = NaN, replays = [] } = source?.fetchedReplays ?? {};
      return time >= earliest && time <= now ? replays : [];
    });
  }

  /** What `readLatest` would have found, if every run came with it. */
  private findShared(rows: readonly (readonly TaskReplay[])[]): Staged['replays'] | undefined {
    const serial = min(rows, (replays) => max(replays, (replay) => replay.serial));
    const shared = rows.map((replays) => replays.find((replay) => replay.serial === serial) ?? null);
    return !shared.includes(null) && this.reflectsLastChange(shared) ? shared : undefined;
  }

  /** A row that a slider leaves as it is has fetched nothing. The others show their teams until a shared task is found. */
  private showNewTeams(tasks: readonly (TaskReplay | undefined)[]): void {
    const { replays } = this.store.getState();
    if (tasks.some(Boolean))
      this.show({ replays: tasks.map((task, row) => task ?? replays[row] ?? null) }, Infinity);
  }

  /** An early task gives a row the shape of its team, while the run simulates up to its opening time. */
  private async showTeam(row: number): Promise<void> {
    const early = await this.sources[row]?.readEarlyReplay?.().catch(() => null);
    const { replays, isOpening } = this.store.getState();
    if (early && isOpening)
      this.store.setState({
        replays: this.sources.map((_, i) => (i === row ? early : (replays[i] ?? null))),
      });
  }

  /** Shows the task that belongs to the clock's time, as after a seek. */
  async select(position?: number): Promise<void> {
    if (this.chosen !== undefined) return this.replay(this.chosen);
    if (!this.isStepping) await this.load(async () => ({ replays: await this.readLatest() }), position);
  }

  /** Plays one task from its start, in the runs that have finished it. Undefined releases it. */
  async replay(serial: number | undefined): Promise<void> {
    this.chosen = serial;
    if (serial === undefined) return;
    const { replays, outcome } = this.store.getState();
    const kept = outcome && replays[outcome.row]?.serial === serial ? outcome : undefined;
    await this.load(async () => ({ replays: await this.read(serial), outcome: kept }), 0);
    this.isReplaying = !this.isStill();
  }

  /** Plays the latest task with an outcome or, if one is on stage, the one before it. Returns its serial. */
  async replayOutcome(outcome: RowOutcome): Promise<number | undefined> {
    const { row } = outcome;
    const shown = this.store.getState();
    const isRepeat = shown.outcome && keyOf(shown.outcome) === keyOf(outcome);
    const before = isRepeat ? shown.replays[row]?.serial : undefined;
    let serial: number | undefined;
    await this.load(async () => {
      const shared = (await this.readLatest())[row]?.serial ?? Infinity;
      const find = (maxSerial: number) => this.sources[row]?.readReplay(maxSerial, outcome);
      serial = ((await find(before === undefined ? shared : before - 1)) ?? (await find(Infinity)))?.serial;
      return serial === undefined ? null : { replays: await this.read(serial), outcome };
    }, 0);
    if (serial === undefined) this.store.setState({ unmatched: outcome });
    else this.isReplaying = !this.isStill();
    return serial;
  }

  /** Playback takes the `outcomes` in turn. Without any, it shows the latest tasks. */
  setPlan(plan: StagePlayer['plan'], outcomes: readonly RowOutcome[] = []): void {
    this.plan = plan;
    this.outcomes = outcomes;
  }

  /** Call it once for each frame. */
  catchUp(): void {
    const now = performance.now() / 1000;
    this.advance(Math.min(MAX_FRAME_SECONDS, now - this.lastFrameAt));
    this.lastFrameAt = now;
  }

  /** Lets `seconds` of real time pass. */
  advance(seconds: number): void {
    const { playing, speed } = this.clock.status.getState();
    if (!playing && !this.isReplaying) return;
    const { duration } = this.plan;
    const from =
      this.position === Infinity ? duration : Math.min(this.position, duration + this.entry + HOLD_SECONDS);
    this.position = from + seconds * clamp(speed, MIN_SPEED, MAX_SPEED);
    this.isReplaying &&= !playing && this.position <= duration;
    this.sincePoll += seconds;
    if (playing && !this.isLoading && this.sincePoll >= POLL_SECONDS) this.pollForTask();
  }

  /** Looks for a newer task if a row has none, or if the one on stage is over or predates a change. */
  private pollForTask(): void {
    const { duration } = this.plan;
    const { replays, isEmpty, outcome } = this.store.getState();
    const lacksTask = (row: number): boolean => isEmpty || !replays[row];
    const isUndebated =
      replays.some((one) => one?.rule === 'debate') && !replays.some((one) => one?.debates.length);
    const played = this.position - this.entry;
    const isOver = played > duration + (isUndebated ? UNDEBATED_HOLD_SECONDS : HOLD_SECONDS);
    const wantsNext = !this.isStill() && (isOver || !this.reflectsLastChange(replays));
    const wantsChoice = wantsNext || (!outcome && played < OPENING_SECONDS);
    if (!wantsChoice && !this.sources.some((source, row) => source && lacksTask(row))) return;
    this.sincePoll = 0;
    const findNext = async (): Promise<Choice | null> => {
      const latest = await this.readLatest();
      if (latest.some((replay, row) => replay && lacksTask(row))) return { replays: latest };
      const isCurrent = this.reflectsLastChange(latest);
      const choice = wantsChoice && isCurrent && (await this.chooseByOutcome(latest));
      if (choice) return choice;
      const isNew = latest.some((replay, row) => replay && replay.serial !== replays[row]?.serial);
      return wantsNext && isNew && (isOver || isCurrent) ? { replays: latest } : null;
    };
    // At the opening and after a change, the finished picture comes first, since it shows the whole outcome.
    void this.load(findNext, isOver || isEmpty ? undefined : Infinity);
  }

  /** A recent task with the outcome that is most due, of those that have occurred since the last change. */
  private async chooseByOutcome(latest: Staged['replays']): Promise<Choice | null> {
    for (const outcome of this.turns.order(this.outcomes)) {
      let [choice, maxSerial]: [Choice | null, number] = [null, latest[outcome.row]?.serial ?? -1];
      for (let tries = outcome.isPlain ? 1 : CONTRAST_TRIES; tries > 0; tries--) {
        const found = await this.sources[outcome.row]?.readReplay(maxSerial, outcome);
        if (!found || !this.isCurrent(found, outcome.row)) break;
        const same = await this.read(found.serial);
        const replays = same.map((one, row) => (one && this.isCurrent(one, row) ? one : latest[row]));
        [choice, maxSerial] = [{ outcome, replays }, found.serial - 1];
        if (replays.length === 1 || new Set(replays.map((one) => one?.causes.length === 0)).size > 1) break;
      }
      if (choice) return choice;
    }
    return null;
  }

  /** Goes to the next or previous moment, and at the ends of a task to its neighbour. */
  step(direction: 1 | -1): Promise<void> {
    this.clock.pause();
    this.isReplaying = false;
    this.stepping = this.stepping.then(() => this.takeStep(direction));
    return this.stepping;
  }

  private async takeStep(direction: 1 | -1): Promise<void> {
    const { replays, isEmpty, outcome } = this.store.getState();
    const moment = this.findMoment(direction);
    if (moment !== undefined && !isEmpty && !this.isStill()) return this.show({ replays, outcome }, moment);
    // A chosen task is explained beside the stage, so a step does not leave it.
    if (this.chosen !== undefined) return;
    // Serials start at 0, so on an empty stage the task after −1 is the first.
    const serial = isEmpty ? -1 : (min(replays, (replay) => replay?.serial) ?? -1);
    if (direction < 0) {
      if (serial > 0) await this.load(async () => ({ replays: await this.read(serial - 1) }), Infinity);
      return;
    }
    this.isStepping = true;
    await this.showTaskAfter(serial);
    this.isStepping = false;
  }

  /** The nearest moment of the task in a direction, or undefined at either end of the task. */
  private findMoment(direction: 1 | -1): number | undefined {
    const { duration, moments } = this.plan;
    const now = Math.min(this.position, duration);
    const ahead = moments.filter((at) => at >= 0 && direction * (at - now) > STEP_SECONDS);
    if (direction < 0) return max(ahead);
    if (ahead.length > 0) return min(ahead);
    return now < duration ? duration : undefined;
  }

  /** Simulates on until every run has finished the next task. */
  private async showTaskAfter(serial: number): Promise<void> {
    const { clock } = this;
    const { replays } = this.store.getState();
    const seconds =
      max(replays, (replay) => replay && replay.endedAt - replay.startedAt) || clock.status.getState().pace;
    for (let i = 0; i < MAX_SEEKS; i++) {
      const next = await this.read(serial + 1);
      if (next.every((replay, row) => replay || !this.sources[row]))
        return this.show({ replays: next }, this.isStill() ? Infinity : 0);
      if (clock.status.getState().ended) return;
      await clock.seek(clock.time + seconds / 2);
    }
  }

  /** Whether the task began after its run's latest change. */
  private isCurrent({ startedAt }: TaskReplay, row: number): boolean {
    const source = this.sources[row];
    return !source || startedAt >= lastChange(source.data, this.clock.time);
  }

  private reflectsLastChange(replays: Staged['replays']): boolean {
    return replays.every((replay, row) => !replay || this.isCurrent(replay, row));
  }

  /** By row: the task with this serial, or null if the run has not finished it. */
  private async read(serial: number): Promise<Staged['replays']> {
    const found = await this.readUpTo(serial);
    return found.map((replay) => (replay?.serial === serial ? replay : null));
  }

  private readUpTo(serial: number): Promise<Staged['replays']> {
    return Promise.all(this.sources.map(async (source) => (await source?.readReplay(serial)) ?? null));
  }

  /** The latest task that all runs have finished, unless a faster run did it before a change. Then each run's own. */
  private async readLatest(): Promise<Staged['replays']> {
    const own = await this.readUpTo(Infinity);
    const serial = min(own, (replay) => replay?.serial);
    if (own.every((replay) => !replay || replay.serial === serial)) return own;
    const shared = await this.read(serial ?? 0);
    const isInEveryRow = shared.every((replay, row) => replay || !own[row]);
    return isInEveryRow && this.reflectsLastChange(shared) ? shared : own;
  }

  /** Only the latest request is shown. By default, a task plays from its entry unless the run is paused. */
  private async load(read: () => Promise<Choice | null>, position?: number): Promise<void> {
    const request = ++this.request;
    this.isLoading = true;
    const choice = await read().catch(() => null);
    if (request !== this.request) return;
    this.isLoading = false;
    if (!choice) return;
    this.entry = findEntry(choice.replays.filter((replay) => replay !== null));
    const start = position ?? (this.clock.status.getState().playing ? this.entry : Infinity);
    if (choice.outcome) this.turns.record(choice.outcome);
    this.show(choice, this.isStill() ? Infinity : start);
  }

  private show({ replays, outcome }: Choice, position: number): void {
    const isEmpty = replays.every((replay) => replay === null);
    const earlier = this.store.getState().replays;
    const keepsTeam = (row: number): boolean => earlier[row]?.agents === (this.sources[row]?.data.n ?? 0);
    this.position = position;
    this.isReplaying = false;
    this.store.setState({
      isEmpty,
      isOpening: false,
      outcome,
      unmatched: undefined,
      replays: isEmpty ? replays.map((_, row) => (keepsTeam(row) ? earlier[row] : null)) : replays,
    });
  }
}
