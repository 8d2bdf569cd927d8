import { useMemo } from 'react';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { planTrack, readTrack, type Track } from './store/track.ts';
import { useScaling } from './useScaling.ts';

/** The results along a slider with stops. Those that are missing are computed after the curve. */
export function useTrack(path: string): Track | undefined {
  const { scaling } = useScaling();
  const plan = useMemo(() => scaling && planTrack(scaling, path), [scaling, path]);
  // Beyond the last stop, runs may be far too large to repeat at every stop of every slider.
  const isAffordable =
    scaling &&
    scaling.document.scenario.agents <= (scaling.document.display?.sliderStops?.agents?.at(-1) ?? Infinity);
  const { results } = useMeasurements(
    plan?.studies ?? [],
    Boolean(isAffordable && scaling.isCurrent),
    'track',
  );
  return useMemo(() => plan && readTrack(plan, results), [plan, results]);
}
