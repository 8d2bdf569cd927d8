/** Who wins among several designs, by the page's rule for a lead. */
import { meanOf } from '../analysis/statistics/interval.ts';
import {
  compareOutcomes,
  findImbalance,
  mayLead,
  type Result,
  type Tolerance,
} from '../analysis/statistics/outcomes.ts';
import { defaultMargin } from '../analysis/statistics/relation.ts';
import type { Compared } from '../analysis/studies/scaling/experiment.ts';
import type { NoLead } from '../content/examples/finding.ts';

export type { Result };

/** A percentage within this many points of its best is a success, and within as many of its worst a failure. */
const NEAR_LIMIT = 10;

/** How a measure's results are compared. */
export interface Rules extends Tolerance {
  better: 'more' | 'less';
  /** Nothing says that `better` is better, so no result is a success or a failure. */
  isNeutral?: boolean;
}

/** The largest difference between two results that does not matter. */
export const marginOf = (a: number, b: number, { margin, isPercent }: Rules): number =>
  margin ?? defaultMargin(a, b, isPercent);

export const isBetter = (a: Result, b: Result, rules: Rules): boolean =>
  compareOutcomes(a, b, rules) === 'ahead';

/** Who wins at one setting, or else why the best two designs have no lead. A line is a design's position. */
export type PointVerdict =
  | { kind: 'winner'; line: number }
  | {
      kind: NoLead;
      lines: [number, number];
      /** There are further designs, and all of them lose. */
      beatsOthers?: true;
    };

function explainNoLead(best: Result, rival: Result, rules: Rules): NoLead {
  if (rules.isPercent && !rules.isNeutral) {
    const scores = [best, rival]
      .map(({ outcomes }) => meanOf(outcomes))
      .map((mean) => (rules.better === 'more' ? mean : 100 - mean));
    if (scores.every((score) => score >= 100 - NEAR_LIMIT)) return 'succeed';
    if (scores.every((score) => score <= NEAR_LIMIT)) return 'fail';
  }
  return compareOutcomes(best, rival, rules) === 'tied' ? 'tie' : 'close';
}

/** The winner leads every other design. Undefined unless there are several designs, and all have a result. */
export function judgePoint(designs: readonly Result[], rules: Rules): PointVerdict | undefined {
  if (designs.length < 2 || designs.some(({ outcomes }) => outcomes.length === 0)) return undefined;
  const sign = rules.better === 'more' ? -1 : 1;
  const [best, ...others] = [...designs.keys()].sort(
    (a, b) => sign * (meanOf(designs[a].outcomes) - meanOf(designs[b].outcomes)),
  );
  const rivals = others.filter((other) => !isBetter(designs[best], designs[other], rules));
  const rival = rivals.find((other) => !mayLead(designs[best], designs[other], rules.better)) ?? rivals.at(0);
  if (rival === undefined) return { kind: 'winner', line: best };
  const imbalance = findImbalance(designs[best], designs[rival]);
  const kind = imbalance ?? explainNoLead(designs[best], designs[rival], rules);
  const beatsOthers = !imbalance && rivals.length === 1 && others.length > 1;
  return { kind, lines: [Math.min(best, rival), Math.max(best, rival)], ...(beatsOthers && { beatsOthers }) };
}

const ADVANTAGES = {
  time: ['Faster', 'Fastest'],
  cost: ['Cheaper', 'Cheapest'],
  result: ['Better', 'Best'],
} as const;

/** What a lead is called, against one rival and against several. A time that should be long is a result. */
export const nameLead = (compared: Compared, { better }: Pick<Rules, 'better'>): readonly [string, string] =>
  ADVANTAGES[better === 'less' ? compared : 'result'];
