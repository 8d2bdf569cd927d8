/**
 * A graph or data set can have millions of characters. Question links and cache keys, which are
 * rewritten on every change, hold a short reference to it instead.
 */
import { MAX_LINK_LENGTH } from './fragment.ts';

/** Characters reserved for the rest of a link. */
const RESERVED_LENGTH = 500;
const MAX_RECENT_TEXTS = 6;

/** The most recently referenced texts, by reference. */
export const recentTexts = new Map<string, string>();

/** Whether a value is a text that would not fit in a link once it is URL-encoded. */
export function isLongText(value: unknown): value is string {
  if (typeof value !== 'string' || value.length <= RESERVED_LENGTH) return false;
  if (value.length > MAX_LINK_LENGTH) return true;
  return String(new URLSearchParams({ value })).length > MAX_LINK_LENGTH - RESERVED_LENGTH;
}

export const isTextReference = (value: unknown): value is string =>
  typeof value === 'string' && /^kept-\d+-\w+$/.test(value);

/** A short key for a text, such as an example's version. Links and shipped results store it, so it must not change. */
export function hashForKey(text: string): string {
  // FNV-1a, and a rotating sum that lets its high bits affect low ones.
  let hash = 0x811c9dc5 | 0;
  let sum = 0;
  for (let i = 0; i < text.length; i++) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
    sum = (((sum << 7) | (sum >>> 25)) + hash) | 0;
  }
  return `${(hash >>> 0).toString(36)}${(sum >>> 0).toString(36)}`;
}

/** Names a text by its length and hash, and adds it to `recentTexts`. Stored links depend on the result. */
export function textReference(text: string): string {
  for (const [reference, known] of recentTexts) {
    if (known !== text) continue;
    // Keep this instance: comparing a string with itself is instant, with a copy it is linear.
    recentTexts.set(reference, text);
    return reference;
  }
  const reference = `kept-${text.length}-${hashForKey(text)}`;
  recentTexts.set(reference, text);
  for (const old of [...recentTexts.keys()].slice(0, -MAX_RECENT_TEXTS)) recentTexts.delete(old);
  return reference;
}

/** JSON with references in place of long texts. */
export const cacheKey = (value: unknown): string =>
  JSON.stringify(value, (_, field: unknown) => (isLongText(field) ? textReference(field) : field));

/** The long texts at any depth of a value. */
export function longTextsIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(longTextsIn);
  return isLongText(value) ? [value] : [];
}
