/** An eigenvalue of the Lanczos tridiagonal matrix, which approximates one of the original matrix. */
export interface RitzValue {
  value: number;
  /** The original matrix has an eigenvalue within this distance of `value`. */
  residual: number;
}

type Numbers = readonly number[];

/**
 * The smallest or largest eigenvalue of a symmetric tridiagonal matrix. `offDiagonal[i]` couples rows i and i
 * + 1. Its last entry is the next Lanczos coefficient β, which determines the residual.
 */
export function extremeRitzValue(
  diagonal: Numbers,
  offDiagonal: Numbers,
  end: 'smallest' | 'largest',
): RitzValue {
  const sign = end === 'smallest' ? 1 : -1;
  // The largest eigenvalue of a matrix is minus the smallest of its negative.
  const value = sign * smallestEigenvalue(diagonal, offDiagonal, sign);
  const vector = ritzVector(diagonal, offDiagonal, value, end);
  return { value, residual: offDiagonal[offDiagonal.length - 1] * Math.abs(vector[vector.length - 1]) };
}

/**
 * The unit eigenvector of an extreme eigenvalue, by twisted factorization (Dhillon & Parlett, Linear Algebra
 * and its Applications 387 (2004) 1). Starting from the largest entry, those above it come from the top-down
 * pivots of the shifted matrix and those below from the bottom-up pivots, so small entries stay accurate.
 */
export function ritzVector(
  diagonal: Numbers,
  offDiagonal: Numbers,
  value: number,
  end: 'smallest' | 'largest',
): Float64Array {
  const sign = end === 'smallest' ? 1 : -1;
  const size = diagonal.length;
  const shifted = Float64Array.from(diagonal, (entry) => sign * (entry - value));
  let norm = 0;
  for (let i = 0; i < size; i++) norm = Math.max(norm, Math.abs(diagonal[i]) + offDiagonal[i]);
  // For an extreme eigenvalue all pivots except the twist's are positive, but tiny ones can round to 0 or
  // less.
  const minPivot = Number.EPSILON * Math.max(norm, 1e-290);
  const { topDownPivots, bottomUpPivots } = factorize(shifted, offDiagonal, minPivot);
  // The twist is the row at which the two factorizations join with the smallest pivot.
  const joinedPivot = (i: number): number => Math.abs(topDownPivots[i] + bottomUpPivots[i] - shifted[i]);
  let twist = 0;
  for (let i = 1; i < size; i++) if (joinedPivot(i) < joinedPivot(twist)) twist = i;
  const vector = new Float64Array(size);
  vector[twist] = 1;
  for (let i = twist - 1; i >= 0; i--)
    vector[i] = (-sign * offDiagonal[i] * vector[i + 1]) / Math.max(minPivot, topDownPivots[i]);
  for (let i = twist + 1; i < size; i++)
    vector[i] = (-sign * offDiagonal[i - 1] * vector[i - 1]) / Math.max(minPivot, bottomUpPivots[i]);
  let squares = 0;
  for (let i = 0; i < size; i++) squares += vector[i] * vector[i];
  const scale = 1 / Math.sqrt(squares);
  for (let i = 0; i < size; i++) vector[i] *= scale;
  return vector;
}

/** The pivots of Gaussian elimination on a tridiagonal matrix, starting from its first row and from its last. */
function factorize(diagonal: Float64Array, offDiagonal: Numbers, minPivot: number) {
  const topDownPivots = diagonal.slice();
  for (let i = 1; i < diagonal.length; i++)
    topDownPivots[i] -= (offDiagonal[i - 1] * offDiagonal[i - 1]) / Math.max(minPivot, topDownPivots[i - 1]);
  const bottomUpPivots = diagonal.slice();
  for (let i = diagonal.length - 2; i >= 0; i--)
    bottomUpPivots[i] -= (offDiagonal[i] * offDiagonal[i]) / Math.max(minPivot, bottomUpPivots[i + 1]);
  return { topDownPivots, bottomUpPivots };
}

/** The smallest eigenvalue of sign × matrix, by bisection with a Sturm sequence test. */
function smallestEigenvalue(diagonal: Numbers, offDiagonal: Numbers, sign: number): number {
  let low = Infinity;
  let high = Infinity;
  const size = diagonal.length;
  for (let i = 0; i < size; i++) {
    const radius = (i > 0 ? offDiagonal[i - 1] : 0) + (i < size - 1 ? offDiagonal[i] : 0);
    // By Gershgorin's theorem, every eigenvalue is within `radius` of some row's diagonal entry.
    low = Math.min(low, sign * diagonal[i] - radius);
    // No diagonal entry is less than the smallest eigenvalue.
    high = Math.min(high, sign * diagonal[i]);
  }
  for (;;) {
    const middle = low + (high - low) / 2;
    // Ends when no double lies between the bounds.
    if (!(middle > low && middle < high)) return high;
    if (isPositiveDefinite(diagonal, offDiagonal, sign, middle)) low = middle;
    else high = middle;
  }
}

/** Whether all pivots of sign × matrix - shift are positive, so that every eigenvalue is above the shift. */
function isPositiveDefinite(diagonal: Numbers, offDiagonal: Numbers, sign: number, shift: number): boolean {
  let pivot = sign * diagonal[0] - shift;
  for (let i = 1; i < diagonal.length && pivot > 0; i++) {
    pivot = sign * diagonal[i] - shift - (offDiagonal[i - 1] * offDiagonal[i - 1]) / pivot;
  }
  return pivot > 0;
}
