import type { ReactNode } from 'react';
import type { SimulatedCurve } from '../../../findings/curves/reading.ts';
import { findWayOn, type WayOn } from '../../../findings/curves/wayOn.ts';
import type { ScalingSetup } from '../../../findings/points/setup.ts';
import { useController } from '../context.ts';
import { useAllows } from '../host.ts';
import { runPoint } from './runPoint.ts';
import { useChooseMeasure } from './ScalingControls.tsx';

interface WayOnProps {
  setup: ScalingSetup;
  /** Final curves that have nothing to draw. */
  curves: readonly SimulatedCurve[];
}

/** Offers one step from an empty chart or map to a result. */
export function WayOnButton({ setup, curves }: WayOnProps): ReactNode {
  const controller = useController();
  const chooseMeasure = useChooseMeasure(setup);
  const wayOn = useAllows('document') && findWayOn(setup, curves);
  function take(step: WayOn): void {
    if ('agents' in step) runPoint(controller, { index: 0, isSwept: true }, { agents: step.agents });
    else chooseMeasure(step.measure);
  }
  return (
    wayOn && (
      <button type="button" className="link" onClick={() => take(wayOn)}>
        {wayOn.label}
      </button>
    )
  );
}
