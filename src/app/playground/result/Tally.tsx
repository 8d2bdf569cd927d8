import { type ReactNode, useCallback, useSyncExternalStore } from 'react';
import { useOptionalSession, usePlayground } from '../context.ts';

/** The large figure of an example that counts agents, read from the same update as the picture. */
export function Tally(): ReactNode {
  const session = useOptionalSession();
  const tally = usePlayground('document').display?.tally;
  const subscribe = useCallback(
    (listener: () => void) => session?.subscribe(listener) ?? (() => {}),
    [session],
  );
  const figure = useSyncExternalStore(subscribe, () => {
    if (!tally) return '';
    const counts = [tally.count, tally.of].map((metric) => session?.data.metricAt(metric, session.data.time));
    return counts.every(Number.isFinite) ? counts.join(' of ') : '–';
  });
  if (!tally) return null;
  const total = session?.data.recording.metrics.find(({ id }) => id === tally.of);
  return (
    <p className="playground-tally" title={total?.help}>
      <strong>{figure}</strong> {tally.text}
    </p>
  );
}
