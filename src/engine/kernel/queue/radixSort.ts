/**
 * Radix sort (Knuth, TAOCP 3, 5.2.5) of events by their relative time within a bucket. It avoids the branch
 * mispredictions of a comparison sort. The caller lists the events in `sortSlots`, writes the `keyOf` each to
 * `sortKeys`, and calls `radixSort`. The low bits of the sorted keys then give the order of `sortSlots`.
 */

/** A key is two digits of the relative time, above the event's index in `sortSlots`. */
const DIGIT_BITS = 8;
export const INDEX_BITS = 14;
export const SORT_CAPACITY = 1 << INDEX_BITS;
/** The number of values of a digit. */
const BASE = 1 << DIGIT_BITS;

/** Scratch space. V8 compiles faster loops for constant arrays than for arguments. */
export const sortSlots = new Int32Array(SORT_CAPACITY);
export const sortKeys = new Int32Array(SORT_CAPACITY);
const sortedByLowDigit = new Int32Array(SORT_CAPACITY);
/** By digit value: first the number of keys that have it, then the index at which those keys end. */
const lowDigitEnds = new Int32Array(BASE);
const highDigitEnds = new Int32Array(BASE);

/** `relativeTime` is the event's position within its bucket, in [0, 1), and `index` its index in `sortSlots`. */
export const keyOf = (relativeTime: number, index: number): number =>
  ((relativeTime * BASE * BASE) << INDEX_BITS) | index;

/**
 * Sorts the first `count` of `sortKeys`: it counts both digits, then distributes by the low digit and by the high
 * one.
 */
export function radixSort(count: number): void {
  lowDigitEnds.fill(0);
  highDigitEnds.fill(0);
  for (let i = 0; i < count; i++) {
    const key = sortKeys[i];
    lowDigitEnds[(key >> INDEX_BITS) & (BASE - 1)] += 1;
    highDigitEnds[key >> (INDEX_BITS + DIGIT_BITS)] += 1;
  }
  // Running totals turn the counts into end indices. `| 0` spares V8 an overflow check.
  for (let digit = 0, lowTotal = 0, highTotal = 0; digit < BASE; digit++) {
    lowTotal = (lowTotal + lowDigitEnds[digit]) | 0;
    highTotal = (highTotal + highDigitEnds[digit]) | 0;
    lowDigitEnds[digit] = lowTotal;
    highDigitEnds[digit] = highTotal;
  }
  // Each digit's range is filled from its end, so going backwards keeps keys with equal digits in order.
  for (let i = count - 1; i >= 0; i--) {
    const key = sortKeys[i];
    sortedByLowDigit[--lowDigitEnds[(key >> INDEX_BITS) & (BASE - 1)]] = key;
  }
  for (let i = count - 1; i >= 0; i--) {
    const key = sortedByLowDigit[i];
    sortKeys[--highDigitEnds[key >> (INDEX_BITS + DIGIT_BITS)]] = key;
  }
}
