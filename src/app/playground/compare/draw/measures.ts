/** The numbers behind the Compare view's rows: one column per chart, one measurement per run. */
import { bisectRight, sum } from 'd3';
import type { Hue, MetricInfo } from '../../../../engine/contract/frame.ts';
import type { Breakdown } from '../../../../engine/contract/scaling.ts';
import { wilson } from '../../../../analysis/statistics/interval.ts';
import { chartMetric, type CurveOptions, curveOf } from '../../store/curves.ts';
import type { SampledRun } from '../../../session/trailingWindow.ts';
import { describeSpan } from '../../../views/charts/draw/span.ts';

const PART_HUES: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'cyan', 'grey'];

export interface Measurement {
  /** NaN while there are too few samples. */
  value: number;
  /** The 95% interval of a percentage. */
  interval?: readonly [number, number];
  /** One value per part of the column. */
  parts: number[];
}

export interface Column {
  title: string;
  /** What the values are computed from, such as "since start". */
  method: string;
  unit: string;
  /** Empty unless the bars are stacked. */
  parts: { label: string; colour: Hue }[];
  /** By run. */
  measurements: Measurement[];
}

type Options = Pick<CurveOptions, 'horizon' | 'window'> & { until: number };

/** Wilson's interval suits yes-or-no outcomes, and is too wide for other percentages from 0 to 100. */
function findInterval(
  { metrics, series: { times, totals } }: SampledRun,
  { id, unit }: MetricInfo,
  value: number,
  [from, to]: readonly [number, number],
): Measurement['interval'] {
  if (unit !== '%' || !totals || !(value >= 0 && value <= 100)) return undefined;
  const column = metrics.findIndex((metric) => metric.id === id);
  // `cells` holds running totals, with a row per sample time and a column per metric.
  const totalAt = (cells: ArrayLike<number>, time: number): number =>
    cells[(bisectRight(times, time) - 1) * metrics.length + column] ?? 0;
  const count = totalAt(totals.counts, to) - totalAt(totals.counts, from);
  // A weighted mean is not a share of its samples.
  if (!(count >= 1) || totalAt(totals.weights, to) !== totalAt(totals.counts, to)) return undefined;
  const { low, high } = wilson(value / 100, count);
  return [100 * low, 100 * high];
}

/** The parts of a breakdown that are above zero in some run, each with its latest value in every run. */
function measureParts(
  runs: readonly (SampledRun | undefined)[],
  breakdown: Breakdown | undefined,
  options: Options,
): { label: string; colour: Hue; values: number[] }[] {
  const parts = (breakdown?.parts ?? []).map(({ metric, label, colour }, i) => ({
    label,
    colour: colour ?? PART_HUES[i % PART_HUES.length],
    values: runs.map((run) => (run && curveOf(run, { ...options, chart: metric })?.y.at(-1)) || 0),
  }));
  return parts.filter(({ values }) => values.some((value) => value > 0));
}

/**
 * Measures one chart in every run; a run that has not started is undefined. A metric that is the total or a part
 * of a declared breakdown is shown as that breakdown.
 */
export function measureColumn(
  runs: readonly ((SampledRun & { breakdowns?: readonly Breakdown[] }) | undefined)[],
  chart: string,
  options: Options,
): Column | null {
  const [first] = runs;
  const metric = first && chartMetric(first.metrics, chart);
  if (!metric) return null;
  const breakdown = first.breakdowns?.find(
    (one) => one.metric === chart || one.parts.some((part) => part.metric === chart),
  );
  const isPart = breakdown !== undefined && breakdown.metric !== chart;
  const curves = runs.map((run) => run && curveOf(run, { ...options, chart }));
  const parts = measureParts(runs, breakdown, options);
  const measurements = runs.map((run, index): Measurement => {
    const curve = curves[index];
    const own = parts.map(({ values }) => values[index]);
    const value = curve?.y.at(-1) ?? NaN;
    if (isPart) return { value: Number.isNaN(value) ? NaN : sum(own), parts: own };
    const end = curve?.times.at(-1) ?? 0;
    const start = curve?.span?.seconds ? end - curve.span.seconds : -Infinity;
    return { value, parts: own, interval: run && findInterval(run, metric, value, [start, end]) };
  });
  const span = describeSpan(
    curves.flatMap((curve) => curve ?? []),
    options,
  );
  const hasIntervals = measurements.some(({ interval }) => interval);
  return {
    title: isPart ? breakdown.label : metric.label,
    method: [span, hasIntervals && '95% interval'].filter(Boolean).join(', '),
    unit: metric.unit,
    parts: parts.map(({ label, colour }) => ({ label, colour })),
    measurements,
  };
}
