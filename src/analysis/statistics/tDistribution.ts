import { incompleteBeta } from '../../input/incompleteBeta.ts';

/**
 * Quantile of Student's t by bisection of its distribution function; good to 1e-9 for one degree of freedom or more.
 */
export function studentQuantile(p: number, freedom: number): number {
  if (!(p > 0 && p < 1)) throw new RangeError(`studentQuantile: p ${p}; expected between 0 and 1`);
  if (p < 0.5) return -studentQuantile(1 - p, freedom);
  let low = 0;
  let high = 1;
  while (studentCdf(high, freedom) < p) high *= 2;
  for (let i = 0; i < 80; i++) {
    const middle = (low + high) / 2;
    if (studentCdf(middle, freedom) < p) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

const quantiles = new Map<number | string, number>();

/** The number of standard errors on each side of a 95% interval, widened for several comparisons (Bonferroni). */
export function quantile95(freedom: number, comparisons = 1): number {
  const key = comparisons === 1 ? freedom : `${freedom} ${comparisons}`;
  const found = quantiles.get(key) ?? studentQuantile(1 - 0.025 / comparisons, freedom);
  quantiles.set(key, found);
  return found;
}

/** P(T <= t) through the regularised incomplete beta function. */
function studentCdf(t: number, freedom: number): number {
  const x = freedom / (freedom + t * t);
  const tail = incompleteBeta(x, freedom / 2, 0.5) / 2;
  return t >= 0 ? 1 - tail : tail;
}
