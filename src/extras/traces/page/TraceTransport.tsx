import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import type { PlaybackClock } from '../../../app/session/clock.ts';
import { library, type ShownTrace } from './store/library.ts';
import { formatDuration } from '../display.ts';
import { toTraceTime } from '../replay/folding.ts';
import { Transport } from '../../../app/views/transport/Transport.tsx';
import { prefersReducedMotion } from '../../../app/common/store/motion.ts';

/** Larger traces open paused, so that the first interaction is not competing with playback. */
const MAX_AUTOPLAY_SPANS = 5000;

/** A trace's own time at a playback time. One without timestamps has a step for each second of playback. */
function clockText({ replay }: ShownTrace, time: number): string {
  const { seconds } = replay.recording;
  if (replay.totals.startedAt === null) return `step ${Math.min(Math.floor(time) + 1, seconds)}`;
  return formatDuration(toTraceTime(replay.folds, Math.min(time, seconds)));
}

/** Plays finished traces from the start. A live one jumps to its end while the page is following it. */
function startPlayback(traces: readonly ShownTrace[], clock: PlaybackClock): void {
  if (traces.some(({ source }) => source.origin === 'live')) {
    if (library.getState().following) void clock.seek(clock.status.getState().end);
    return;
  }
  const isSmall = traces.every(({ replay }) => replay.totals.spans <= MAX_AUTOPLAY_SPANS);
  void clock.seek(0);
  if (isSmall && !prefersReducedMotion()) clock.play();
  else clock.pause();
}

/** The playback bar of the shown traces. Its clock skips long idle periods, but displays each trace's own time. */
export function TraceTransport({
  traces,
  clock,
}: {
  traces: readonly ShownTrace[];
  clock: PlaybackClock;
}): ReactNode {
  const { playing, time, end, speed } = useStore(clock.status);
  useEffect(() => {
    const detachers = traces.map(({ run }) => clock.attach(run));
    clock.setPace(Math.max(...traces.map(({ replay }) => replay.recording.pace ?? 1)));
    startPlayback(traces, clock);
    return () => {
      for (const detach of detachers) detach();
    };
  }, [traces, clock]);
  const markers = traces.flatMap(({ replay }) =>
    replay.errors.slice(0, 1).map((error) => ({ time: error.time, label: 'First error' })),
  );
  return (
    <Transport
      playing={playing}
      time={time}
      end={end}
      speed={speed}
      clock={[...new Set(traces.map((trace) => clockText(trace, time)))].join(' | ')}
      markers={markers.toSorted((a, b) => a.time - b.time)}
      onToggle={() => clock.toggle()}
      onStep={(direction) => void clock.step(direction)}
      onReset={() => void clock.seek(0)}
      onSeek={(to) => void clock.seek(to)}
      onSpeed={(value) => clock.setSpeed(value)}
    />
  );
}
