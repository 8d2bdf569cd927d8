/**
 * Rules and checks for the fields of links and saved files. An error names the field, its value and what was
 * expected.
 */
import { isObject, type JsonObject, show } from '../../engine/contract/values.ts';

export interface FieldRule {
  accepts(value: unknown): boolean;
  /** Completes "expected …". */
  expected: string;
}

const MAX_NESTING = 200;

export const invalidField = (path: string, value: unknown, expected: string): RangeError =>
  new RangeError(`${path}: ${show(value)}; expected ${expected}`);

export const shortText: FieldRule = {
  accepts: (value) => typeof value === 'string' && value.length <= 1000,
  expected: 'text of at most 1000 characters',
};

export const nonNegative: FieldRule = {
  accepts: (value) => Number.isFinite(value) && Number(value) >= 0,
  expected: 'a number, 0 or more',
};

export const positive: FieldRule = {
  accepts: (value) => Number.isFinite(value) && Number(value) > 0,
  expected: 'a number above 0',
};

export const wholeNumber: FieldRule = {
  accepts: (value) => Number.isSafeInteger(value) && Number(value) >= 0,
  expected: 'a whole number, 0 or more',
};

export const finite: FieldRule = { accepts: Number.isFinite, expected: 'a number' };

export const between = (min: number, max: number): FieldRule => ({
  accepts: (value) => wholeNumber.accepts(value) && Number(value) >= min && Number(value) <= max,
  expected: `a whole number from ${min} to ${max}`,
});

export const limits: FieldRule = {
  accepts: (value) =>
    Array.isArray(value) && value.length === 2 && value.every(Number.isFinite) && value[0] < value[1],
  expected: 'two ascending numbers',
};

export const oneOf = (options: readonly unknown[]): FieldRule => ({
  accepts: (value) => options.includes(value),
  expected: `one of ${options.join(', ')}`,
});

export const listOf = (item: FieldRule, expected: string, maxLength = Infinity): FieldRule => ({
  accepts: (value) =>
    Array.isArray(value) && value.length <= maxLength && value.every((element) => item.accepts(element)),
  expected,
});

export const recordOf = (item: FieldRule, expected: string, maxLength = Infinity): FieldRule => ({
  accepts: (value) => isObject(value) && listOf(item, expected, maxLength).accepts(Object.values(value)),
  expected,
});

export const optional = (rule: FieldRule): FieldRule => ({
  ...rule,
  accepts: (value) => value === undefined || rule.accepts(value),
});

/** An object with these fields and no others. */
export const objectOf = (fields: Readonly<Record<string, FieldRule>>): FieldRule => ({
  accepts: (value) =>
    isObject(value) &&
    Object.keys(value).every((key) => Object.hasOwn(fields, key)) &&
    Object.entries(fields).every(([key, rule]) => rule.accepts(value[key])),
  expected: `an object with valid values for ${Object.keys(fields).join(', ')}`,
});

export function requireObject(value: unknown, path: string): JsonObject {
  if (!isObject(value)) throw invalidField(path, value, 'an object');
  return value;
}

/** Refuses JSON that would overflow the call stack when it is copied or shown in a message. */
export function checkNesting(json: unknown): void {
  const fields = isObject(json) ? json : { scenario: json };
  // The document itself is level 1, so its fields are at level 2.
  for (const [field, value] of Object.entries(fields))
    if (isTooDeep(value, 2))
      throw new RangeError(
        `${field.slice(0, 60)}: nested too deeply; expected at most ${MAX_NESTING} levels`,
      );
}

function isTooDeep(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (depth > MAX_NESTING) return true;
  const items = Array.isArray(value) ? value : Object.values(value);
  return items.some((item) => isTooDeep(item, depth + 1));
}

/** An absent list is empty. */
export function optionalList(value: unknown, path: string, maxLength: number): unknown[] {
  if (value === undefined) return [];
  if (!Array.isArray(value)) throw invalidField(path, value, 'a list');
  if (value.length > maxLength) {
    throw new RangeError(`${path}: ${value.length} entries; expected at most ${maxLength}`);
  }
  return value;
}

export function optionalText(value: unknown, path: string): string | undefined {
  if (value !== undefined && !shortText.accepts(value)) throw invalidField(path, value, shortText.expected);
  return value as string | undefined;
}
