import { highWord, powerOfTwo, scaleByPowerOfTwo } from './bits.ts';

/** The leading 20 fraction bits of √(3/2) and √3, which divide a binade into three intervals. */
const BELOW_ROOT_THREE_HALVES = 0x3988e;
const BELOW_ROOT_THREE = 0xbb67a;
const LOG2_OF_THREE_HALVES_HIGH = 5.84962487220764160156e-1;
const LOG2_OF_THREE_HALVES_LOW = 1.35003920212974897128e-8;

/** Coefficients of the polynomial for the logarithm in `powOfPositive`. */
const L1 = 5.99999999999994648725e-1;
const L2 = 4.28571428578550184252e-1;
const L3 = 3.33333329818377432918e-1;
const L4 = 2.72728123808534006489e-1;
const L5 = 2.30660745775561754067e-1;
const L6 = 2.06975017800338417784e-1;

/** Coefficients of the polynomial for the exponential in `exp2OfSum`. */
const P1 = 1.66666666666666019037e-1;
const P2 = -2.77777777770155933842e-3;
const P3 = 6.61375632143793436117e-5;
const P4 = -1.6533902205465251539e-6;
const P5 = 4.13813679705723846039e-8;

/** ln2, followed by its leading bits and the remainder. */
const LN2 = 6.93147180559945286227e-1;
const LN2_HIGH = 6.93147182464599609375e-1;
const LN2_LOW = -1.90465429995776804525e-9;
/** -(1024 - log2(largest double + half an ulp)). */
const OVERFLOW_MARGIN = 8.0085662595372944372e-17;
/** 2/(3·ln2), followed by its first 24 bits and the remainder. */
const TWO_THIRDS_LOG2E = 9.61796693925975554329e-1;
const TWO_THIRDS_LOG2E_HIGH = 9.61796700954437255859e-1;
const TWO_THIRDS_LOG2E_LOW = -7.02846165095275826516e-9;
/** 1/ln2, followed by its first 24 bits and the remainder. */
const LOG2E = 1.442695040888963387;
const LOG2E_HIGH = 1.44269502162933349609;
const LOG2E_LOW = 1.92596299112661746887e-8;

/** The high 32 bits of 1, and of the doubles just below it. */
const HIGH_WORD_OF_ONE = 0x3ff00000;
const HIGH_WORD_BELOW_ONE = 0x3fefffff;

const TWO_53 = 9007199254740992;
const TWO_64 = 18446744073709551616;
const TWO_31 = 2147483648;
const SMALLEST_NORMAL = 2.2250738585072014e-308;

/**
 * x^y, with the same special cases as the built-in operator. Error below 0.9 ulp. Follows fdlibm's e_pow.c:
 * it computes y·log2(x) as the sum of two doubles, and then raises 2 to that power.
 */
export function pow(x: number, y: number): number {
  if (y === 0) return 1;
  if (x !== x || y !== y) return NaN;
  if (y === 1) return x;
  if (y === 2) return x * x;
  const absX = Math.abs(x);
  const absY = Math.abs(y);
  if (absY === Infinity) {
    if (absX === 1) return NaN;
    return infinityOrZero(absX, y);
  }
  // Adding 0 turns -0 into 0.
  if (x >= 0 && y === 0.5) return Math.sqrt(x + 0);
  const isNegative = x < 0 || (x === 0 && 1 / x < 0);
  const isInteger = absY >= TWO_53 || Math.floor(y) === y;
  const sign = isNegative && isInteger && isOdd(absY) ? -1 : 1;
  if (absX === 0 || absX === Infinity) return sign * infinityOrZero(absX, y);
  if (isNegative && !isInteger) return NaN;
  if (absX === 1) return sign;
  if (absY > TWO_31) return sign * powWithHugeExponent(absX, y);
  return sign * powOfPositive(absX, y);
}

/** `absX` to the power of y, for |y| > 2^31. */
function powWithHugeExponent(absX: number, y: number): number {
  // The result overflows or underflows unless |x| is very close to 1.
  const high = highWord(absX);
  const isNearOne = high >= HIGH_WORD_BELOW_ONE && high <= HIGH_WORD_OF_ONE;
  if (Math.abs(y) > TWO_64 || !isNearOne) return infinityOrZero(absX, y);
  // |1 - x| ≤ 2^-20, so four terms of the series log(1 + t) = t - t²/2 + t³/3 - t⁴/4 are enough.
  const t = absX - 1;
  const w = t * t * (0.5 - t * (0.3333333333333333333333 - t * 0.25));
  const u = LOG2E_HIGH * t;
  const v = t * LOG2E_LOW - w * LOG2E;
  const logHigh = Math.fround(u + v);
  const logLow = v - (logHigh - u);
  return exp2OfProduct(y, logHigh, logLow);
}

/**
 * The general case. It computes log2|x| = logHigh + logLow. Throughout, a pair such as `sHigh` and `sLow` is one
 * number in extended precision: its leading bits, which `Math.fround` splits off, and the remainder.
 */
