import { useEffect } from 'react';
import type { PlaybackClock } from '../../session/clock.ts';

/** Holds playback while the user waits for something else, which would otherwise compete with it. See `standStillFor`. */
export function useStandstill(clock: PlaybackClock, isWaiting: boolean, maxSeconds?: number): void {
  useEffect(() => {
    if (!isWaiting) return undefined;
    let release: (() => void) | undefined;
    const waiting = new Promise<void>((resolve) => {
      release = resolve;
    });
    void clock.standStillFor(waiting, maxSeconds);
    return release;
  }, [clock, isWaiting, maxSeconds]);
}
