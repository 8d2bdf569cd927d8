/**
 * The exact optimum of a linear model with squared error, against which training is measured.
 * `NormalEquations` is the entry point.
 */
/** A pivot below this fraction of the largest entry counts as zero, so the matrix is singular. */
const SINGULAR_TOLERANCE = 1e-12;

/**
 * Solves A X = B in place by Gaussian elimination with partial pivoting. `a` is n × n and `b` is n × m, both
 * row-major; the solution replaces `b`. Returns false if A is singular.
 */
function solveLinearSystem(a: Float64Array, b: Float64Array, n: number, m: number): boolean {
  let largest = 0;
  for (const entry of a) largest = Math.max(largest, Math.abs(entry));
  for (let column = 0; column < n; column++) {
    let pivot = column;
    for (let row = column + 1; row < n; row++)
      if (Math.abs(a[row * n + column]) > Math.abs(a[pivot * n + column])) pivot = row;
    const isUsablePivot = Math.abs(a[pivot * n + column]) > SINGULAR_TOLERANCE * largest;
    if (!isUsablePivot) return false;
    if (pivot !== column) {
      swapRows(a, pivot, column, n);
      swapRows(b, pivot, column, m);
    }
    for (let row = column + 1; row < n; row++) {
      const factor = a[row * n + column] / a[column * n + column];
      if (factor === 0) continue;
      for (let k = column; k < n; k++) a[row * n + k] -= factor * a[column * n + k];
      for (let k = 0; k < m; k++) b[row * m + k] -= factor * b[column * m + k];
    }
  }
  substituteBack(a, b, n, m);
  return true;
}

/** Replaces `b` with the solution, once `a` is upper triangular. */
function substituteBack(a: Float64Array, b: Float64Array, n: number, m: number): void {
  for (let row = n - 1; row >= 0; row--)
    for (let k = 0; k < m; k++) {
      let sum = b[row * m + k];
      for (let other = row + 1; other < n; other++) sum -= a[row * n + other] * b[other * m + k];
      b[row * m + k] = sum / a[row * n + row];
    }
}

function swapRows(matrix: Float64Array, rowA: number, rowB: number, width: number): void {
  for (let k = 0; k < width; k++) {
    const saved = matrix[rowA * width + k];
    matrix[rowA * width + k] = matrix[rowB * width + k];
    matrix[rowB * width + k] = saved;
  }
}

/**
 * Accumulates the normal equations of weighted ridge regression, (XᵀSX + l2 D) W = XᵀST, one sample at a
 * time. S holds the sample weights, T the targets, and D is the identity without the bias entry.
 */
export class NormalEquations {
  /** The features, plus a last input of 1 for the bias. */
  private readonly width: number;
  private readonly outputs: number;
  /** XᵀSX and XᵀST, row-major. */
  private readonly a: Float64Array;
  private readonly b: Float64Array;

  constructor(features: number, outputs: number) {
    this.width = features + 1;
    this.outputs = outputs;
    this.a = new Float64Array(this.width * this.width);
    this.b = new Float64Array(this.width * outputs);
  }

  /** Adds a sample with its weight in the loss. `targets` has one value per output. */
  add(x: Float64Array, targets: Float64Array, weight: number): void {
    const { width, outputs, a, b } = this;
    for (let i = 0; i < width; i++) {
      const xi = i < width - 1 ? x[i] : 1;
      if (xi === 0) continue;
      for (let j = 0; j < width; j++) a[i * width + j] += weight * xi * (j < width - 1 ? x[j] : 1);
      for (let output = 0; output < outputs; output++)
        b[i * outputs + output] += weight * xi * targets[output];
    }
  }

  /** Writes the weights in the layout of `linearPredictor`. Returns false if the solution is not unique. */
  solve(l2: number, into: Float64Array): boolean {
    const { width, outputs } = this;
    const a = this.a.slice();
    const b = this.b.slice();
    for (let i = 0; i < width - 1; i++) a[i * width + i] += l2;
    if (!solveLinearSystem(a, b, width, outputs)) return false;
    for (let output = 0; output < outputs; output++)
      for (let i = 0; i < width; i++) into[output * width + i] = b[i * outputs + output];
    return true;
  }
}
