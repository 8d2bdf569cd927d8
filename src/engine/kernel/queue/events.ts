/**
 * The encoding of events in the queue. The queue is a chain of classes, each of which extends the one before:
 *
 * 1. `EventContents` stores the fields that many events share, such as a message's value.
 * 2. `EventRecords` stores the other fields, in one record per event. A record's index is the event's slot.
 * 3. `PagedLists` allocates slots and groups them into lists.
 * 4. `Ladder` uses those lists as time buckets, to find the earliest event.
 * 5. `EventQueue` numbers the events, and adds a FIFO list for those that need no sorting.
 * 6. `MessageQueue` packs similar messages into batches.
 *
 * Besides its time, an event is described by two packed numbers.
 *
 * `meta`: bits 0–2 are the type, 3–6 the layer (the index of the module that owns the event), 7–22 the message
 * kind or timer, and bit 30 marks a payload.
 * `order`: priority × `PRIORITY_UNIT` + sequence number. It decides between events at the same time. Events are
 * numbered as they are created, and a message's sequence number is also called its serial number.
 */

/** Event types: the low three bits of `meta`. */
export const MESSAGE = 0;
/** A message that will be dropped on arrival. As MESSAGE is 0, this also serves as a flag: `meta | LOST`. */
export const LOST = 1;
export const TIMER = 2;
export const ROUND = 3;
export const COMMAND = 4;
/** A time at which the metrics are read. */
export const SAMPLE = 5;
/** Many messages in one slot: see `Batch`. */
export const BATCH = 6;
/** An unused record. */
export const FREE = 7;
/** `meta & TYPE_MASK` is the event's type. */
export const TYPE_MASK = 7;

/** Sequence numbers stay below this, so that priority and sequence number fit one exact float64. */
export const PRIORITY_UNIT = 281_474_976_710_656; // 2⁴⁸

const TWO_32 = 4_294_967_296;

/** An order is stored as two 32-bit integers. This is the high one, and `joinOrder` puts them together. */
export const highOf = (order: number): number => (order / TWO_32) | 0;

export const joinOrder = (high: number, low: number): number => high * TWO_32 + (low >>> 0);

/** The bit of `meta` that marks an event with a payload. */
export const PAYLOAD = 1 << 30;

/** Packs a message's layer, kind and payload flag. */
export const metaOf = (layer: number, kind: number, payload: unknown): number =>
  (layer << 3) | (kind << 7) | (payload === undefined ? 0 : PAYLOAD);

/** The bits above the three flags, which identify the layer and the kind of a message. */
export const messageTypeOf = (meta: number): number => meta >> 3;

export const layerOf = (meta: number): number => (meta >> 3) & 15;

/** Index of the message kind or timer within its module. */
export const kindOf = (meta: number): number => (meta >> 7) & 0xffff;