function powOfPositive(absX: number, y: number): number {
  // |x| = 2^k·a, where a is close to `center`, which is 1 or 3/2. A double's high word holds its
  // exponent plus 1023, above the first 20 bits of its fraction.
  let k = -1023;
  let normal = absX;
  if (absX < SMALLEST_NORMAL) {
    normal = absX * TWO_53;
    k -= 53;
  }
  const high = highWord(normal);
  let exponent = high >> 20;
  const fraction = high & 0xfffff;
  let center = 1;
  let centerLogHigh = 0;
  let centerLogLow = 0;
  if (fraction > BELOW_ROOT_THREE_HALVES) {
    if (fraction < BELOW_ROOT_THREE) {
      center = 1.5;
      centerLogHigh = LOG2_OF_THREE_HALVES_HIGH;
      centerLogLow = LOG2_OF_THREE_HALVES_LOW;
    } else {
      exponent++;
    }
  }
  k += exponent;
  const a = normal * powerOfTwo(1023 - exponent);

  // s = (a - center)/(a + center) = sHigh + sLow, where sHigh has few enough bits for exact products.
  const u = a - center;
  const v = 1 / (a + center);
  const s = u * v;
  const sHigh = Math.fround(s);
  const sumHigh = Math.fround(a + center);
  const sumLow = a - (sumHigh - center);
  const sLow = v * (u - sHigh * sumHigh - sHigh * sumLow);

  // log(a/center) = 2s + 2s³/3 + 2s⁵/5 + … = (2/3)·s·(3 + s² + r), where r = 3s⁴/5 + 3s⁶/7 + ….
  // `factor` is the bracket, p is s times it, and z = p·2/(3·ln2) is the logarithm to base 2.
  const s2 = s * s;
  const r = s2 * s2 * (L1 + s2 * (L2 + s2 * (L3 + s2 * (L4 + s2 * (L5 + s2 * L6))))) + sLow * (sHigh + s);
  const sHigh2 = sHigh * sHigh;
  const factorHigh = Math.fround(3 + sHigh2 + r);
  const factorLow = r - (factorHigh - 3 - sHigh2);
  const productHigh = sHigh * factorHigh;
  const productLow = sLow * factorHigh + factorLow * s;
  const pHigh = Math.fround(productHigh + productLow);
  const pLow = productLow - (pHigh - productHigh);
  const zHigh = TWO_THIRDS_LOG2E_HIGH * pHigh;
  const zLow = TWO_THIRDS_LOG2E_LOW * pHigh + pLow * TWO_THIRDS_LOG2E + centerLogLow;
  // log2|x| = k + log2(center) + log2(a/center)
  const logHigh = Math.fround(zHigh + zLow + centerLogHigh + k);
  const logLow = zLow - (logHigh - k - centerLogHigh - zHigh);
  return exp2OfProduct(y, logHigh, logLow);
}

/** 2 to the power of y·(logHigh + logLow). y is split so that yHigh·logHigh is exact. */
function exp2OfProduct(y: number, logHigh: number, logLow: number): number {
  const yHigh = Math.fround(y);
  const low = (y - yHigh) * logHigh + y * logLow;
  const high = yHigh * logHigh;
  const z = low + high;
  const overflows = z >= 1024 && (z > 1024 || low + OVERFLOW_MARGIN > z - high);
  if (overflows) return Infinity;
  const underflows = z <= -1075 && (z < -1075 || low <= z - high);
  return underflows ? 0 : exp2OfSum(high, low);
}

/** The result when it is too far from 1 to represent. It is large if |x| > 1 and y > 0 are both true or both false. */
function infinityOrZero(absX: number, y: number): number {
  const isBaseLarge = absX > 1;
  const isExponentPositive = y > 0;
  return isBaseLarge === isExponentPositive ? Infinity : 0;
}

function isOdd(integer: number): boolean {
  return integer < TWO_53 && integer % 2 === 1;
}

/** 2^(high + low), where the sum is within the exponent range of doubles. */
function exp2OfSum(high: number, low: number): number {
  // With k the nearest integer, the result is 2^k·e^(z + w), where z + w = (high + low − k)·ln2 and w is tiny.
  const k = Math.floor(high + low + 0.5);
  const remainder = high - k;
  const t = Math.fround(low + remainder);
  const u = t * LN2_HIGH;
  const v = (low - (t - remainder)) * LN2 + t * LN2_LOW;
  const z = u + v;
  const w = v - (z - u);
  // e^z = 1 + z + z·c/(2 − c), with a polynomial for c. The factor e^w adds about w·(1 + z).
  const square = z * z;
  const c = z - square * (P1 + square * (P2 + square * (P3 + square * (P4 + square * P5))));
  const r = (z * c) / (c - 2) - (w + z * w);
  return scaleByPowerOfTwo(1 - (r - z), k);
}
