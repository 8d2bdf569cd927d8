/** Measures a figure: the value of one metric of one run at one moment, with its 95% margin of error. */
import { bisectRight, mean, range, sum } from 'd3';
import { estimate, wilson } from '../../analysis/statistics/interval.ts';
import { quantile95 } from '../../analysis/statistics/tDistribution.ts';
import { seriesOf } from './series.ts';
import { type SampledRun, type Span, type TrailingWindow, trailingWindow } from './trailingWindow.ts';
import { chartMetric } from './chartMetric.ts';
import { MIN_SEED_SHARE, rateOf } from './lines.ts';
import { metricOfChart, RATE_PREFIX } from '../../document/presentation.ts';

/** The noise of one run's mean is estimated from this many consecutive parts of its window. */
const BATCHES = 8;
/** Student's interval over fewer seeds is so wide that 66% would tie with 36%. */
const MIN_SEEDS_FOR_STUDENT = 4;

export interface Figure {
  /** The mean over the seeds, or NaN if there is none. */
  value: number;
  /** Half of the 95% interval, or NaN if it is unknown. */
  margin: number;
  /** The samples in the window over all seeds, such as tasks. NaN if the metric does not count them. */
  count: number;
  seeds: number;
  /** Each seed's own value, or NaN. */
  bySeed?: readonly number[];
  /** The second at which its period begins: 0 for a total or a level, and NaN if that is unknown. */
  from: number;
  /** How that period was chosen. Present for a rate, mean or percentile. */
  span?: Span;
  /** True for a mean since the start that cannot leave out the time before a live change. */
  spansChange?: boolean;
  /** True if it is being recomputed. It then holds the last value that was shown, if any. */
  isStale: boolean;
}

export const missingFigure: Figure = {
  value: NaN,
  margin: NaN,
  count: NaN,
  seeds: 0,
  from: NaN,
  isStale: false,
};

export interface SeedSource extends SampledRun {
  /** A live run's metrics at the playhead, which its latest sample can lag behind. */
  current?: readonly number[];
}

export interface FigureOptions {
  time: number;
  horizon: number;
  /** Seconds of the trailing window, or 0 for since the start. */
  window: number;
  /** The times at which a parameter was changed during the run. */
  changes: readonly number[];
  /** The number of seeds that share the required samples. Default: those that are read. */
  seeds?: number;
}

interface SeedReading extends Pick<Figure, 'value' | 'margin' | 'count' | 'from' | 'span' | 'spansChange'> {
  /** True for a percentage of counted samples. */
  isShare?: boolean;
}

/**
 * Half the 95% interval of the mean between two sample rows, by the method of batch means, which allows for
 * autocorrelated samples. NaN if it cannot be estimated.
 */
function batchMargin(window: TrailingWindow, from: number, to: number): number {
  const ends = range(BATCHES + 1).map((batch) => from + Math.round(((to - from) * batch) / BATCHES));
  const batches = range(BATCHES)
    .map((i) => ({
      total: window.sum(ends[i + 1]) - window.sum(ends[i]),
      weight: window.weight(ends[i + 1]) - window.weight(ends[i]),
    }))
    .filter(({ weight }) => weight > 0);
  const { length } = batches;
  if (length < 3 || window.isPercentile) return NaN;
  const weight = sum(batches, (batch) => batch.weight);
  const overall = sum(batches, ({ total }) => total) / weight;
  // The batches differ in weight, so this is the standard error of a ratio, total / weight, from their residuals.
  const squares = sum(batches, (batch) => (batch.total - overall * batch.weight) ** 2);
  return (quantile95(length - 1) * Math.sqrt((squares * length) / (length - 1))) / weight;
}

