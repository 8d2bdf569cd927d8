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

/** An option that solves more by costing more must not look like a free gain, so its name has its relative cost. */
function withPrice(curve: SimulatedCurve, own: SimulatedCurve): SimulatedCurve {
  const { cost = '' } = own.variant.measure;
  const [theirs, ours] = [curve, own].map(({ samples }) => samples.at(-1)?.means[cost] ?? NaN);
  const ratio = Number((theirs / ours).toPrecision(2));
  return Number.isFinite(ratio) && ratio !== 1
    ? { ...curve, label: `${curve.label}, ${ratio}× cost` }
    : curve;
}

/** The curves of a row's other options, if the design has rows. They are computed after the user's own. */
export function useOtherOptions(setup: ScalingSetup, isWanted: boolean): OptionCurves | undefined {
  const joined = useMemo(() => withOtherOptions(setup), [setup]);
  const studies = useMemo(() => (joined === setup ? [] : scalingStudies(joined)), [joined, setup]);
  const { results } = useMeasurements(studies, isWanted && studies.length > 0, 'trial');
  return useMemo(() => {
    if (results.length === 0) return undefined;
    const [own, ...others] = simulatedCurves(joined, results);
    return {
      ownLabel: own.label,
      curves: others.filter(({ isFinal }) => isFinal).map((curve) => withPrice(curve, own)),
    };
  }, [joined, results]);
}
