/** Turns a comparison of designs over a swept parameter into the axis and series of a chart. */
import {
  type Column,
  type Comparison,
  compareDesigns,
  type Result,
} from '../../../../analysis/studies/sweep/comparison.ts';
import { formatTick } from '../../../../analysis/studies/sweep/format.ts';
import { allDesigns, type Axis, type Sample, type Sweep } from '../../../../analysis/studies/sweep/sweep.ts';
import type { ChartAxis, ChartSeries } from '../../charts/draw/types.ts';
import { type Colour, runColour } from '../../drawing/draw/palette.ts';

/** Designs take the colours of compared runs. The second of those is left to a baseline. */
export function lineColour({ designs, baselines = [] }: Sweep, id: string): Colour {
  const index = designs.findIndex((design) => design.id === id);
  if (index < 0) return baselines[0]?.id === id ? runColour(1) : 'muted';
  return runColour(index > 0 ? index + 1 : index);
}

/** The tint of a design's cells: its own colour, its line's hue, or else the palette's. Baselines are neutral. */
export function designColour(sweep: Sweep, id: string): Colour {
  const { designs, baselines = [] } = sweep;
  const line = lineColour(sweep, id);
  const index = designs.findIndex((design) => design.id === id);
  if (index >= 0) return designs[index].colour ?? (typeof line === 'number' ? line : index);
  return baselines[0]?.id === id ? 'ink' : 'soft';
}

/** Logarithmic if that spaces the values more evenly. */
export function curveAxis(axis: Axis): ChartAxis {
  const { label, values } = axis;
  const [first, last] = [values[0], values[values.length - 1]];
  const firstGap = values[1] - first;
  const lastGap = last - values[values.length - 2];
  const isWideRange = first > 0 && last >= 6 * first;
  const log = isWideRange && lastGap >= 3 * firstGap;
  return { label, log, ticks: values, format: (at) => formatTick(axis, at) };
}

/** Each mean ± half of its confidence interval. It stays above 0, and a percentage below 100, if all the runs did. */
function confidenceBand(
  results: readonly (Result | undefined)[],
  { metric }: Sweep,
): { low: number[]; high: number[] } {
  const values = results.flatMap((result) => result?.values ?? []);
  const min = values.some((value) => value < 0) ? -Infinity : 0;
  const max = metric.unit === '%' && !values.some((value) => value > 100) ? 100 : Infinity;
  const edge = (sign: 1 | -1): number[] =>
    results.map((result) =>
      result ? Math.min(max, Math.max(min, result.mean + sign * result.half)) : Number.NaN,
    );
  return { low: edge(-1), high: edge(1) };
}

/** One line per design, with a gap wherever there is no result. Provisional samples fill gaps, without an interval. */
export function curveSeries(
  { sweep, columns }: Comparison,
  provisional: readonly Sample[] = [],
): ChartSeries[] {
  const provisionalColumns = compareDesigns(sweep, provisional).columns;
  return allDesigns(sweep).map(({ id, label }, index) => {
    const findResult = (column: Column) => column.results.find(({ design }) => design.id === id);
    const results = columns.map(findResult);
    const isBaseline = index >= sweep.designs.length;
    return {
      label,
      x: sweep.axis.values,
      y: results.map((result, i) => (result ?? findResult(provisionalColumns[i]))?.mean ?? Number.NaN),
      ...confidenceBand(results, sweep),
      colour: lineColour(sweep, id),
      mark: isBaseline ? 'line' : 'line+points',
      dashed: isBaseline,
    };
  });
}

/**
 * The multiples of 10 that lie at least 5 points beyond the values. Designs differ by a few points, which an axis from
 * 0 to 100 would hide.
 */
export function percentDomain(values: readonly number[]): [number, number] {
  const from = 10 * Math.floor(Math.min(...values) / 10 - 0.5);
  const to = 10 * Math.ceil(Math.max(...values) / 10 + 0.5);
  return [Math.max(0, from), Math.min(100, to)];
}
