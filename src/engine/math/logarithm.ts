// Logarithms that give the same bits in every JavaScript engine. Each writes x as 2^k·(1 + f) with √½ ≤ 1 + f < √2, and
// approximates log(1 + f) by a polynomial. k comes from the double's exponent field, which starts at bit 20 of its
// high word and holds the exponent plus 1023. A subnormal x is first multiplied by 2^54.

import { HIGH_WORD_INDEX, highWord, powerOfTwo } from './bits.ts';

/** ln2 = LN2_HIGH + LN2_LOW. The first has few enough bits for its product with an exponent to be exact. */
const LN2_HIGH = 6.9314718036912381649e-1;
const LN2_LOW = 1.90821492927058770002e-10;
/** 1/ln2, split into its first 24 bits and the remainder. */
const LOG2E_HIGH = 1.44269502162933349609;
const LOG2E_LOW = 1.92596299112661746887e-8;

/** Coefficients of `logPolynomial`. */
const L1 = 6.66666666666673513e-1;
const L2 = 3.999999999940941908e-1;
const L3 = 2.857142874366239149e-1;
const L4 = 2.222219843214978396e-1;
const L5 = 1.818357216161805012e-1;
const L6 = 1.531383769920937332e-1;
const L7 = 1.479819860511658591e-1;

const TWO_54 = 18014398509481984;
const SMALLEST_NORMAL = 2.2250738585072014e-308;
/**
 * The difference between the high words of 1 and √½. Adding it to a high word makes the exponent field
 * increase at √2 times a power of two, which splits x into 2^k and a mantissa in [√½, √2).
 */
const ROUND_TO_ROOT_HALF = 0x3ff00000 - 0x3fe6a09e;
const ROOT_TWO = Math.SQRT2;

/** The polynomial R(s²) in log(1 + f) = f - f²/2 + s·(f²/2 + R(s²)), where s = f/(2 + f). */
function logPolynomial(s: number): number {
  const z = s * s;
  const w = z * z;
  return z * (L1 + w * (L3 + w * (L5 + w * L7))) + w * (L2 + w * (L4 + w * L6));
}

/** Natural logarithm. Error below 0.8 ulp, and NaN for x < 0. Follows fdlibm's e_log.c. */
export function log(x: number): number {
  let k = -1023;
  if (x < SMALLEST_NORMAL) {
    if (x === 0) return -Infinity;
    if (x < 0) return NaN;
    k -= 54;
    x *= TWO_54;
  }
  if (!(x < Infinity)) return x;
  const exponent = (highWord(x) + ROUND_TO_ROOT_HALF) >> 20;
  k += exponent;
  const f = x * powerOfTwo(1023 - exponent) - 1;
  return logFromParts(k, f, f / (2 + f));
}

/** log(2^k·(1 + f)), with s = f/(2 + f). */
function logFromParts(k: number, f: number, s: number): number {
  const halfSquare = 0.5 * f * f;
  return k * LN2_HIGH - (halfSquare - (s * (halfSquare + logPolynomial(s)) + k * LN2_LOW) - f);
}

/** The input and output buffer of `logBatchInPlace`. The arrays after it are its scratch space. */
export const logBatch = new Float64Array(64);
const logBatchWords = new Int32Array(logBatch.buffer);
const exponents = new Float64Array(logBatch.length);
const quotients = new Float64Array(logBatch.length);

/**
 * Replaces the first `count` entries of `logBatch` with their logarithms. They must be finite and at least
 * 2^-1022. The work is split into two short loops so that the processor can overlap iterations.
 */
export function logBatchInPlace(count: number): void {
  for (let i = 0; i < count; i++) {
    // Reads the high word of entry i, which takes two words of the buffer.
    const exponent = (logBatchWords[(i << 1) | HIGH_WORD_INDEX] + ROUND_TO_ROOT_HALF) >> 20;
    const f = logBatch[i] * powerOfTwo(1023 - exponent) - 1;
    logBatch[i] = f;
    exponents[i] = exponent - 1023;
    quotients[i] = f / (2 + f);
  }
  for (let i = 0; i < count; i++) logBatch[i] = logFromParts(exponents[i], logBatch[i], quotients[i]);
}

/**
 * log(1 + x), accurate even when 1 + x would be rounded. Error below 0.8 ulp, and NaN for x < -1. Follows
 * fdlibm's s_log1p.c.
 */
export function log1p(x: number): number {
  if (x <= -1) return x === -1 ? -Infinity : NaN;
  if (!(x < Infinity) || Math.abs(x) < 1e-16) return x;
  let k = 0;
  let f = x;
  let correction = 0;
  if (x < Math.SQRT1_2 - 1 || x > ROOT_TWO - 1) {
    const sum = 1 + x;
    const exponent = (highWord(sum) + ROUND_TO_ROOT_HALF) >> 20;
    k = exponent - 1023;
    // The relative rounding error of the sum.
    correction = (x > 1 ? 1 - (sum - x) : x - (sum - 1)) / sum;
    f = sum * powerOfTwo(1023 - exponent) - 1;
  }
  const halfSquare = 0.5 * f * f;
  const s = f / (2 + f);
  const r = logPolynomial(s);
  return k * LN2_HIGH - (halfSquare - (s * (halfSquare + r) + (k * LN2_LOW + correction)) - f);
}

/**
 * Base-2 logarithm, exact for powers of two. Error below 0.8 ulp, and NaN for x < 0. Follows FreeBSD's
 * e_log2.c.
 */
export function log2(x: number): number {
  let k = -1023;
  if (x < SMALLEST_NORMAL) {
    if (x === 0) return -Infinity;
    if (x < 0) return NaN;
    k -= 54;
    x *= TWO_54;
  }
  if (!(x < Infinity)) return x;
  const exponent = (highWord(x) + ROUND_TO_ROOT_HALF) >> 20;
  k += exponent;
  const f = x * powerOfTwo(1023 - exponent) - 1;
  const halfSquare = 0.5 * f * f;
  const s = f / (2 + f);
  const r = logPolynomial(s);
  // log(1 + f) = high + low, where `high` has few enough bits for its product with LOG2E_HIGH to be exact.
  const high = Math.fround(f - halfSquare);
  const low = f - high - halfSquare + s * (halfSquare + r);
  const product = high * LOG2E_HIGH;
  const productLow = (low + high) * LOG2E_LOW + low * LOG2E_HIGH;
  const sum = k + product;
  // `k - sum + product` recovers the rounding error of `sum`.
  return sum + (k - sum + product + productLow);
}
