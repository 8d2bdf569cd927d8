/**
 * Reads the table's fields as people write them. Each function throws a RangeError that says what was not understood,
 * or an UnclearEntry that asks which reading was meant.
 */
import { formatNumber, formatShare } from '../../../../../engine/contract/format.ts';
import type { NumberParam } from '../../../../../engine/contract/params.ts';
import {
  MAX_P95_RATIO,
  MAX_PROCESS_AGENTS,
  SECONDS_PER_HOUR,
  type Step,
} from '../../../../../engine/contract/processSteps.ts';
import { formatPeriod, formatStepTime } from '../../../../../engine/contract/processText.ts';
import type { Catalog } from '../../../../../document/parameters.ts';
import { roundNoise } from '../../../../../document/quantity.ts';
import { splitNumber, UnclearEntry } from '../../../../../app/common/store/typedNumber.ts';
import {
  dropPerTask,
  isBudget,
  isPlainWord,
  isTimeUnit,
  quote,
  readAmount,
  readDuration,
  readRate,
  readRateAmount,
  tidy,
} from './phrases.ts';

export type Range = Pick<NumberParam, 'min' | 'max'>;
/** The range of a field of the process or of its steps. That of a name is its length. */
export type RangeOf = (
  key: Exclude<keyof Step, 'steady' | 'resets'> | 'arrivalsPerHour' | 'tasks' | 'startSeconds' | 'agentPrice',
) => Range;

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

export const isWithin = (value: number, { min, max }: Range): boolean => value >= min && value <= max;

export function refuse(label: string, typed: string, expected: string, unknown?: string): never {
  const cause = unknown ? `${quote(unknown)} was not understood` : quote(typed);
  throw new RangeError(`${label}: ${cause}; expected ${expected}.`);
}

export function ask(label: string, typed: string, readings: string[]): never {
  throw new UnclearEntry(`${label}: what does ${quote(typed)} mean?`, readings);
}

/** The unit in which a time is shown, which a bare number keeps. */
export const unitOfTime = (seconds: number): string => formatStepTime(seconds).split(' ')[1];

function askAboutClock(label: string, text: string): void {
  const clock = /^(\d+):([0-5]\d)$/.exec(text);
  if (!clock) return;
  const [large, small] = clock.slice(1).map(Number);
  ask(label, text, [`${large} min ${small} s`, `${large} h ${small} min`]);
}

/** Nobody ends a fraction with a zero, as in "10.000", so the point may separate thousands. "1.500M" is a fraction. */
const POINTED_THOUSANDS = /(?<![\d.,])[1-9]\d{0,2}\.\d\d0(?![\d]|[.,]\d| ?([kmb]|thousand|[mb]illion)\b)/gi;

export function askAboutThousands(label: string, typed: string): void {
  const number = typed.match(POINTED_THOUSANDS)?.[0];
  if (!number) return;
  ask(label, number, [
    typed.replaceAll(POINTED_THOUSANDS, (digits) => digits.replace('.', '')),
    typed.replaceAll(POINTED_THOUSANDS, (digits) => String(Number(digits))),
  ]);
}

export interface TypedTime {
  seconds: number;
  /** Only for a range, of which `seconds` is the middle. */
  spread?: number;
  /** Only if the entry gives a 95th percentile. `seconds` is then the median. */
  p95Seconds?: number;
  /** Only if the entry says whether the time varies. */
  steady?: boolean;
}

