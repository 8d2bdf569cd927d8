/** Reads the durations, amounts and rates in what people type. A reader gives NaN for text that is none. */
import {
  SECONDS_PER_DAY,
  SECONDS_PER_HOUR,
  SECONDS_PER_WEEK,
} from '../../../../../engine/contract/processSteps.ts';
import { roundNoise } from '../../../../../document/quantity.ts';
import { type NumberNotation, splitNumber } from '../../../../../app/common/store/typedNumber.ts';

const MAX_QUOTED_LENGTH = 30;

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
const MULTIPLES = new Map(
  Object.entries({
    dozen: 12,
    hundred: 100,
    k: 1e3,
    thousand: 1e3,
    m: 1e6,
    million: 1e6,
    b: 1e9,
    billion: 1e9,
  }),
);
/** What separates an amount from its period, as in "50 a min", "50/min" or "200 in 5 h". */
const PER = / ?\/ ?|(?:^| )(?:an?|per|in|every|each) /;
const RATE_SHORTHANDS: readonly [pattern: RegExp, plain: string][] = [
  [/\b(hour|week|month)ly$/, '/$1'],
  [/\bdaily$/, '/day'],
  [/(?<=\/ ?| in )(the )?(last|past) /, ''],
  [/(?<=[\d kmb])[io]?tp([smhd])$/, ' tokens/$1'],
  [/(?<=[\d kmb])[rq]p([smhd])$/, ' requests/$1'],
];

const NUMBER_WORDS = new Map([
  ...'zero one two three four five six seven eight nine ten eleven twelve'
    .split(' ')
    .map((word, number) => [word, number] as const),
  ...Object.entries({ fifteen: 15, twenty: 20, thirty: 30, forty: 40, fifty: 50, sixty: 60 }),
]);
const PHRASES: readonly [pattern: RegExp, digits: string][] = [
  [/^([~≈]|about|around|roughly|approx(imately|\.)?|usually|typically|exactly|always) ?/, ''],
  [/ (on average|or so)$/, ''],
  [/^half an? /, '0.5 '],
  [/^(a )?quarter of an /, '0.25 '],
  [/^(a )?half$/, '1/2'],
  [/^(a|one) third$/, '1/3'],
  [/^(a|one) quarter$/, '1/4'],
  [/^(a|one) fifth$/, '1/5'],
  [/^(a|one) tenth$/, '1/10'],
  [/^an? (?=[a-z]+$)/, '1 '],
];

/** Words that say which things are counted, and leave their number alone. */
const QUALIFIER = /^(new|input|output|api|llm|model|tool|pull|merged?|support|test|ci|human|code|web)$/;
const COUNTED =
  /^(\p{L}+s|people|person|task|request|req|call|job|ticket|token|tok|message|msg|pr|usd|eur)$/u;
/** These end as a plural does, but multiply the number, are a unit or give a period. */
const NOT_COUNTED =
  /^((dozen|hundred|thousand|million|billion|lakh|pair|batche|cent|gig|year|night|shift|(week|work)(day|end))s|less|plus|.{1,2}ps|.*bytes)$/;
/** These name no thing, and may change a number or its period. */
const NOT_A_THING =
  /^(each|every|per|of|or|and|to|in|by|x|max|min|more|half|double|triple|times|total|all|batch|quarter|sprint|grand|mil|mio|bn|crore|[kmgt]i?b|.*(llion|(dai|hour|night|week|month|quarter|year|annual)ly))$/;

const rewrite = (text: string, rules: typeof PHRASES): string =>
  rules.reduce((rest, [pattern, replacement]) => rest.replace(pattern, replacement), text);

/** In lower case, with single spaces, and with digits for numbers that are spelled out. */
export function tidy(typed: string): string {
  const text = rewrite(typed.trim().toLowerCase().replaceAll(/\s+/g, ' '), PHRASES);
  return text.replaceAll(/[a-z]+/g, (word) => String(NUMBER_WORDS.get(word) ?? word));
}

export const quote = (typed: string): string => `“${typed.trim().slice(0, MAX_QUOTED_LENGTH)}”`;

const findUnit = (name: string): number => TIME_UNITS.findIndex(([pattern]) => pattern.test(name));

export const isTimeUnit = (name: string): boolean => findUnit(name) >= 0;

/** Whether a word, such as "review" or "gold", is no unit, multiple or period. */
export const isPlainWord = (word: string): boolean =>
  /^\p{L}+$/u.test(word) &&
  !isTimeUnit(word) &&
  !MULTIPLES.has(word) &&
  !NOT_A_THING.test(word) &&
  ![word, `${word}s`].some((form) => NOT_COUNTED.test(form));

