import { decodeHamming } from '../../../math/codes/hamming.ts';
import { decodeReedSolomon } from '../../../math/codes/reedSolomon.ts';

/** The result of decoding. 'detected': the errors were found but are uncorrectable. */
export type DecodeOutcome = 'corrected' | 'detected' | 'miscorrected';

/** An error-correcting code applied to whole messages. */
export interface Codec {
  /** The encoded size of a message. */
  encodedBytes(dataBytes: number): number;
  /** Decodes a message in which the bits at the positions `flipped` are wrong. */
  decode(dataBytes: number, flipped: Int32Array): DecodeOutcome;
}

/*
 * Both codes are linear, so the outcome of decoding depends only on the error pattern and not on the data.
 * The decoders therefore get the all-zero codeword with the errors applied.
 */

/** Encodes each byte as two codewords of 7 bits, or of 8 bits if extended. */
export function createHammingCodec(isExtended: boolean): Codec {
  const bits = isExtended ? 8 : 7;
  return {
    encodedBytes: (dataBytes) => Math.ceil((2 * dataBytes * bits) / 8),
    decode(dataBytes, flipped) {
      const codewords = new Map<number, number>();
      for (const bit of flipped) {
        const codeword = Math.floor(bit / bits);
        // The last byte may end in padding bits.
        if (codeword < 2 * dataBytes)
          codewords.set(codeword, (codewords.get(codeword) ?? 0) ^ (1 << (bit % bits)));
      }
      return worstOutcome(codewords.values(), (codeword) => {
        const data = decodeHamming(codeword, isExtended);
        if (data < 0) return 'detected';
        return data === 0 ? 'corrected' : 'miscorrected';
      });
    },
  };
}

/** Codewords of `k` data bytes and `parityBytes` parity bytes. The last codeword is shortened. */
export function createReedSolomonCodec(k: number, parityBytes: number): Codec {
  return {
    encodedBytes: (dataBytes) => dataBytes + Math.ceil(dataBytes / k) * parityBytes,
    decode(dataBytes, flipped) {
      const length = k + parityBytes;
      const codewords = new Map<number, Uint8Array>();
      for (const bit of flipped) {
        const byteIndex = Math.floor(bit / 8);
        const codewordIndex = Math.floor(byteIndex / length);
        const codeword =
          codewords.get(codewordIndex) ??
          new Uint8Array(Math.min(k, dataBytes - codewordIndex * k) + parityBytes);
        codeword[byteIndex % length] ^= 1 << (bit % 8);
        codewords.set(codewordIndex, codeword);
      }
      return worstOutcome(codewords.values(), (codeword) => {
        // Errors within the correction bound skip the decoder, which is slow on large messages.
        if (2 * codeword.filter((byte) => byte !== 0).length <= parityBytes) return 'corrected';
        if (decodeReedSolomon(codeword, parityBytes) < 0) return 'detected';
        return codeword.every((byte) => byte === 0) ? 'corrected' : 'miscorrected';
      });
    },
  };
}

/** A detected error in any codeword discards the message. Otherwise, one miscorrection makes it wrong. */
function worstOutcome<W>(codewords: Iterable<W>, decode: (codeword: W) => DecodeOutcome): DecodeOutcome {
  let worst: DecodeOutcome = 'corrected';
  for (const codeword of codewords) {
    const outcome = decode(codeword);
    if (outcome === 'detected') return outcome;
    if (outcome === 'miscorrected') worst = outcome;
  }
  return worst;
}
