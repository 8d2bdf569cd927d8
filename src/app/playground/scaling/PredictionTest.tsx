import type { ReactNode } from 'react';
import type { Prediction } from '../../../analysis/statistics/scaling/fit.ts';
import type { CurvePoint } from '../../../analysis/studies/scaling/curve.ts';
import {
  describePrediction,
  describeTest,
  type Subject,
} from '../../../analysis/studies/scaling/findings.ts';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import type { Measuring } from '../../views/sweep/useMeasurements.ts';

interface PredictionTestProps {
  prediction: Prediction;
  subject: Subject;
  /** Absent until the test is asked for. */
  measuring?: Measuring;
  tested?: CurvePoint;
  onTest(): void;
}

/** A prediction with its interval, and the simulation that tests it. */
export function PredictionTest({
  prediction,
  subject,
  measuring,
  tested,
  onTest,
}: PredictionTestProps): ReactNode {
  return (
    <div className="scaling-prediction">
      <span title="The interval should contain the simulated mean 95 times in 100.">
        {describePrediction(prediction, subject)}
      </span>
      {measuring ? (
        <SweepStatus measuring={measuring}>
          <span role="status">
            {tested
              ? describeTest(prediction, tested, subject)
              : 'Some of those runs failed or had no result.'}
          </span>
        </SweepStatus>
      ) : (
        <button type="button" className="link" onClick={onTest}>
          Test this prediction
        </button>
      )}
    </div>
  );
}
