/**
 * An event is described by two packed numbers.
 *
 * `meta`: bits 0–2 are the type, 3–6 the layer, 7–22 the message kind or timer, and bit 30 marks a payload.
 * `order`: priority × `PRIORITY_UNIT` + sequence number. It decides between events at the same time.
 */

/** Event types: the low three bits of `meta`. */
export const MESSAGE = 0;
export const LOST = 1;
export const TIMER = 2;
export const ROUND = 3;
export const COMMAND = 4;
export const SAMPLE = 5;
/** Many messages in one slot: see `Batch`. */
export const BATCH = 6;
export const FREE = 7;
/** `meta & TYPE_MASK` is the event's type. */
export const TYPE_MASK = 7;

/** Sequence numbers stay below this, so that priority and sequence number fit one exact float64. */
export const PRIORITY_UNIT = 281_474_976_710_656; // 2⁴⁸

const TWO_32 = 4_294_967_296;

/** The part of an order above bit 32. */
export const highOf = (order: number): number => (order / TWO_32) | 0;

export const joinOrder = (high: number, low: number): number => high * TWO_32 + (low >>> 0);

/** The bit of `meta` that marks an event with a payload. */
export const PAYLOAD = 1 << 30;

/** Packs a message's layer, kind and payload flag. */
export const metaOf = (layer: number, kind: number, payload: unknown): number =>
  (layer << 3) | (kind << 7) | (payload === undefined ? 0 : PAYLOAD);

export const layerOf = (meta: number): number => (meta >> 3) & 15;

/** Index of the message kind or timer within its module. */
export const kindOf = (meta: number): number => (meta >> 7) & 0xffff;
