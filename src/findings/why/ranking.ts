/** Ranks a visitor's changes by their measured effects. */
import { mean, sort } from 'd3';
import { difference, type Estimate, meanOf } from '../../analysis/statistics/interval.ts';
import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import type { Change } from '../../document/changes.ts';
import type { Rules } from '../judge.ts';
import type { Trial } from './trials.ts';
import { serveUnequally } from '../../analysis/statistics/leftOut.ts';

/** A clear effect reaches this share of the gap. */
const MIN_SHARE = 0.1;
/** A measure that is no percentage must move by this share of its value for the gap to count. */
const MIN_RELATIVE_GAP = 0.05;

/** A trial is absent if it could not be run. */
export interface ChangeTrials {
  change: Change;
  /** The start with only this change. */
  alone?: Trial;
  /** The present without it. */
  undone?: Trial;
}

export interface RankedChange extends ChangeTrials {
  /** The mean of what it does alone and what it adds to the others. It is positive if it widens the gap. */
  effect: number;
  isClear: boolean;
  /** Whether the means hardly move, alone or beside the others. A change that is neither this nor clear is lost in noise. */
  isSlight: boolean;
  /** What it adds to the other changes, signed as `effect` is. Absent unless that is clear. */
  added?: number;
  /** Whether it clearly does something by itself. */
  isClearAlone: boolean;
}

export interface Ranking {
  before: Trial;
  now: Trial;
  /** What the gap and the effects are of: the measure's mean, or the percentage of runs that have a result. */
  basis: 'mean' | 'finished';
  /** The size of the difference between now and before. */
  gap: number;
  isGapClear: boolean;
  /** By the size of what undoing them clearly does, whatever its sign, and then by that of their `effect`. */
  changes: readonly RankedChange[];
}

const excludesZero = (effect?: Estimate): boolean =>
  effect !== undefined && Math.abs(effect.mean) > effect.half;

/** Over the seeds in which both have a result. */
function compareMeans(first: Trial, second: Trial): Estimate | undefined {
  const gaps = first.outcomes.flatMap((value, seed) => {
    const other = second.outcomes.at(seed) ?? null;
    return value === null || other === null ? [] : [[value, other]];
  });
  if (gaps.length === 0) return undefined;
  return difference(
    gaps.map(([value]) => value),
    gaps.map(([, other]) => other),
  );
}

function compareFinished(first: Trial, second: Trial): Estimate {
  const [a, b] = [first, second].map(({ outcomes }) => outcomes.map((value) => (value === null ? 0 : 100)));
  return difference(a, b);
}

/** Whether the shares of runs that finish clearly differ. */
export const finishUnequally = (first: Trial, second: Trial): boolean =>
  excludesZero(compareFinished(first, second));

/** The smallest difference that a reader would call one. */
function findMargin({ outcomes }: Trial, { isPercent, margin }: Rules): number {
  const values = outcomes.filter((value) => value !== null);
  if (isPercent) return PERCENT_MARGIN;
  return margin ?? (values.length > 0 ? MIN_RELATIVE_GAP * Math.abs(meanOf(values)) : 0);
}

/**
 * Undoing a change is not enough to judge it: where two changes each spoil the result, undoing either does little. The
 * intervals are plain 95% ones, since the wider ones of `judge.ts` would hide large causes.
 */
export function rankChanges(
  before: Trial,
  now: Trial,
  trials: readonly ChangeTrials[],
  rules: Rules,
): Ranking {
  const whole = compareMeans(now, before);
  // The mean of the runs that finish would call a group better whose slow runs never end.
  const basis = !whole || finishUnequally(now, before) ? 'finished' : 'mean';
  const compare = basis === 'mean' ? compareMeans : compareFinished;
  const total = compare(now, before);
  const gap = Math.abs(total?.mean ?? 0);
  const direction = (total?.mean ?? 0) < 0 ? -1 : 1;
  const margin = basis === 'mean' ? findMargin(before, rules) : 0;
  const isGapClear = excludesZero(total) && gap > margin;

  function findClearEffect(first?: Trial, second?: Trial): number | undefined {
    const effect = first && second && compare(first, second);
    return effect && excludesZero(effect) && Math.abs(effect.mean) > margin
      ? direction * effect.mean
      : undefined;
  }

  function rank(tried: ChangeTrials): RankedChange {
    const { alone, undone } = tried;
    const pairs = [alone && [alone, before], undone && [now, undone]].filter((pair) => pair !== undefined);
    const effects = pairs.flatMap(([first, second]) => compare(first, second) ?? []);
    const effect = direction * (mean(effects, (one) => one.mean) ?? 0);
    const isLarge = Math.abs(effect) >= (isGapClear ? MIN_SHARE * gap : margin);
    // A change that keeps runs from finishing, or work from being served, is not harmless, even where another one makes up for it.
    const stopsWork =
      basis === 'mean' &&
      pairs.some(([first, second]) => finishUnequally(first, second) || serveUnequally(first, second));
    return {
      ...tried,
      effect,
      isClear: (isLarge && effects.some(excludesZero)) || stopsWork,
      isSlight: effects.every((one) => Math.abs(one.mean) <= Math.max(margin, MIN_SHARE * gap)),
      added: findClearEffect(now, undone),
      isClearAlone: findClearEffect(alone, before) !== undefined,
    };
  }
  const changes = sort(
    trials.map(rank),
    ({ added = 0 }) => -Math.abs(added),
    ({ isClear }) => !isClear,
    ({ effect }) => -Math.abs(effect),
  );
  return { before, now, basis, gap, isGapClear, changes };
}

/** Whether a change does anything that could be told from noise, alone or beside the others. */
export const hasEffect = ({ isClear, added }: RankedChange): boolean => isClear || added !== undefined;

/** Whether the result is about as it was only because clear effects oppose each other. */
export function cancelOut({ changes, gap, isGapClear }: Ranking): boolean {
  const large = changes.filter(({ isClear, effect }) => isClear && Math.abs(effect) > gap);
  return !isGapClear && large.some(({ effect }) => effect > 0) && large.some(({ effect }) => effect < 0);
}
