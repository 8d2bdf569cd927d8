/** Reads times, limits and rates as people write them. Each function throws a RangeError that says what was expected. */
import { formatShare } from '../../../../engine/contract/format.ts';
import type { NumberParam } from '../../../../engine/contract/params.ts';
import {
  SECONDS_PER_DAY,
  SECONDS_PER_HOUR,
  SECONDS_PER_WEEK,
  type Step,
} from '../../../../engine/contract/processSteps.ts';
import { formatStepTime } from '../../../../engine/contract/processText.ts';
import type { Catalog } from '../../../../findings/document/parameters.ts';
import { roundNoise } from '../../../../findings/document/quantity.ts';
import { splitNumber } from '../../../common/store/typedNumber.ts';

const MAX_QUOTED_LENGTH = 30;

type Range = Pick<NumberParam, 'min' | 'max'>;
/** The range of a field of the process or of its steps. That of a name is its length. */
export type RangeOf = (key: Exclude<keyof Step, 'steady'> | 'arrivalsPerHour' | 'tasks') => Range;

/** Reads the ranges from the module's description, in which every step has those of the first. */
export function rangesIn(catalog: Catalog): RangeOf {
  const params = catalog
    .find(({ family }) => family === 'environment')
    ?.parts.find(({ id }) => id === 'process')?.params;
  return (key) => {
    const param = params?.[key] ?? params?.[`${key}1`];
    if (param?.kind === 'text') return { min: 0, max: param.maxLength };
    if (param?.kind === 'number') return { min: param.min, max: param.max };
    throw new TypeError(`The process has no range for “${key}”.`);
  };
}

const isWithin = (value: number, { min, max }: Range): boolean => value >= min && value <= max;

/** In ascending order, so that the bare number in "1h30" has the unit before that of the hours. */
const TIME_UNITS: readonly [pattern: RegExp, seconds: number][] = [
  [/^([µμu]s|microsec(ond)?s?)$/, 1e-6],
  [/^(ms|msecs?|millisec(ond)?s?)$/, 1e-3],
  [/^s(ec(ond)?s?)?$/, 1],
  [/^(m|mn|min(ute)?s?)$/, 60],
  [/^h((ou)?rs?)?$/, SECONDS_PER_HOUR],
  [/^d(ays?)?$/, SECONDS_PER_DAY],
  [/^w((ee)?ks?)?$/, SECONDS_PER_WEEK],
  [/^mo(nths?)?$/, 30 * SECONDS_PER_DAY],
];
const MULTIPLES: readonly [pattern: RegExp, size: number][] = [
  [/^(k|thousand)\b/, 1e3],
  [/^(m|million)\b/, 1e6],
  [/^(b|billion)\b/, 1e9],
];
const NO_LIMIT = /^(|0|-|–|∞|no|none|no limit|any|unlimited)$/;
/** What separates an amount from its period, as in "50 a min", "50/min", "200 in 5 h" or "50 rpm". */
const PER = / ?\/ ?|(?:^| )(?:an?|per|in|every|each) |(?:^| )[rtq]p(?=[smhd]$)/;
const PERIOD_ADVERBS: Readonly<Record<string, string>> = { hourly: '/h', daily: '/d', weekly: '/w' };

const NUMBER_WORDS = new Map(
  Object.entries({
    one: 1,
    two: 2,
    three: 3,
    four: 4,
    five: 5,
    six: 6,
    seven: 7,
    eight: 8,
    nine: 9,
    ten: 10,
    twelve: 12,
    fifteen: 15,
    twenty: 20,
    thirty: 30,
    forty: 40,
    fifty: 50,
    sixty: 60,
  }),
);
const PHRASES: readonly [pattern: RegExp, digits: string][] = [
  [/^(~|about|roughly|exactly|always)\s*/, ''],
  [/^half an? /, '0.5 '],
  [/^(a )?quarter of an /, '0.25 '],
  [/^(a )?half$/, '1/2'],
  [/^(a|one) third$/, '1/3'],
  [/^(a|one) quarter$/, '1/4'],
  [/^an? (?=[a-z]+$)/, '1 '],
];

/** In lower case, with single spaces, and with digits for numbers that are spelled out. */
function tidy(typed: string): string {
  const text = PHRASES.reduce(
    (rest, [pattern, digits]) => rest.replace(pattern, digits),
    typed.trim().toLowerCase().replaceAll(/\s+/g, ' '),
  );
  return text.replaceAll(/[a-z]+/g, (word) => String(NUMBER_WORDS.get(word) ?? word));
}

const findUnit = (name: string): number => TIME_UNITS.findIndex(([pattern]) => pattern.test(name));

function refuse(label: string, typed: string, expected: string): never {
  throw new RangeError(`${label}: “${typed.trim().slice(0, MAX_QUOTED_LENGTH)}”; expected ${expected}.`);
}

/** The seconds in "90 s", "1h30" or "1 h 30 min", or NaN. A number alone has the unit `bareUnit`. */
function readDuration(text: string, bareUnit = -1): number {
  let [total, rest, previous] = [0, text, Infinity];
  do {
    const { number, suffix } = splitNumber(rest);
    const [whole, name] = /^([a-zµμ]*)\.?\s*(?:and\s+)?/.exec(suffix) ?? ['', ''];
    const impliedUnit = previous === Infinity ? bareUnit : previous - 1;
    const unit = name ? findUnit(name) : impliedUnit;
    if (!(number >= 0) || unit < 0 || unit >= previous) return NaN;
    total += number * TIME_UNITS[unit][1];
    [rest, previous] = [suffix.slice(whole.length), unit];
  } while (rest !== '');
  return roundNoise(total);
}

