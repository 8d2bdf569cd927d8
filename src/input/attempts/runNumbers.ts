/** Hides the numbers and dates by which the files of repeated runs differ, so that they can be grouped by name. */
import { REPEAT_WORDS } from './columnKinds.ts';

/** As in "run_3", "seed=42" or "shard-1-of-8". The word is captured. */
const RUN_NUMBER = new RegExp(
  `(?<![a-z])(${[...REPEAT_WORDS, 'shard', 'part', 'chunk', 'rank'].join('|')})[ _=-]?\\d{1,12}(?:[_-]of[_-]\\d{1,6})?`,
  'gi',
);
/** A date with a time, as in "2024-05-01T12-30-00", or Unix seconds. */
const TIMESTAMP =
  /\d{4}-?\d\d-?\d\d[T_ -]{1,2}\d\d[:_-]?\d\d(?:[:_-]?\d\d(?:\.\d{1,9})?)?|(?<!\d)1\d{9}(?!\d)/g;
/** A number at the end of a folder or file name, unless it is a decimal, a version, a temperature or a shot count. */
const TRAILING_NUMBER =
  /(?<!\d|\d\.|(?:temp|temperature|\bt|_t|\bv|_v|shots?)[ _=-]?)\d{1,4}(?=$|\/|\.[a-z])/i;

/** Replaces the parts of the names that only count or date runs with "*". The runs of one system become equal. */
export function maskRunNumbers(names: readonly string[]): string[] {
  const masked = names.map((name) => name.replace(TIMESTAMP, '*').replace(RUN_NUMBER, '$1*'));
  return areNumberedInSequence(masked) ? masked.map((name) => name.replace(TRAILING_NUMBER, '*')) : masked;
}

/** Whether the trailing numbers of the names count up from 0 or 1 without gaps. */
function areNumberedInSequence(names: readonly string[]): boolean {
  const found = names.flatMap((name) => TRAILING_NUMBER.exec(name)?.[0] ?? []);
  const numbers = [...new Set(found.map(Number))];
  const lowest = numbers.includes(0) ? 0 : 1;
  return numbers.length > 1 && numbers.every((number) => number < lowest + numbers.length);
}
