import { useEffect, useEffectEvent, useState } from 'react';
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import type { Tally } from '../../../worker/session/tally.ts';
import type { ReplaySource } from './store/player.ts';

export interface StageSource extends ReplaySource {
  readTally(maxSerial: number, count: number): Promise<Tally | null>;
}

type Tallies = readonly (Tally | null)[];

/** By row: what happened in the `count` tasks up to the one on stage. */
export function useTallies(
  sources: readonly (StageSource | undefined)[],
  replays: readonly (TaskReplay | null)[],
  count: number,
): Tallies {
  const [tallies, setTallies] = useState<Tallies>([]);
  // New sources bring new replays.
  const sourceOf = useEffectEvent((row: number) => sources[row]);
  useEffect(() => {
    let isCurrent = true;
    const reads = replays.map(async (replay, row): Promise<Tally | null> => {
      const source = sourceOf(row);
      return replay && source && count > 0 ? source.readTally(replay.serial, count).catch(() => null) : null;
    });
    void Promise.all(reads).then((read) => isCurrent && setTallies(read));
    return () => {
      isCurrent = false;
    };
  }, [replays, count]);
  return tallies;
}