const PER_THING = /(?: per | an? | ?\/ ?)(\p{L}+)(?:(?: per | ?\/ ?)(?:agent|worker|thread))?$/u;

/** Drops "each", "/call" or "per posting per worker". It keeps "per token" and "per agent", which are not one pass. */
export const dropPerTask = (text: string): string =>
  text
    .replace(/ each$/, '')
    .replace(PER_THING, (whole, noun: string) =>
      isPlainWord(noun) && !isBudget({ noun }) && !/^(agent|worker|thread|team|core)$/.test(noun)
        ? ''
        : whole,
    );

/** Spells out "00:04:37", and "1:30" if a unit follows it. */
const CLOCKS: typeof PHRASES = [
  [/^(\d+):([0-5]\d):([0-5]\d(?:\.\d+)?)$/, '$1h$2m$3s'],
  [/^(\d+):([0-5]\d) ?(h|hrs?|hours?|m|mins?|minutes?)$/, '$1$3$2'],
];

/** The seconds in "90 s", "1h30" or "00:04:37". A number alone has the unit `bareUnit`. */
export function readDuration(text: string, bareUnit = ''): number {
  let [total, rest, previous] = [0, rewrite(text, CLOCKS), Infinity];
  do {
    const { number, suffix } = splitNumber(rest);
    const [whole, name] = /^([a-zµμ]*)\.?\s*(?:and\s+)?/.exec(suffix) ?? ['', ''];
    const impliedUnit = previous === Infinity ? findUnit(bareUnit) : previous - 1;
    // Only the last number may lack its unit: "10 30" is no time.
    const unit = name || suffix ? findUnit(name) : impliedUnit;
    if (!(number >= 0) || unit < 0 || unit >= previous) return NaN;
    total += number * TIME_UNITS[unit][1];
    [rest, previous] = [suffix.slice(whole.length), unit];
  } while (rest !== '');
  return roundNoise(total);
}

export interface Amount {
  amount: number;
  /** What is counted, such as "tokens", "$" or "%". It may be empty. */
  noun: string;
  /** The words after the number, if they could change its meaning. */
  unknown?: string;
}

/** Reads "50", "12k", "$20" or "1.5M input tokens". */
export function readAmount(text: string, notation?: NumberNotation): Amount {
  const currency = /^[$€£]/.exec(text)?.[0] ?? '';
  // Before a multiple, as in "1.250M", even a whole number has a fraction.
  const hasMultiple = MULTIPLES.has(/[a-z]+/.exec(text)?.[0] ?? '');
  const { number, suffix } = splitNumber(text.slice(currency.length), hasMultiple ? {} : notation);
  const all = suffix.split(' ').filter(Boolean);
  const multiple = MULTIPLES.get(all[0]);
  const words = all.slice(multiple ? 1 : 0);
  const noun = currency + words.filter((word) => !QUALIFIER.test(word)).join(' ');
  const isOneThing = number === 1 && isPlainWord(noun);
  const isCounted = isOneThing || (COUNTED.test(noun) && !NOT_COUNTED.test(noun) && !isTimeUnit(noun));
  return {
    amount: roundNoise(number * (multiple ?? 1)),
    noun,
    unknown: isCounted || /^[$€£%]?$/.test(noun) ? undefined : words.join(' '),
  };
}

/** Whether an amount is of something of which a task takes more or less than one. */
export const isBudget = ({ noun }: Pick<Amount, 'noun'>): boolean =>
  /^([$€£%]|usd|eur|(tok|token|dollar|euro|credit|point|unit|character|word)s?)$/.test(noun);

/** In a rate, a batch is the unit of work. Elsewhere it stands for an unknown number of tasks. */
export const readRateAmount = (text: string): Amount => readAmount(text.replace(/ batch(es)?$/, ''));

/** An amount and the seconds of its period. Undefined if the text has no period. */
export function readRate(text: string): (Amount & { seconds: number }) | undefined {
  const [count, period, ...others] = rewrite(text, RATE_SHORTHANDS).split(PER);
  if (period === undefined) return undefined;
  const seconds = readDuration(/^[\d.,]/.test(period) ? period : `1 ${period}`);
  // "every 3 min" is one in that time.
  const amount = readRateAmount(count || '1');
  const unread = Number.isNaN(seconds) ? period : others.at(0);
  return { ...amount, seconds, unknown: amount.unknown ?? (unread && `per ${unread}`) };
}
