import type { SampledHistogram } from '../../contract/series.ts';
import type { MetricReader } from '../outcome.ts';

/** One sample of `SeriesTotals`, by metric. */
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
  const shared = new Map<unknown, Float64Array>();
  for (const [column, { source }] of readers.entries()) {
    if (!source) continue;
    const { metric, layer } = source;
    const { state, host, values } = layer;
    if (metric.percentile) {
      const { rank, histogram } = metric.percentile;
      const pairs =
        shared.get(histogram) ?? Float64Array.from([...histogram(state)].sort((a, b) => a[0] - b[0]).flat());
      shared.set(histogram, pairs);
      histograms[column] = { rank, pairs };
      // `pairs` alternates value and count, so this adds up the entries at odd indices.
      counts[column] = pairs.reduce((sum, count, i) => sum + (i % 2) * count, 0);
    }
    if (metric.count) counts[column] = metric.count(state, host, values);
    if (!metric.sinceStartOnly) weights[column] = metric.weight?.(state, host, values) ?? counts[column];
  }
  return { counts, weights, histograms };
}
