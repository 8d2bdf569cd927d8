import { quantile95 } from './tDistribution.ts';

export interface Estimate {
  mean: number;
  /** Half-width of the 95% confidence interval (the longer side if asymmetric); infinite for a single value. */
  half: number;
}

/** Sums offsets from the first value, so that the mean of equal values is exact. */
export const meanOf = ([first, ...others]: readonly number[]): number =>
  first + others.reduce((sum, value) => sum + (value - first), 0) / (others.length + 1);

/**
 * The mean of independent runs with a 95% Student's t interval. Percentages that are all 0 or 100 use the
 * Wilson interval, because six successes in six do not imply certainty.
 */
export function estimate(values: readonly number[], isShare = false): Estimate {
  if (values.length === 0) throw new RangeError('estimate: no values; expected at least one');
  const mean = meanOf(values);
  if (isShare && areYesOrNo(values)) {
    const { low, high } = wilson(mean / 100, values.length);
    return { mean, half: 100 * Math.max(high - mean / 100, mean / 100 - low) };
  }
  if (values.length === 1) return { mean, half: Infinity };
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  const freedom = values.length - 1;
  return { mean, half: quantile95(freedom) * Math.sqrt(squares / freedom / values.length) };
}

const areYesOrNo = (values: readonly number[]): boolean =>
  values.every((value) => value === 0 || value === 100);

/** The 95% score interval of a proportion from 0 to 1 (Wilson, J. Am. Stat. Assoc. 22, 1927). */
export function wilson(share: number, trials: number): { low: number; high: number } {
  if (!(trials >= 1 && share >= 0 && share <= 1))
    throw new RangeError(`wilson: ${share} of ${trials} trials; expected a share of at least one`);
  return scoreInterval(share, trials, 1.959963984540054);
}

/** Wilson's interval for the normal quantile `z`. */
export function scoreInterval(share: number, trials: number, z: number): { low: number; high: number } {
  const weight = 1 + (z * z) / trials;
  const middle = (share + (z * z) / (2 * trials)) / weight;
  const reach = (z / weight) * Math.sqrt((share * (1 - share)) / trials + (z * z) / (4 * trials * trials));
  return { low: Math.max(0, middle - reach), high: Math.min(1, middle + reach) };
}

/**
 * First minus second, paired by seed so that shared randomness cancels. For binary outcomes the two
 * intervals are added in quadrature (Newcombe, Stat. Med. 17, 1998), since identical differences would give
 * zero width.
 */
export function difference(first: readonly number[], second: readonly number[], isShare = false): Estimate {
  const seeds = Math.min(first.length, second.length);
  const [a, b] = [first.slice(0, seeds), second.slice(0, seeds)];
  const paired = estimate(a.map((value, i) => value - b[i]));
  if (!isShare || !areYesOrNo(a) || !areYesOrNo(b)) return paired;
  return { mean: paired.mean, half: Math.hypot(estimate(a, true).half, estimate(b, true).half) };
}
