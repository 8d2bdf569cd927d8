import type { ReactNode } from 'react';
import {
  describeAtEqualCost,
  describeBestValue,
  labelCostAxis,
  withCosts,
} from '../../../analysis/studies/scaling/costCurves.ts';
import { countRuns } from '../../../analysis/studies/scaling/curve.ts';
import { roughen } from '../../../analysis/studies/scaling/findings.ts';
import type { SweepMetric } from '../../../analysis/studies/sweep/sweep.ts';
import { say } from '../../../content/examples/finding.ts';
import { formatAmong } from '../../../document/format.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { useController } from '../context.ts';
import { runPoint } from './runPoint.ts';
import { ScalingHeadline } from './ScalingHeadline.tsx';
import { isLogX, isLogY, presentationFor } from '../../../findings/points/axis.ts';
import { describeMethod, subjectOf } from '../../../findings/curves/reading.ts';
import { fitPercentages } from './draw/axisShape.ts';
import type { Scaling } from './useScaling.ts';
import { useSimulatedCurves } from './useSimulatedCurves.ts';

/** The Scaling tab with a cost on the x-axis. Each point is one number of agents, placed at what its runs cost. */
export function CostScaling({ scaling, cost }: { scaling: Scaling; cost: SweepMetric }): ReactNode {
  const controller = useController();
  const { shown, isDrawn, measuring } = useSimulatedCurves(scaling);
  const { measure, settings } = shown.scaling;
  const subject = roughen(subjectOf(shown.scaling));
  const { axes } = presentationFor(settings, measure);
  const curves = shown.curves
    .map((curve) => ({ ...curve, points: withCosts(curve, cost) }))
    .filter(({ points }) => points.length > 0);
  const costs = curves.flatMap(({ points }) => points.map((point) => point.cost));
  const formatCost = (value: number): string => formatAmong(value, cost.unit, costs, 2);
  const means = curves.flatMap(({ points }) => points.map(({ mean }) => mean));
  const method = `${describeMethod(shown.scaling, shown.curves)} Each point is one number of agents; results between points are interpolated.`;
  const isFinal = measuring.progress === 1;
  return (
    <>
      {isFinal && curves.length > 0 ? (
        <ScalingHeadline
          wording={say`${describeAtEqualCost(curves, subject, formatCost)}`}
          remark={describeBestValue(curves, subject, formatCost)}
        />
      ) : (
        <ScalingHeadline
          wording={isFinal ? say`No run finished with a cost.` : say`Measuring…`}
          isStale={!isFinal}
        />
      )}
      <div className="scaling-charts" aria-busy={!isDrawn}>
        {curves.length > 0 && (
          <Chart
            x={{ label: labelCostAxis(cost.label, curves), unit: cost.unit, log: isLogX(axes) }}
            y={{
              label: measure.label,
              unit: measure.unit,
              log: isLogY(axes),
              domain: isLogY(axes) ? undefined : fitPercentages(means).domain,
            }}
            series={curves.map(({ label, colour, points, measurements }) => ({
              label,
              colour,
              mark: 'line+points',
              x: points.map((point) => point.cost),
              y: points.map(({ mean }) => mean),
              low: points.map(({ low }) => low),
              high: points.map(({ high }) => high),
              runs: points.map(({ n }) => countRuns({ measurements }, n)),
              pointLabels: points.map(({ n }) => String(n)),
            }))}
            subtitle="by number of agents"
            labels="direct"
            intervalInLegend={false}
            caption={method}
            onSelect={({ series, index }) =>
              runPoint(controller, curves[series].variant, { agents: curves[series].points[index].n })
            }
          />
        )}
      </div>
      <SweepStatus measuring={measuring}>{method}</SweepStatus>
    </>
  );
}