/** Reads "4 min", "exactly 4 min" or "10-30 min". */
export function parseTime(
  typed: string,
  bareUnit: string,
  range: Range,
  label = 'Time',
  examples = 'one such as 30 s, 1h30 or 10-30 min',
): TypedTime {
  const text = dropPerTask(tidy(typed))
    .replace(/^between (.+) and /, '$1-')
    .replace(/^from (?=.+ to )/, '');
  askAboutClock(label, text);
  const [first, last = first, ...others] = text.split(/ ?(?:(?<!\de)-|[–—]|\.\.) ?| to /);
  const high = readDuration(last, bareUnit);
  const low = readDuration(first, /[a-zµμ]+/.exec(last)?.[0] ?? bareUnit);
  const seconds = roundNoise((low + high) / 2);
  if (others.length > 0 || low > high || !isWithin(seconds, range)) {
    const [min, max] = [range.min, range.max].map((end) => formatStepTime(end));
    const unknown = text.match(/\p{L}+/gu)?.filter((word) => !isTimeUnit(word));
    const expected = `${examples}, from ${min} to ${max}`;
    refuse(label, typed, expected, unknown?.join(' '));
  }
  if (low < high) return { seconds, spread: roundNoise((high - low) / (high + low)), steady: false };
  return /^(exactly|always)/i.test(typed.trim()) ? { seconds, steady: true } : { seconds };
}

/** What parts a median from its 95th percentile, as in "6 min, p95 25 min" or "6 min (95th percentile: 25 min)". */
const BEFORE_P95 =
  /[ ,;(/]{0,4}(?:with (?:an? )?|and )?(?:p ?95|95th(?: percentile)?)(?!\d)(?: of| is| ?[:=])? ?/i;
const BEFORE_MEDIAN = /^(?:median|p ?50)(?: of| is| ?[:=])? ?|(?: median)$/i;

/** Reads a step's time, which may also be "6 min, p95 25 min". A number without a unit takes that of the other. */
export function parseStepTime(typed: string, bareUnit: string, range: Range): TypedTime {
  const [usual, slow, ...others] = typed.trim().split(BEFORE_P95);
  if (/\bp ?(?!50|95)\d/i.test(typed)) refuse('Time', typed, 'the 95th percentile, as in 6 min, p95 25 min');
  if (slow === undefined) return parseTime(typed, bareUnit, range);
  if (/\b(mean|average|avg)\b/i.test(usual))
    refuse('Time', typed, 'the median beside a p95, as in 6 min, p95 25 min');
  const texts = [usual.replace(BEFORE_MEDIAN, ''), slow.replace(/\)$/, '')];
  const unit =
    texts
      .join(' ')
      .toLowerCase()
      .match(/\p{L}+/gu)
      ?.find(isTimeUnit) ?? bareUnit;
  const example = 'one such as 6 min, p95 25 min';
  if (others.length > 0 || texts.includes('')) refuse('Time', typed, example);
  const [median, p95] = texts.map((text) => parseTime(text, unit, range, 'Time', example));
  if (median.spread || p95.spread || median.steady) refuse('Time', typed, example);
  if (p95.seconds < median.seconds || p95.seconds > MAX_P95_RATIO * median.seconds)
    refuse(
      'Time',
      typed,
      `a p95 from the median of ${formatStepTime(median.seconds)} to ${MAX_P95_RATIO} times that`,
    );
  return { seconds: median.seconds, p95Seconds: p95.seconds, steady: false };
}

/** The seconds that each agent needs before its first task. Of a range it takes the middle. */
export function parseStart(typed: string, shownSeconds: number, range: Range): number {
  const text = tidy(typed)
    .replace(/^(none)?$/, '0')
    .replace(/ (per|for each) (agent|worker|thread)$/, '');
  return parseTime(text, unitOfTime(shownSeconds), range, 'Start-up time').seconds;
}

/** The seconds that each other agent adds, typed as a time or as a share of the step's own. */
export function parseSlowdown(
  typed: string,
  step: Pick<Step, 'seconds' | 'extraSeconds'>,
  range: Range,
): number {
  const text = tidy(typed).replace(/^(none)?$/, '0');
  askAboutClock('Slowdown', text);
  const { amount, noun } = readAmount(text);
  const seconds =
    noun === '%'
      ? roundNoise((step.seconds * amount) / 100)
      : readDuration(text, unitOfTime(step.extraSeconds));
  return isWithin(seconds, range)
    ? seconds
    : refuse('Slowdown', typed, 'a time such as 30 s, or a share such as 10%');
}

type StepLimits = Pick<Step, 'limit' | 'rate' | 'rateSeconds'>;

