/** The data of the small scaling curve that is drawn among the Run tab's charts, beside the running simulation. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { useController } from '../context.ts';
import { type SimulatedCurve, simulatedCurves } from './store/reading.ts';
import { furtherStudies, type ScalingSetup, scalingStudies } from './store/setup.ts';
import type { Scaling } from './useScaling.ts';
import { useSimulatedCurves } from './useSimulatedCurves.ts';

/** A slider that rests for less time than this is probably still being moved. */
const REST_MS = 600;

/** Whether the settings have stopped changing, and the headline and the runs on screen have been computed since. */
function useIsAtRest(scaling: Scaling): boolean {
  const key = cacheKey(scalingStudies(scaling));
  const isIdle = useStore(
    useController().background.store,
    ({ remaining, isGivingWay }) => remaining === 0 && !isGivingWay,
  );
  const [restedKey, setRestedKey] = useState('');
  useEffect(() => {
    const timer = isIdle ? setTimeout(() => setRestedKey(key), REST_MS) : undefined;
    return () => clearTimeout(timer);
  }, [key, isIdle]);
  return restedKey === key;
}

interface SmallCurves {
  /** What the curves were measured for, which may be an earlier scenario. Its axis covers the slider. */
  setup: ScalingSetup;
  /** Empty until every design has a whole line: its first few points would show a shape that it does not have. */
  curves: SimulatedCurve[];
  isStale: boolean;
  isMeasuring: boolean;
}

/** The Scaling tab's curves, continued along the slider. What is not yet known is measured in the background. */
export function useSmallCurves(scaling: Scaling): SmallCurves {
  const isAtRest = useIsAtRest(scaling);
  const options = { isEnabled: isAtRest, isBackground: true };
  const { shown, isDrawn, lastFinal, measuring } = useSimulatedCurves(scaling, options);
  const isFinal = measuring.progress === 1;

  // The slider reaches between and beyond the Scaling tab's values. Those `further` values are measured afterwards,
  // unless the headline has supplied them.
  const { axis, further } = shown.scaling;
  const studies = furtherStudies(shown.scaling);
  const extension = useMeasurements(studies, isAtRest && isFinal && scaling.isCurrent, options);
  const added = extension.results.flatMap(({ samples, progress }) => (progress === 1 ? samples : []));
  const values = [...axis.values, ...further].sort((a, b) => a - b);
  const setup = { ...shown.scaling, axis: { ...axis, values } };
  const results = shown.results.map((result, i) => ({
    ...result,
    samples: [...result.samples, ...added.filter(({ design }) => design === setup.variants[i].design)],
  }));
  const hasWholeLines = isDrawn || isFinal || lastFinal !== undefined;
  return {
    setup,
    curves: hasWholeLines ? simulatedCurves(setup, results) : [],
    isStale: !isDrawn,
    isMeasuring: !isFinal || extension.progress < 1,
  };
}
