import { alphaPower, divide, multiply, evaluate } from './galois.ts';

/**
 * Reed–Solomon codes over GF(256), which correct any ⌊checks / 2⌋ byte errors (Reed & Solomon, Polynomial
 * codes over certain finite fields, SIAM Journal 8(2), 1960). A codeword has at most 255 bytes. Read as a
 * polynomial with the highest power first, it has the roots α⁰ … α^(checks − 1).
 */

/**
 * Corrects a codeword in place and returns the number of byte errors. Returns −1 and leaves it unchanged if
 * it cannot be corrected. Too many errors can also be silently miscorrected to a different codeword.
 */
export function decodeReedSolomon(codeword: Uint8Array, checks: number): number {
  // The codeword's values at the roots, which are all 0 if it is intact.
  const syndromes = Array.from({ length: checks }, (_, i) => evaluate(codeword, alphaPower(i)));
  if (syndromes.every((syndrome) => syndrome === 0)) return 0;
  const locator = findErrorLocator(syndromes);
  const errorCount = locator.length - 1;
  if (2 * errorCount > checks) return -1;
  const locatorHighFirst = locator.toReversed();
  const evaluator = findErrorEvaluator(syndromes, locator);
  const errors: [index: number, error: number][] = [];
  // Chien search: the roots of the locator are the inverses of the error locations.
  for (let index = 0; index < codeword.length; index++) {
    const power = codeword.length - 1 - index;
    const inverse = alphaPower(-power);
    if (evaluate(locatorHighFirst, inverse) !== 0) continue;
    // Forney's formula (1965) gives the error's value.
    const quotient = divide(evaluate(evaluator, inverse), derivativeAt(locator, -power));
    errors.push([index, multiply(alphaPower(power), quotient)]);
  }
  if (errors.length !== errorCount) return -1;
  for (const [index, error] of errors) codeword[index] ^= error;
  return errorCount;
}

/** The coefficient of xⁱ in the product of two polynomials, both with the lowest power first. */
const productCoefficient = (a: readonly number[], b: readonly number[], i: number): number =>
  a.reduce((sum, coefficient, j) => sum ^ multiply(coefficient, b[i - j] ?? 0), 0);

/** The error evaluator polynomial, highest power first: locator × syndromes, modulo x^checks. */
const findErrorEvaluator = (syndromes: readonly number[], locator: readonly number[]): number[] =>
  syndromes.map((_, i) => productCoefficient(locator, syndromes, i)).toReversed();

/** The locator's derivative at α^exponent. In characteristic 2, only its odd terms survive differentiation. */
function derivativeAt(locator: readonly number[], exponent: number): number {
  let sum = 0;
  for (let j = 1; j < locator.length; j += 2) sum ^= multiply(locator[j], alphaPower(exponent * (j - 1)));
  return sum;
}

/**
 * The Berlekamp–Massey algorithm. Returns the error locator polynomial, lowest power first: the shortest
 * linear recurrence that generates the syndromes. Massey, Shift-register synthesis and BCH decoding, IEEE
 * Transactions on Information Theory 15(1), 1969.
 */
function findErrorLocator(syndromes: readonly number[]): number[] {
  let locator = [1];
  let previousLocator = [1];
  let length = 0;
  let shift = 1;
  let previousDiscrepancy = 1;
  for (let i = 0; i < syndromes.length; i++) {
    // How far the recurrence misses syndrome i. In GF(256), ^ both adds and subtracts.
    const discrepancy = productCoefficient(locator, syndromes, i);
    if (discrepancy === 0) {
      shift += 1;
      continue;
    }
    // Cancels the miss with the locator from before the last change of length, which was `shift` syndromes ago.
    const factor = divide(discrepancy, previousDiscrepancy);
    const updated = Array.from(
      { length: Math.max(locator.length, previousLocator.length + shift) },
      (_, j) => (locator[j] ?? 0) ^ multiply(factor, previousLocator[j - shift] ?? 0),
    );
    if (2 * length <= i) {
      length = i + 1 - length;
      previousLocator = locator;
      previousDiscrepancy = discrepancy;
      shift = 1;
    } else shift += 1;
    locator = updated;
  }
  return Array.from({ length: length + 1 }, (_, j) => locator[j] ?? 0);
}
