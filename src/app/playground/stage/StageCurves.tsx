import type { ReactNode } from 'react';
import { withCosts } from '../../../analysis/studies/scaling/costCurves.ts';
import type { SweepMetric } from '../../../analysis/studies/sweep/sweep.ts';
import { formatQuantity, formatReading } from '../../common/format.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import type { ChartAxis, ChartSeries } from '../../views/charts/draw/types.ts';
import { ChartList } from '../ChartList.tsx';
import { useCharts, useController, usePlayground } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import { runPoint } from '../scaling/runPoint.ts';
import { isLogX, presentationFor } from '../scaling/store/axis.ts';
import type { SimulatedCurve } from '../scaling/store/reading.ts';
import { costAxisOf } from '../scaling/store/setup.ts';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSimulatedCurves } from '../scaling/useSimulatedCurves.ts';
import { findParameter } from '../store/parameters.ts';
import { currentSettings } from '../store/state.ts';
import './stage.css';

/** A percentage that stays above this is plotted from half-way up, so that a few points can be seen. */
const HIGH_PERCENTAGE = 53;

interface Quantity {
  axis: ChartAxis;
  /** Of a complete run, by its position on a curve. */
  ofCurve(curve: SimulatedCurve): number[];
  /** Of the run on screen, now. */
  ofRun(run: number): number;
}

function Curves({ scaling, limit }: { scaling: Scaling; limit: number }): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const snapshot = useSnapshot();
  const [, secondChart] = useCharts();
  const [{ plan }] = scaling.variants;
  const price = costAxisOf(scaling.variants[0]);
  // A measure with a price has it beside each row, and its one curve gets the full width.
  const cost = plan.metrics.find(({ id }) => id === secondChart && !price && id !== scaling.measure.metric);
  const { shown, isDrawn, lastFinal } = useSimulatedCurves(
    cost ? { ...scaling, settings: { ...scaling.settings, cost: cost.id } } : scaling,
  );
  const { measure, axis, settings, seeds } = shown.scaling;
  const { curves } = shown;
  const read = (run: number, id: string): number => {
    const figure = snapshot?.read(run, id);
    return figure && !figure.isStale ? figure.value : NaN;
  };

  const ofMetric = ({ id, label, unit }: SweepMetric): Quantity => ({
    axis: { label, unit },
    ofCurve: (curve) => {
      const costs = withCosts(curve, id);
      return curve.points.map(({ n }) => costs.find((point) => point.n === n)?.cost ?? NaN);
    },
    ofRun: (run) => read(run, id),
  });
  const swept: Quantity = {
    axis: { label: axis.label, ticks: axis.values, include: axis.values },
    ofCurve: ({ points }) => points.map(({ n }) => n),
    ofRun(run) {
      const scenario = run > 0 ? document.pinned.at(run - 1)?.scenario : currentSettings(controller.state);
      if (!scenario) return NaN;
      return axis.path === 'agents'
        ? scenario.agents
        : Number(findParameter(catalog, scenario, axis.path)?.value);
    },
  };
  const lowest = Math.min(...curves.flatMap(({ points }) => points.map(({ mean }) => mean)));
  // A line through the first few points would show a shape that the curve does not have.
  const hasLines = Number.isFinite(lowest) && (isDrawn || lastFinal !== undefined);
  const isShare = measure.unit === '%' && measure.kind === 'score';
  const floor = hasLines && lowest > HIGH_PERCENTAGE ? 50 : 0;
  const score: Quantity = {
    axis: {
      label: measure.label,
      unit: measure.unit,
      ...(isShare && { domain: [floor, 100], ticks: [floor, (floor + 100) / 2, 100] }),
    },
    ofCurve: ({ points }) => points.map(({ mean }) => mean),
    ofRun(run) {
      const value = measure.metric ? read(run, measure.metric) : NaN;
      return measure.subtractFrom === undefined ? value : measure.subtractFrom - value;
    },
  };
  const isAgainstPrice = price !== undefined && settings.against === price.id;
  const x = isAgainstPrice ? ofMetric(price) : swept;

  return [score, ...(cost ? [ofMetric(cost)] : [])].slice(0, limit).map((y) => {
    const lines = curves.map(
      (curve): ChartSeries => ({
        label: curve.label,
        colour: curve.colour,
        x: x.ofCurve(curve),
        y: y.ofCurve(curve),
      }),
    );
    const dots = curves.map(({ label, colour, variant: { index } }): ChartSeries => {
      const { unit } = y.axis;
      const value = y.ofRun(index);
      const text =
        unit === '%' ? formatReading(value, unit) : formatQuantity(Number(value.toPrecision(3)), unit);
      return {
        label,
        colour,
        decoration: true,
        live: true,
        x: [x.ofRun(index)],
        y: [value],
        valueLabel: index === 0 ? text : undefined,
      };
    });
    return (
      <div key={y.axis.label} className="playground-tile" aria-busy={!isDrawn} data-stale={!isDrawn}>
        <Chart
          x={{ ...x.axis, log: isLogX(presentationFor(settings, measure).axes) && axis.values[0] > 0 }}
          y={y.axis}
          subtitle={!hasLines ? 'measuring…' : axis.path === 'agents' ? 'as agents are added' : undefined}
          series={hasLines ? [...lines, ...dots] : []}
          labels={lines.length > 1 ? 'ends' : 'none'}
          caption={`Lines: means of ${seeds} complete simulated runs. Points: the runs on the stage so far.`}
          onSelect={({ series, index }) =>
            runPoint(controller, curves[series].variant.index, {
              [axis.path]: curves[series].points[index].n,
            })
          }
        />
      </div>
    );
  });
}

/** The score and the cost against the number of agents, with the runs on the stage as points. */
export function StageCurves({ limit = 2 }: { limit?: number }): ReactNode {
  const { scaling, error } = useScaling();
  if (!scaling && !error) return <div className="playground-tile" aria-busy="true" />;
  if (!scaling || scaling.problem || scaling.sizeless || scaling.settings.mapBy)
    return <ChartList limit={limit} />;
  return <Curves scaling={scaling} limit={limit} />;
}
