/**
 * Computes the table that `rows.ts` draws. Each of the document's charts becomes a `Column`, which has the chart's
 * latest value in each run. A breakdown, which a module declares, divides a total into parts for a stacked bar.
 */
import { sum } from 'd3';
import type { Hue } from '../../../../engine/contract/frame.ts';
import type { Breakdown } from '../../../../engine/contract/scaling.ts';
import { readSeed, shareInterval } from '../../../../findings/runs/figure.ts';
import { chartMetric } from '../../../../findings/runs/chartMetric.ts';
import { type CurveOptions, curveOf } from '../../../../findings/runs/lines.ts';
import { defaultWindow, type SampledRun } from '../../../../findings/runs/trailingWindow.ts';
import { describeSpan } from '../../../views/charts/draw/span.ts';

const PART_HUES: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'cyan', 'grey'];

/** One run's bar in a column. */
export interface Measurement {
  /** NaN while there are too few samples. */
  value: number;
  /** The 95% interval of a percentage. */
  interval?: readonly [number, number];
  /** In the order of the column's `parts`. */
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

/** Wilson's interval for the latest value, if that is a percentage. It is too wide unless samples are yes or no. */
function findInterval(run: SampledRun, chart: string, options: Options): Measurement['interval'] {
  const { horizon, until: time, window = defaultWindow(horizon) } = options;
  const { value, count, isShare } = readSeed(run, chart, { time, horizon, window, changes: [] }, 1);
  return isShare ? shareInterval(value, count) : undefined;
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
    // A run without a value has no segment for this part.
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
  const chartsOnePart = breakdown !== undefined && breakdown.metric !== chart;
  const curves = runs.map((run) => run && curveOf(run, { ...options, chart }));
  const parts = measureParts(runs, breakdown, options);
  const measurements = runs.map((run, index): Measurement => {
    const curve = curves[index];
    const partValues = parts.map(({ values }) => values[index]);
    const value = curve?.y.at(-1) ?? NaN;
    // The bar shows all parts, so its value is their sum and not the charted part alone.
    if (chartsOnePart) return { value: Number.isNaN(value) ? NaN : sum(partValues), parts: partValues };
    return { value, parts: partValues, interval: run && findInterval(run, chart, options) };
  });
  const span = describeSpan(
    curves.flatMap((curve) => curve ?? []),
    options,
  );
  const hasIntervals = measurements.some(({ interval }) => interval);
  return {
    title: chartsOnePart ? breakdown.label : metric.label,
    method: [span, hasIntervals && '95% interval'].filter(Boolean).join(', '),
    unit: metric.unit,
    parts: parts.map(({ label, colour }) => ({ label, colour })),
    measurements,
  };
}
