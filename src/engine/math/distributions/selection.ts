import { isNonNegative, NON_NEGATIVE, rejectArgument, type RandomSource } from './source.ts';
import { inChunks, type Resumable } from '../../contract/resumable.ts';

const MAX_LENGTH = 2147483647;
/** Up to this sample size, a linear scan for duplicates is faster than a hash table. */
const MAX_SCAN_SIZE = 24;
/** An unused entry of the hash table. */
const EMPTY = -1;
/** About 2^32 divided by the golden ratio. The high bits of a product with it are a good hash. */
const FIBONACCI_HASH = 0x9e3779b1;

/** An index with probability proportional to its weight. */
export function categorical(source: RandomSource, weights: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < weights.length; i++) {
    const weight = weights[i];
    if (!isNonNegative(weight)) rejectArgument('categorical', `weights[${i}]`, weight, NON_NEGATIVE);
    sum += weight;
  }
  if (!(sum > 0 && sum < Infinity))
    rejectArgument('categorical', 'the sum of weights', sum, 'a positive finite number');
  let remaining = source.uniform() * sum;
  let chosen = 0;
  for (let i = 0; i < weights.length; i++) {
    const weight = weights[i];
    if (weight === 0) continue;
    // If rounding leaves a remainder after the last positive weight, that index is chosen.
    chosen = i;
    if (remaining < weight) break;
    remaining -= weight;
  }
  return chosen;
}

/** A Fisher–Yates shuffle of a plain or typed array, in place. Returns the array. */
export function shuffle<A extends { readonly length: number; [i: number]: unknown }>(
  source: RandomSource,
  array: A,
): A {
  for (let i = array.length - 1; i > 0; i--) {
    const j = source.below(i + 1);
    const element = array[i];
    array[i] = array[j];
    array[j] = element;
  }
  return array;
}

/** 0 … n-1 in a random order. */
export function permutation(source: RandomSource, n: number): Int32Array {
  requireLength('permutation', 'n', n, MAX_LENGTH);
  const order = new Int32Array(n);
  shuffleInsideOut(source, order, 0, n);
  return order;
}

/** Like `permutation`, but yields periodically, for n in the millions. */
export function* permutationResumable(source: Pick<RandomSource, 'below'>, n: number): Resumable<Int32Array> {
  const order = new Int32Array(n);
  yield* inChunks(n, 4096, (from, to) => shuffleInsideOut(source, order, from, to));
  return order;
}

/** Steps `from` to `to` of the inside-out Fisher–Yates shuffle. */
function shuffleInsideOut(
  source: Pick<RandomSource, 'below'>,
  order: Int32Array,
  from: number,
  to: number,
): void {
  for (let i = Math.max(1, from); i < to; i++) {
    const j = source.below(i + 1);
    order[i] = order[j];
    order[j] = i;
  }
}

/** k distinct integers from 0 … n-1, with every ordered selection equally likely. O(k) time and memory. */
export function sample(source: RandomSource, n: number, k: number): Int32Array {
  requireLength('sample', 'n', n, MAX_LENGTH);
  requireLength('sample', 'k', k, n);
  if (k * 4 > n) return sampleByShuffle(source, n, k);
  return k <= MAX_SCAN_SIZE ? sampleByScan(source, n, k) : sampleByHash(source, n, k);
}

/** The first k steps of a Fisher–Yates shuffle. It is used only if n < 4k. */
function sampleByShuffle(source: RandomSource, n: number, k: number): Int32Array {
  const all = new Int32Array(n);
  for (let i = 0; i < n; i++) all[i] = i;
  for (let i = 0; i < k; i++) {
    const j = i + source.below(n - i);
    const element = all[i];
    all[i] = all[j];
    all[j] = element;
  }
  return all.slice(0, k);
}

/** Redraws duplicates. Since k ≤ n/4, a draw is a duplicate with probability at most 1/4. */
function sampleByScan(source: RandomSource, n: number, k: number): Int32Array {
  const chosen = new Int32Array(k);
  for (let count = 0; count < k;) {
    const candidate = source.below(n);
    let i = 0;
    while (i < count && chosen[i] !== candidate) i++;
    if (i === count) chosen[count++] = candidate;
  }
  return chosen;
}

/** Redraws duplicates, which it finds in an open-addressing hash table that is at most half full. */
function sampleByHash(source: RandomSource, n: number, k: number): Int32Array {
  // The table's size is the smallest power of two that is at least 2k.
  const bits = 32 - Math.clz32(2 * k - 1);
  const table = new Int32Array(1 << bits).fill(EMPTY);
  const mask = table.length - 1;
  const chosen = new Int32Array(k);
  for (let count = 0; count < k;) {
    const candidate = source.below(n);
    let slot = Math.imul(candidate, FIBONACCI_HASH) >>> (32 - bits);
    while (table[slot] !== EMPTY && table[slot] !== candidate) slot = (slot + 1) & mask;
    if (table[slot] === candidate) continue;
    table[slot] = candidate;
    chosen[count++] = candidate;
  }
  return chosen;
}

function requireLength(sampler: string, argument: string, length: number, max: number): void {
  if (!(Number.isInteger(length) && length >= 0 && length <= max)) {
    rejectArgument(sampler, argument, length, `an integer from 0 to ${max}`);
  }
}
