import type { Host } from '../../../contract/host.ts';
import { lowestBit } from '../../../math/bits.ts';
import { type BitArray, HEADER_BYTES, type SeenSet } from './seenSet.ts';

/**
 * The payload of a message that carries a set of updates as a bit set, with one bit for each slot in
 * `host.items`. A set of one 32-bit word is sent as the message's `value`, with no payload. A larger set is sent
 * as the payload, and must not change afterwards.
 */
export type SetPayload = BitArray | undefined;

/** Word `w` of the set in a message, whichever way it was sent. */
export const readWord = (value: number, payload: SetPayload, w: number): number =>
  payload === undefined ? value : payload[w];

export const containsSlot = (value: number, payload: SetPayload, slot: number): boolean =>
  ((readWord(value, payload, slot >> 5) >> (slot & 31)) & 1) === 1;

export const copyWords = ({ words, bits }: SeenSet, agent: number): BitArray =>
  bits.slice(agent * words, (agent + 1) * words);

/** A copy of an agent's set without the updates in `except`, which has the same layout as `bits`. */
export function copyWordsExcept({ words, bits }: SeenSet, except: BitArray, agent: number): Int32Array {
  const first = agent * words;
  const copy = new Int32Array(words);
  for (let w = 0; w < words; w++) copy[w] = bits[first + w] & ~except[first + w];
  return copy;
}

export const isEmpty = (set: BitArray): boolean => set.every((word) => word === 0);

/** Counts the set bits. `rest & (rest - 1)` clears the lowest. */
export function countUpdates(set: Iterable<number>): number {
  let count = 0;
  for (const word of set) for (let rest = word; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/** Sends a set as the message's value if it has one word, otherwise as its payload. */
export function sendSet(
  host: Host,
  from: number,
  to: number,
  kind: number,
  set: BitArray,
  bytes: number,
): void {
  if (set.length === 1) host.send(from, to, kind, set[0], undefined, bytes);
  else host.send(from, to, kind, 0, set, bytes);
}

/** The size of a message that carries the contents of every update in a set, including the header. */
export function setMessageBytes(host: Host, value: number, payload: SetPayload): number {
  if (payload === undefined) return wordMessageBytes(host, value);
  let bytes = HEADER_BYTES;
  for (let w = 0; w < payload.length; w++) bytes = addSizes(bytes, host.items.bytes, payload[w], w << 5);
  return bytes;
}

/** `setMessageBytes` for a set of one word. */
export const wordMessageBytes = (host: Host, word: number): number =>
  addSizes(HEADER_BYTES, host.items.bytes, word, 0);

/** Adds the size of each update in one word, whose bit 0 stands for `firstSlot`. */
function addSizes(initial: number, sizes: Float64Array, word: number, firstSlot: number): number {
  let bytes = initial;
  for (let rest = word | 0; rest !== 0; rest &= rest - 1) bytes += sizes[firstSlot | lowestBit(rest)];
  return bytes;
}

/**
 * Adds the updates in a message to an agent's seen set, reports each new one to the host, and returns how
 * many were new. Updates that were retired while the message was in flight are skipped. New updates are also
 * marked in `newThisRound`, unless it is null.
 */
export function acceptSet(
  { words, bits }: SeenSet,
  host: Host,
  agent: number,
  from: number,
  value: number,
  payload: SetPayload,
  newThisRound: BitArray | null,
): number {
  let accepted = 0;
  const { items } = host;
  for (let w = 0; w < words; w++) {
    const index = agent * words + w;
    let unseen = readWord(value, payload, w) & ~bits[index];
    while (unseen !== 0) {
      // Take the lowest set bit, and clear it.
      const bit = unseen & -unseen;
      unseen ^= bit;
      const slot = (w << 5) | lowestBit(bit);
      if (items.live[slot] === 0 || items.bornAt[slot] > host.sentAt) continue;
      accepted += 1;
      bits[index] |= bit;
      if (newThisRound !== null) newThisRound[index] |= bit;
      host.learned(agent, slot, from);
    }
  }
  return accepted;
}
