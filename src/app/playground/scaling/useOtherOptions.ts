import { useMemo } from 'react';
import { type SimulatedCurve, simulatedCurves } from '../../../findings/curves/reading.ts';
import { withOtherOptions } from '../../../findings/points/otherOptions.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { scalingStudies } from '../../../findings/points/studies.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';

export interface OptionCurves {
  /** The name of the user's own line among them. */
  ownLabel: string;
  /** Those that are complete. */
  curves: readonly SimulatedCurve[];
}

/** The curves of a row's other options, if the design has rows. They are computed after the user's own. */
export function useOtherOptions(setup: ScalingSetup, isWanted: boolean): OptionCurves | undefined {
  const joined = useMemo(() => withOtherOptions(setup), [setup]);
  const studies = useMemo(() => (joined === setup ? [] : scalingStudies(joined)), [joined, setup]);
  const { results } = useMeasurements(studies, isWanted && studies.length > 0, 'trial');
  return useMemo(() => {
    if (results.length === 0) return undefined;
    const [own, ...others] = simulatedCurves(joined, results);
    return { ownLabel: own.label, curves: others.filter(({ isFinal }) => isFinal) };
  }, [joined, results]);
}
