import { describe, expect, it } from 'vitest';
import { Chance } from '../../../src/engine/math/chance.ts';
import * as mathematics from '../../../src/engine/math/index.ts';
import { trialCount } from '../../helpers/sample.ts';
import * as precise from './precise/elementary.ts';
import { type Precise, shift } from './precise/elementary.ts';
import * as special from './precise/special.ts';
import { ulps } from './precise/ulps.ts';

const rng = new Chance(2026, 'mathematics test');
/** Test points per function. The exact bits are pinned separately, by the digest at the end of this file. */
const POINTS = trialCount(2_000, 10_000);
const uniform = (low: number, high: number) => low + (high - low) * rng.uniform();
/** Log-uniform magnitude with a random sign. */
const signedLogUniform = (low: number, high: number) => (rng.below(2) === 0 ? -1 : 1) * logUniform(low, high);
const logUniform = (low: number, high: number) => Math.exp(uniform(Math.log(low), Math.log(high)));

type Sampler = () => number;
type Reference = (x: number) => Precise;

/**
 * Wraps a fixed-point function as a reference. `extraBits` adds precision where the result can be near zero.
 */
function fixedPointReference(f: (x: bigint, bits: number) => bigint, extraBits = 0): Reference {
  return (x) => {
    const bits = precise.bitsFor(x) + extraBits;
    return { n: f(precise.fixed(x, bits), bits), bits };
  };
}

const one = (bits: number) => shift(1n, bits);
const fixedExp = (x: bigint, bits: number) => {
  const { n, bits: scale } = precise.exp(x, bits);
  return shift(n, bits - scale);
};
const expReference: Reference = (x) => precise.exp(precise.fixed(x, precise.bitsFor(x)), precise.bitsFor(x));
const fixedTanh = (x: bigint, bits: number) => {
  const power = fixedExp(2n * x, bits);
  return ((power - one(bits)) << BigInt(bits)) / (power + one(bits));
};
/** Φ(x) = erfc(-x/√2)/2 */
const normalCdfReference: Reference = (x) => {
  const bits = precise.bitsFor(x);
  const rootHalf = precise.squareRoot(one(bits - 1), bits);
  const { n, bits: scale } = special.erfc(-(precise.fixed(x, bits) * rootHalf) >> BigInt(bits), bits);
  return { n, bits: scale + 1 };
};

const angleSamplers: Sampler[] = [
  () => uniform(-10, 10),
  () => uniform(-2e6, 2e6),
  () => signedLogUniform(1e-12, 1),
  () => signedLogUniform(1e6, 1e308),
  () => (rng.below(2000000) * Math.PI) / 2,
];

/** Each unary function with its documented error bound in ulps, its reference and its input distributions. */
const cases: [name: keyof typeof mathematics, bound: number, reference: Reference, samplers: Sampler[]][] = [
  [
    'exp',
    0.9,
    expReference,
    [() => uniform(-745, 709.78), () => uniform(-1, 1), () => signedLogUniform(1e-12, 1)],
  ],
  [
    'expm1',
    0.9,
    fixedPointReference((x, bits) => fixedExp(x, bits) - one(bits)),
    [() => uniform(-45, 709.7), () => uniform(-2, 2), () => signedLogUniform(1e-15, 1)],
  ],
  [
    'tanh',
    1.3,
    fixedPointReference(fixedTanh),
    [() => uniform(-22, 22), () => uniform(-1, 1), () => signedLogUniform(1e-12, 1)],
  ],
  [
    'log',
    0.8,
    fixedPointReference(precise.log, 60),
    [
      () => uniform(0, 10),
      () => uniform(0.5, 2),
      () => 1 + signedLogUniform(1e-13, 0.3),
      () => logUniform(1e-30, 1e308),
    ],
  ],
  [
    'log2',
    0.8,
    fixedPointReference((x, bits) => (precise.log(x, bits) << BigInt(bits)) / precise.ln2(bits), 60),
    [
      () => uniform(0, 10),
      () => uniform(0.5, 2),
      () => 1 + signedLogUniform(1e-13, 0.3),
      () => logUniform(1e-30, 1e308),
    ],
  ],
  [
    'log1p',
    0.8,
    fixedPointReference((x, bits) => precise.log(x + one(bits), bits), 60),
    [() => uniform(-1, 2), () => signedLogUniform(1e-13, 0.9), () => logUniform(1e-15, 1e300)],
  ],
  ['sin', 0.8, fixedPointReference((x, bits) => precise.sinCos(x, bits).sin, 64), angleSamplers],
  ['cos', 0.8, fixedPointReference((x, bits) => precise.sinCos(x, bits).cos, 64), angleSamplers],
  ['normalCdf', 2.5, normalCdfReference, [() => uniform(-38.4, 6), () => uniform(-6, 6)]],
  [
    'lgamma',
    2.5,
    fixedPointReference(special.lgamma, 64),
    [() => uniform(0, 10), () => uniform(0.9, 2.1), () => logUniform(1e-9, 1e12)],
  ],
];

