import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeHamming } from '../../../../src/engine/math/codes/hamming.ts';
import { decodeReedSolomon } from '../../../../src/engine/math/codes/reedSolomon.ts';
import { encodeHamming, encodeReedSolomon } from '../../../helpers/encoders.ts';

/** Counts the decoding outcomes for all 16 data words under every error pattern with the given weight. */
function countOutcomes(
  isExtended: boolean,
  flips: number,
): { correct: number; detected: number; miscorrected: number } {
  const counts = { correct: 0, detected: 0, miscorrected: 0 };
  for (let pattern = 0; pattern < (isExtended ? 256 : 128); pattern++) {
    if (pattern.toString(2).replaceAll('0', '').length !== flips) continue;
    for (let data = 0; data < 16; data++) {
      const decoded = decodeHamming(encodeHamming(data, isExtended) ^ pattern, isExtended);
      counts[decoded === data ? 'correct' : decoded < 0 ? 'detected' : 'miscorrected'] += 1;
    }
  }
  return counts;
}

describe('Hamming codes', () => {
  it('(7,4) corrects every single error and miscorrects every double error', () => {
    expect(countOutcomes(false, 0)).toEqual({ correct: 16, detected: 0, miscorrected: 0 });
    expect(countOutcomes(false, 1)).toEqual({ correct: 7 * 16, detected: 0, miscorrected: 0 });
    expect(countOutcomes(false, 2)).toMatchObject({ correct: 0, detected: 0 });
  });

  it('(8,4) also detects every double error', () => {
    expect(countOutcomes(true, 0)).toEqual({ correct: 16, detected: 0, miscorrected: 0 });
    expect(countOutcomes(true, 1)).toEqual({ correct: 8 * 16, detected: 0, miscorrected: 0 });
    expect(countOutcomes(true, 2)).toEqual({ correct: 0, detected: 28 * 16, miscorrected: 0 });
  });
});

const inRange = (min: number, max: number) => fc.integer({ min, max });

/**
 * Generates data, a parity length, and errors at distinct positions that exceed the code's capacity by
 * `excess`.
 */
const corruptedMessage = (excess: number) =>
  fc.tuple(inRange(1, 32), inRange(2, 223)).chain(([checks, size]) => {
    const errorCount = Math.floor(checks / 2) + excess;
    return fc.record({
      checks: fc.constant(checks),
      data: fc.uint8Array({ minLength: size, maxLength: size }),
      errors: fc.uniqueArray(fc.tuple(inRange(0, size + checks - 1), inRange(1, 255)), {
        minLength: errorCount,
        maxLength: errorCount,
        selector: ([position]) => position,
      }),
    });
  });

const withErrors = (codeword: Uint8Array, errors: readonly (readonly [number, number])[]): Uint8Array => {
  const corrupted = codeword.slice();
  for (const [position, error] of errors) corrupted[position] ^= error;
  return corrupted;
};

describe('Reed–Solomon codes', () => {
  it('correct up to half as many byte errors as there are parity bytes, at any positions', async () => {
    const correctsErrors = fc.property(corruptedMessage(0), ({ checks, data, errors }) => {
      const codeword = encodeReedSolomon(data, checks);
      const received = withErrors(codeword, errors);
      expect(decodeReedSolomon(received, checks)).toBe(errors.length);
      expect(received).toEqual(codeword);
    });
    await fc.assert(correctsErrors, { seed: 1, numRuns: 60 });
  });

  it('detect one more error if the parity length is odd, and otherwise may decode to another valid codeword', async () => {
    const handlesExcessError = fc.property(corruptedMessage(1), ({ checks, data, errors }) => {
      const codeword = encodeReedSolomon(data, checks);
      const corrupted = withErrors(codeword, errors);
      const received = corrupted.slice();
      const isDetected = decodeReedSolomon(received, checks) < 0;
      if (checks % 2 === 1) expect(isDetected).toBe(true);
      expect(received).toEqual(
        isDetected ? corrupted : encodeReedSolomon(received.slice(0, data.length), checks),
      );
      expect(received).not.toEqual(codeword);
    });
    await fc.assert(handlesExcessError, { seed: 1, numRuns: 60 });
  });

  it('reject codewords longer than 255 bytes', () => {
    expect(() => encodeReedSolomon(new Uint8Array(250), 6)).toThrow('has 256 bytes; expected at most 255');
  });
});
