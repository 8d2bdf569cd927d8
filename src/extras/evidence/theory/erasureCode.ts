import { divide, multiply } from '../../../engine/math/codes/galois.ts';

/**
 * The generator matrix of a systematic Cauchy erasure code, for n ≤ 256. Fragment i < k is data fragment i,
 * and fragment i ≥ k sums the data fragments with weights 1/(i + j). Blömer et al. 1995.
 */
export function cauchyRows(n: number, k: number): number[][] {
  if (n > 256 || k > n) throw new RangeError(`cauchyRows: ${k} of ${n} fragments; expected k ≤ n ≤ 256`);
  return Array.from({ length: n }, (_, i) =>
    Array.from({ length: k }, (_unused, j) => (i < k ? Number(i === j) : divide(1, i ^ j))),
  );
}

/** Whether a square matrix over GF(256) has full rank, by Gaussian elimination. */
export function isSolvable(rows: readonly (readonly number[])[]): boolean {
  const matrix = rows.map((row) => [...row]);
  for (let column = 0; column < matrix.length; column++) {
    const pivot = matrix.findIndex((row, i) => i >= column && row[column] !== 0);
    if (pivot < 0) return false;
    [matrix[column], matrix[pivot]] = [matrix[pivot], matrix[column]];
    for (let i = column + 1; i < matrix.length; i++) {
      const factor = divide(matrix[i][column], matrix[column][column]);
      for (let j = column; j < matrix.length; j++) matrix[i][j] ^= multiply(factor, matrix[column][j]);
    }
  }
  return true;
}

/**
 * The fraction of k-subsets of the n fragments that decode. It is 1 for a maximum distance separable code.
 */
export function decodableFraction(n: number, k: number): number {
  const rows = cauchyRows(n, k);
  let subsets = 0;
  let decodable = 0;
  const choose = (from: number, taken: number[]): void => {
    if (taken.length === k) {
      subsets += 1;
      decodable += isSolvable(taken.map((i) => rows[i])) ? 1 : 0;
      return;
    }
    for (let i = from; i <= n - (k - taken.length); i++) choose(i + 1, [...taken, i]);
  };
  choose(0, []);
  return decodable / subsets;
}
