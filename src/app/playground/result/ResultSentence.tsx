import { type CSSProperties, type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useAsync } from '../../common/useAsync.ts';
import { useController, usePlayground } from '../context.ts';
import { shownResults } from '../store/announcements.ts';
import { noFeed, useResultCode, useSnapshot } from './useSnapshot.ts';
import { ForQuestion } from '../question/ForQuestion.tsx';

/** Where there is no headline: the figures at the playhead, but only while that holds still. */
function usePausedSentence(isNeeded: boolean): string {
  const catalog = usePlayground('catalog');
  const { example } = usePlayground('document');
  const isPlaying = useStore(useController().clock.status, ({ playing }) => playing);
  const snapshot = useSnapshot(isNeeded && !isPlaying);
  const code = useAsync(String(isNeeded), async () =>
    isNeeded ? import('./store/sentence.ts') : undefined,
  ).value;
  if (isNeeded && isPlaying && example)
    return 'This run could not be computed ahead in time. Pause to read its result so far.';
  return snapshot && code ? code.statePlayhead(catalog, snapshot) : '';
}

/** The headline: the result of finished runs at the user's settings. It is dimmed until that of new settings is known. */
function GeneralSentence(): ReactNode {
  const controller = useController();
  const code = useResultCode(() => import('./store/headlineFeed.ts'));
  const { subscribe, getSnapshot } = code?.feedOf(controller) ?? noFeed;
  const { headline, isStale = true } = useSyncExternalStore(subscribe, getSnapshot) ?? {};
  const paused = usePausedSentence(!headline && !isStale);
  const text = headline?.text ?? paused;
  // Lets the announcements for screen readers use the sentence.
  useEffect(() => {
    if (text && !isStale) shownResults.set(controller, text);
    return () => void shownResults.delete(controller);
  }, [controller, text, isStale]);
  const seeds = headline?.seeds ?? 1;
  // A sentence that has no figure, or reports a stop, states no mean.
  const basis =
    seeds > 1 && /\d/.test(text) && !headline?.isStop ? `mean of ${seeds} finished runs` : undefined;
  const method =
    seeds > 1
      ? `From finished runs with these settings, over ${seeds} seeds`
      : 'From the run on screen, computed to the end of its timeline';
  // The length sets the font size.
  const style = { '--letters': text.length || 1 } as CSSProperties;
  return (
    <p
      className="playground-result"
      style={style}
      data-stale={isStale}
      data-basis={isStale && text ? 'being updated…' : basis}
      title={headline && method}
    >
      {text}
    </p>
  );
}

export const ResultSentence = (): ReactNode => (
  <ForQuestion part="headline">
    <GeneralSentence />
  </ForQuestion>
);
