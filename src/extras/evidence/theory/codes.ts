import { binomialTail } from './binomial.ts';

/** The residual bit error rate of a repetition code of odd length n with majority decoding. */
export const repetitionError = (n: number, bitError: number): number =>
  binomialTail(n, bitError, (n + 1) / 2);

/** The probability of more symbol errors than an (n, k) Reed–Solomon code corrects, which is ⌊(n − k)/2⌋. */
export const reedSolomonFailure = (n: number, k: number, symbolError: number): number =>
  binomialTail(n, symbolError, Math.floor((n - k) / 2) + 1);

/** The probability that k + extra random equations over GF(2) have rank k: Π (1 − 2^−(extra + i)). */
export function fountainDecodeProbability(k: number, extra: number): number {
  let probability = 1;
  for (let i = 1; i <= k; i++) probability *= 1 - 2 ** -(extra + i);
  return probability;
}
