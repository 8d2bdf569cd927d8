/**
 * What a lead and a tie are. The page decides every lead between paired runs by `compareOutcomes`. The command line's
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

/**
 * A lead between outcomes allows for about one slider's comparisons. The number is fixed, so that a setting has the
 * same verdict on every track and in every sentence.
 */
const COMPARISONS = 7;

/** Which differences matter. */
export interface Tolerance {
  /** Percentages are compared by their difference, and other positive measures by their ratio. */
  isPercent?: boolean;
  /** The largest difference that does not matter, in the measure's unit, if it has one of its own. */
  margin?: number;
}

/** One result for each seed. Compared results have the same seeds in the same order. */
export type Outcomes = readonly number[];

/** "ahead" means that the first is higher. */
export function compareOutcomes(a: Outcomes, b: Outcomes, rules: Tolerance): Relation {
  const { isPercent } = rules;
  const freedom = Math.min(a.length, b.length) - 1;
  if (freedom < 1) return 'unknown';
  // Designs that succeed in every run have a wide interval, but nothing is left to call.
  if (a.length === b.length && a.every((value, seed) => value === b[seed])) return 'tied';
  // Times and costs are skewed, and one very slow run would hide a lead in all the others.
  const usesRatio = !isPercent && rules.margin === undefined && [...a, ...b].every((value) => value > 0);
  const gap = usesRatio ? difference(a.map(Math.log), b.map(Math.log)) : difference(a, b, isPercent);
  const margin = usesRatio
    ? Math.log(1 + RELATIVE_MARGIN)
    : (rules.margin ?? defaultMargin(meanOf(a), meanOf(b), isPercent));
  const relation = relateAmong(COMPARISONS, gap, freedom, margin);
  // A chart shows the means, which a lead must not contradict.
  return isLead(relation) && gap.mean * (meanOf(a) - meanOf(b)) <= 0 ? 'unknown' : relation;
}
