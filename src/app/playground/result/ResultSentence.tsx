import { type ReactNode, useEffect, useState } from 'react';
import { useAsync } from '../../common/useAsync.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { hasReached } from '../useRunCurves.ts';
import { HeldSentence } from './store/heldSentence.ts';

function useResultSentence(): string {
  const { clock, background } = useController();
  const session = useSession();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const horizon = usePlayground('horizon');
  const { value: module } = useAsync('sentence', () => import('./store/sentence.ts'));
  const [sentence, setSentence] = useState('');
  useEffect(() => {
    if (!module) return;
    const { data } = session;
    const held = new HeldSentence();
    let latestTime = 0;
    const update = (): void => {
      const { time, playing } = clock.status.getState();
      if (!playing || time < latestTime) held.release();
      latestTime = time;
      if (!held.isDue(performance.now())) return;
      const seeds = (index: number) => background.store.getState().runs.at(index)?.seeds ?? [];
      const { metrics, series } = data.recording;
      const live = { metrics, series, seconds: data.end, finished: data.finished };
      const runs = [
        seeds(0).length > 1 ? seeds(0) : [live],
        ...document.pinned.map((_, index) => seeds(index + 1)),
      ];
      const isReady = runs.flat().every((run) => hasReached(run, time, horizon));
      // A run that falls behind for a moment keeps the last sentence on the screen.
      if (!isReady && playing && held.text) return;
      const readCurrent = playing ? undefined : (metric: string) => data.metricAt(metric, time);
      const text = isReady ? module.stateResult({ catalog, document, runs, time, horizon, readCurrent }) : '';
      setSentence(held.offer(text, performance.now()));
    };
    // After a pause or a jump, the run reaches the playhead later than the clock does.
    const updateIfPaused = (): void => {
      if (!clock.status.getState().playing) update();
    };
    update();
    const subscriptions = [
      clock.status.subscribe(update),
      background.store.subscribe(update),
      session.subscribe(updateIfPaused),
    ];
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [module, clock, background, session, catalog, document, horizon]);
  return sentence;
}

/** The result of the runs at the playhead. It is empty while there is nothing sound to say. */
export function ResultSentence({ className = '' }: { className?: string }): ReactNode {
  return <p className={`playground-result ${className}`}>{useResultSentence()}</p>;
}
