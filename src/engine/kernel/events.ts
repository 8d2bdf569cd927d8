/** What an event is; the low three bits of `meta`. */
export const MESSAGE = 0;
export const LOST = 1;
export const TIMER = 2;
export const ROUND = 3;
export const COMMAND = 4;
export const SAMPLE = 5;
/** Many messages in one slot: see Convoys. */
export const CONVOY = 6;
export const FREE = 7;

/** Marks in `meta` an event that has a payload. */
export const PAYLOAD = 1 << 30;

/** What `meta` says of a message beside its type. */
export const metaOf = (layer: number, kind: number, payload: unknown): number =>
  (layer << 3) | (kind << 7) | (payload === undefined ? 0 : PAYLOAD);

/** The queue as far as convoys must know it: see EventQueue. */
export interface Lane {
  sequence: number;
  push(
    type: number,
    time: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    inLane: boolean,
    sentAt?: number,
    bytes?: number,
  ): number;
  to(slot: number): number;
  order(slot: number): number;
  alter(slot: number, order: number, meta: number): void;
  ascends(time: number): boolean;
  add(
    time: number,
    order: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    sentAt: number,
    bytes: number,
  ): number;
  discard(slot: number): void;
  take(slot: number): void;
  release(slot: number): void;
}
