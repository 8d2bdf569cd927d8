/** Finds which of two designs leads where along the axis, and by how much. `contestWords.ts` words the result. */
import { union } from 'd3';
import { isLowerBound } from '../../analysis/statistics/leftOut.ts';
import { compareOutcomes } from '../../analysis/statistics/outcomes.ts';
import { judgeCurves, meanAt, resultAt } from '../curves/reading.ts';
import { isBetter, marginOf, type Rules } from '../judge.ts';
import type { Design, Facts } from './facts.ts';

/** If no ratio reaches this, gaps are given in percent. */
const LARGE_RATIO = 2;

/** How far a winner is ahead, at each value of the axis in `at`. A percentage is one of the loser's mean. */
export interface Gaps {
  unit: 'points' | 'ratio' | 'percent';
  at: readonly number[];
  values: readonly number[];
}

/**
 * Neither design wins anywhere. In a "tie" the runs show that. If they are "close", only their means are within the
 * margin, and if they are "unclear", noise hides a larger difference.
 */
export interface Draw {
  kind: 'tie' | 'close' | 'unclear';
  pair: readonly Design[];
  /** The values of the axis at which both have a result. */
  shared: readonly number[];
}

/** Each design wins somewhere. `wins` and `losses` are values of the axis, seen from the first of `pair`. */
export interface Crossing {
  kind: 'crossing';
  pair: readonly Design[];
  wins: readonly number[];
  losses: readonly number[];
}

/** One design clearly wins somewhere, and loses nowhere. */
export interface ClearLead {
  kind: 'lead';
  winner: Design;
  loser: Design;
  wins: readonly number[];
  /** The winner's curve is mostly ahead, and only noise limits its wins, so naming their place would mislead. */
  isBlurred: boolean;
  /** Absent if a ratio would mean nothing, or if a result is only a lower bound. */
  gaps?: Gaps;
}

export type Contest = Draw | Crossing | ClearLead;

/** Whether a declared limit makes runs of every design fail at this value of the axis. */
export const allExceedLimits = (designs: readonly Design[], at: number): boolean =>
  designs.every(({ sizeLimit }) => sizeLimit?.isExceededAt(at));

const hasLowerBound = (pair: readonly Design[]): boolean =>
  pair.some(({ samples }) => samples.some(isLowerBound));

function measureGaps(pair: readonly Design[], at: readonly number[], { isPercent }: Rules): Gaps | undefined {
  const means = at.map((size) => pair.map((design) => meanAt(design, size) ?? NaN));
  if (isPercent) return { unit: 'points', at, values: means.map(([a, b]) => Math.abs(a - b)) };
  if (means.flat().some((mean) => mean <= 0)) return undefined;
  const ratios = means.map((both) => Math.max(...both) / Math.min(...both));
  if (Math.max(...ratios) >= LARGE_RATIO) return { unit: 'ratio', at, values: ratios };
  return { unit: 'percent', at, values: means.map(([a, b]) => (100 * Math.abs(a - b)) / b) };
}

function classifyDraw([a, b]: readonly Design[], shared: readonly number[], rules: Rules): Draw['kind'] {
  if (shared.every((at) => compareOutcomes(resultAt(a, at), resultAt(b, at), rules) === 'tied')) return 'tie';
  const areClose = shared.every((at) => {
    const [x, y] = [a, b].map((design) => meanAt(design, at) ?? NaN);
    return Math.abs(x - y) <= marginOf(x, y, rules);
  });
  return areClose ? 'close' : 'unclear';
}

/** The sizes at which a design's mean is better by more than the margin, as its curve shows, however noisy it is. */
function listAhead(sizes: readonly number[], rules: Rules, design: Design, other: Design): number[] {
  return sizes.filter((at) => {
    const [mean, otherMean] = [design, other].map((one) => meanAt(one, at) ?? NaN);
    const advantage = rules.better === 'more' ? mean - otherMean : otherMean - mean;
    return advantage > marginOf(mean, otherMean, rules);
  });
}

function measureLead(
  [winner, loser]: readonly Design[],
  wins: readonly number[],
  shared: readonly number[],
  rules: Rules,
): ClearLead {
  const ahead = [...union(wins, listAhead(shared, rules, winner, loser))].sort((x, y) => x - y);
  const isScattered = shared.some((at) => at > wins[0] && at < wins[wins.length - 1] && !wins.includes(at));
  const leading = isScattered ? listAhead(shared, { ...rules, margin: 0 }, winner, loser) : ahead;
  const isNeverBehind = listAhead(shared, rules, loser, winner).length === 0;
  const isBlurred = leading.length > Math.max(wins.length, shared.length / 2) && isNeverBehind;
  const gaps = hasLowerBound([winner, loser])
    ? undefined
    : measureGaps([winner, loser], isBlurred ? ahead : wins, rules);
  return { kind: 'lead', winner, loser, wins, isBlurred, gaps };
}

/**
 * `pair` has the better design at the visitor's size first. Undefined if the two compare at no size. Where they have
 * an imbalance, they compare only if one leads all the same.
 */
export function findContest({ sizes, rules }: Facts, pair: readonly Design[]): Contest | undefined {
  const areComparable = (at: number): boolean =>
    ![undefined, 'unequal', 'bound'].includes(judgeCurves(pair, at, rules)?.kind);
  const shared = sizes.filter(areComparable);
  if (shared.length === 0) return undefined;
  const listWins = (design: Design, other: Design): number[] =>
    shared.filter((at) => isBetter(resultAt(design, at), resultAt(other, at), rules));
  const [a, b] = listWins(pair[0], pair[1]).length > 0 ? pair : pair.toReversed();
  const [wins, losses] = [listWins(a, b), listWins(b, a)];
  // A tie at the few sizes without a lower bound would be taken for the verdict on the designs.
  if (wins.length === 0 && hasLowerBound(pair)) return undefined;
  if (wins.length === 0) {
    // Two designs that fail do not tie.
    const working = shared.filter((at) => !allExceedLimits(pair, at));
    return working.length > 0
      ? { kind: classifyDraw(pair, working, rules), pair, shared: working }
      : undefined;
  }
  if (losses.length > 0) return { kind: 'crossing', pair: [a, b], wins, losses };
  return measureLead([a, b], wins, shared, rules);
}
