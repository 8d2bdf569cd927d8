/**
 * The Hamming(7,4) code corrects any single-bit error. The extended (8,4) code adds an overall parity bit and
 * also detects any two errors. Hamming, Error detecting and error correcting codes, Bell System Technical
 * Journal 29(2), 1950.
 *
 * Position p, counted from 1, is bit p − 1 of the codeword. The parity bits at positions 1, 2 and 4 each
 * cover the positions whose number has that bit set, so the syndrome equals the position of a single error.
 */
export const DATA_POSITIONS = [3, 5, 6, 7];
const SEVEN_BITS = 0b1111111;

/**
 * Returns the 4 data bits, or −1 if the extended code detects a double error. Two errors in a 7-bit codeword,
 * or three in an 8-bit one, are silently miscorrected.
 */
export function decodeHamming(word: number, isExtended: boolean): number {
  const syndrome = computeSyndrome(word & SEVEN_BITS);
  if (isExtended && syndrome !== 0 && parity(word) === 0) return -1;
  const corrected = syndrome === 0 ? word : word ^ (1 << (syndrome - 1));
  return DATA_POSITIONS.reduce((data, position, i) => data | (((corrected >> (position - 1)) & 1) << i), 0);
}

/** The XOR of the positions of all set bits. It is 0 for a valid codeword. */
export function computeSyndrome(word: number): number {
  let sum = 0;
  for (let position = 1; position <= 7; position++) if ((word >> (position - 1)) & 1) sum ^= position;
  return sum;
}

export function parity(word: number): number {
  let odd = 0;
  for (let remaining = word; remaining !== 0; remaining >>= 1) odd ^= remaining & 1;
  return odd;
}
