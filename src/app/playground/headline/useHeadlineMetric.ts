import { use, useSyncExternalStore } from 'react';
import { mainFigureOf } from '../../../document/presentation.ts';
import { useAsync } from '../../common/useAsync.ts';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { useSource } from '../source.ts';
import { CurveFirstContext, useCharts, useController, usePlayground } from '../context.ts';
import { noFeed } from './useSnapshot.ts';
import { useHost } from '../host.ts';

/** The live metric of a general headline's measure. Cards, lessons and tables of steps choose their own. */
export function useHeadlineMetric(): string | undefined {
  const controller = useController();
  const document = usePlayground('document');
  const hasOwnFigure = [
    useSource().hasOwnMeasure,
    useHost().curve === 'onRequest',
    document.display?.sliderStops,
  ].some(Boolean);
  const isNeeded = use(CurveFirstContext) && !hasOwnFigure;
  const code = useAsync(String(isNeeded), async () => {
    if (!isNeeded) return undefined;
    await afterFirstPicture();
    return import('./store/pageRunner.ts');
  }).value;
  const { subscribe, getSnapshot } = code && isNeeded ? code.liveMetricFeedOf(controller) : noFeed;
  return useSyncExternalStore(subscribe, getSnapshot);
}

/** What a run's figures can show: the headline's measure, the example's main figure, and the charts. The first is the main one. */
export function useFigureCharts(): string[] {
  const mainFigure = mainFigureOf(usePlayground('document'));
  return [useHeadlineMetric(), mainFigure, ...useCharts()].filter((chart) => chart !== undefined);
}
