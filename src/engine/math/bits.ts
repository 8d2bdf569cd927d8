/**
 * Bit-level access to doubles. This folder uses only + - * /, Math.sqrt, comparisons, integer operations and
 * these typed-array views. IEEE 754 and ECMAScript specify all of them exactly, so every JavaScript engine
 * gives the same result.
 */

const doubles = new Float64Array(1);
const wordsOfDouble = new Int32Array(doubles.buffer);
const HIGH_WORD_OF_ONE = 0x3ff00000;
doubles[0] = 1;
/** The index of a double's high word, which depends on the machine's byte order. */
export const HIGH_WORD_INDEX = wordsOfDouble[1] === HIGH_WORD_OF_ONE ? 1 : 0;

/** The sign, the exponent and the first 20 bits of the fraction of x, as a signed 32-bit integer. */
export function highWord(x: number): number {
  doubles[0] = x;
  return wordsOfDouble[HIGH_WORD_INDEX];
}

const MIN_EXPONENT = -1074;

/** 2^-1074 … 2^1023. Multiplying by a table entry is exact, and faster than writing the exponent bits. */
const POWERS_OF_TWO = new Float64Array(1023 - MIN_EXPONENT + 1);
for (let k = MIN_EXPONENT, power = Number.MIN_VALUE; k <= 1023; k++, power *= 2) {
  POWERS_OF_TWO[k - MIN_EXPONENT] = power;
}

/** 2^k for an integer k in -1074 … 1023. */
export function powerOfTwo(k: number): number {
  return POWERS_OF_TWO[k - MIN_EXPONENT];
}

/** y·2^k, rounded once, for y in [1/2, 4) and an integer k in -1100 … 1024. */
export function scaleByPowerOfTwo(y: number, k: number): number {
  if (k >= -1021 && k <= 1022) return y * powerOfTwo(k);
  // Near the ends of the range, 2^k may not be a double. The first product is exact, and only the second rounds.
  if (k > 0) return y * powerOfTwo(k - 10) * 1024;
  return y * powerOfTwo(k + 100) * powerOfTwo(-100);
}

/** The index (0 to 31) of the lowest set bit of a non-zero word. */
export const lowestBit = (word: number): number => 31 - Math.clz32(word & ~(word - 1));

/** The number of set bits in a 32-bit word. */
export function countBits(word: number): number {
  let count = 0;
  for (let rest = word; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}
