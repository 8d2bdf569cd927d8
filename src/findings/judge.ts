/** The one rule for a lead, between two designs and between two sizes of one design. */
import { difference, meanOf } from '../analysis/statistics/interval.ts';
import {
  defaultMargin,
  isLead,
  RELATIVE_MARGIN,
  type Relation,
  relate,
} from '../analysis/statistics/relation.ts';
import { quantile95 } from '../analysis/statistics/tDistribution.ts';
import type { NoLead } from '../content/examples/finding.ts';

/**
 * Every lead allows for about one slider's comparisons (Bonferroni's correction). The number is fixed, so that a
 * setting has the same verdict on every track and in every sentence.
 */
const COMPARISONS = 7;
/** A percentage within this many points of its best is a success, and within as many of its worst a failure. */
const NEAR_LIMIT = 10;

/** How a measure's results are compared. */
export interface Rules {
  better: 'more' | 'less';
  /** Percentages are compared by their difference, and other positive measures by their ratio. */
  isPercent?: boolean;
  /** Nothing says that `better` is better, so no result is a success or a failure. */
  isNeutral?: boolean;
  /** The largest difference that does not matter, in the measure's unit, if it has one of its own. */
  margin?: number;
}

/** One result for each seed. Compared results have the same seeds in the same order. */
type Outcomes = readonly number[];

/** "ahead" means that the first is higher. */
export function compareOutcomes(
  a: Outcomes,
  b: Outcomes,
  rules: Pick<Rules, 'isPercent' | 'margin'>,
): Relation {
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
  const relation = relate(gap, margin);
  if (!isLead(relation)) return relation;
  // A chart shows the means, which a lead must not contradict.
  if (gap.mean * (meanOf(a) - meanOf(b)) <= 0) return 'unknown';
  const widening = quantile95(freedom, COMPARISONS) / quantile95(freedom);
  return relate({ mean: gap.mean, half: widening * gap.half }, margin);
}

export const isBetter = (a: Outcomes, b: Outcomes, rules: Rules): boolean =>
  compareOutcomes(a, b, rules) === (rules.better === 'more' ? 'ahead' : 'behind');

/** Who wins at one setting, or else why the best two designs have no lead. A line is a design's position. */
export type PointVerdict = { kind: 'winner'; line: number } | { kind: NoLead; lines: [number, number] };

function explainNoLead(best: Outcomes, rival: Outcomes, rules: Rules): NoLead {
  if (rules.isPercent && !rules.isNeutral) {
    const scores = [best, rival].map(meanOf).map((mean) => (rules.better === 'more' ? mean : 100 - mean));
    if (scores.every((score) => score >= 100 - NEAR_LIMIT)) return 'succeed';
    if (scores.every((score) => score <= NEAR_LIMIT)) return 'fail';
  }
  return compareOutcomes(best, rival, rules) === 'tied' ? 'tie' : 'close';
}

/** The winner leads every other design. Undefined unless there are several designs, and all have a result. */
export function judgePoint(designs: readonly Outcomes[], rules: Rules): PointVerdict | undefined {
  if (designs.length < 2 || designs.some(({ length }) => length === 0)) return undefined;
  const sign = rules.better === 'more' ? -1 : 1;
  const [best, ...others] = [...designs.keys()].sort(
    (a, b) => sign * (meanOf(designs[a]) - meanOf(designs[b])),
  );
  const rival = others.find((other) => !isBetter(designs[best], designs[other], rules));
  if (rival === undefined) return { kind: 'winner', line: best };
  const kind = explainNoLead(designs[best], designs[rival], rules);
  return { kind, lines: [Math.min(best, rival), Math.max(best, rival)] };
}
