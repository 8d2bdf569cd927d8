import type { Value } from '../../engine/contract/params.ts';

/** Reads a number, a boolean, a table or a quoted string. Anything else is plain text. */
export function parseValue(text: string): Value {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== 'object' || Array.isArray(value)) return value as Value;
  } catch {
    // Plain text, such as a module id.
  }
  return text;
}

/** Reverses `parseValue`. A string is quoted only if it would be read as something else. */
export function formatLinkValue(value: Value | readonly number[]): string {
  return typeof value === 'string' && parseValue(value) === value ? value : JSON.stringify(value);
}
