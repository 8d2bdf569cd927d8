/**
 * The items being spread, such as updates, models or blocks, one per slot. Protocols track who has which
 * slot; the contents are stored here once.
 */
export interface Items {
  /** Number of slots. Protocols keep Math.ceil(capacity / 32) words of bits per agent. */
  readonly capacity: number;
  /** 1 if the slot holds an item now. */
  readonly live: Uint8Array;
  /** Serial number of the item in the slot, from 0: a slot is used again after `retire`. */
  readonly serial: Float64Array;
  readonly origin: Int32Array;
  /** When the item was created. Ignore messages sent earlier: they refer to the slot's previous item. */
  readonly bornAt: Float64Array;
  /** The number of agents that have the item. */
  readonly reached: Int32Array;
  readonly bytes: Float64Array;
  /** Immutable contents, or null. If they have a field `isWrong`, it decides whether their messages are drawn as wrong. */
  readonly bodies: unknown[];
  /** Creates an item and returns its slot. If no slot is free, the oldest item is retired. */
  create(origin: number, body: unknown, bytes: number): number;
  retire(slot: number): void;
}

/** The slot of the one item that a protocol's message carries, or -1 if it carries none that is still being spread. */
export function findCarriedSlot(
  { bornAt }: Items,
  { id, value, payload, sentAt }: { id: string; value: number; payload: unknown; sentAt: number },
): number {
  return id === 'news' && payload === undefined && bornAt[value] <= sentAt ? value : -1;
}