/** A bare number keeps the unit in which `current` is shown. */
export function parseTime(typed: string, current: number, range: Range): number {
  const text = tidy(typed) || '0';
  const seconds = readDuration(text, findUnit(formatStepTime(current).split(' ')[1]));
  if (isWithin(seconds, range)) return seconds;
  const [min, max] = [range.min, range.max].map((end) => formatStepTime(end));
  return refuse('Time', typed, `one such as 30 s, 4 min or 1h30, from ${min} to ${max}`);
}

/** Whether a typed time says that it does not vary. */
export const isSteadyTime = (typed: string): boolean => /^(exactly|always)/i.test(typed.trim());

/** The number in "50", "12k" or "1.5M tokens", or NaN. Words may follow it, but no other number. */
function readAmount(text: string): number {
  const { number, suffix } = splitNumber(text);
  const size = MULTIPLES.find(([pattern]) => pattern.test(suffix))?.[1] ?? 1;
  // "5 min" is a time, typed in the wrong field.
  const isTime = size === 1 && findUnit(suffix) >= 0;
  return /^[\p{L}\s]*$/u.test(suffix) && !isTime ? roundNoise(number * size) : NaN;
}

/** The amount and the period's seconds of a rate. Undefined if the text has no period. */
function readRate(text: string): { amount: number; seconds: number } | undefined {
  const plain = text
    .replace(/\b(hourly|daily|weekly)$/, (adverb) => PERIOD_ADVERBS[adverb])
    .replace(/([\dkmb])([rtq]p[smhd])$/, '$1 $2');
  const [amount, period, ...others] = plain.split(PER);
  if (period === undefined) return undefined;
  const seconds = readDuration(/^[\d.,]/.test(period) ? period : `1 ${period}`);
  // "every 3 min" is one in that time.
  return { amount: others.length > 0 ? NaN : readAmount(amount || '1'), seconds };
}

export type StepLimits = Pick<Step, 'limit' | 'rate' | 'rateSeconds'>;

/** Reads "2", "2 at once", "50/min", "none", or one of each kind. A bare number keeps the kind that the field showed. */
export function parseLimit(typed: string, current: StepLimits, rangeOf: RangeOf): StepLimits {
  const limits = { limit: 0, rate: 0, rateSeconds: current.rateSeconds };
  const text = tidy(typed).replace(/^(max\.?|up to|at most)\s*/, '');
  if (NO_LIMIT.test(text)) return limits;
  const parts = text.replace(/at a time|in parallel/, 'at once').split(/(?:[,;]| and) (?=\d)/);
  for (const part of parts) {
    const isBareRate = current.rate > 0 && current.limit === 0 && /^[\d.,\s]+[kmb]?$/.test(text);
    const rate = isBareRate ? { amount: readAmount(part), seconds: current.rateSeconds } : readRate(part);
    const atOnce = rate || /token/.test(part) ? NaN : readAmount(part);
    const isRate =
      rate &&
      rate.amount > 0 &&
      isWithin(rate.amount, rangeOf('rate')) &&
      isWithin(rate.seconds, rangeOf('rateSeconds'));
    if (isRate && limits.rate === 0) Object.assign(limits, { rate: rate.amount, rateSeconds: rate.seconds });
    else if (
      Number.isInteger(atOnce) &&
      atOnce > 0 &&
      isWithin(atOnce, rangeOf('limit')) &&
      limits.limit === 0
    )
      limits.limit = atOnce;
    else refuse('Limit', typed, 'one such as 2 at once, 50 a min, 1.5M tokens a min, 200 in 5 h or none');
  }
  return limits;
}

/** Whether a typed limit counts something of which one pass takes many. */
export const countsTokens = (typed: string): boolean => /token|tp[smhd]\b/.test(tidy(typed));

/** What one pass takes from a rate limit. */
export function parseUses(typed: string, range: Range): number {
  const amount = readAmount(tidy(typed));
  return isWithin(amount, range) ? amount : refuse('Each pass uses', typed, 'a number such as 1 or 12k');
}

/** Tasks an hour. A bare number keeps the period of `periodSeconds` that the field showed. */
export function parseArrivals(typed: string, periodSeconds: number, range: Range): number {
  const text = tidy(typed);
  const { amount, seconds } = readRate(text) ?? { amount: readAmount(text), seconds: periodSeconds };
  const perHour = roundNoise((SECONDS_PER_HOUR * amount) / seconds);
  if (perHour > 0 && isWithin(perHour, range)) return perHour;
  return refuse('Arrivals', typed, 'a rate such as 200 an hour, 40 a day or 5/s');
}

export function parseBatch(typed: string, { max }: Range): number {
  const tasks = readAmount(tidy(typed));
  if (Number.isInteger(tasks) && tasks >= 1 && tasks <= max) return tasks;
  return refuse('Batch', typed, `a whole number of tasks from 1 to ${max.toLocaleString('en')}`);
}

/** A share from 0 to 1, typed as "25%", "25", "1 in 4" or "1/4". */
export function parseShare(label: string, typed: string, range: Range): number {
  const { number, suffix } = splitNumber(tidy(typed) || '0');
  const whole = /^(?:\/|in|of)\s*(\d+)$/.exec(suffix)?.[1] ?? (/^(%|percent|)$/.test(suffix) ? 100 : NaN);
  const share = roundNoise(number / Number(whole));
  if (isWithin(share, range)) return share;
  return refuse(label, typed, `a share such as 25% or 1 in 4, from 0% to ${formatShare(range.max, 1)}`);
}

export function parseName(typed: string, { max }: Range): string {
  const name = typed.trim();
  if (name.length <= max) return name;
  throw new RangeError(`Name: ${name.length} characters; expected at most ${max}.`);
}
