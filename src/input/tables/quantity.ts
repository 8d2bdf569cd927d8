/** Splits a cell such as "850 ms", "1.2k/s", "01:06:00" or "12.3 ± 0.4" into a number and a unit. */
import { isNumeric } from '../numbers.ts';

export interface Quantity {
  /** As written, because only the whole column shows which mark is the decimal one. */
  digits: string;
  /** The factor of a suffix such as the k in "1.2k". */
  scale: number;
  unit: string;
}

const MAX_CELL_LENGTH = 60;
const TIME_UNITS = [
  { seconds: 1e-9, names: 'ns nsec nanos nanosecond nanoseconds' },
  { seconds: 1e-6, names: 'us µs μs usec micros microsecond microseconds' },
  { seconds: 1e-3, names: 'ms msec msecs millis millisecond milliseconds' },
  { seconds: 1, names: 's sec secs second seconds' },
  { seconds: 60, names: 'm min mins minute minutes' },
  { seconds: 3600, names: 'h hr hrs hour hours' },
  { seconds: 86_400, names: 'd day days' },
  { seconds: 7 * 86_400, names: 'weeks' },
  { seconds: 30 * 86_400, names: 'months' },
];
/** The length of a unit of time, by any of its names. */
const SECONDS = new Map(
  TIME_UNITS.flatMap(({ seconds, names }) => names.split(' ').map((name) => [name, seconds] as const)),
);
const PREFIXES = 'KMGT';
/** The dimension of all units of time. Other dimensions are units in lower case, so none can equal it. */
const DURATION = 'DURATION';

