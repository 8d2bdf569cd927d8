import type { PlaybackClock } from '../../../../session/clock.ts';
import type { RunData } from '../../../../session/runData.ts';
import { NetworkRunState } from '../../../network/draw/runState.ts';
import type { PanelContext } from '../panel.ts';

/** Returns a function that tells how a run is being played. Pausing leaves its messages where they were drawn. */
export function followPlayback(data: RunData, clock: PlaybackClock): () => PanelContext['playback'] {
  const sampler = new NetworkRunState(data);
  let lastPlayedTime = Number.NaN;
  return () => {
    const { playing, pace, speed } = clock.status.getState();
    if (playing) lastPlayedTime = clock.time;
    return { rate: pace * speed, isPlaying: playing, isExact: clock.time !== lastPlayedTime, sampler };
  };
}
