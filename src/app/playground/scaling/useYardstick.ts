import { useCallback, useMemo } from 'react';
import type { CurveLayer } from '../../../findings/answer.ts';
import { readYardstick, yardstickStudies } from '../../../findings/curves/yardstick.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';

/** Gives the yardstick's line for the measure, or for a metric beside it. It is computed unless it is shipped. */
export function useYardstick(setup: ScalingSetup): (metric?: string) => CurveLayer[] {
  const studies = useMemo(() => yardstickStudies(setup), [setup]);
  const { results } = useMeasurements(studies, studies.length > 0, 'point');
  return useCallback((metric) => readYardstick(setup, results, metric), [setup, results]);
}
