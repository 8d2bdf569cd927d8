import { countBits } from '../../../engine/math/bits.ts';

const LENGTH = 7;
/**
 * Positions 3, 5, 6 and 7 hold data and 1, 2 and 4 parity, so the syndrome is the position of a single error.
 */
const DATA_MASK = 0b1110100;

/** The probability that a Hamming(7,4) codeword is decoded wrongly: two or more bit errors. Hamming 1950. */
export function hammingBlockError(bitError: number): number {
  return expectOverErrorPatterns(bitError, (residual) => (residual === 0 ? 0 : 1));
}

/** The fraction of data bits that are wrong after decoding, averaged over all 128 error patterns. */
export function hammingBitError(bitError: number): number {
  return expectOverErrorPatterns(
    bitError,
    (residual) => countBits(residual & DATA_MASK) / countBits(DATA_MASK),
  );
}

function expectOverErrorPatterns(bitError: number, cost: (residual: number) => number): number {
  let sum = 0;
  for (let pattern = 0; pattern < 1 << LENGTH; pattern++) {
    const errors = countBits(pattern);
    sum += bitError ** errors * (1 - bitError) ** (LENGTH - errors) * cost(residualErrors(pattern));
  }
  return sum;
}

/** The error pattern after the decoder flips the bit that the syndrome points to. */
function residualErrors(pattern: number): number {
  let syndrome = 0;
  for (let position = 1; position <= LENGTH; position++)
    if ((pattern >> (position - 1)) & 1) syndrome ^= position;
  return syndrome === 0 ? pattern : pattern ^ (1 << (syndrome - 1));
}
