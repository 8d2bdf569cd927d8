import type { Host } from '../../../contract/host.ts';
import { type CopyCounts, countCopy, createCopyCounts } from './copyCounts.ts';

/**
 * The words of a bit set. Slot s is bit s % 32 of word s >> 5. The 16-bit form, for up to 16 slots, halves the
 * memory, which matters because random access is limited by the cache.
 */
export type BitArray = Int32Array | Uint16Array;

/**
 * Records which agent has received which item. An item (an update, a model, a block) is identified by its
 * slot in `host.items`, and each agent has one bit per slot.
 */
export interface SeenSet {
  /** Words per agent. */
  words: number;
  /** Word w of agent a is at index a × words + w. */
  bits: BitArray;
  /** For glyphs. `acceptIfNew` counts them in recorded runs. */
  copies: CopyCounts;
}

/** Any table with one bit per agent and slot. */
type SlotBits = Pick<SeenSet, 'words' | 'bits'>;

/** The size of a message without the items that it carries. */
export const HEADER_BYTES = 16;

export function createSeenSet(host: Host): SeenSet {
  const { capacity } = host.items;
  const copies = createCopyCounts(host);
  if (capacity <= 16) return { words: 1, bits: new Uint16Array(host.n), copies };
  const words = Math.ceil(capacity / 32);
  return { words, bits: new Int32Array(host.n * words), copies };
}

export function hasSeen(seen: SlotBits, agent: number, slot: number): boolean {
  return ((seen.bits[agent * seen.words + (slot >> 5)] >> (slot & 31)) & 1) === 1;
}

export function markSeen(seen: SlotBits, agent: number, slot: number): void {
  seen.bits[agent * seen.words + (slot >> 5)] |= 1 << (slot & 31);
}

export function hasSeenAny({ words, bits }: SeenSet, agent: number): boolean {
  for (let i = agent * words; i < (agent + 1) * words; i++) if (bits[i] !== 0) return true;
  return false;
}

/** Clears a slot's bit for every agent, so that the slot can be reused for another item. */
export function clearSlot(seen: SlotBits, slot: number): void {
  const mask = ~(1 << (slot & 31));
  for (let i = slot >> 5; i < seen.bits.length; i += seen.words) seen.bits[i] &= mask;
}

/** Clears an agent's bits after it has lost its disk, and subtracts it from the coverage of those items. */
export function clearAgent(seen: SeenSet, host: Host, agent: number): void {
  for (let slot = 0; slot < host.items.capacity; slot++)
    if (host.items.live[slot] && hasSeen(seen, agent, slot)) host.items.reached[slot] -= 1;
  seen.bits.fill(0, agent * seen.words, (agent + 1) * seen.words);
}

/** For a protocol whose state is a seen set, which survives a crash unless the agent's disk was wiped. */
export const seenSetHooks = {
  restart(seen: SeenSet, host: Host, _values: unknown, agent: number, wiped: boolean): void {
    if (wiped) clearAgent(seen, host, agent);
  },
  retired: (seen: SeenSet, _host: Host, _values: unknown, slot: number): void => clearSlot(seen, slot),
};

/**
 * Whether the message being received refers to the item that is in the slot now. It does not if its item was
 * retired while the message was in flight.
 */
export function isCurrent(host: Host, slot: number): boolean {
  return host.items.live[slot] === 1 && host.items.bornAt[slot] <= host.sentAt;
}

/** Records that an item was created or observed at `agent`, and reports it to the host. */
export function acceptAtSource(seen: SeenSet, host: Host, agent: number, slot: number): void {
  if (hasSeen(seen, agent, slot)) return;
  markSeen(seen, agent, slot);
  // -1 says that it came from no other agent.
  host.learned(agent, slot, -1);
}

/**
 * Handles an item that arrives in a message. A new item is recorded and reported to the host, and a duplicate
 * is counted as redundant. Returns whether the item was new.
 */
export function acceptIfNew(seen: SeenSet, host: Host, agent: number, from: number, slot: number): boolean {
  if (!isCurrent(host, slot)) return false;
  if (host.log) countCopy(seen.copies, host, agent, slot, hasSeen(seen, agent, slot));
  if (hasSeen(seen, agent, slot)) {
    host.redundant();
    return false;
  }
  markSeen(seen, agent, slot);
  host.learned(agent, slot, from);
  return true;
}

/** The slot of the most recently created item, or -1 if there is none. The views follow this item. */
export function newestSlot({ items }: Host): number {
  let newest = -1;
  for (let slot = 0; slot < items.capacity; slot++)
    if (items.live[slot] && (newest < 0 || items.serial[slot] > items.serial[newest])) newest = slot;
  return newest;
}

/** Whether the newest item is a plain update. Items with contents belong to a module with a picture of its own. */
export const hasPlainUpdate = (host: Host): boolean => host.items.bodies[newestSlot(host)] === null;

/** The categories of `informedChannel`. */
export const informedStates = {
  id: 'role',
  label: 'State',
  categories: ['uninformed', 'informed'],
  colours: ['grey', 'blue'],
} as const;

/** Channel values: 1 for each agent that has the newest item, otherwise 0. */
export function informedChannel(seen: SeenSet, host: Host): Float32Array {
  const slot = newestSlot(host);
  const informed = new Float32Array(host.n);
  if (slot >= 0)
    for (let agent = 0; agent < informed.length; agent++) informed[agent] = +hasSeen(seen, agent, slot);
  return informed;
}
