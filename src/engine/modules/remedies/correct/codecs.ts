/**
 * The codes of the error-correcting mitigation: how much they enlarge a message, and whether they repair it.
 *
 * Both codes are linear, so the outcome of decoding depends only on the error pattern and not on the data.
 * The decoders therefore get the all-zero codeword with the errors applied, and succeed if they return zero.
 */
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

/** Encodes each byte as two codewords of 7 bits, or of 8 bits if extended. */
export function createHammingCodec(isExtended: boolean): Codec {
  const bits = isExtended ? 8 : 7;
  return {
    encodedBytes: (dataBytes) => Math.ceil((2 * dataBytes * bits) / 8),
    decode(dataBytes, flipped) {
      const codewords = corruptHammingCodewords(2 * dataBytes, bits, flipped);
      return worstOutcome(codewords.values(), (codeword) => {
        const data = decodeHamming(codeword, isExtended);
        if (data < 0) return 'detected';
        return data === 0 ? 'corrected' : 'miscorrected';
      });
    },
  };
}

/** The codewords that have errors, by their position in a message of `count` codewords. */
function corruptHammingCodewords(count: number, bits: number, flipped: Int32Array): Map<number, number> {
  const codewords = new Map<number, number>();
  for (const bit of flipped) {
    const position = Math.floor(bit / bits);
    const isPadding = position >= count;
    if (isPadding) continue;
    const codeword = codewords.get(position) ?? 0;
    codewords.set(position, codeword ^ (1 << (bit % bits)));
  }
  return codewords;
}

/** Codewords of `k` data bytes and `parityBytes` parity bytes. The last codeword is shortened. */
export function createReedSolomonCodec(k: number, parityBytes: number): Codec {
  return {
    encodedBytes: (dataBytes) => dataBytes + Math.ceil(dataBytes / k) * parityBytes,
    decode(dataBytes, flipped) {
      // So few errors are within the correction bound even if they all hit one codeword.
      if (2 * flipped.length <= parityBytes) return 'corrected';
      const codewords = corruptReedSolomonCodewords(dataBytes, k, parityBytes, flipped);
      return worstOutcome(codewords.values(), (codeword) => {
        // Errors within the correction bound skip the decoder, which is slow on large messages.
        const wrongBytes = codeword.filter((byte) => byte !== 0).length;
        if (2 * wrongBytes <= parityBytes) return 'corrected';
        if (decodeReedSolomon(codeword, parityBytes) < 0) return 'detected';
        return codeword.every((byte) => byte === 0) ? 'corrected' : 'miscorrected';
      });
    },
  };
}

/** The codewords that have errors, by their position in the message. */
function corruptReedSolomonCodewords(
  dataBytes: number,
  k: number,
  parityBytes: number,
  flipped: Int32Array,
): Map<number, Uint8Array> {
  const fullLength = k + parityBytes;
  const codewords = new Map<number, Uint8Array>();
  for (const bit of flipped) {
    const byte = Math.floor(bit / 8);
    const position = Math.floor(byte / fullLength);
    const length = Math.min(k, dataBytes - position * k) + parityBytes;
    const codeword = codewords.get(position) ?? new Uint8Array(length);
    codeword[byte % fullLength] ^= 1 << (bit % 8);
    codewords.set(position, codeword);
  }
  return codewords;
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