/** One seed's figure. A chart shows the rate of a total, a statistic over a trailing window, or a plain value. */
export function readSeed(
  seed: SeedSource,
  chart: string,
  options: FigureOptions,
  seedCount: number,
): SeedReading {
  const { time, horizon, changes } = options;
  const { metrics, series, current } = seed;
  const row = bisectRight(series.times, time) - 1;
  const column = metrics.findIndex(({ id }) => id === metricOfChart(chart));
  if (row < 0 || column < 0) return missingFigure;
  const totals = chart.startsWith(RATE_PREFIX) && seriesOf(seed, metricOfChart(chart));
  if (totals) return { ...missingFigure, value: rateOf(totals, horizon, changes)[row] };
  const window = trailingWindow(seed, chart, {
    seconds: options.window,
    runs: options.seeds ?? seedCount,
    changes,
  });
  if (!window) {
    const latestSample = series.values[row * metrics.length + column];
    return { ...missingFigure, value: current?.[column] ?? latestSample, from: 0 };
  }
  // `from` is the row at which the window starts. `count`, `weight` and `sum` are running totals from time 0.
  const { value, from, span } = window.at(row);
  const count = window.count(row) - window.count(from);
  // A weighted mean is not a share of its samples.
  const isCounted = !window.canRestart || window.weight(row) === window.count(row);
  return {
    value,
    count,
    from: from < 0 ? 0 : series.times[from],
    span,
    margin: batchMargin(window, from, row),
    isShare: metrics[column].unit === '%' && isCounted,
    spansChange: !window.canRestart && changes.some((change) => change < time),
  };
}

/** Wilson's interval is right for independent yes-or-no outcomes, and too wide for other percentages. */
export function shareInterval(percent: number, count: number): [number, number] | undefined {
  if (!(count >= 1 && percent >= 0 && percent <= 100)) return undefined;
  const { low, high } = wilson(percent / 100, count);
  return [100 * low, 100 * high];
}

/**
 * The margin of the mean over the seeds: Student's, or for a few seeds that of their batch means. `values` are those
 * of the readings that have one. NaN if it is unknown.
 */
function marginOverSeeds(readings: readonly SeedReading[], values: number[]): number {
  const fromBatches = Math.hypot(...readings.map(({ margin }) => margin)) / readings.length;
  const hasEnoughSeeds = values.length >= MIN_SEEDS_FOR_STUDENT;
  const isOnlyEstimate = values.length > 1 && Number.isNaN(fromBatches);
  return hasEnoughSeeds || isOnlyEstimate ? estimate(values).half : fromBatches;
}

/** The value at which a chart's line ends, over all seeds of a run. */
export function measureFigure(seeds: readonly SeedSource[], chart: string, options: FigureOptions): Figure {
  if (seeds.length === 0 || !chartMetric(seeds[0].metrics, chart)) return missingFigure;
  return combineReadings(seeds.map((seed) => readSeed(seed, chart, options, seeds.length)));
}

/** The mean of one reading per seed. */
export function combineReadings(readings: readonly SeedReading[]): Figure {
  const [{ from, span, spansChange, isShare }] = readings;
  const bySeed = readings.map(({ value }) => value);
  const count = readings.reduce((total, reading) => total + reading.count, 0);
  const figure = { ...missingFigure, count, seeds: readings.length, bySeed, from, span, spansChange };

  // A statistic over a window may be missing in some seeds. Any other value is needed from all of them.
  const values = bySeed.filter((value) => !Number.isNaN(value));
  const neededSeeds = span ? Math.ceil(MIN_SEED_SHARE * readings.length) : readings.length;
  if (values.length < neededSeeds) return figure;

  const value = mean(values) ?? NaN;
  // A share's margin is never below Wilson's, since ten successes in ten do not imply certainty.
  const [low, high] = (isShare && shareInterval(value, count)) || [NaN, NaN];
  const margins = [marginOverSeeds(readings, values), (high - low) / 2].filter(Number.isFinite);
  return { ...figure, value, margin: margins.length > 0 ? Math.max(...margins) : NaN };
}
