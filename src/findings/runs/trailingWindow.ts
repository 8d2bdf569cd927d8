/**
 * Turns a mean, rate or percentile since time 0 into its value over a trailing window. Each row of a series has the
 * value so far, with the count and weight behind it, so a window's value follows from the difference of two rows.
 * A sample is one observation that the metric counts, such as the latency of one request.
 */
import { bisectLeft, bisectRight, tickStep } from 'd3';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { SampledHistogram, Series } from '../../engine/contract/series.ts';
import type { TimeSeries } from './series.ts';

/** Nothing is drawn from fewer samples than this. A percentile needs at least one sample beyond it, too. */
const MIN_SAMPLES = 10;
/** A window with too few samples reaches further back, up to this multiple of its length. */
const MAX_WIDENING = 4;
/** The start row of a window that holds everything since time 0. It lies just before the first row. */
const BEFORE_FIRST_ROW = -1;
/** The rounding error of a sum that is recovered from a mean, relative to that sum. */
const RELATIVE_NOISE = 1e-12;

export interface SampledRun {
  metrics: readonly MetricInfo[];
  series: Series;
}

export interface WindowOptions {
  /** The window's length, or 0 for everything since the start. */
  seconds: number;
  /** The number of runs that will be averaged, which share the required samples. Default: 1. */
  runs?: number;
  /** The times of live changes of a parameter, in order. No window reaches back across one. */
  changes?: readonly number[];
}

/** What a line's points are computed from. */
export interface Span {
  /** The window's length, or 0 for everything since the start. */
  seconds: number;
  /** True if some windows reached further back to find enough samples. */
  widened: boolean;
  /** True if the latest window begins at a live change. */
  restarted?: boolean;
}

export interface WindowReading {
  /** NaN if the samples are too few. */
  value: number;
  /** The row at which the window begins, or -1 if it holds everything since the start. */
  from: number;
  span: Span;
}

/** One metric of one run, by the row of its series. The totals count from time 0, and are 0 at row -1. */
export interface TrailingWindow {
  at(row: number): WindowReading;
  count(row: number): number;
  weight(row: number): number;
  sum(row: number): number;
  /** False for a metric that only exists as a mean since the start. */
  canRestart: boolean;
  isPercentile: boolean;
}

/**
 * The quantile of the `added` samples that arrived between two states of a histogram. Both states are flat lists
 * of value, count, value, count, … by ascending value.
 */
function quantileBetween(
  { rank, pairs }: SampledHistogram,
  earlier: ArrayLike<number>,
  added: number,
): number {
  let cumulative = 0;
  let earlierAt = 0;
  for (let i = 0; i < pairs.length; i += 2) {
    while (earlier[earlierAt] < pairs[i]) earlierAt += 2;
    // The count of this value now, less its count in the earlier state.
    const count = pairs[i + 1] - (earlier[earlierAt] === pairs[i] ? earlier[earlierAt + 1] : 0);
    cumulative += count;
    if (count > 0 && cumulative >= rank * added) return pairs[i];
  }
  return NaN;
}

/** The first row that follows every change before `row`, or -1 if there has been no change. */
export function firstRowAfterChange(
  times: Float64Array,
  row: number,
  changes: readonly number[] = [],
): number {
  const change = changes.findLast((time) => time < times[row]);
  return change === undefined ? BEFORE_FIRST_ROW : bisectLeft(times, change);
}

