/** Tolerant access to parsed JSON: a value of the wrong type counts as absent. */
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { scanValue } from './scanJson.ts';

export { isObject, type JsonObject };

const MAX_NAME_LENGTH = 200;
const EMPTY: JsonObject = Object.freeze({});
const ISO_TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(\.\d+)? ?(Z|[+-]\d\d:?\d\d)?/;

export const asObject = (value: unknown): JsonObject => (isObject(value) ? value : EMPTY);

export const asObjects = (value: unknown): JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject) : [];

export function asString(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** A count, time or cost, from a number or its text. Null if it is negative or absurdly large. */
export function asNumber(value: unknown): number | null {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  return typeof number === 'number' && number >= 0 && number < 1e20 ? number : null;
}

/** Parses JSON held in a string, and returns any other value unchanged. */
export function parseEmbedded(value: unknown): unknown {
  if (typeof value !== 'string' || !/^\s*[[{]/.test(value)) return value;
  try {
    // The scan refuses JSON that is cut off or nested too deeply.
    return scanValue(value, 0).closed ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

/** Unix seconds from an ISO date (UTC if it has no zone) or from s, ms, µs or ns since 1970. NaN if missing. */
export function asTime(value: unknown): number {
  let number = asNumber(value);
  if (number !== null) {
    // As seconds, 1e11 would be after the year 5000, so a larger number is in a finer unit.
    while (number > 1e11) number /= 1000;
    return number || Number.NaN;
  }
  const match = ISO_TIME.exec(asString(value) ?? '');
  if (!match) return Number.NaN;
  const [, date, time, fraction = '0', zone = 'Z'] = match;
  return Date.parse(`${date}T${time}${zone}`) / 1000 + Number(fraction);
}

/** To a number of significant digits. */
export const round = (value: number, digits = 3): number => Number(value.toPrecision(digits));

/** Drops a trailing number or id, as in "worker-3", "Reader (2)" or "task 9f3ac2e1". */
export function withoutSerial(name: string): string {
  const stem = name.replace(
    // Either a hexadecimal id of 6 to 36 characters with a digit in it, or a number, optionally in brackets.
    /(?:[ _:#.-]\(?(?=[a-f-]{0,35}\d)[\da-f][\da-f-]{5,35}|[ _:#.-]{0,2}[([]?\d{1,20})[)\]]?$/i,
    '',
  );
  return stem || name;
}

export const shorten = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

/** One line without control characters, which is safe to print in a terminal. */
export function asLabel(text: string, length = MAX_NAME_LENGTH): string {
  const isPrintableAscii = !/[^ -~]/.test(text);
  if (isPrintableAscii) return shorten(text, length).trim();
  return shorten(text.normalize(), length)
    .replace(/\p{Cc}+/gu, ' ')
    .trim();
}

/** The text of a chat message's content: a string or a list of blocks. */
export function contentText(content: unknown): string {
  if (!Array.isArray(content)) return isObject(content) ? JSON.stringify(content) : (asString(content) ?? '');
  return content.flatMap((block) => asString(block) ?? asString(asObject(block).text) ?? []).join('\n');
}

export function getOrCreate<K, V>(map: Map<K, V>, key: K, create: () => NoInfer<V>): V {
  let value = map.get(key);
  if (value === undefined) {
    value = create();
    map.set(key, value);
  }
  return value;
}

/** Natural order, in which "task-2" comes before "task-10". */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;
