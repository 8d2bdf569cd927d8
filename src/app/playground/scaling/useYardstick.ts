import { useMemo } from 'react';
import type { CurveLayer } from '../../../findings/answer.ts';
import { readYardstick, yardstickStudies } from '../../../findings/curves/yardstick.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';

/** The line of the featured example's yardstick, if it has one. It is computed unless it is shipped. */
export function useYardstick(setup: ScalingSetup): CurveLayer[] {
  const studies = useMemo(() => yardstickStudies(setup), [setup]);
  const { results } = useMeasurements(studies, studies.length > 0, 'point');
  return useMemo(() => readYardstick(setup, results), [setup, results]);
}
