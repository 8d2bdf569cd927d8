/** Turns the metric samples of a run, or of several seeds, into the lines of its charts. */
import { bisectLeft, bisectRight, deviation, mean, range } from 'd3';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import { quantile95 } from '../../analysis/statistics/tDistribution.ts';
import { seriesOf, type TimeSeries } from './series.ts';
import {
  defaultWindow,
  firstRowAfterChange,
  type SampledRun,
  type Span,
  windowedSeries,
} from './trailingWindow.ts';
import { metricOfChart, RATE_PREFIX } from '../../document/presentation.ts';
import { chartMetric, quantityOf } from './chartMetric.ts';

/** Rates are averaged over about this many windows per time axis. */
const RATE_WINDOWS = 20;
/** A rate's window is a multiple of this many samples, or the bursts of a run in rounds would alias. */
const SAMPLES_PER_ROUND = 4;

/** A window without enough samples leaves a gap in one seed's line. The mean needs this share of the seeds. */
export const MIN_SEED_SHARE = 2 / 3;

export interface Curve {
  x: number[];
  y: number[];
  low?: number[];
  high?: number[];
  /** The simulated time of each point. It differs from `x` against a counter. */
  times: number[];
  /** Present for a rate, mean or percentile. */
  span?: Span;
}

export interface CurveOptions {
  /** A full metric id, perhaps with `RATE_PREFIX`. */
  chart: string;
  /** The id of an episode or round counter. Absent: time. */
  xAxis?: string;
  /** The length of the timeline in simulated seconds. */
  horizon: number;
  /** Default: the horizon. */
  until?: number;
  /** Seconds of the trailing window, or 0 for since the start. Default: `defaultWindow`. */
  window?: number;
  /** See `restartTimes`. */
  changes?: readonly number[];
  /** The number of seeds that share the samples that a point needs. Default: those that are combined. */
  seeds?: number;
}

/** When a parameter of any run changed during playback. */
export const changeTimes = (document: Pick<PlaygroundDocument, 'commands' | 'pinned'>): number[] =>
  [document, ...document.pinned]
    .flatMap(({ commands }) => commands.filter((command) => command.do === 'set' && command.time > 0))
    .map(({ time }) => time)
    .sort((a, b) => a - b);

/**
 * When the window of a run (0 is the current one) restarts. Means since the start all restart at any run's change, so that
 * they stay comparable. A trailing window restarts only at its own run's, or an unchanged run would lose its figure.
 */
export function restartTimes(document: PlaygroundDocument, run: number): number[] {
  const { commands } = document.pinned[run - 1] ?? document;
  return changeTimes(document.view.window === 0 ? document : { commands, pinned: [] });
}

/** Whether two metrics measure one quantity for different groups, as "Trust (honest)" and "Trust (untrustworthy)" do. */
export const areComparable = (a: MetricInfo, b: MetricInfo): boolean =>
  a.unit === b.unit && quantityOf(a) === quantityOf(b);

/** A running total's increase per second over a trailing window, for each sample. */
export function rateOf(
  { times, values }: TimeSeries,
  horizon: number,
  changes?: readonly number[],
): Float64Array {
  const interval = times[2] - times[1];
  const rounds = Math.max(1, Math.round(horizon / RATE_WINDOWS / interval / SAMPLES_PER_ROUND));
  const width = SAMPLES_PER_ROUND * rounds;
  return values.map((value, row) => {
    // The window does not reach back past the latest live change. If it is empty, the rate is NaN and leaves a gap.
    const available = row - Math.max(0, firstRowAfterChange(times, row, changes));
    const start = row - Math.min(width, available - (available % SAMPLES_PER_ROUND));
    return (value - values[start]) / (times[row] - times[start]);
  });
}

