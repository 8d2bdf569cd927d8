/**
 * The guard against winning by failing. A time or a cost covers only the work that was served, and this reads
 * and words the rest. `outcomes.ts` applies it to every lead.
 */
import type { LeftOut } from '../../engine/contract/frame.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { defaultMargin, PERCENT_MARGIN } from './relation.ts';

/** A figure that leaves out more than this percentage says so. Points that differ by more form no trend. */
const NOTABLE_PERCENT = 5;

/** How much work a result leaves out, with the clause that follows that percentage. */
export interface Unserved {
  percent: number;
  clause: string;
  /** For traffic that is held against a result in place of a share. `percent` is then 0, and `clause` names the result. */
  result?: Achieved;
  /** Present if the result is only a lower bound, as a clause that says why. */
  lowerBound?: string;
  /** The same for a ratio that divides by a lower bound. */
  upperBound?: string;
}

/** The main result of a scenario, in which more is better. */
interface Achieved {
  /** -Infinity if the runs have none, so that a team that never answers is behind any that does. */
  value: number;
  isPercent: boolean;
}

/** What a metric or a ratio of two leaves out. With `isDivisor`, the lower bound is the ratio's denominator. */
export interface LeftOutOfRatio extends LeftOut {
  lowerBound?: LeftOut['lowerBound'] & { isDivisor?: true };
}

/** Declares that a metric is a scenario's main result. */
interface HeldAgainst extends LeftOutOfRatio {
  result?: Omit<Achieved, 'value'>;
}

/** Any result. It has no `leftOut` if it covers all the work, or if its metric declares nothing. */
export interface Served {
  leftOut?: Unserved;
}

/** For traffic where all work counts as done, but may be done badly: agents that never talk send the fewest messages. */
export const holdAgainst = (metric: string, label: string, unit: string): HeldAgainst => ({
  metric,
  clause: `“${label}” is`,
  result: { isPercent: unit === '%' },
});

/** `read` gives the mean of a metric by its full id. */
export function readLeftOut(
  declared: HeldAgainst | undefined,
  read: (id: string) => number | undefined,
): Unserved | undefined {
  if (!declared) return undefined;
  const { metric, clause, isServed, result, lowerBound } = declared;
  const value = read(metric) ?? Number.NaN;
  if (result)
    return { percent: 0, clause, result: { ...result, value: Number.isNaN(value) ? -Infinity : value } };
  const percent = isServed ? 100 - value : value;
  if (lowerBound && (read(lowerBound.metric) ?? 0) > 0)
    return {
      percent: percent || 0,
      clause,
      [lowerBound.isDivisor ? 'upperBound' : 'lowerBound']: lowerBound.reason,
    };
  return percent > 0 ? { percent, clause } : undefined;
}

/** The metrics that tell whether some of these are only a lower bound. Whoever keeps means must keep theirs too. */
export const listBoundMetrics = (metrics: readonly { leavesOut?: LeftOut }[]): string[] =>
  metrics.flatMap(({ leavesOut }) => leavesOut?.lowerBound?.metric ?? []);

export const percentLeftOut = ({ leftOut }: Served): number => leftOut?.percent ?? 0;

export const isLowerBound = ({ leftOut }: Served): boolean => leftOut?.lowerBound !== undefined;

export const isUpperBound = ({ leftOut }: Served): boolean => leftOut?.upperBound !== undefined;

export const isBound = (result: Served): boolean => isLowerBound(result) || isUpperBound(result);

export type Bound = 'lower' | 'upper';

export function boundOf(result: Served): Bound | undefined {
  if (isLowerBound(result)) return 'lower';
  return isUpperBound(result) ? 'upper' : undefined;
}

/** "≥ 4.3¢" for a lower bound, "≤ 12" for an upper one, and otherwise the figure as it is. */
export const markBound = (figure: string, result: Served): string =>
  isBound(result) ? `${isLowerBound(result) ? '≥' : '≤'}\u00a0${figure}` : figure;

const list = new Intl.ListFormat('en-GB');

/** "a lower bound for Debate". If all the `designs` are among the `names`, it names none. */
export const nameLowerBounds = (names: readonly string[], designs: number): string =>
  `a lower bound${names.length < designs ? ` for ${list.format(names)}` : ''}`;

