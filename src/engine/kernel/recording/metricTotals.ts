import type { SampledHistogram } from '../../contract/series.ts';
import type { MetricReader } from '../outcome.ts';

/**
 * The running totals behind each metric at one time, from which charts compute it over a trailing window. They are
 * indexed by metric: its number of samples, the total that it divides by, and for a percentile its histogram.
 * NaN means that the metric has no such total.
 */
export interface Totals {
  counts: number[];
  weights: number[];
  histograms: Record<number, SampledHistogram>;
}

/** Reads the running totals behind the metrics that are means, rates or percentiles since time 0. */
export function readTotals(readers: readonly MetricReader[]): Totals {
  const counts = readers.map(() => Number.NaN);
  const weights = readers.map(() => Number.NaN);
  const histograms: Totals['histograms'] = {};
  // The percentiles of one quantity share their histogram.
  const pairsByHistogram = new Map<unknown, Float64Array>();
  for (const [column, { source }] of readers.entries()) {
    if (!source) continue;
    const { metric, layer } = source;
    const { state, host, values } = layer;
    if (metric.percentile) {
      const { rank, histogram } = metric.percentile;
      const pairs = pairsByHistogram.get(histogram) ?? toSortedPairs(histogram(state));
      pairsByHistogram.set(histogram, pairs);
      histograms[column] = { rank, pairs };
      counts[column] = countSamples(pairs);
    }
    if (metric.count) counts[column] = metric.count(state, host, values);
    if (!metric.sinceStartOnly) weights[column] = metric.weight?.(state, host, values) ?? counts[column];
  }
  return { counts, weights, histograms };
}

/** Flattens a histogram to value, count, value, count, … by ascending value. */
const toSortedPairs = (histogram: Iterable<readonly [value: number, count: number]>): Float64Array =>
  Float64Array.from([...histogram].sort(([a], [b]) => a - b).flat());

function countSamples(pairs: Float64Array): number {
  let total = 0;
  for (let i = 1; i < pairs.length; i += 2) total += pairs[i];
  return total;
}
