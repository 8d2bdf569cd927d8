import type { ReactNode } from 'react';
import { type Comparison, resultsOf } from '../../../analysis/studies/sweep/comparison.ts';
import { describeSeeds } from '../../../analysis/studies/sweep/summary.ts';
import { allDesigns, type Sample } from '../../../analysis/studies/sweep/sweep.ts';
import { Chart } from '../charts/Chart.tsx';
import type { ChartSeries } from '../charts/draw/types.ts';
import { runColour } from '../drawing/draw/palette.ts';
import { curveAxis, curveSeries, percentDomain } from './draw/curve.ts';
import './sweep.css';

interface CurveProps {
  comparison: Comparison;
  /** Drawn where the comparison has no result yet. */
  provisional?: readonly Sample[];
  /** The design of each run on screen, whose colour its line takes. */
  runs: readonly (string | undefined)[];
  /** The axis value of those runs. */
  at: number;
  /** Further lines or points, such as a guess. */
  extraSeries: readonly ChartSeries[];
  caption: string;
  /** Further controls in the chart's toolbar. */
  actions?: ReactNode;
  /** Leaves out the toolbar, the intervals and the baselines that are not on screen. */
  isSmall?: boolean;
  onSelect: (at: number) => void;
}

/** A metric against the swept parameter, with a line for each design. */
export function Curve(props: CurveProps): ReactNode {
  const { comparison, provisional = [], runs, isSmall = false } = props;
  const { axis, metric } = comparison.sweep;
  const designs = allDesigns(comparison.sweep);
  const lines = curveSeries(comparison, provisional).flatMap((line, index): ChartSeries[] => {
    const run = runs.indexOf(designs[index].id);
    if (isSmall && run < 0 && index >= comparison.sweep.designs.length) return [];
    return [
      {
        ...line,
        colour: run < 0 ? 'muted' : runColour(run),
        ...(isSmall && { low: undefined, high: undefined }),
      },
    ];
  });
  const series = [...lines, ...props.extraSeries];
  const values = series.flatMap(({ y }) => Array.from(y).filter(Number.isFinite));
  // Lines that are all far from 0 would coincide in a low chart.
  const isHigh = values.length > 0 && values.every((value) => value > 60);
  const unfinished = designs.filter(({ id }) =>
    resultsOf(comparison, id).some((result) => result.unfinished > 0),
  );
  const isProvisional = provisional.length > 0 && comparison.columns.some(({ isComplete }) => !isComplete);
  const method = isProvisional
    ? 'Provisional: points without an interval have one seed.'
    : describeSeeds(comparison);
  const direction = metric.better === 'more' ? 'higher' : 'lower';
  return (
    <div className="sweep-curve">
      <Chart
        x={curveAxis(axis)}
        y={{
          label: metric.label,
          unit: metric.unit,
          log: metric.logScale,
          domain:
            isSmall && metric.unit === '%' && !metric.logScale && isHigh ? percentDomain(values) : undefined,
        }}
        name={`${metric.label} against ${axis.label}`}
        series={series}
        labels={isSmall ? 'ends' : 'direct'}
        caption={`${props.caption} ${method}`}
        subtitle={`${isProvisional ? 'provisional' : 'mean'}; ${direction} is better`}
        actions={props.actions}
        toolbar={!isSmall}
        intervalInLegend={!isSmall}
        setting={props.at}
        onSelect={({ x }) => props.onSelect(x)}
      />
      {unfinished.length > 0 && (
        <p className="sweep-status">
          Points are left out where a run ended without a result:{' '}
          {unfinished.map(({ label }) => label).join(', ')}.
        </p>
      )}
    </div>
  );
}
