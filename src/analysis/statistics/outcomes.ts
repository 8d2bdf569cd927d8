/** Compares the results of designs. No lead rests on work that a result leaves out. */
import { difference, meanOf } from './interval.ts';
import { isBound, isLowerBound, isUpperBound, type Served, servesLess, serveUnequally } from './leftOut.ts';
import { defaultMargin, isLead, RELATIVE_MARGIN, type Relation, relateAmong } from './relation.ts';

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

/** One design's result in each seed, and the work that it leaves out. */
export interface Result extends Served {
  outcomes: Outcomes;
}

type Direction = 'more' | 'less';

/** By the numbers alone. "ahead" means that the first is higher. */
function relateOutcomes(a: Outcomes, b: Outcomes, rules: Tolerance): Relation {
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

/** Why two results neither tie nor are merely close: they serve unequal shares, or one is only a bound. */
export type Imbalance = 'unequal' | 'bound';

export function findImbalance(...results: readonly Served[]): Imbalance | undefined {
  if (serveUnequally(...results)) return 'unequal';
  return results.some(isBound) ? 'bound' : undefined;
}

/** Whether the true values could be in the other order than the means. */
const mayBeReversed = (lower: Served, higher: Served): boolean => isLowerBound(lower) || isUpperBound(higher);

/** Whether a better mean would count. It does not if that design serves clearly less, or if a bound could explain the gap. */
export const mayLead = (leader: Served, rival: Served, better: Direction): boolean =>
  !servesLess(leader, rival) &&
  !(better === 'less' ? mayBeReversed(leader, rival) : mayBeReversed(rival, leader));

/** The results that may stand first in a list, since no other serves clearly more. */
export const listContenders = <T extends Served>(results: readonly T[]): T[] =>
  results.filter((result) => !results.some((other) => servesLess(result, other)));

/** "ahead" means that the first is better. A lead or a tie that left-out work could explain is "unknown". */
export function compareOutcomes(a: Result, b: Result, rules: Tolerance & { better: Direction }): Relation {
  const { better } = rules;
  const [first, second] = better === 'more' ? [a, b] : [b, a];
  const relation = relateOutcomes(first.outcomes, second.outcomes, rules);
  if (!isLead(relation)) return findImbalance(a, b) ? 'unknown' : relation;
  return (relation === 'ahead' ? mayLead(a, b, better) : mayLead(b, a, better)) ? relation : 'unknown';
}

/**
 * Orders two results without a test for noise: positive if the first is better. Serving clearly more comes first, and
 * then `gap`, which is the first's mean less the second's.
 */
export function compareMeans(a: Served, b: Served, gap: number, better: Direction): number {
  if (serveUnequally(a, b)) return servesLess(a, b) ? -1 : 1;
  if (gap < 0 ? mayBeReversed(a, b) : mayBeReversed(b, a)) return 0;
  return better === 'more' ? gap : -gap;
}