describe('accuracy against arbitrary-precision references', () => {
  it.each(cases)('%s is within %d ulp at many points', (name, bound, reference, samplers) => {
    const f = mathematics[name] as (x: number) => number;
    let worst = { x: 0, error: 0 };
    for (let i = 0; i < POINTS; i++) {
      const x = (samplers[i % samplers.length] as Sampler)();
      const error = ulps(f(x), reference(x));
      if (!(error <= worst.error)) worst = { x, error };
    }
    expect(worst.error, `worst at ${worst.x}`).toBeLessThan(bound);
    // Some result should be incorrectly rounded. Otherwise the reference is probably not independent.
    expect(worst.error).toBeGreaterThan(0.5);
  });

  it('pow is within 0.9 ulp at many points', () => {
    let worst = 0;
    for (let i = 0; i < POINTS; i++) {
      const x = i % 2 === 0 ? uniform(0, 10) : logUniform(1e-30, 1e300);
      const y = (uniform(-1, 1) * 700) / Math.abs(Math.log(x));
      const bits = 240 + precise.bitsFor(x);
      const exponent = precise.decompose(y);
      const product = shift(precise.log(precise.fixed(x, bits), bits) * exponent.n, exponent.exponent);
      worst = Math.max(worst, ulps(mathematics.pow(x, y), precise.exp(product, bits)));
    }
    expect(worst).toBeLessThan(0.9);
  });

  it('normalQuantile is within 6 ulp at many points', () => {
    const samplers = [
      () => uniform(0, 1),
      () => uniform(0, 0.1),
      () => logUniform(1e-300, 0.1),
      () => 0.5 + signedLogUniform(1e-12, 0.4),
    ];
    let worst = 0;
    for (let i = 0; i < POINTS; i++) {
      const p = (samplers[i % samplers.length] as Sampler)();
      const z = mathematics.normalQuantile(p);
      // One Newton step gives the error of z: (p - Φ(z))/φ(z), where φ(z) = e^(-z²/2)/√(2π).
      const bits = precise.bitsFor(z) + 60;
      const actual = normalCdfReference(z);
      const scale = Math.max(actual.bits, 1100);
      const difference = precise.fixed(p, scale) - shift(actual.n, scale - actual.bits);
      const square = (precise.fixed(z, bits) * precise.fixed(z, bits)) >> BigInt(bits + 1);
      const density = precise.exp(-square, bits);
      const root = precise.squareRoot(2n * precise.pi(bits), bits);
      const newtonStep = shift(difference * root, 300 + density.bits - scale - bits) / density.n;
      const ulpExponent = Math.floor(Math.log2(Math.abs(z))) - 52;
      worst = Math.max(worst, Math.abs(Number(newtonStep)) * 2 ** (-300 - ulpExponent));
    }
    expect(worst).toBeLessThan(6);
  });
});

