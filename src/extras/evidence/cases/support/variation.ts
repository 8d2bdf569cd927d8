/**
 * A user may edit a case of cases.json and run it. These are the rules that say which edits the code that runs the
 * case (its translator) understands. variations.ts lists the rules, and check.ts applies them.
 */
import type { Case } from '../../types.ts';

/** Accepted values of a key: a test, or a text template in which `#` is any number and `{a|b}` lists alternatives. */
export type Accepted = string | ((value: unknown) => boolean);

/**
 * How a case may differ from a bundled one and still be understood by its translator.
 * Numbers and lists of numbers may always change unless they are `fixed`. Text must stay as it is unless it is listed here.
 */
export interface Variation {
  /** Ids of the bundled cases that this applies to. */
  cases: RegExp;
  /** Other values for their keys, and further optional keys. */
  keys?: Record<string, Accepted>;
  metric?: string;
  /** Numeric keys that the translator does not read. */
  fixed?: readonly string[];
  /** Keys that may be left out. */
  optional?: readonly string[];
  /** A condition that involves several keys. */
  when?(testCase: Case): boolean;
}

export const isNumber = (value: unknown): boolean => typeof value === 'number';
export const isBoolean = (value: unknown): boolean => typeof value === 'boolean';
export const isNumberList = (value: unknown): boolean =>
  Array.isArray(value) && value.every((item) => isNumber(item) || isNumberList(item));

/** A template for a list of 1 to 16 items. Each further item is a nested option: "x{|,x{|,x}}" allows up to three. */
export const listOf = (item: string, separator: string): string =>
  item + `{|${separator}${item}`.repeat(15) + '}'.repeat(15);

const compiled = new Map<string, RegExp>();

/** Escapes the template's literal text, and turns its braces into groups and each # into a number. */
function compile(template: string): RegExp {
  const pattern = template
    .replace(/[.*+?^$()[\]\\]/g, '\\$&')
    .replaceAll('{', '(?:')
    .replaceAll('}', ')')
    .replaceAll('#', '\\d+(?:\\.\\d+)?');
  return new RegExp(`^${pattern}$`);
}

export function accepts(accepted: Accepted | undefined, value: unknown): boolean {
  if (typeof accepted !== 'string') return accepted?.(value) ?? false;
  const pattern = compiled.get(accepted) ?? compile(accepted);
  compiled.set(accepted, pattern);
  return typeof value === 'string' && pattern.test(value);
}
