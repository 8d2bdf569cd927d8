/** The decisions and phrases that the result sentences share: failures first, and ties within the noise. */
import type { Scene } from '../../engine/contract/scene.ts';
import type { ReadSetting } from './example.ts';

/** One run at one moment. A sentence that reads a metric without a value is not shown. */
export interface Reading {
  label: string;
  /** The moment, with its unit. */
  time: string;
  setting: ReadSetting;
  /** Whether a setting differs from the example's, apart from its own controls and the seed. */
  hasOtherSettings?: boolean;
  /** The id of the run's architecture, if it has one. */
  architecture?: string;
  /** The pictures of a live run, which can show what no metric measures. */
  scenes: readonly Scene[];
  has(metric: string): boolean;
  isCharted(metric: string): boolean;
  /** The value that the metric's chart shows. */
  value(metric: string): number;
  /** Half of the value's 95% interval, or NaN if it is unknown. */
  margin(metric: string): number;
  /** The value in each seed. Compared runs have the same seeds. */
  bySeed(metric: string): readonly number[];
  /** Why a mean is missing although the run has had time to measure it: it has no samples, or too few. */
  shortage(metric: string): 'none' | 'few' | undefined;
  /** The value, rounded and with its unit. */
  text(metric: string): string;
}

type Sampled = Pick<Reading, 'value' | 'margin' | 'bySeed'>;

/** Takes the current run and then each pinned run. Undefined leaves the sentence to the general wording. */
export type ResultStatement = (...runs: Reading[]) => string | undefined;

/** Values within this factor of each other are called about equal. */
const TIE_FACTOR = 1.1;

/** The sign test's score, in standard deviations, from which 6 seeds of 6 or 9 of 10 count as a difference. */
const MIN_SIGN_SCORE = 2.4;

/** A failed run ends early, so from this percentage on, a time alone would mislead. */
export const NOTABLE_FAILURES = 5;

export const listOf = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

/** Whether two values lie further apart than those that are called about equal. */
export const areFarApart = (a: number, b: number): boolean =>
  Math.abs(a - b) > (TIE_FACTOR - 1) * Math.min(Math.abs(a), Math.abs(b));

/** The sign test, which shows a difference that a few extreme seeds hide in a wide margin. */
function differSeedBySeed(metric: string, a: Sampled, b: Sampled): boolean {
  const direction = Math.sign(a.value(metric) - b.value(metric));
  const others = b.bySeed(metric);
  const signs = a.bySeed(metric).map((value, seed) => Math.sign(value - others[seed]));
  const [agreeing, opposing] = [direction, -direction].map(
    (wanted) => signs.filter((sign) => sign === wanted).length,
  );
  // If either sign is equally likely, the difference of the two counts has a standard deviation of √(their sum).
  return agreeing - opposing > MIN_SIGN_SCORE * Math.sqrt(agreeing + opposing);
}

/** Whether neither the 95% margin of two runs' difference nor their seeds tell them apart. False if a margin is unknown. */
export function isWithinNoise(metric: string, a: Sampled, b: Sampled): boolean {
  const [first, second] = [a.value(metric), b.value(metric)];
  const isInMargin = Math.abs(first - second) <= Math.hypot(a.margin(metric), b.margin(metric));
  return isInMargin && !(areFarApart(first, second) && differSeedBySeed(metric, a, b));
}

/** Ends a sentence that quotes one metric of two runs. Equal figures need no remark. */
export function endWithTie(metric: string, a: Reading, b: Reading): string {
  if (a.text(metric) === b.text(metric) || !isWithinNoise(metric, a, b)) return '.';
  // A lead that nearly every seed shows is small, but it is no noise.
  if (differSeedBySeed(metric, a, b)) return '.';
  return areFarApart(a.value(metric), b.value(metric))
    ? ', but that gap is within the noise.'
    : ': a tie within the noise.';
}

/** Completes "… often as": "2.4 times as", "about as" or "60% as". Undefined unless the ratio is 0.01 to 1000. */
export function compare(metric: string, run: Reading, base: Reading): string | undefined {
  const ratio = run.value(metric) / base.value(metric);
  if (!(ratio >= 0.01 && ratio < 1000)) return undefined;
  if (ratio >= TIE_FACTOR) return `${ratio.toFixed(ratio < 10 ? 1 : 0)} times as`;
  return ratio > 1 / TIE_FACTOR ? 'about as' : `${Math.round(100 * ratio)}% as`;
}

/** A sentence on the ratio of the first run to the second. `write` leaves out the full stop. */
export const ratioOf =
  (metric: string, write: (ratio: string) => string): ResultStatement =>
  (run, base) => {
    const ratio = compare(metric, run, base);
    const isNoise = ratio !== 'about as' && isWithinNoise(metric, run, base);
    return ratio && write(ratio) + (isNoise ? ', which is within the noise.' : '.');
  };

/** A sentence on the ratio of the second run to the first. */
export const inverseRatioOf =
  (metric: string, write: (ratio: string) => string): ResultStatement =>
  (run, base) =>
    ratioOf(metric, write)(base, run);

/** A sentence on one metric's value in two runs. `write` leaves out the full stop. */
export const valuesOf =
  (metric: string, write: (values: string[], time: string) => string): ResultStatement =>
  (first, second) =>
    write([first.text(metric), second.text(metric)], first.time) + endWithTie(metric, first, second);

/** Names some of the runs: " in either run", " in “Queue”", or nothing if there is only one. */
export function inRuns(some: readonly Reading[], all: readonly Reading[]): string {
  if (all.length === 1) return '';
  if (some.length === all.length) return all.length === 2 ? ' in either run' : ' in any run';
  return ` in ${listOf(some.map(({ label }) => `“${label}”`))}`;
}

/** Says that a mean has too few samples, such as "reads", or undefined if every run has enough. */
export function describeShortage(
  metric: string,
  samples: string,
  runs: readonly Reading[],
): string | undefined {
  const empty = runs.filter((run) => run.shortage(metric) === 'none');
  if (empty.length > 0) return `No ${samples} have completed lately${inRuns(empty, runs)}.`;
  const sparse = runs.filter((run) => run.shortage(metric) === 'few');
  if (sparse.length > 0)
    return `Too few ${samples} have completed lately${inRuns(sparse, runs)} for a result.`;
  return undefined;
}

/** Says first that nothing completes, which the statement's own metric would hide. */
export const unlessShort =
  (metric: string, samples: string, statement: ResultStatement): ResultStatement =>
  (...runs) =>
    describeShortage(metric, samples, runs) ?? statement(...runs);

export function count(run: Reading, metric: string, one: string, many = `${one}s`): string {
  const value = run.value(metric);
  return `${value === 0 ? 'no' : run.text(metric)} ${value === 1 ? one : many}`;
}

/** A count whose noun has been said. */
export const bareCount = (run: Reading, metric: string): string =>
  run.value(metric) === 0 ? 'none' : run.text(metric);

/** The lowest and the highest value among some runs: "51% to 79%". */
export function range(metric: string, runs: readonly Reading[]): string {
  const texts = runs.toSorted((a, b) => a.value(metric) - b.value(metric)).map((run) => run.text(metric));
  return [...new Set([texts[0], texts.at(-1)])].join(' to ');
}
