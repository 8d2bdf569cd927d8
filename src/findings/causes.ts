/** What the gap between the present and a kept run comes from, for scenarios and questions alike. */
import { defaultMargin, type Relation } from '../analysis/statistics/relation.ts';
import { conjugate } from '../analysis/studies/scaling/findings.ts';
import { say, type Wording } from '../content/examples/finding.ts';
import { listOf } from '../content/examples/resultPhrases.ts';
import { capitalize, formatPlotted } from './format.ts';
import { wordLittleEffect } from './phrases.ts';

/** Undoing the main change closes at least this share of the gap. */
const MAIN_SHARE = 0.5;
/** It also closes this much more of the gap than undoing any other. */
const MAIN_LEAD = 0.25;

/** A change, and the result with only that undone, if it is known. */
export interface Trial {
  name: string;
  mean?: number;
  /** The result with only that change made, if it is known. The smaller of the two effects counts. */
  alone?: number;
}

interface Gap {
  now: number;
  kept: number;
  unit?: string;
  scope?: string;
  relation: Relation;
  /** The two curves are apart in the same way at many sizes. */
  isSteady?: boolean;
}

/** The one change that accounts for most of the gap between two results, if there is such. */
export function findMainChange(now: number, kept: number, trials: readonly Trial[]): string | undefined {
  const ranked = trials
    .flatMap(({ name, mean, alone }) => {
      if (mean === undefined) return [];
      const effects = alone === undefined ? [now - mean] : [now - mean, alone - kept];
      return { name, share: Math.min(...effects.map((effect) => effect / (now - kept))) };
    })
    .sort((a, b) => b.share - a.share);
  const [first = 0, second = 0] = ranked.map(({ share }) => share);
  return first >= MAIN_SHARE && first - second >= MAIN_LEAD ? ranked[0].name : undefined;
}

/**
 * Ways to say what a gap comes from, the fullest first. There is a trial for every change. Without their names, a
 * reader would put the gap down to whatever the headline mentions first.
 */
export function listCauses(
  { now, kept, unit, scope, relation, isSteady }: Gap,
  trials: readonly Trial[],
): Wording[] {
  const names = listOf(trials.map(({ name }) => name));
  const isSingle = trials.length === 1;
  if (relation === 'tied' || formatPlotted(now, unit) === formatPlotted(kept, unit))
    return [
      isSingle
        ? wordLittleEffect(names, { scope })
        : wordLittleEffect(`together, ${names}`, { areSeveral: true, scope }),
      wordLittleEffect(isSingle ? 'your change' : 'your changes', { scope }),
    ];
  if (relation === 'unknown' && !isSteady)
    return [
      say`The gap may be due to ${names}, or to chance.`,
      say`The gap may be due to your changes, or to chance.`,
      say`The gap may be chance.`,
    ];
  if (isSingle) return [say`${capitalize(names)} ${conjugate(names, 'cause')} the gap.`];
  // The shares of so small a gap would be mostly noise.
  const isWide = Math.abs(now - kept) > defaultMargin(now, kept, unit === '%');
  const main = isWide && findMainChange(now, kept, trials);
  if (main) return [say`The main cause is ${main}.`];
  if (isWide && trials.length === 2 && trials.every(({ mean }) => mean !== undefined))
    return [say`Both ${names} matter.`, say`Both of your changes matter.`];
  return [say`The changes are ${names}.`, say`Several settings differ.`];
}
