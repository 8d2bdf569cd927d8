/** Estimates the exponent of a curve: the b for which its values grow like n^b. */
import { meanOf } from '../interval.ts';
import { type Bounded, fitLinear, sumOfSquares } from '../regression.ts';
import { quantile95 } from '../tDistribution.ts';
import { logLogSlope, type Size, varianceOfMean } from './sizes.ts';

/** Whether a parabola fits the logarithms significantly better than a line (an F test at 5%). */
function isCurved(sizes: readonly Size[]): boolean {
  const freedom = sizes.length - 3;
  if (freedom < 1) return false;
  const data = sizes.map(({ n, mean }) => ({ x: Math.log(n), y: Math.log(mean), weight: 1 }));
  const squaredErrorOf = (terms: (x: number) => number[]): number => {
    const coefficients = fitLinear(data, terms);
    return sumOfSquares(data, (x) => terms(x).reduce((sum, term, i) => sum + term * coefficients[i], 0));
  };
  const lineError = squaredErrorOf((x) => [1, x]);
  const parabolaError = squaredErrorOf((x) => [1, x, x * x]);
  // With one extra parameter, the critical F is the square of the critical t.
  return (lineError - parabolaError) * freedom > quantile95(freedom) ** 2 * parabolaError;
}

/**
 * The slope of log value against log n. Its interval comes from the scatter of the means about the line. If the
 * slope differs between the smaller and the larger sizes, it is still changing, and the interval grows by that much.
 */
export function fitExponent(sizes: readonly Size[]): Bounded {
  const { slope, error } = logLogSlope(sizes);
  const middle = (sizes.length - 1) / 2;
  // The two halves overlap in the middle.
  const lower = sizes.slice(0, Math.ceil(middle) + 1);
  const upper = sizes.slice(Math.floor(middle));
  const drift = Math.abs(logLogSlope(upper).slope - logLogSlope(lower).slope);
  const noise = Math.sqrt(meanOf(sizes.map((size) => varianceOfMean(size) / size.mean ** 2)));
  // For evenly spaced sizes, the drift's standard error is about 5 × noise over the range of ln n.
  const driftError = (5 * noise) / Math.log(sizes[sizes.length - 1].n / sizes[0].n);
  const exceedsNoise = drift > 2 * driftError;
  const half = quantile95(sizes.length - 2) * error + (exceedsNoise || isCurved(sizes) ? drift : 0);
  return { value: slope, low: slope - half, high: slope + half };
}
