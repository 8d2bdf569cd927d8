/** The decisions and phrases that the examples' answers share: a breakdown first, then a verdict and its figures. */
import { compareOutcomes } from '../../analysis/statistics/outcomes.ts';
import { defaultMargin, type Relation, relateEstimates } from '../../analysis/statistics/relation.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import type { Conclusion, Reading, ResultStatement } from './answer.ts';
import { serveUnequally } from '../../analysis/statistics/leftOut.ts';

/** A failed run ends early, so from this percentage on, a time alone would mislead. */
export const NOTABLE_FAILURES = 5;

/** The words that open an answer, by how the first run relates to the second. "ahead" means higher. */
type Verdicts = Partial<Record<Relation, string>>;

const UNDECIDED: Verdicts = { tied: 'No real difference', unknown: 'Too close to call' };
export const YES_IF_HIGHER: Verdicts = { ahead: 'Yes', behind: 'No' };
export const YES_IF_LOWER: Verdicts = { ahead: 'No', behind: 'Yes' };

export const listOf = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

export const numberOf = (run: Reading, path: string): number => Number(run.setting(path));

/** From the lowest value of a setting to the highest. */
export const sortBySetting = (path: string, runs: readonly Reading[]): Reading[] =>
  runs.toSorted((a, b) => numberOf(a, path) - numberOf(b, path));

/** Unknown for runs that serve clearly different shares of the work. */
export function relationOf(metric: string, a: Reading, b: Reading): Relation {
  if (serveUnequally({ leftOut: a.leftOut(metric) }, { leftOut: b.leftOut(metric) })) return 'unknown';
  const [first, second] = [a, b].map((run) => ({ mean: run.value(metric), half: run.margin(metric) }));
  const isPercent = a.unit(metric) === '%';
  const seeds = [a.bySeed(metric), b.bySeed(metric)];
  const arePaired = seeds.every((values) => values.length > 1 && values.every(Number.isFinite));
  if (arePaired)
    return compareOutcomes({ outcomes: seeds[0] }, { outcomes: seeds[1] }, { isPercent, better: 'more' });
  return relateEstimates(first, second, defaultMargin(first.mean, second.mean, isPercent));
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const asSentence = (clause: string): string => `${capitalize(clause)}.`;

/** "Yes: the facts." One seed settles no question, so it gets only the facts. */
export function conclude(
  run: Reading,
  metric: string,
  verdict: string | undefined,
  facts: string,
): Conclusion {
  return { verdict: run.bySeed(metric).length > 1 ? verdict : undefined, facts };
}

/** Words a metric's values in two runs as a clause that holds whichever is higher. */
type WriteValues = (values: string[], runs: Reading[]) => string;

/** Answers by how the first run compares with the second. */
export const contrast =
  (metric: string, verdicts: Verdicts, write: WriteValues): ResultStatement =>
  (...runs) => {
    const [first, second] = runs;
    const verdict = { ...UNDECIDED, ...verdicts }[relationOf(metric, first, second)];
    return conclude(first, metric, verdict, write([first.text(metric), second.text(metric)], runs));
  };

/** Names some of the runs: " in either run", " in “Queue”", or nothing if there is only one. */
export function inRuns(some: readonly Reading[], all: readonly Reading[]): string {
  if (all.length === 1) return '';
  if (some.length === all.length) return all.length === 2 ? ' in either run' : ' in any run';
  return ` in ${listOf([...new Set(some.map(({ label }) => `“${label}”`))])}`;
}

/** Says what went wrong if a metric has no value. `breakdown` has a "not", which becomes "not always" if some seeds have one. */
export const unlessMissing =
  (metric: string, breakdown: string, statement: ResultStatement): ResultStatement =>
  (...runs) => {
    const broken = runs.filter((run) => !run.has(metric));
    if (broken.length === 0) return statement(...runs);
    const isPartial = broken.some((run) => run.bySeed(metric).some(Number.isFinite));
    const isSparse = broken.some((run) => run.shortage(metric) === 'few');
    const where = inRuns(broken, runs);
    if (isSparse) return `${breakdown} often enough for an answer${where}.`;
    return `${isPartial ? breakdown.replace(' not ', ' not always ') : breakdown}${where}.`;
  };

const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const SHARES: Readonly<Partial<Record<number, string>>> = { 0.1: 'a tenth', 0.2: 'a fifth', 0.5: 'half' };

/** "seven", and from 10 on in digits. */
export const spellNumber = (value: number): string => NUMBERS[value - 1] ?? formatNumber(value);

/** "half", "a fifth" or "70%". */
export const spellShare = (share: number): string => SHARES[share] ?? `${formatNumber(100 * share)}%`;

/** A noisy mean to two digits: 28,808 is 29,000. */
export const roughly = (value: number): number => Number(value.toPrecision(2));

/** "no commands", "1 command". A mean over seeds is rounded, unless that would hide a rare event. */
export function count(value: number, noun: string): string {
  const rounded = value < 1 ? value : Math.round(value);
  return `${value === 0 ? 'no' : formatNumber(rounded, value < 1 ? 1 : 3)} ${noun}${rounded === 1 ? '' : 's'}`;
}

/** Comes before a noun: "1.6 times the", "about the same" or "60% of the". */
export function multiple(metric: string, run: Reading, base: Reading): string {
  const ratio = run.value(metric) / base.value(metric);
  if (ratio.toFixed(1) === '1.0' || Number.isNaN(ratio)) return 'about the same';
  return ratio > 1 ? `${formatNumber(ratio, 2)} times the` : `${Math.round(100 * ratio)}% of the`;
}
