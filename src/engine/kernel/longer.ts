import { inPieces, type Pausing } from '../contract/pausing.ts';

/** Puts a list at the beginning of a longer one, which takes its place. */
export function longer<A extends Int32Array | Uint8Array | Float64Array>(list: A, into: A): A {
  into.set(list);
  return into;
}

/** Numbers that are copied between two pauses: it is fresh memory that takes the time. */
const COPIED = 500_000;

/** The same with pauses. */
export function* lengthened(list: Float64Array, length: number): Pausing<Float64Array<ArrayBuffer>> {
  const into = new Float64Array(length);
  yield* inPieces(list.length, COPIED, (from, to) => into.set(list.subarray(from, to), from));
  return into;
}

/** Whether a list that is too long to be copied at once will soon be full. */
export const isNearlyFull = (list: Float64Array, used: number): boolean =>
  used > COPIED && used > 0.8 * list.length;
