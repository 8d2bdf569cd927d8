import { Chance } from '../../engine/math/chance.ts';

export interface Interval {
  mean: number;
  low: number;
  high: number;
}

const RESAMPLES = 2000;

/**
 * The mean with its 95% percentile bootstrap interval (Efron 1979). With one value, the interval is infinite.
 */
export function bootstrap(values: readonly number[]): Interval {
  const size = values.length;
  if (size === 0) throw new RangeError('bootstrap: no values; expected at least one');
  const mean = values.reduce((sum, value) => sum + value, 0) / size;
  if (size === 1) return { mean, low: -Infinity, high: Infinity };
  const chance = new Chance(1, 'bootstrap');
  const means = new Float64Array(RESAMPLES);
  for (let i = 0; i < RESAMPLES; i++) {
    let sum = 0;
    for (let k = 0; k < size; k++) sum += values[chance.below(size)];
    means[i] = sum / size;
  }
  means.sort();
  return { mean, low: means[Math.floor(0.025 * RESAMPLES)], high: means[Math.ceil(0.975 * RESAMPLES) - 1] };
}
