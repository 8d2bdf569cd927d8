/** Smaller numbers count as zero. */
const NEAR_UNDERFLOW = 1e-290;
/** QL usually needs two or three iterations per eigenvalue. */
const MAX_ITERATIONS = 60;

/**
 * All eigenvalues of a dense symmetric n × n matrix, in ascending order. The row-major matrix is overwritten.
 * It uses Householder reduction to tridiagonal form, then QL with implicit shifts (Wilkinson & Reinsch,
 * Handbook for Automatic Computation II (1971), tred1 and imtql1). It takes O(n³), and the error is a small
 * multiple of machine epsilon times the largest eigenvalue.
 *
 * ml-matrix always computes the eigenvectors too, which takes about seven times as long at n = 512.
 */
export function symmetricEigenvalues(matrix: Float64Array, n: number): Float64Array {
  const { diagonal, offDiagonal } = tridiagonalize(matrix, n);
  return tridiagonalEigenvalues(diagonal, offDiagonal);
}

/** Householder reduction. `offDiagonal[i]` is the entry at (i, i + 1). */
function tridiagonalize(a: Float64Array, n: number): { diagonal: Float64Array; offDiagonal: Float64Array } {
  const diagonal = new Float64Array(n);
  const offDiagonal = new Float64Array(n);
  const p = new Float64Array(n);
  for (let i = n - 1; i >= 1; i--) {
    const row = i * n;
    const subdiagonal = a[row + i - 1];
    let squaresOutsideBand = 0;
    for (let k = 0; k < i - 1; k++) squaresOutsideBand += a[row + k] * a[row + k];
    diagonal[i] = a[row + i];
    // Skip the reflection if the row is already in tridiagonal form.
    if (squaresOutsideBand < NEAR_UNDERFLOW) {
      offDiagonal[i - 1] = subdiagonal;
      continue;
    }
    const squaredNorm = squaresOutsideBand + subdiagonal * subdiagonal;
    // The sign is the opposite of that of `subdiagonal`, so that their difference does not cancel.
    const length = subdiagonal >= 0 ? -Math.sqrt(squaredNorm) : Math.sqrt(squaredNorm);
    offDiagonal[i - 1] = length;
    // The reflection is I - v vᵀ / h, where v is the row with `length` subtracted from its last entry.
    const h = squaredNorm - subdiagonal * length;
    a[row + i - 1] = subdiagonal - length;
    reflect(a, n, i, h, p);
  }
  diagonal[0] = a[0];
  return { diagonal, offDiagonal };
}

/**
 * Applies the reflection I - v vᵀ / h, with v in row i, to both sides of the lower triangle above that row:
 * A ← A - v pᵀ - p vᵀ, where p is A v / h less a multiple of v. The argument `p` is scratch space.
 */
function reflect(a: Float64Array, n: number, i: number, h: number, p: Float64Array): void {
  const row = i * n;
  let projection = 0;
  for (let j = 0; j < i; j++) {
    let sum = 0;
    for (let k = 0; k <= j; k++) sum += a[j * n + k] * a[row + k];
    for (let k = j + 1; k < i; k++) sum += a[k * n + j] * a[row + k];
    p[j] = sum / h;
    projection += p[j] * a[row + j];
  }
  const half = projection / (2 * h);
  for (let j = 0; j < i; j++) p[j] -= half * a[row + j];
  for (let j = 0; j < i; j++) {
    const v = a[row + j];
    for (let k = 0; k <= j; k++) a[j * n + k] -= v * p[k] + p[j] * a[row + k];
  }
}

/**
 * Eigenvalues of a symmetric tridiagonal matrix, in ascending order. Overwrites both arrays, and throws if QL
 * does not converge.
 */
function tridiagonalEigenvalues(diagonal: Float64Array, offDiagonal: Float64Array): Float64Array {
  const n = diagonal.length;
  for (let low = 0; low < n; low++) {
    for (let iteration = 0; ; iteration++) {
      // The block ends at the first negligible off-diagonal entry. A block of one row is an eigenvalue.
      let high = low;
      while (high < n - 1) {
        const scale = Math.abs(diagonal[high]) + Math.abs(diagonal[high + 1]);
        // The absolute term ensures termination when the entries are so small that their squares underflow.
        if (Math.abs(offDiagonal[high]) <= Number.EPSILON * scale + NEAR_UNDERFLOW) break;
        high++;
      }
      if (high === low) break;
      if (iteration === MAX_ITERATIONS)
        throw new Error(`eigenvalues: row ${low} did not converge in ${MAX_ITERATIONS} rounds`);
      qlStep(diagonal, offDiagonal, low, high);
    }
  }
  return diagonal.toSorted();
}

/**
 * One QL step with Wilkinson's shift on the unreduced rows low to high: a sweep of Givens rotations from the
 * bottom up. The one-letter names are those of imtql1.
 */
function qlStep(diagonal: Float64Array, offDiagonal: Float64Array, low: number, high: number): void {
  const slope = (diagonal[low + 1] - diagonal[low]) / (2 * offDiagonal[low]);
  const root = Math.sqrt(slope * slope + 1);
  let g = diagonal[high] - diagonal[low] + offDiagonal[low] / (slope + (slope >= 0 ? root : -root));
  let sine = 1;
  let cosine = 1;
  let p = 0;
  for (let i = high - 1; i >= low; i--) {
    const f = sine * offDiagonal[i];
    const b = cosine * offDiagonal[i];
    const length = Math.sqrt(f * f + g * g);
    offDiagonal[i + 1] = length;
    if (length === 0) {
      // The matrix has split: start again on the smaller part.
      diagonal[i + 1] -= p;
      offDiagonal[high] = 0;
      return;
    }
    sine = f / length;
    cosine = g / length;
    g = diagonal[i + 1] - p;
    const r = (diagonal[i] - g) * sine + 2 * cosine * b;
    p = sine * r;
    diagonal[i + 1] = g + p;
    g = cosine * r - b;
  }
  diagonal[low] -= p;
  offDiagonal[low] = g;
  offDiagonal[high] = 0;
}
