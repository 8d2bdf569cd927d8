/**
 * Packs and unpacks the two numbers that describe a queued event, besides its time.
 *
 * `meta` says what the event is:
 *
 *     bits 0–2    type: MESSAGE, TIMER and so on
 *     bits 3–6    layer: the index of the module that owns the event
 *     bits 7–22   kind: the index in that module's list of `messages` or `timers`
 *     bit 29      set if a message is routed around the blocked link between its sender and receiver
 *     bit 30      set if the event has a payload
 *
 * `order` decides between events at the same time. It is priority × `PRIORITY_UNIT` + sequence number. The priority
 * follows from the type (see eventQueue.ts), and the sequence number counts events as they are created.
 */

// The event types.
export const MESSAGE = 0;
/** A message that will be dropped on arrival. As MESSAGE is 0, this also serves as a flag: `meta | LOST`. */
export const LOST = 1;
export const TIMER = 2;
export const ROUND = 3;
export const COMMAND = 4;
/** A time at which the metrics are read. */
export const SAMPLE = 5;
/** Many similar messages as one event: see batches.ts. */
export const BATCH = 6;
/** Marks storage that holds no event. */
export const FREE = 7;

/** `meta & TYPE_MASK` is the event's type. */
export const TYPE_MASK = 7;
const LAYER_SHIFT = 3;
const LAYER_MASK = 0xf;
const KIND_SHIFT = 7;
const KIND_MASK = 0xffff;
export const DETOUR = 1 << 29;
export const PAYLOAD = 1 << 30;

/** The `meta` of a MESSAGE. For another type, add it: `TIMER | metaOf(…)`. */
export const metaOf = (layer: number, kind: number, payload: unknown): number =>
  (layer << LAYER_SHIFT) | (kind << KIND_SHIFT) | (payload === undefined ? 0 : PAYLOAD);

export const layerOf = (meta: number): number => (meta >> LAYER_SHIFT) & LAYER_MASK;

export const kindOf = (meta: number): number => (meta >> KIND_SHIFT) & KIND_MASK;

/** A key that is equal for messages with the same layer, kind and payload bit. It leaves out the event type. */
export const messageTypeOf = (meta: number): number => (meta & ~DETOUR) >> LAYER_SHIFT;

/** Sequence numbers stay below this, so that an `order` fits one exact float64. */
export const PRIORITY_UNIT = 281_474_976_710_656; // 2⁴⁸

const TWO_32 = 4_294_967_296;

/** An `order` is stored as two 32-bit integers. This is the high one, and `order | 0` is the low one. */
export const highOf = (order: number): number => (order / TWO_32) | 0;

export const joinOrder = (high: number, low: number): number => high * TWO_32 + (low >>> 0);