/** Null for a current value or a total, which have no window. */
export function trailingWindow(
  { metrics, series: { times, values, totals } }: SampledRun,
  id: string,
  options: WindowOptions,
): TrailingWindow | null {
  const column = metrics.findIndex((metric) => metric.id === id);
  if (!totals || column < 0 || times.length === 0) return null;
  // Values are stored row by row. A mean is its sum divided by its weight, which is NaN for other kinds of metric.
  const cell = (row: number): number => row * metrics.length + column;
  const count = (row: number): number => (row < 0 ? 0 : totals.counts[cell(row)]);
  const weight = (row: number): number => (row < 0 ? 0 : totals.weights[cell(row)]);
  const sum = (row: number): number => (weight(row) === 0 ? 0 : values[cell(row)] * weight(row));
  const hasCounts = !Number.isNaN(count(0));
  const hasWeights = !Number.isNaN(weight(0));
  if (!hasCounts && !hasWeights && !metrics[column].sinceStartOnly) return null;

  // A percentile's rank from 0 to 1, or 0 for a mean or rate. The 0.99 quantile needs 100 samples.
  const rank = totals.histograms[0][column]?.rank ?? 0;
  const { runs = 1 } = options;
  const { countsOverdue, leavesOut } = metrics[column];
  const required = Math.max(Math.ceil(MIN_SAMPLES / runs), Math.round(1 / (1 - rank)));
  // Without weights, an earlier row cannot be subtracted, so the window always starts at time 0.
  const canRestart = hasWeights;
  const seconds = canRestart ? options.seconds : 0;
  // A rate per unit of time has NaN for its count, and so never has too few samples.
  const hasTooFew = (from: number, to: number): boolean => count(to) - count(from) < required;

  function valueBetween(from: number, to: number): number {
    if (hasTooFew(from, to) || weight(to) === weight(from)) return NaN;
    if (from < 0) return values[cell(to)];
    const histogram = totals?.histograms[to][column];
    if (histogram)
      return quantileBetween(
        histogram,
        totals.histograms[from][column]?.pairs ?? [],
        count(to) - count(from),
      );
    // Recovering the sums from the means leaves rounding noise, which would show as -0.000000001%.
    const mean = (sum(to) - sum(from)) / (weight(to) - weight(from));
    const noise = (RELATIVE_NOISE * Math.abs(sum(to))) / (weight(to) - weight(from));
    const value = Math.abs(mean) < noise ? 0 : Number(mean.toPrecision(9));
    return countsOverdue ? Math.min(100, Math.max(0, value)) : value;
  }

  /** A time or cost per piece of work has no value while none is served, however many were served before. */
  function isNoneServed(row: number): boolean {
    if (!leavesOut || !(options.seconds > 0)) return false;
    return count(row) === count(bisectRight(times, times[row] - options.seconds) - 1);
  }

  function at(row: number): WindowReading {
    const earliestStart = canRestart ? firstRowAfterChange(times, row, options.changes) : BEFORE_FIRST_ROW;
    const rowAtFullLength = seconds > 0 ? bisectRight(times, times[row] - seconds) - 1 : BEFORE_FIRST_ROW;
    const usualStart = Math.max(earliestStart, rowAtFullLength);
    const canWiden = (start: number): boolean =>
      start > earliestStart && times[row] - times[start] < MAX_WIDENING * seconds;
    let from = usualStart;
    while (canWiden(from) && hasTooFew(from, row)) from--;

    const value = isNoneServed(row) ? NaN : valueBetween(from, row);
    const span: Span = { seconds, widened: from < usualStart && !Number.isNaN(value) };
    if (from >= 0 && from === earliestStart) span.restarted = true;
    // The older samples that a widened window has found say nothing about an outage.
    return { value, from: isNoneServed(row) ? usualStart : from, span };
  }

  return { at, count, weight, sum, canRestart, isPercentile: rank > 0 };
}

/** A metric over a trailing window, with gaps where samples are too few. Null for a current value or a total. */
export function windowedSeries(
  run: SampledRun,
  id: string,
  options: WindowOptions,
): (TimeSeries & { span: Span }) | null {
  const window = trailingWindow(run, id, options);
  if (!window) return null;
  const { times } = run.series;
  const readings = Array.from(times, (_, row) => window.at(row));
  const span = { ...readings[readings.length - 1].span, widened: readings.some(({ span }) => span.widened) };
  return { times, values: Float64Array.from(readings, ({ value }) => value), span };
}

/** The trailing window unless the user chooses one: a round length near a tenth of the time axis. */
export function defaultWindow(horizon: number): number {
  // The length is round in hours or minutes if the axis spans at least ten of them, and otherwise in seconds.
  const unit = [3600, 60].find((seconds) => horizon >= 10 * seconds) ?? 1;
  return unit * tickStep(0, horizon / unit, 10);
}