const SPECIAL = [
  NaN,
  Infinity,
  -Infinity,
  0,
  -0,
  1,
  -1,
  2,
  -2,
  3,
  -3,
  0.5,
  -0.5,
  1.5,
  5e-324,
  -5e-324,
  1e-310,
  2.2250738585072014e-308,
  1e-17,
  -1e-17,
  1e308,
  -1e308,
  Number.MAX_VALUE,
  2 ** 53,
  2 ** 53 - 1,
  -(2 ** 53) + 1,
  2 ** 31 + 1,
  1e20,
  -1e20,
  1 + 2 ** -52,
  1 - 2 ** -53,
];
/** Requires identical bits, but allows a finite non-zero value to differ by about one ulp. */
function expectClose(actual: number, expected: number, label: string): void {
  if (
    Number.isFinite(expected) &&
    expected !== 0 &&
    Math.abs(actual - expected) <= Math.abs(expected) * 2.3e-16
  )
    return;
  if (Math.abs(expected) < 1e-307 && Math.abs(actual - expected) <= 5e-324 && expected !== 0) return;
  expect(actual, label).toBe(expected);
}

describe('special values', () => {
  it.each(['exp', 'expm1', 'log', 'log1p', 'log2', 'sin', 'cos', 'tanh'] as const)(
    '%s matches the built-in function on NaN, infinities, signed zeros, subnormals and overflow',
    (name) => {
      for (const x of SPECIAL) expectClose(mathematics[name](x), Math[name](x), `${name}(${x})`);
    },
  );

  it('pow matches the built-in operator on every pair of special values', () => {
    for (const x of SPECIAL) {
      for (const y of SPECIAL) {
        expectClose(mathematics.pow(x, y), x ** y, `pow(${x}, ${y})`);
      }
    }
  });

  it('pow is exact for integer powers', () => {
    for (let base = 2; base <= 10; base++) {
      for (let k = 0, power = 1; power <= 2 ** 53; k++, power *= base)
        expect(mathematics.pow(base, k)).toBe(power);
    }
    expect(mathematics.pow(2, -1074)).toBe(5e-324);
    expect(mathematics.pow(-2, 3)).toBe(-8);
  });

  it('log2 is exact for powers of two, and log and exp are correct at the limits of their range', () => {
    for (let k = -1074; k <= 1023; k++) expect(mathematics.log2(2 ** k)).toBe(k);
    expect(mathematics.exp(709.782712893384)).toBe(1.7976931348622732e308);
    expect(mathematics.exp(709.7827128933841)).toBe(Infinity);
    expect(mathematics.exp(-745.1332191019411)).toBe(5e-324);
    expect(mathematics.exp(-745.1332191019412)).toBe(0);
    expect(mathematics.log(5e-324)).toBe(-744.4400719213812);
    expect(mathematics.log(1)).toBe(0);
  });

  it('normalCdf, normalQuantile and lgamma have the correct limits', () => {
    const { lgamma, normalCdf, normalQuantile } = mathematics;
    expect([normalCdf(0), normalCdf(Infinity), normalCdf(-Infinity), normalCdf(NaN)]).toEqual([
      0.5,
      1,
      0,
      NaN,
    ]);
    expect([0, 1, 0.5, -0.1, 1.1, NaN].map(normalQuantile)).toEqual([-Infinity, Infinity, 0, NaN, NaN, NaN]);
    expect([1, 2, 0, -3, Infinity, NaN].map(lgamma)).toEqual([0, 0, Infinity, NaN, Infinity, NaN]);
  });
});

describe('reproducibility', () => {
  it('returns the same bits as the first release', () => {
    // The digest changes if any function's result differs in any bit.
    const bits = new DataView(new ArrayBuffer(8));
    let digest = 0;
    const add = (value: number) => {
      bits.setFloat64(0, value);
      digest = (Math.imul(digest ^ bits.getInt32(0), 0x85ebca6b) + bits.getInt32(4)) | 0;
      digest ^= digest >>> 15;
    };
    for (let i = 0; i < 2_000; i++) {
      const x = (i - 999.5) / 53;
      const y = (i + 0.5) / 2_003;
      for (const [name] of cases) add((mathematics[name] as (x: number) => number)(x));
      for (const [name] of cases) add((mathematics[name] as (x: number) => number)(y));
      add(mathematics.pow(y, x));
      add(mathematics.normalQuantile(y));
      add(mathematics.sin(x * 1e300));
    }
    expect(digest >>> 0).toBe(3848753735);
  });
});
