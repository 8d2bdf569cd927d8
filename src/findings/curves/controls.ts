/** The control experiments against which a headline holds the visitor's changes. Each runs at the visitor's size alone. */
import type { Study } from '../../analysis/studies/study.ts';
import type { StoredResult } from '../points/measurement.ts';
import { type ScalingSetup, scalingStudies } from '../points/setup.ts';
import { setUpUndoing } from './changes.ts';
import { hasNewFault, setUpWithoutEachFault, setUpWithoutFaults } from './faults.ts';
import { isKept } from './quoted.ts';
import { type SimulatedCurve, simulatedCurves } from './reading.ts';

export interface ControlCurves {
  /** Without the added faults. */
  faultless?: readonly SimulatedCurve[];
  /** With each change since the kept run undone in turn, or if no run is kept, each added fault. */
  undone?: readonly SimulatedCurve[];
}

interface ControlPlan {
  studies: Study[];
  read(results: readonly StoredResult[]): ControlCurves;
}

export function planControls(setup: ScalingSetup): ControlPlan {
  const faultless = hasNewFault(setup) ? setUpWithoutFaults(setup) : undefined;
  const hasKept = [...setup.variants, ...setup.repeats].some((variant) => isKept(setup, { variant }));
  const undone = hasKept ? setUpUndoing(setup) : faultless && setUpWithoutEachFault(setup);
  return {
    studies: [faultless, undone].flatMap((one) => (one ? scalingStudies(one) : [])),
    read: (results) => ({
      faultless: faultless && simulatedCurves(faultless, results),
      undone: undone && simulatedCurves(undone, results.slice(faultless?.variants.length ?? 0)),
    }),
  };
}
