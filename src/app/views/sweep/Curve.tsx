import type { ReactNode } from 'react';
import { type Comparison, resultsOf } from '../../../analysis/studies/sweep/comparison.ts';
import { formatMetricValue } from '../../../analysis/studies/sweep/format.ts';
import { describeSeeds } from '../../../analysis/studies/sweep/summary.ts';
import { allDesigns, type Sample } from '../../../analysis/studies/sweep/sweep.ts';
import type { ChartSeries } from '../charts/draw/types.ts';
import { curveAxis, curveSeries, fitPercentages } from './draw/curve.ts';
import { Chart } from '../charts/Chart.tsx';
import { WinnerRow } from './WinnerRow.tsx';
import './sweep.css';

const MAX_SMALL_BANDS = 3;

interface CurvePoint {
  at: number;
  design: string;
}

interface CurveProps {
  comparison: Comparison;
  /** Drawn where the comparison has no result yet. */
  provisional?: readonly Sample[];
  selected: CurvePoint;
  /** Further lines or points, such as a guess. */
  extraSeries?: readonly ChartSeries[];
  caption?: string;
  /** Further controls in the chart's toolbar. */
  actions?: ReactNode;
  /** Leaves out the toolbar and the winner row. */
  isSmall?: boolean;
  onSelect(point: CurvePoint): void;
}

/** A metric against the swept parameter for every design, with the winner row below. */
export function Curve({
  comparison,
  provisional = [],
  selected,
  extraSeries = [],
  caption = '',
  actions,
  isSmall = false,
  onSelect,
}: CurveProps): ReactNode {
  const { axis, metric } = comparison.sweep;
  // A small chart has room for one baseline, and for the intervals of only a few lines.
  const all = allDesigns(comparison.sweep);
  const lastShown = Math.max(
    comparison.sweep.designs.length,
    all.findIndex(({ id }) => id === selected.design),
  );
  const designs = isSmall ? all.slice(0, lastShown + 1) : all;
  const isCrowded = isSmall && designs.length > MAX_SMALL_BANDS;
  const unfinished = designs.filter(({ id }) =>
    resultsOf(comparison, id).some((result) => result.unfinished > 0),
  );
  const isProvisional = provisional.length > 0 && comparison.columns.some(({ isComplete }) => !isComplete);
  const method = isProvisional
    ? 'Provisional: points without an interval have one seed.'
    : describeSeeds(comparison);
  const lines = curveSeries(comparison, provisional)
    .slice(0, designs.length)
    .map((line, index) =>
      isCrowded && designs[index].id !== selected.design
        ? { ...line, low: undefined, high: undefined }
        : line,
    );
  const point = {
    series: designs.findIndex(({ id }) => id === selected.design),
    index: axis.values.indexOf(selected.at),
  };
  const value = lines[point.series]?.y[point.index];
  const reading: ChartSeries[] = Number.isFinite(value)
    ? [
        {
          label: 'Selected',
          x: [selected.at],
          y: [value],
          valueLabel: formatMetricValue(metric, value),
          colour: lines[point.series].colour,
          decoration: true,
          live: true,
        },
      ]
    : [];
  const series = [...lines, ...extraSeries, ...reading];
  const direction = metric.better === 'more' ? 'higher' : 'lower';
  return (
    <div className="sweep-curve">
      <Chart
        x={curveAxis(axis)}
        y={{
          label: metric.label,
          unit: metric.unit,
          log: metric.logScale,
          domain: isSmall && metric.unit === '%' && !metric.logScale ? fitPercentages(series) : undefined,
        }}
        series={series}
        labels={isSmall ? 'ends' : 'direct'}
        caption={`${caption} ${method}`.trim()}
        subtitle={`${isProvisional ? 'provisional' : 'mean'}; ${direction} is better`}
        actions={actions}
        toolbar={!isSmall}
        intervalInLegend={!isSmall}
        setting={selected.at}
        selected={isSmall ? null : point}
        onSelect={({ series, x }) => onSelect({ at: x, design: designs[series]?.id ?? selected.design })}
        // oxlint-disable-next-line react/no-unstable-nested-components -- a render function, not a component
        footer={({ x }) =>
          !isSmall &&
          designs.length > 1 && (
            <WinnerRow
              comparison={comparison}
              x={x}
              at={selected.at}
              onSelect={(at) => onSelect({ ...selected, at })}
            />
          )
        }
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
