import { inChunks, type Resumable } from '../../contract/resumable.ts';

/** Copies an array to the start of a larger one and returns that. */
export function copyInto<A extends Int32Array | Uint8Array | Float64Array>(list: A, into: A): A {
  into.set(list);
  return into;
}

/** Elements written between yields. Touching new memory is the main cost. */
const ELEMENTS_PER_YIELD = 500_000;

/** A resumable copy into a larger array. */
export function* growArray(list: Float64Array, length: number): Resumable<Float64Array<ArrayBuffer>> {
  const into = new Float64Array(length);
  yield* inChunks(list.length, ELEMENTS_PER_YIELD, (from, to) => into.set(list.subarray(from, to), from));
  return into;
}

/** Whether an array that is too large to copy in one step is nearly full. */
export const isNearlyFull = (list: Float64Array, used: number): boolean =>
  used > ELEMENTS_PER_YIELD && used > 0.9 * list.length;
