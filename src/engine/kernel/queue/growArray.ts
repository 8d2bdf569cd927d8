import { inChunks, type Resumable } from '../../contract/resumable.ts';

/** Copies an array to the start of a larger one and returns that. */
export function copyInto<A extends Int32Array | Uint8Array | Float64Array>(array: A, into: A): A {
  into.set(array);
  return into;
}

/** Elements written between yields. Touching new memory is the main cost. */
const ELEMENTS_PER_YIELD = 500_000;

/** A resumable copy into a larger array. */
export function* growArray(array: Float64Array, length: number): Resumable<Float64Array<ArrayBuffer>> {
  const into = new Float64Array(length);
  yield* inChunks(array.length, ELEMENTS_PER_YIELD, (from, to) => into.set(array.subarray(from, to), from));
  return into;
}

/**
 * Whether to call `growArray` ahead of need: the array is over 90% full, and too large to copy without yielding.
 */
export const isNearlyFull = (array: Float64Array, used: number): boolean =>
  used > ELEMENTS_PER_YIELD && used > 0.9 * array.length;
