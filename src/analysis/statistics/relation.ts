/**
 * What a lead and a tie are. The page decides every lead between paired runs in `outcomes.ts`. The command line's
 * tables use the plain 95% interval of `relateSeeds`.
 */
import { difference, type Estimate, meanOf } from './interval.ts';
import { quantile95 } from './tDistribution.ts';

/** Of a first result to a second. "unknown" is no tie: the data allow both no difference and one that matters. */
export type Relation = 'ahead' | 'behind' | 'tied' | 'unknown';

/** By default, results tie within this fraction of the smaller one. */
export const RELATIVE_MARGIN = 0.1;

/** By default, percentages tie within this many points. */
export const PERCENT_MARGIN = 2;

export const defaultMargin = (a: number, b: number, isPercent = false): number =>
  isPercent ? PERCENT_MARGIN : RELATIVE_MARGIN * Math.min(Math.abs(a), Math.abs(b));

/**
 * Judges a lead, the first result less the second. `margin` is the largest difference that does not matter. A tie
 * needs the whole interval inside the margin, so noise never makes one. Otherwise, a lead must exclude zero.
 */
export function relate({ mean, half }: Estimate, margin: number): Relation {
  if (Math.abs(mean) + half <= margin) return 'tied';
  if (mean > half) return 'ahead';
  return -mean > half ? 'behind' : 'unknown';
}

/** For results that share no seeds. An exact value has a `half` of 0. */
export const relateEstimates = (a: Estimate, b: Estimate, margin = defaultMargin(a.mean, b.mean)): Relation =>
  relate({ mean: a.mean - b.mean, half: Math.hypot(a.half, b.half) }, margin);

/** For outcomes that are paired by seed. "ahead" means higher. */
export const relateSeeds = (
  a: readonly number[],
  b: readonly number[],
  margin = defaultMargin(meanOf(a), meanOf(b)),
): Relation => relate(difference(a, b), margin);

export const isLead = (relation: Relation): boolean => relation === 'ahead' || relation === 'behind';

/**
 * One of many `comparisons` leads by chance, so a lead must also hold when its 95% interval, which has `freedom` degrees
 * of freedom, is widened for their number (Bonferroni's correction).
 */
export function relateAmong(comparisons: number, gap: Estimate, freedom: number, margin: number): Relation {
  const relation = relate(gap, margin);
  if (!isLead(relation)) return relation;
  const widening = quantile95(freedom, comparisons) / quantile95(freedom);
  return relate({ mean: gap.mean, half: widening * gap.half }, margin);
}