/** "only a lower bound, because a reply’s price is not known", for the first result that is a bound. */
export function wordBound(...results: readonly Served[]): string | undefined {
  const { lowerBound, upperBound } = results.find(isBound)?.leftOut ?? {};
  if (upperBound) return `only an upper bound, because ${upperBound}`;
  return lowerBound && `only a lower bound, because ${lowerBound}`;
}

/** Whether the first serves clearly less, or has a clearly lower result, and so cannot be ahead of the second. */
export function servesLess(a: Served, b: Served): boolean {
  const [own, other] = [a.leftOut?.result, b.leftOut?.result];
  if (own && other) return other.value - own.value > defaultMargin(own.value, other.value, own.isPercent);
  return percentLeftOut(a) - percentLeftOut(b) > PERCENT_MARGIN;
}

export const serveUnequally = (...results: readonly Served[]): boolean =>
  results.some((a) => results.some((b) => servesLess(a, b)));

export const leavesOutMuch = (result: Served): boolean => percentLeftOut(result) > NOTABLE_PERCENT;

/** Whether these results would mislead without a word on what they leave out. */
export const needsLeftOut = (results: readonly Served[]): boolean =>
  results.some(leavesOutMuch) || serveUnequally(...results);

/** Whether a point serves so much less than another of its curve that it is no part of the trend. */
export const fallsShort = (point: Served, curve: readonly Served[]): boolean =>
  curve.some((other) => percentLeftOut(point) - percentLeftOut(other) > NOTABLE_PERCENT);

/** "79%", or "0.5%". Near either end it keeps a decimal, so that "100%" means all. */
export function formatLeftOut(result: Served): string {
  const achieved = result.leftOut?.result;
  if (achieved?.value === -Infinity) return 'missing';
  if (achieved)
    return achieved.isPercent ? `${Math.round(achieved.value)}%` : formatNumber(achieved.value, 2);
  const percent = percentLeftOut(result);
  return `${Number(percent.toFixed(percent < 1 || percent > 99 ? 1 : 0))}%`;
}

/** "79% of requests fail", or "“Match” is 18%". Undefined if nothing is left out. */
export function wordLeftOut({ leftOut }: Served): string | undefined {
  if (!leftOut || (leftOut.percent === 0 && !leftOut.result)) return undefined;
  const figure = formatLeftOut({ leftOut });
  return leftOut.result ? `${leftOut.clause} ${figure}` : `${figure} ${leftOut.clause}`;
}

/** The same, for a figure that stands alone. Undefined if it leaves out little. */
export const noteLeftOut = (result: Served): string | undefined =>
  leavesOutMuch(result) ? wordLeftOut(result) : undefined;

/** A result with its figure, which is "79% of requests fail" for the first of a list, and "20%" for a later one. */
export interface Listed<T> {
  result: T;
  figure: string;
}

/** What to say of compared results, with the one that leaves out most first. Empty if nothing needs saying. */
export function listLeftOut<T extends Served>(results: readonly T[]): Listed<T>[] {
  if (!needsLeftOut(results)) return [];
  const lackOf = (one: Served): number => percentLeftOut(one) - (one.leftOut?.result?.value ?? 0);
  const sorted = results.toSorted((a, b) => lackOf(b) - lackOf(a));
  // Of many, the two ends give the range.
  const named = sorted.length > 3 ? [sorted[0], sorted[sorted.length - 1]] : sorted;
  const clause = sorted[0].leftOut?.clause;
  const figures = named.map((result, i) => {
    const isImplied = i > 0 && result.leftOut?.clause === clause;
    return (isImplied ? undefined : wordLeftOut(result)) ?? formatLeftOut(result);
  });
  return named.map((result, i) => ({ result, figure: figures[i] }));
}

/** "79% of requests fail for “A” and 0.5% for “B”", without names for a lone result. Undefined if nothing needs saying. */
export function describeLeftOut(results: readonly (Served & { name: string })[]): string | undefined {
  const listed = listLeftOut(results);
  if (listed.length < 2) return listed.at(0)?.figure;
  return list.format(listed.map(({ result, figure }) => `${figure} for ${result.name}`));
}
