import type { Estimate } from '../../../content/questions/architecture/comparison.ts';
import { studentQuantile } from '../../../analysis/statistics/tDistribution.ts';

/** Standard errors in half of a 95% confidence interval for the mean of `count` values. */
export const criticalValue = (count: number): number => studentQuantile(0.975, count - 1);

export function estimateMean(values: readonly number[]): Estimate {
  const count = values.length;
  const mean = values.reduce((sum, value) => sum + value, 0) / count;
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  return { mean, margin: criticalValue(count) * Math.sqrt(squares / (count * (count - 1))) };
}
