import { useEffect, useEffectEvent, useState } from 'react';
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import type { TaskTally } from '../../../worker/session/tally.ts';
import type { ReplaySource } from './store/player.ts';

const MAX_TASKS = 1000;

export interface StageSource extends ReplaySource {
  readTallies(since: number, maxSerial: number, count: number): Promise<TaskTally[] | null>;
}

/** A row's task on stage, and the tasks up to it. */
export interface TalliedRow {
  replay: TaskReplay;
  tasks: readonly TaskTally[];
}

/** By row. Like the figures, a tally restarts at a live change. An empty stage keeps the last ones. */
export function useTallies(
  sources: readonly (StageSource | undefined)[],
  replays: readonly (TaskReplay | null)[],
  isEmpty: boolean,
): readonly (TalliedRow | null)[] {
  const [rows, setRows] = useState<(TalliedRow | null)[]>([]);
  // New sources bring new replays.
  const sourceOf = useEffectEvent((row: number) => sources[row]);
  useEffect(() => {
    if (isEmpty) return undefined;
    let isCurrent = true;
    const reads = replays.map(async (replay, row): Promise<TalliedRow | null> => {
      const source = sourceOf(row);
      if (!replay || !source) return null;
      const since = source.data.commands.findLast(({ time }) => time <= replay.startedAt)?.time ?? 0;
      const tasks = await source.readTallies(since, replay.serial, MAX_TASKS).catch(() => null);
      return tasks && { replay, tasks };
    });
    void Promise.all(reads).then((read) => isCurrent && setRows(read));
    return () => {
      isCurrent = false;
    };
  }, [replays, isEmpty]);
  return rows;
}
