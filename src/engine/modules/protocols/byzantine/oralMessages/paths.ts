/**
 * The lieutenants that an order has passed through. `code` has them as digits in base n. The commander starts
 * every path and is left out, so its own order has code 0.
 */
export interface Path {
  readonly code: number;
  /** In order of relaying. */
  readonly relays: readonly number[];
}

export const COMMANDER_PATH: Path = Object.freeze({ code: 0, relays: Object.freeze([]) });

/** Appends a lieutenant. Codes are unambiguous because no lieutenant has the number 0. */
export const extendPath = (n: number, { code, relays }: Path, lieutenant: number): Path =>
  Object.freeze({ code: code * n + lieutenant, relays: Object.freeze([...relays, lieutenant]) });

export function decodePath(n: number, code: number): Path {
  const relays: number[] = [];
  for (let rest = code; rest > 0; rest = Math.floor(rest / n)) relays.push(rest % n);
  return Object.freeze({ code, relays: Object.freeze(relays.reverse()) });
}

/** A message's value holds the code of its path and an order, which is 0 or 1. */
export const packOrder = ({ code }: Path, order: number): number => 2 * code + order;
export const pathCodeOf = (packed: number): number => Math.floor(packed / 2);
export const orderOf = (packed: number): number => packed % 2;

/**
 * The number of messages that OM(m) sends among n generals: (n-1) + (n-1)(n-2) + … (Lamport, Shostak & Pease
 * 1982, section 3).
 */
export function countMessages(n: number, m: number): number {
  let product = 1;
  let sum = 0;
  for (let round = 1; round <= m + 1; round++) {
    product *= Math.max(0, n - round);
    sum += product;
  }
  return sum;
}
