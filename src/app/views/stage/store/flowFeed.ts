/** Reads the runs' tasks for the flow, once in each beat. What it reads depends only on the clock's time. */
import { range } from 'd3';
import { createStore } from 'zustand/vanilla';
import type { FlowQuery, TaskFlow } from '../../../../engine/contract/replay.ts';
import type { PlaybackClock } from '../../../session/clock.ts';
import { AT_REST, MAX_TASKS_IN_SIGHT } from '../draw/flow/index.ts';

/** At the usual speed, a task enters this often. */
const BEAT_SECONDS = 2.8;

export interface FlowSource {
  readFlow(query: FlowQuery): Promise<TaskFlow | null>;
}

/** In simulated seconds. */
export const beatOf = (clock: PlaybackClock): number => BEAT_SECONDS * clock.status.getState().pace;

/** Counts the tasks from `from` to `to`, and samples one for each of the last whole beats. */
export function queryFlow(from: number, to: number, beat: number): FlowQuery {
  const last = Math.floor(to / beat);
  return { from, to, times: range(last - MAX_TASKS_IN_SIGHT, last + 1).map((i) => i * beat) };
}

export class FlowFeed {
  /** By row, and the number of the beat in which they were read. */
  readonly store = createStore<{ flows: readonly (TaskFlow | undefined)[]; beat: number }>(() => ({
    flows: [],
    beat: 0,
  }));
  /** Whether the store is behind the latest update. */
  isLoading = false;
  private readonly clock: PlaybackClock;
  /** What the latest reading depended on. */
  private inputs: readonly unknown[] = [];

  constructor(clock: PlaybackClock) {
    this.clock = clock;
  }

  /** Pauses where every task rests one place further on, or one back. */
  async step(direction: 1 | -1): Promise<void> {
    const { clock } = this;
    const beat = Math.floor(clock.time / beatOf(clock)) + direction;
    clock.pause();
    await clock.seek(Math.max(0, (beat + AT_REST) * beatOf(clock)));
  }

  /** Call it in each frame. Only the tasks after the time `from` are counted. */
  async update(sources: readonly (FlowSource | undefined)[], from: number): Promise<void> {
    const { clock } = this;
    const beat = Math.floor(clock.time / beatOf(clock));
    const pausedAt = clock.status.getState().playing ? undefined : clock.time;
    const inputs = [beat, pausedAt, from, ...sources];
    if (inputs.every((input, i) => input === this.inputs[i])) return;
    this.inputs = inputs;
    this.isLoading = true;
    const query = queryFlow(from, clock.time, beatOf(clock));
    // A run that was closed meanwhile has no tasks.
    const flows = await Promise.all(
      sources.map(async (source) => (await source?.readFlow(query).catch(() => null)) ?? undefined),
    );
    if (inputs !== this.inputs) return;
    this.isLoading = false;
    this.store.setState({ flows, beat });
  }
}