/** One run's line. Against a counter, it has a point wherever the counter has advanced. */
export function curveOf(
  run: SampledRun,
  {
    chart,
    xAxis,
    horizon,
    until = horizon,
    window = defaultWindow(horizon),
    changes,
    seeds = 1,
  }: CurveOptions,
): Curve | null {
  const windowed = windowedSeries(run, chart, { seconds: window, runs: seeds, changes });
  const series = windowed ?? seriesOf(run, metricOfChart(chart));
  const positions = xAxis ? seriesOf(run, xAxis)?.values : series?.times;
  if (!series || !positions) return null;
  const values = chart.startsWith(RATE_PREFIX) ? rateOf(series, horizon, changes) : series.values;
  const curve: Curve = { x: [], y: [], times: [], ...(windowed && { span: windowed.span }) };
  const count = bisectRight(series.times, until);
  for (let row = 0; row < count; row++) {
    const hasAdvanced = positions[row] > (curve.x.at(-1) ?? -Infinity);
    if (!hasAdvanced) continue;
    curve.x.push(positions[row]);
    curve.y.push(values[row]);
    curve.times.push(series.times[row]);
  }
  return curve;
}

function interpolate({ x, y }: Curve, at: number): number {
  const index = bisectLeft(x, at);
  if (x[index] === at) return y[index];
  return y[index - 1] + ((y[index] - y[index - 1]) * (at - x[index - 1])) / (x[index] - x[index - 1]);
}

/** The mean over seeds with its 95% confidence interval (Student's t), wherever enough seeds have a value. */
function meanCurve(curves: readonly Curve[], unit?: string): Curve {
  const end = Math.min(...curves.map((curve) => curve.x.at(-1) ?? -Infinity));
  const x = curves[0].x.filter((at) => at <= end);
  const { span, times } = curves[0];
  // Only a curve with a `span` is taken over windows, and so may have gaps.
  const required = span ? Math.ceil(MIN_SEED_SHARE * curves.length) : curves.length;
  // By the number of seeds with a value: the factor that turns their standard deviation into half the interval.
  const factors = range(curves.length + 1).map((count) =>
    count < required ? NaN : quantile95(count - 1) / Math.sqrt(count),
  );
  const samples = x.map((at) => curves.map((curve) => interpolate(curve, at)).filter(Number.isFinite));
  const y = samples.map((values) => (values.length >= required ? (mean(values) ?? NaN) : NaN));
  const margins = samples.map((values) => factors[values.length] * (deviation(values) ?? NaN));
  // The band is cut at a natural bound that no run crosses.
  const all = samples.flat();
  const floor = all.some((value) => value < 0) ? -Infinity : 0;
  const ceiling = unit === '%' && !all.some((value) => value > 100) ? 100 : Infinity;
  return {
    x,
    y,
    times: times.slice(0, x.length),
    span: span && { ...span, widened: curves.some((curve) => curve.span?.widened) },
    low: y.map((value, i) => Math.max(floor, value - margins[i])),
    high: y.map((value, i) => Math.min(ceiling, value + margins[i])),
  };
}

/** The line of a run, or the mean of its seeds. A run that ended by itself keeps its final value. */
export function combineSeeds(
  seeds: readonly (SampledRun & { finished: boolean })[],
  options: CurveOptions,
): Curve | null {
  const curves = seeds.flatMap(
    (run) => curveOf(run, { ...options, seeds: options.seeds ?? seeds.length }) ?? [],
  );
  if (curves.length < 2) return curves.at(0) ?? null;
  const endOf = ({ x }: Curve): number => x.at(-1) ?? 0;
  const longestFirst = curves.toSorted((a, b) => endOf(b) - endOf(a));
  const end = endOf(longestFirst[0]);
  const holdsValue = !options.xAxis && !options.chart.startsWith(RATE_PREFIX);
  for (const [index, curve] of curves.entries()) {
    if (!holdsValue || !seeds[index].finished || endOf(curve) === end) continue;
    curve.x.push(end);
    curve.times.push(end);
    curve.y.push(curve.y.at(-1) ?? NaN);
  }
  return meanCurve(longestFirst, chartMetric(seeds[0].metrics, options.chart)?.unit);
}

/** The part of a line up to a simulated time. */
export function curveUntil({ x, y, low, high, times, span }: Curve, time: number): Curve {
  const count = bisectRight(times, time);
  return {
    x: x.slice(0, count),
    y: y.slice(0, count),
    low: low?.slice(0, count),
    high: high?.slice(0, count),
    times: times.slice(0, count),
    span,
  };
}