/** Captures a currency sign, the digits and a unit, as in "$1,200" or "1.5 ms". */
const NUMBER_AND_UNIT =
  /^([$€£]?)([+\-−]?[\d.,](?:[\d.,'’]| (?=\d{3}))*(?:e[+-]?\d+)?) ?([\p{L}%×/$€£][\p{L}/ ]{0,20})?$/iu;
/** Captures the days, hours, minutes and seconds of "1-02:03:04.5". Days and hours are optional. */
const CLOCK = /^(?:(\d+)(?:-| days?,? ))?(?:(\d+):)?(\d+):([0-5]\d(?:[.,]\d+)?)$/;
/** The "1m" or the "30.5s" of "1m30.5s". */
const DURATION_PART = /(\d[\d.,]{0,15}) ?([a-zµμ]{1,7}) ?/g;

const APPROXIMATELY = /^[~≈] ?/;
const FINAL_REMARK = / ?\([^()]{1,40}\)$/;
const PLUS_MINUS = / ?(?:±|\+\/?-) ?/;
/** Captures a prefix and the rest of the unit, if no letter follows the prefix: "k/s", but not "kB". */
const PREFIX_AS_FACTOR = /^([kKMG])(?![\p{L}]) ?(.*)$/u;
/** Captures the prefix, the "i" for powers of 1024, and the base of a unit such as "MiB" or "GFLOPS". */
const SIZE_UNIT = /^([kKMGT]?)(i?)(B|bit|ops|flops?|FLOPS?)$/;
/** A rate that is written without a slash, such as "qps" or "kHz". */
const RATE_UNIT = /^[kmg]?(?:[rqtf]ps|bps|hz|iops|flops)$/i;

/** 1 for "k", 2 for "M" and so on, and 0 without a prefix. */
const powerOf = (prefix: string): number => (prefix ? PREFIXES.indexOf(prefix.toUpperCase()) + 1 : 0);
/** A duration of several parts has no single number as written, so all of it goes into the scale. */
const inSeconds = (seconds: number): Quantity => ({ digits: '1', scale: seconds, unit: 's' });
const toNumber = (digits = '0'): number => Number(digits.replace(',', '.'));

/** "1-02:03:04", "25:30.5" or "1m30.5s". */
function parseDuration(text: string): Quantity | null {
  const clock = CLOCK.exec(text);
  if (clock) {
    const [days, hours, minutes, seconds] = clock.slice(1).map((part) => toNumber(part));
    return inSeconds(86_400 * days + 3600 * hours + 60 * minutes + seconds);
  }
  const parts = [...text.matchAll(DURATION_PART)];
  if (parts.length < 2 || parts.map(([whole]) => whole).join('') !== text) return null;
  const total = parts.reduce(
    (sum, [, digits, unit]) => sum + toNumber(digits) * (SECONDS.get(unit) ?? NaN),
    0,
  );
  return Number.isFinite(total) ? inSeconds(total) : null;
}

/** Returns null for text. A spread after "±" and a remark in brackets are ignored. */
export function parseQuantity(cell: string): Quantity | null {
  if (isNumeric(cell)) return { digits: cell, scale: 1, unit: '' };
  if (cell.length > MAX_CELL_LENGTH || !/\d/.test(cell)) return null;
  const [value, spread = ''] = cell.replace(APPROXIMATELY, '').replace(FINAL_REMARK, '').split(PLUS_MINUS);
  const [, currency, digits, ownUnit] = NUMBER_AND_UNIT.exec(value) ?? [];
  if (digits === undefined || !isNumeric(digits)) return parseDuration(value);
  // In "12.3 ± 0.4 ms" the unit follows the spread, but in "12.3 ± 3%" it is the spread's own.
  const spreadUnit = NUMBER_AND_UNIT.exec(spread)?.[3] ?? '';
  const written = ownUnit ?? spreadUnit.replace('%', '');
  const [, prefix = '', unit = written] = PREFIX_AS_FACTOR.exec(written) ?? [];
  return { digits, scale: 1000 ** powerOf(prefix), unit: currency || unit.replace(/^x$/i, '×') };
}

/** What a unit measures, and its size in the base unit of that dimension. */
interface Measure {
  dimension: string;
  factor: number;
}

function measureOf(unit: string): Measure {
  const seconds = SECONDS.get(unit.toLowerCase());
  if (seconds) return { dimension: DURATION, factor: seconds };
  const [, prefix, binary, base] = SIZE_UNIT.exec(unit) ?? [];
  if (base) return { dimension: base.toLowerCase(), factor: (binary ? 1024 : 1000) ** powerOf(prefix) };
  // "1 thread" and "2 threads" have one unit.
  return { dimension: unit.toLowerCase().replace(/s$/, ''), factor: 1 };
}

/** The factor that converts between two units, or NaN if they measure different things. */
export function conversionFactor(from: string, to: string): number {
  if (from === to) return 1;
  const [source, target] = [from, to].map((unit) => unit.split('/').map(measureOf));
  if (source.length !== target.length || source.some(({ dimension }, i) => dimension !== target[i].dimension))
    return Number.NaN;
  // In a unit such as "MB/s", the first part is the numerator and the others are denominators.
  return source.reduce(
    (factor, part, i) => factor * (part.factor / target[i].factor) ** (i === 0 ? 1 : -1),
    1,
  );
}

/** Whether a unit is a duration, such as "ms" or "ns/op", or something per duration. */
export function classifyUnit(unit: string): 'time' | 'rate' | undefined {
  const [numerator, ...denominators] = unit.split('/').map((part) => measureOf(part.trim()).dimension);
  if (denominators.includes(DURATION) || RATE_UNIT.test(unit)) return 'rate';
  return numerator === DURATION ? 'time' : undefined;
}

/** Whether a word is a unit that is common in measurements. */
export const isKnownUnit = (word: string): boolean =>
  classifyUnit(word) !== undefined || /^(?:[%×x$€£]|USD|[kKMGT]?i?B(?:\/op)?|bytes)$/.test(word);

/** A key cannot have a slash, so "tok_s" stands for "tok/s". Captures what is counted. */
const RATE_IN_KEY = /(?:^|_)(toks?|tokens|reqs?|requests|ops|msgs|items|samples|queries)_(?:s|sec)$/i;
/** In "time_per_tok_s" and "first_tok_s", the last word is a unit of time after all. */
const TIME_IN_KEY = /time|latency|duration|wait|(?:per|first|inter)_[a-z]+_(?:s|sec)$/i;

/** These are more often a minimum or a variable than a duration. */
const DOUBTFUL_UNIT = /^(?:min|m|d|x)$/i;
const TIME_WORD = /time|duration|elapsed|latency|wall|makespan|wait|delay|^in$/i;
const STATISTIC = /^(?:min|max|mean|avg|average|median|std|stddev|p\d+)$/i;
/** A unit that is clear at the start of a name, as in "minutes to finish". */
const SPELLED_UNIT = /^(?:(?:milli|micro|nano)?seconds|minutes|hours|days|weeks|months|secs|mins|hrs)$/i;

/** Splits at spaces, punctuation and the capital of "durationMs". A unit such as "MiB" or "tok/s" stays whole. */
const splitName = (name: string): string[] => name.split(/[ _.,-]+|(?<=[a-z]{3})(?=[A-Z][a-z]*$)/);

/**
 * The unit in a name such as "Time (ms)", "wall_ms" or "Time in min", or an empty string. Among `siblings` such as
 * "time_max", the end of "time_min" is a minimum.
 */
export function unitInName(name: string, siblings: readonly string[] = []): string {
  const counted = RATE_IN_KEY.exec(name)?.[1];
  if (counted && !TIME_IN_KEY.test(name)) return `${counted}/s`;
  const bracketed = /[[(](?:in )?([^[\]()]{1,20})[\])]$/.exec(name)?.[1];
  if (bracketed) return isKnownUnit(bracketed) ? bracketed : '';
  const words = splitName(name);
  const last = words.at(-1) ?? '';
  const stem = words.slice(0, -1);
  // "Tasks per hour" are not measured in hours.
  if (/^(?:per|an?)$/i.test(stem.at(-1) ?? '')) return '';
  if (isKnownUnit(last) && !DOUBTFUL_UNIT.test(last)) return last;
  const beforeStatistic = STATISTIC.test(last) && stem.length > 1 ? unitInName(stem.join('_')) : '';
  if (beforeStatistic) return beforeStatistic;
  const isOtherStatistic = (sibling: string): boolean =>
    sibling !== name &&
    STATISTIC.test(splitName(sibling).at(-1) ?? '') &&
    splitName(sibling).slice(0, -1).join() === stem.join();
  const endsInUnit = SECONDS.has(last.toLowerCase()) && stem.some((word) => TIME_WORD.test(word));
  if (endsInUnit && !siblings.some(isOtherStatistic)) return last;
  return SPELLED_UNIT.test(words[0]) ? words[0] : '';
}
