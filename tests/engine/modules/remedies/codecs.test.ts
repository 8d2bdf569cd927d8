import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeHamming } from '../../../../src/engine/math/codes/hamming.ts';
import { decodeReedSolomon } from '../../../../src/engine/math/codes/reedSolomon.ts';
import {
  createHammingCodec,
  createReedSolomonCodec,
  type DecodeOutcome,
} from '../../../../src/engine/modules/remedies/correct/codecs.ts';
import { encodeHamming, encodeReedSolomon } from '../../../helpers/encoders.ts';

/** Generates a message and the positions of bit errors in its encoding. */
const corruptedMessage = (length: (data: number) => number, flips: number) =>
  fc.uint8Array({ minLength: 8, maxLength: 40 }).chain((data) =>
    fc.record({
      data: fc.constant(data),
      flipped: fc.uniqueArray(fc.nat(8 * length(data.length) - 1), { minLength: 1, maxLength: flips }),
    }),
  );

/** The outcome for a whole message. A detected error in any codeword takes precedence. */
const toOutcome = (isDetected: boolean, isIntact: boolean): DecodeOutcome =>
  isDetected ? 'detected' : isIntact ? 'corrected' : 'miscorrected';

describe('decoding the error pattern alone gives the same outcome as decoding real data with', () => {
  it.each([false, true])('a Hamming code, extended: %s', async (isExtended) => {
    const codec = createHammingCodec(isExtended);
    const bits = isExtended ? 8 : 7;
    const agrees = fc.property(corruptedMessage(codec.encodedBytes, 4), ({ data, flipped }) => {
      const sent = Array.from(data).flatMap((byte) => [byte & 15, byte >> 4]);
      const decoded = sent.map((nibble, i) => {
        let word = encodeHamming(nibble, isExtended);
        for (const bit of flipped) if (Math.floor(bit / bits) === i) word ^= 1 << (bit % bits);
        return decodeHamming(word, isExtended);
      });
      const expected = toOutcome(
        decoded.some((nibble) => nibble < 0),
        decoded.every((nibble, i) => nibble === sent[i]),
      );
      expect(codec.decode(data.length, Int32Array.from(flipped))).toBe(expected);
    });
    await fc.assert(agrees, { seed: 1, numRuns: 200 });
  });

  it('a Reed–Solomon code', async () => {
    const [bytes, parityBytes] = [10, 2];
    const codec = createReedSolomonCodec(bytes, parityBytes);
    const agrees = fc.property(corruptedMessage(codec.encodedBytes, 5), ({ data, flipped }) => {
      const sent: Uint8Array[] = [];
      for (let at = 0; at < data.length; at += bytes)
        sent.push(encodeReedSolomon(data.slice(at, at + bytes), parityBytes));
      const wire = Uint8Array.from(sent.flatMap((word) => [...word]));
      expect(wire).toHaveLength(codec.encodedBytes(data.length));
      for (const bit of flipped) wire[bit >> 3] ^= 1 << (bit & 7);
      const decoded = sent.map((word, i) => wire.slice(i * 12, i * 12 + word.length));
      const expected = toOutcome(
        decoded.map((word) => decodeReedSolomon(word, parityBytes)).some((corrections) => corrections < 0),
        decoded.every((word, i) => word.every((byte, j) => byte === sent[i][j])),
      );
      expect(codec.decode(data.length, Int32Array.from(flipped))).toBe(expected);
    });
    await fc.assert(agrees, { seed: 1, numRuns: 200 });
  });
});
