// Argument reduction for `sin` and `cos`: subtracts the nearest multiple of π/2 from an angle, without losing precision.

import { powerOfTwo } from './bits.ts';

/** The output of `reduceAngle`, where x = quadrant·π/2 + high + low. It is valid until the next call. */
export const reduced = { high: 0, low: 0 };

const TWO_OVER_PI = 6.36619772367581382433e-1;
/** π/2 split into three 33-bit parts. Each TAIL constant is the remainder after that part. */
const HALF_PI_1 = 1.57079632673412561417;
const HALF_PI_1_TAIL = 6.07710050650619224932e-11;
const HALF_PI_2 = 6.0771005063039659766e-11;
const HALF_PI_2_TAIL = 2.02226624879595063154e-21;
const HALF_PI_3 = 2.0222662487111664558e-21;
const HALF_PI_3_TAIL = 8.47842766036889956997e-32;

/** Above this limit (about 2^20·π/2), the product of the quadrant and a part of π/2 is no longer exact. */
const CODY_WAITE_LIMIT = 1647099;
/** If cancellation makes the result smaller than this fraction of |x|, the next part of π/2 is needed. */
const FIRST_CANCELLATION_LIMIT = 1 / 65536;
const SECOND_CANCELLATION_LIMIT = 1 / 562949953421312;

/**
 * Reduces a finite x to |high + low| ≤ π/4 and returns the quadrant, from 0 to 3. Uses Cody-Waite reduction
 * (following fdlibm's e_rem_pio2.c), or Payne-Hanek reduction when x is large.
 */
export function reduceAngle(x: number): number {
  if (Math.abs(x) > CODY_WAITE_LIMIT) return reduceLarge(x);
  const quadrant = Math.floor(x * TWO_OVER_PI + 0.5);
  // Each stage subtracts one part of π/2 exactly, and estimates the effect of the other parts as `correction`.
  let remainder = x - quadrant * HALF_PI_1;
  let correction = quadrant * HALF_PI_1_TAIL;
  let high = remainder - correction;
  const magnitude = Math.abs(x);
  if (Math.abs(high) < magnitude * FIRST_CANCELLATION_LIMIT) {
    let previous = remainder;
    correction = quadrant * HALF_PI_2;
    remainder = previous - correction;
    correction = quadrant * HALF_PI_2_TAIL - (previous - remainder - correction);
    high = remainder - correction;
    if (Math.abs(high) < magnitude * SECOND_CANCELLATION_LIMIT) {
      previous = remainder;
      correction = quadrant * HALF_PI_3;
      remainder = previous - correction;
      correction = quadrant * HALF_PI_3_TAIL - (previous - remainder - correction);
      high = remainder - correction;
    }
  }
  reduced.high = high;
  reduced.low = remainder - high - correction;
  return quadrant & 3;
}

/** The first 1216 bits of 2/π after the binary point. */
const TWO_OVER_PI_BITS = BigInt(
  '0x' +
    'a2f9836e4e441529fc2757d1f534ddc0db6295993c439041fe5163abdebbc561b7246e3a424d' +
    'd2e006492eea09d1921cfe1deb1cb129a73ee88235f52ebb4484e99c7026b45f7e413991d639' +
    '835339f49c845f8bbdf9283b1ff897ffde05980fef2f118b5a0a6d1f6d367ecf27cb09b74f46' +
    '3f669e5fea2d7527bac7ebe5f17b3d0739f78a5292ea6bfb5fb11f8d5d0856033046fc7b6bab',
);
const TWO_OVER_PI_LENGTH = 1216;
/** π/2 times 2^192. */
const HALF_PI = BigInt('0x1921fb54442d18469898cc51701b839a252049c1114cf98e8');
const TWO_32 = 4294967296;
const TWO_53 = 9007199254740992;
/** `reduceLarge` uses fixed-point numbers with this many bits after the point. */
const FRACTION_BITS = 192;
const HALF = 1n << BigInt(FRACTION_BITS - 1);
const FRACTION_MASK = (1n << BigInt(FRACTION_BITS)) - 1n;

/**
 * Computes x·2/π with 192 fraction bits. The result needs 53 of them, and the double that is closest to a
 * multiple of π/2 loses 61 more to cancellation.
 */
function reduceLarge(x: number): number {
  let exponent = 0;
  let magnitude = Math.abs(x);
  while (magnitude >= TWO_53) {
    magnitude *= 1 / TWO_32;
    exponent += 32;
  }
  // The magnitude now has at most 53 significant bits, and at most 32 of them are fraction bits.
  const integer = BigInt(magnitude * TWO_32);
  exponent -= 32;
  // |x| = integer·2^exponent, so this is |x|·2/π in fixed point: the quadrant, followed by the fraction.
  const product = (integer * TWO_OVER_PI_BITS) >> BigInt(TWO_OVER_PI_LENGTH - FRACTION_BITS - exponent);
  let quadrant = Number((product >> BigInt(FRACTION_BITS)) & 3n);
  let fraction = product & FRACTION_MASK;
  // Round to the nearest quadrant.
  if (fraction >= HALF) {
    fraction -= FRACTION_MASK + 1n;
    quadrant = (quadrant + 1) & 3;
  }
  const angle = (fraction * HALF_PI) >> BigInt(FRACTION_BITS);
  const high = Number(angle);
  const low = Number(angle - BigInt(high));
  const unit = x < 0 ? -powerOfTwo(-FRACTION_BITS) : powerOfTwo(-FRACTION_BITS);
  reduced.high = high * unit;
  reduced.low = low * unit;
  return x < 0 ? (4 - quadrant) & 3 : quadrant;
}
