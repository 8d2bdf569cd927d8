import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { coverCommands } from '../../../document/duration.ts';
import { cacheKey } from '../../../document/links/longTexts.ts';
import { initialHorizon } from '../../../document/presentation.ts';
import { withoutViewChoices } from '../../../document/settle.ts';
import type { HeadlineRunner, RunHeadline } from '../../../findings/headline.ts';
import { useController, usePlayground } from '../context.ts';
import type { ShownHeadline } from './store/headlineFeed.ts';
import { useFigureCharts } from './useHeadlineMetric.ts';

/** What the user's actions did to the runs on screen. `earlier` stays, dimmed, until that is first known. */
export function useActionHeadline(isNeeded: boolean, earlier?: RunHeadline): ShownHeadline {
  const { background, clock } = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const isDragging = usePlayground('dragged') !== null;
  const charts = useFigureCharts();
  const runsKey = useMemo(() => isNeeded && cacheKey(withoutViewChoices(document)), [isNeeded, document]);
  const key = runsKey && !isDragging ? `${runsKey} ${charts.join()}` : undefined;
  const [known, setKnown] = useState<{ key: string; headline?: RunHeadline }>();
  if (known && !isNeeded) setKnown(undefined);

  const compute = useEffectEvent(async (signal: AbortSignal): Promise<RunHeadline | undefined> => {
    const { stateActions } = await import('../../../findings/headline.ts');
    const seconds = coverCommands(initialHorizon(document.view, clock.status.getState().pace), document);
    const finish: HeadlineRunner['finish'] = (run, until, goesOn) =>
      background.finish(run, until, signal, goesOn);
    return background.prioritize(() => stateActions({ catalog, finish }, document, seconds, charts));
  });
  useEffect(() => {
    if (!key) return undefined;
    const computation = new AbortController();
    const { signal } = computation;
    // The run on screen reports its own errors.
    void compute(signal)
      .catch(() => undefined)
      .then((headline) => signal.aborted || setKnown({ key, headline }));
    return () => computation.abort();
  }, [key]);
  return { headline: known ? known.headline : earlier, isStale: !known || known.key !== key };
}
