/**
 * A histogram of latencies with logarithmic bins, from which percentiles are read without keeping every
 * sample.
 */
import { exp, log } from '../../../../math/index.ts';

/** Bin edges grow geometrically by this ratio, so a percentile is accurate to 0.5%. */
const BIN_RATIO = 1.01;
const MIN_SECONDS = 1e-5;
const LOG_BIN_RATIO = log(BIN_RATIO);

/** A sparse latency histogram: counts by bin index. */
export type Histogram = Map<number, number>;

/** The latency at the centre of a bin. */
export const binSeconds = (bin: number): number =>
  bin === 0 ? 0 : MIN_SECONDS * exp((bin - 0.5) * LOG_BIN_RATIO);

export function recordLatency(histogram: Histogram, seconds: number): void {
  const bin = seconds <= MIN_SECONDS ? 0 : 1 + Math.floor(log(seconds / MIN_SECONDS) / LOG_BIN_RATIO);
  histogram.set(bin, (histogram.get(bin) ?? 0) + 1);
}

/**
 * The p-quantile in seconds, or NaN without samples. `baseline` is an earlier copy of the histogram whose
 * samples are excluded.
 */
export function percentile(histogram: Histogram, p: number, baseline?: Histogram): number {
  const countOf = (bin: number): number => (histogram.get(bin) ?? 0) - (baseline?.get(bin) ?? 0);
  // Every metric sample comes here, and a typed array sorts much faster than a list of pairs.
  const bins = new Float64Array([...histogram.keys()]).sort();
  let total = 0;
  for (const bin of bins) total += countOf(bin);
  let cumulative = 0;
  for (const bin of bins) {
    const count = countOf(bin);
    cumulative += count;
    if (count > 0 && cumulative >= p * total) return binSeconds(bin);
  }
  return Number.NaN;
}
