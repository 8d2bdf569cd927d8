/** Turns a mean, rate or percentile since time 0 into its value over a trailing window. */
import { tickStep } from 'd3';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { SampledHistogram, Series } from '../../engine/contract/series.ts';
import type { TimeSeries } from './series.ts';

/** Nothing is drawn from fewer samples than this. A percentile needs at least one sample beyond it, too. */
const MIN_SAMPLES = 10;
/** A window with too few samples reaches further back, up to this multiple of its length. */
const MAX_WIDENING = 4;

export interface SampledRun {
  metrics: readonly MetricInfo[];
  series: Series;
}

export interface WindowOptions {
  /** The window's length, or 0 for everything since the start. */
  seconds: number;
  /** The number of runs that will be averaged, which share the required samples. Default: 1. */
  runs?: number;
  /** Replaces `MIN_SAMPLES`. */
  minSamples?: number;
}

/** What a line's points are computed from. */
export interface Span {
  /** The window's length, or 0 for everything since the start. */
  seconds: number;
  /** True if some windows reached further back to find enough samples. */
  widened: boolean;
}

/** The quantile of the samples that were added between two states of a histogram. */
function quantileBetween(
  { rank, pairs }: SampledHistogram,
  earlier: ArrayLike<number>,
  added: number,
): number {
  let cumulative = 0;
  let other = 0;
  for (let i = 0; i < pairs.length; i += 2) {
    while (earlier[other] < pairs[i]) other += 2;
    const count = pairs[i + 1] - (earlier[other] === pairs[i] ? earlier[other + 1] : 0);
    cumulative += count;
    if (count > 0 && cumulative >= rank * added) return pairs[i];
  }
  return NaN;
}

/** A metric over a trailing window, with gaps where samples are too few. Null for a current value or a total. */
export function windowedSeries(
  { metrics, series: { times, values, totals } }: SampledRun,
  id: string,
  options: WindowOptions,
): (TimeSeries & { span: Span }) | null {
  const column = metrics.findIndex((metric) => metric.id === id);
  if (!totals || column < 0 || times.length === 0) return null;
  const cell = (row: number): number => row * metrics.length + column;
  const count = (row: number): number => totals.counts[cell(row)];
  const weight = (row: number): number => totals.weights[cell(row)];
  const sum = (row: number): number => (weight(row) === 0 ? 0 : values[cell(row)] * weight(row));
  if (Number.isNaN(count(0)) && Number.isNaN(weight(0)) && !metrics[column].sinceStartOnly) return null;

  const rank = totals.histograms[0][column]?.rank ?? 0;
  const { runs = 1, minSamples = MIN_SAMPLES } = options;
  const required = Math.max(Math.ceil(minSamples / runs), Math.round(1 / (1 - rank)));
  const span = { seconds: Number.isNaN(weight(0)) ? 0 : options.seconds, widened: false };
  // A rate per unit of time has no count, and so never has too few samples.
  const hasTooFew = (from: number, to: number): boolean =>
    count(to) - (from < 0 ? 0 : count(from)) < required;
  let first = -1;
  const windowed = times.map((time, row) => {
    if (span.seconds > 0) while (times[first + 1] <= time - span.seconds) first++;
    let from = first;
    while (from >= 0 && hasTooFew(from, row) && time - times[from] < MAX_WIDENING * span.seconds) from--;
    if (hasTooFew(from, row)) return NaN;
    span.widened ||= from < first;
    if (from < 0) return weight(row) === 0 ? NaN : values[cell(row)];
    const histogram = totals.histograms[row][column];
    if (histogram)
      return quantileBetween(
        histogram,
        totals.histograms[from][column]?.pairs ?? [],
        count(row) - count(from),
      );
    // Recovering the sums from the means leaves rounding noise, which would show as -0.000000001%.
    const mean = (sum(row) - sum(from)) / (weight(row) - weight(from));
    const noise = (1e-12 * Math.abs(sum(row))) / (weight(row) - weight(from));
    return Math.abs(mean) < noise ? 0 : Number(mean.toPrecision(9));
  });
  return { times, values: windowed, span };
}

/** The trailing window unless the user chooses one: a round length near a tenth of the time axis. */
export function defaultWindow(horizon: number): number {
  const unit = [3600, 60].find((seconds) => horizon >= 10 * seconds) ?? 1;
  return unit * tickStep(0, horizon / unit, 10);
}
