/** A table or a graph may have millions of signs. In addresses and keys, which are written at every touch, a name stands for it. */

/** Longer addresses are cut off by what sends them on: a world that needs one is a file. */
export const LINK_AT_MOST = 8000;
/** What the rest of an address takes. */
const BESIDE = 500;
const AT_HAND = 6;

/** The latest by their names. */
export const atHand = new Map<string, string>();

export const isLong = (value: unknown): value is string =>
  typeof value === 'string' &&
  value.length > BESIDE &&
  (value.length > LINK_AT_MOST || String(new URLSearchParams({ value })).length > LINK_AT_MOST - BESIDE);

export const isName = (value: unknown): value is string =>
  typeof value === 'string' && /^kept-\d+-\w+$/.test(value);

/** By its length and a hash (FNV-1a, and a second in which high bits count for low ones): the same in every browser. */
export function nameFor(text: string): string {
  for (const [name, known] of atHand)
    if (known === text) {
      // A copy is compared sign by sign, the very same text at once.
      atHand.set(name, text);
      return name;
    }
  let a = 0x811c9dc5 | 0;
  let b = 0;
  for (let i = 0; i < text.length; i++) {
    a = Math.imul(a ^ text.charCodeAt(i), 0x01000193);
    b = (((b << 7) | (b >>> 25)) + a) | 0;
  }
  const name = `kept-${text.length}-${(a >>> 0).toString(36)}${(b >>> 0).toString(36)}`;
  atHand.set(name, text);
  for (const old of [...atHand.keys()].slice(0, -AT_HAND)) atHand.delete(old);
  return name;
}

/** JSON, with names for long texts. */
export const briefly = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (isLong(one) ? nameFor(one) : one));

export const longTextsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.values(value).flatMap(longTextsIn)
    : [value].filter(isLong);
