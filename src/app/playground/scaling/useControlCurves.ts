import { useMemo } from 'react';
import { type ControlCurves, planControls } from '../../../findings/curves/controls.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';

/** Undefined until all are finished. A part of the page that `watches` leaves it to the headline to have them run. */
export function useControlCurves(
  setup: ScalingSetup | undefined,
  role: 'runs' | 'watches',
): ControlCurves | undefined {
  const plan = useMemo(() => setup && planControls(setup), [setup]);
  const studies = plan?.studies ?? [];
  const { results, progress } = useMeasurements(studies, role === 'runs' && studies.length > 0, 'point');
  return useMemo(() => (progress === 1 ? plan?.read(results) : undefined), [plan, results, progress]);
}
