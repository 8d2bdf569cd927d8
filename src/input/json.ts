import { atOnce } from '../engine/contract/resumable.ts';
import { isObject, type JsonObject, rejectValue } from '../engine/contract/values.ts';
import { readJson } from '../engine/parsing/json.ts';
import { withContext } from './report.ts';

/** `JSON.parse` with an error that names the line in every browser. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return withContext('invalid JSON', () => atOnce(readJson(text)));
  }
}

const FENCED_BLOCK = /^[ \t]*(?:```|~~~)(?:json\w?|js|javascript)? *\r?\n(.*?)^[ \t]*(?:```|~~~)/ms;
const LEADING_COMMENT = /\s*(?:(?:\/\/|#).*|\/\*[^]*?\*\/)/gy;

/** The text without what surrounds JSON that was copied from a chat or a page: a Markdown code fence, and comments above it. */
export function unwrapJson(text: string): string {
  if (/^\s*\{/.test(text)) return text;
  return (FENCED_BLOCK.exec(text)?.[1] ?? text).replace(LEADING_COMMENT, '');
}

export const expectObject = (value: unknown, path: string): JsonObject =>
  isObject(value) ? value : rejectValue(path, value, 'an object');

export const expectList = (value: unknown, path: string): unknown[] =>
  Array.isArray(value) ? value : rejectValue(path, value, 'a list');

export const expectText = (value: unknown, path: string): string =>
  typeof value === 'string' ? value : rejectValue(path, value, 'text');