const NO_LIMIT = /^(|0|-|–|∞|no|none|no limit|any|unlimited)$/;
const AT_ONCE = / (at once|at a time|(in )?parallel|concurrent(ly)?|simultaneous(ly)?)\b/;
/** Each of these serves one task at a time. "500 requests" or "8 cores" could mean something else. */
const PLACES =
  /^(|people|(person|reviewer|engineer|developer|dev|runner|worker|agent|machine|server|slot|seat|lock|connection|session|thread|browser)s?)$/;
const LIMIT_EXAMPLES = 'one such as 2 at once, 50 a min, 1.5M tokens a min, 200 in 5 h or none';

/** A slash also leads to a period, as in "200 / 5 h", so it parts two limits only after a complete one. */
const BETWEEN_LIMITS =
  /(?:(?:[,;]| and| or| \+) |(?<=[rqt]p[smhd]|once) ?[/|&,;]? ?|(?<=(?:\/ ?| an? | per )[a-z]{1,7}) ?[/|&,;] ?)(?=[\d$€£])/;

const splitLimits = (typed: string): string[] =>
  tidy(typed)
    .replace(/^(max\.?|up to|at most|only) ?/, '')
    .replace(/^(?:concurrency|parallelism)(?: of| ?[:=])? ?(\d+(?:,\d{3})*)/, '$1 at once')
    .split(BETWEEN_LIMITS);

function parseAtOnce(text: string, isAlone: boolean, current: StepLimits, range: Range): number {
  const read = readAmount(text.replace(AT_ONCE, ''));
  const { amount, noun, unknown } = read;
  const isPlace = PLACES.test(noun);
  if (!(amount > 0) || (unknown && !isPlace)) refuse('Limit', text, LIMIT_EXAMPLES, unknown);
  const isValid = Number.isInteger(amount) && isWithin(amount, range) && !isBudget(read);
  const mayBeRate = !AT_ONCE.test(text) && (noun === '' ? current.rate > 0 : !isPlace);
  if (isAlone && mayBeRate) {
    const rate = `${text} ${formatPeriod(current.rateSeconds)}`;
    ask('Limit', text, isValid ? [`${amount} at once`, rate] : [rate]);
  }
  return isValid && (isPlace || !mayBeRate) ? amount : refuse('Limit', text, LIMIT_EXAMPLES);
}

/** Reads "2", "2 at once", "50/min", "none", or one of each kind. */
export function parseLimit(typed: string, current: StepLimits, rangeOf: RangeOf): StepLimits {
  const limits = { limit: 0, rate: 0, rateSeconds: current.rateSeconds };
  if (NO_LIMIT.test(tidy(typed))) return limits;
  askAboutThousands('Limit', typed);
  const parts = splitLimits(typed);
  for (const part of parts) {
    const rate = AT_ONCE.test(part) ? undefined : readRate(part);
    if (!rate) {
      if (limits.limit > 0) refuse('Limit', typed, LIMIT_EXAMPLES);
      limits.limit = parseAtOnce(part, parts.length === 1, current, rangeOf('limit'));
      continue;
    }
    const { amount, seconds, unknown } = rate;
    const isValid =
      amount > 0 && isWithin(amount, rangeOf('rate')) && isWithin(seconds, rangeOf('rateSeconds'));
    if (unknown || !isValid) refuse('Limit', typed, LIMIT_EXAMPLES, unknown);
    if (limits.rate > 0)
      throw new RangeError(
        'Limit: a step has one rate. Try each alone, and keep the one that allows less. To apply both, give the second to a step of its own that takes 1 ms.',
      );
    Object.assign(limits, { rate: amount, rateSeconds: seconds });
  }
  return limits;
}

const BUDGET_NAMES: Readonly<Record<string, string>> = {
  tok: 'tokens',
  $: 'dollars',
  usd: 'dollars',
  '€': 'euros',
  eur: 'euros',
  '£': 'pounds',
  '%': 'percent',
};

