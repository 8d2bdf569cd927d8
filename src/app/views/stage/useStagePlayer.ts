import { useEffect, useState, useSyncExternalStore } from 'react';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import { explainedFailure, type Failure } from '../../session/failures.ts';
import { type ReplaySource, StagePlayer } from './store/player.ts';

type Sources = readonly (ReplaySource | undefined)[];

/** The failed task that one of the runs is explaining, and its row. */
function useExplained(sources: Sources): { row: number; failure: Failure } | undefined {
  const stores = sources.map((source) => source && explainedFailure(source.data));
  const subscribe = (listener: () => void): (() => void) => {
    const unsubscribes = stores.map((store) => store?.subscribe(listener));
    return () => unsubscribes.forEach((unsubscribe) => unsubscribe?.());
  };
  const findRow = (): number => stores.findIndex((store) => store?.getState());
  const failure = useSyncExternalStore(subscribe, () => stores[findRow()]?.getState());
  return failure ? { row: findRow(), failure } : undefined;
}

/** A player that follows the clock's seeks, and replays the failure that is being explained. */
export function useStagePlayer(
  clock: PlaybackClock,
  sources: Sources,
): { player: StagePlayer; explained: ReturnType<typeof useExplained> } {
  const [player] = useState(() => new StagePlayer(clock, prefersReducedMotion));
  const explained = useExplained(sources);
  const failure = explained?.failure;
  useEffect(() => void player.setSources(sources));
  useEffect(() => clock.onJump(() => void player.select()), [clock, player]);
  useEffect(() => void player.replay(failure?.serial), [player, failure]);
  return { player, explained };
}
