/**
 * Radix sort (Knuth, TAOCP 3, 5.2.5) of events by their relative time within a bucket. It avoids the branch
 * mispredictions of a comparison sort.
 */

/** A key is two digits of the relative time, above the event's index in `slots`. */
const DIGIT_BITS = 8;
export const INDEX_BITS = 14;
export const SORT_CAPACITY = 1 << INDEX_BITS;
const BASE = 1 << DIGIT_BITS;

/** Scratch space. V8 compiles faster loops for constant arrays than for arguments. */
export const slots = new Int32Array(SORT_CAPACITY);
export const keys = new Int32Array(SORT_CAPACITY);
const sortedByLowDigit = new Int32Array(SORT_CAPACITY);
/** By digit value: first the number of keys that have it, then the index at which those keys end. */
const lowDigitEnds = new Int32Array(BASE);
const highDigitEnds = new Int32Array(BASE);

/** `relativeTime` is the event's position within its bucket, in [0, 1), and `index` its index in `slots`. */
export const keyOf = (relativeTime: number, index: number): number =>
  ((relativeTime * BASE * BASE) << INDEX_BITS) | index;

/**
 * Sorts the first `count` of `keys`: it counts both digits, then distributes by the low digit and by the high
 * one.
 */
export function sortKeys(count: number): void {
  lowDigitEnds.fill(0);
  highDigitEnds.fill(0);
  for (let i = 0; i < count; i++) {
    const key = keys[i];
    lowDigitEnds[(key >> INDEX_BITS) & (BASE - 1)] += 1;
    highDigitEnds[key >> (INDEX_BITS + DIGIT_BITS)] += 1;
  }
  for (let digit = 0, low = 0, high = 0; digit < BASE; digit++) {
    lowDigitEnds[digit] = low = (low + lowDigitEnds[digit]) | 0;
    highDigitEnds[digit] = high = (high + highDigitEnds[digit]) | 0;
  }
  for (let i = count - 1; i >= 0; i--) {
    const key = keys[i];
    sortedByLowDigit[--lowDigitEnds[(key >> INDEX_BITS) & (BASE - 1)]] = key;
  }
  for (let i = count - 1; i >= 0; i--) {
    const key = sortedByLowDigit[i];
    keys[--highDigitEnds[key >> (INDEX_BITS + DIGIT_BITS)]] = key;
  }
}