/** What a typed limit counts other than passes, such as "tokens". A rate that does not say counts the `current` thing. */
export function readBudget(typed: string, current?: string): string | undefined {
  const rate = splitLimits(typed).map(readRate).find(Boolean);
  if (rate?.noun === '') return current;
  if (!rate || !isBudget(rate)) return undefined;
  const singular = rate.noun.replace(/s$/, '');
  return BUDGET_NAMES[singular] ?? `${singular}s`;
}

/** What one pass takes from a limit of `rate`: an amount, or a share of it. */
export function parseUses(typed: string, rate: number, range: Range): number {
  askAboutThousands('Each time uses', typed);
  const { amount, noun, unknown } = readAmount(dropPerTask(tidy(typed)));
  const uses = noun === '%' ? roundNoise((rate * amount) / 100) : amount;
  if (!unknown && isWithin(uses, range)) return uses;
  return refuse('Each time uses', typed, 'a number such as 1 or 12k', unknown);
}

/** Tasks an hour, and the period in which they were given. A bare number keeps the period that the field showed. */
export function parseTaskRate(
  label: string,
  typed: string,
  shownSeconds: number,
  range: Range,
): { perHour: number; periodSeconds: number } {
  askAboutThousands(label, typed);
  // Tasks come as transactions a second, not as tokens.
  const text = tidy(typed).replace(/tps$/, '/s');
  const rate = readRate(text) ?? { ...readRateAmount(text), seconds: shownSeconds };
  // With fewer digits, 97 a day would not come back as 97.
  const perHour = Number(((SECONDS_PER_HOUR * rate.amount) / rate.seconds).toPrecision(15));
  if (perHour > 0 && isWithin(perHour, range) && !rate.unknown && !isBudget(rate))
    return { perHour, periodSeconds: rate.seconds };
  return refuse(label, typed, 'a rate of tasks such as 200 an hour, 40 a day or 5/s', rate.unknown);
}

function parseCount(label: string, typed: string, things: string, range: Range): number {
  // The kind of thing, as in "698 gold candidates", leaves a count alone.
  const text = tidy(typed).replace(/ (\p{L}+)(?= \p{L}+s$)/u, (whole, kind: string) =>
    isPlainWord(kind) ? '' : whole,
  );
  const read = readAmount(text, { isWhole: true });
  const { amount, unknown } = read;
  if (Number.isInteger(amount) && isWithin(amount, range) && !unknown && !isBudget(read)) return amount;
  const expected = `a whole number of ${things} from ${range.min} to ${range.max.toLocaleString('en')}`;
  return refuse(label, typed, expected, unknown);
}

export const parseBatch = (typed: string, { max }: Range): number =>
  parseCount('Batch', typed, 'tasks', { min: 1, max });

export const parseAgents = (label: string, typed: string, min: number): number =>
  parseCount(label, typed.replace(/ (agent|worker|thread)$/i, ''), 'agents', {
    min,
    max: MAX_PROCESS_AGENTS,
  });

/** With enough digits to show what was typed. */
export const formatTypedShare = (share: number): string => `${formatNumber(100 * share, 3)}%`;

/** A share from 0 to 1, typed as "25%", "25", "1 in 4" or "1/4". */
export function parseShare(label: string, typed: string, range: Range): number {
  const { number, suffix } = splitNumber(
    tidy(typed)
      .replace(/^(none)?$/, '0')
      .replace(/^all$/, '100'),
  );
  if (suffix === '' && number > 0 && isWithin(number, range))
    ask(label, typed, [number, number / 100].map(formatTypedShare));
  const whole =
    /^(?:\/|in|of|out of)\s*(\d+)$/.exec(suffix)?.[1] ?? (/^(%|percent|)$/.test(suffix) ? 100 : NaN);
  const share = roundNoise(number / Number(whole));
  if (isWithin(share, range)) return share;
  return refuse(label, typed, `a share such as 25% or 1 in 4, from 0% to ${formatShare(range.max, 1)}`);
}

export function parseName(typed: string, { max }: Range): string {
  const name = typed.trim();
  if (name.length <= max) return name;
  throw new RangeError(`Name: ${name.length} characters; expected at most ${max}.`);
}
