/** Encoders for the decoders' tests. A simulation needs none, since the codes are linear and only the errors matter. */
import { alphaPower, multiply } from '../../src/engine/math/codes/galois.ts';
import { computeSyndrome, DATA_POSITIONS, parity } from '../../src/engine/math/codes/hamming.ts';
import { symbolBlocks, xorInto } from '../../src/engine/math/codes/lt.ts';

const PARITY_POSITIONS = [1, 2, 4];
const MAX_LENGTH = 255;

/** Encodes 4 data bits as a 7-bit codeword, or an 8-bit one if extended. */
export function encodeHamming(data: number, isExtended: boolean): number {
  let word = 0;
  DATA_POSITIONS.forEach((position, i) => {
    word |= ((data >> i) & 1) << (position - 1);
  });
  const syndrome = computeSyndrome(word);
  for (const position of PARITY_POSITIONS) if (syndrome & position) word |= 1 << (position - 1);
  return isExtended ? word | (parity(word) << 7) : word;
}

/** Systematic encoding: returns the data followed by `checks` parity bytes. */
export function encodeReedSolomon(data: Uint8Array, checks: number): Uint8Array {
  const length = data.length + checks;
  if (length > MAX_LENGTH)
    throw new RangeError(`A Reed–Solomon codeword has ${length} bytes; expected at most ${MAX_LENGTH}`);
  const codeword = new Uint8Array(length);
  codeword.set(data);
  const divisor = generatorPolynomial(checks);
  for (let i = 0; i < data.length; i++) {
    const factor = codeword[i];
    for (let j = 0; j <= checks; j++) codeword[i + j] ^= multiply(divisor[j], factor);
  }
  // The long division left the remainder in the parity bytes and zeroed the data, so restore it.
  codeword.set(data);
  return codeword;
}

/** The generator polynomial Π (x − αⁱ) for i < checks, highest power first. */
function generatorPolynomial(checks: number): number[] {
  let product = [1];
  for (let i = 0; i < checks; i++)
    product = [...product, 0].map(
      (coefficient, j) => coefficient ^ multiply(product[j - 1] ?? 0, alphaPower(i)),
    );
  return product;
}

export function encodeLt(blocks: readonly Uint8Array[], symbol: number, soliton: Float64Array): Uint8Array {
  const sum = new Uint8Array(blocks[0].length);
  for (const block of symbolBlocks(symbol, soliton)) xorInto(sum, blocks[block]);
  return sum;
}
