import type { SymmetricOperator } from './operator.ts';
import { extremeRitzValue, type RitzValue, ritzVector } from './ritz.ts';
import type { Resumable } from '../../contract/resumable.ts';

export interface LanczosOptions {
  /** Restricts the search to vectors that sum to 0, which deflates a constant eigenvector. */
  withoutConstant: boolean;
  end: 'smallest' | 'largest';
  /** The maximum number of matrix-vector products. */
  steps?: number;
  /** Whether to compute the eigenvector, which needs a second pass. */
  vector?: boolean;
}

export interface LanczosResult extends RitzValue {
  converged: boolean;
  vector: Float64Array | null;
}

/**
 * Finds the smallest or largest eigenvalue of a symmetric matrix by the Lanczos method. Without
 * reorthogonalization it stores only three vectors. Spurious copies of eigenvalues can appear, but the
 * extreme ones remain accurate (Paige 1972; Cullum & Willoughby, Lanczos Algorithms, 1985, chapter 4). The
 * start vector is fixed, so the result is deterministic.
 */
export function* lanczos(operator: SymmetricOperator, options: LanczosOptions): Resumable<LanczosResult> {
  const search = new EigenvalueSearch(operator.n, options);
  yield* iterate(operator, options.withoutConstant, (alpha, beta) => search.addRow(alpha, beta));
  const { diagonal, offDiagonal, estimate, converged } = search;
  const vector = options.vector
    ? yield* computeEigenvector(operator, options, diagonal, offDiagonal, estimate.value)
    : null;
  return { ...estimate, converged, vector };
}

/**
 * The tridiagonal matrix that the recurrence builds. Its eigenvalues, the Ritz values, approach those of the
 * large matrix as rows are added.
 */
class EigenvalueSearch {
  readonly diagonal: number[] = [];
  readonly offDiagonal: number[] = [];
  estimate: RitzValue = { value: 0, residual: 0 };
  converged = false;
  /** An estimate of the matrix norm, which sets the scale of rounding errors. */
  private norm = 0;
  private readonly options: LanczosOptions;
  private readonly maxSteps: number;
  private nextCheck = 2;

  constructor(size: number, options: LanczosOptions) {
    this.options = options;
    this.maxSteps = options.steps ?? Math.max(200, 20 * size);
  }

  /** Adds a row with `alpha` on the diagonal and `beta` beside it, and returns whether to go on. */
  addRow(alpha: number, beta: number): boolean {
    const { diagonal, offDiagonal, maxSteps } = this;
    diagonal.push(alpha);
    offDiagonal.push(beta);
    this.norm = Math.max(this.norm, Math.abs(alpha) + beta);
    const steps = diagonal.length;
    // A β of about 0 means that the Krylov subspace is invariant, so its Ritz values are exact.
    const isExhausted = beta <= 1e-14 * this.norm;
    // A convergence test costs more than a step, so it is made only after about 10% more steps.
    const isCheckDue = isExhausted || steps >= this.nextCheck || steps >= maxSteps;
    if (!isCheckDue) return true;
    this.nextCheck = Math.ceil(steps * 1.1) + 2;
    this.estimate = extremeRitzValue(diagonal, offDiagonal, this.options.end);
    const tolerance = Math.max(1e-9 * Math.abs(this.estimate.value), 1e-13 * this.norm);
    this.converged = isExhausted || this.estimate.residual <= tolerance;
    return !this.converged && steps < maxSteps;
  }
}

/**
 * Runs the three-term recurrence. `visit` receives each new row of the tridiagonal matrix, and returns false
 * to stop.
 */
function* iterate(
  operator: SymmetricOperator,
  withoutConstant: boolean,
  visit: (alpha: number, beta: number, vector: Float64Array) => boolean,
): Resumable {
  const { n } = operator;
  let previous: Float64Array = new Float64Array(n);
  let current: Float64Array = createStartVector(n);
  let next: Float64Array = new Float64Array(n);
  if (withoutConstant) subtractMean(current);
  scaleBy(current, 1 / euclideanNorm(current));
  let beta = 0;
  for (;;) {
    // With A the matrix: next = A·current − β·previous − α·current, which is orthogonal to both.
    operator.multiply(current, next);
    for (let i = 0; i < n; i++) next[i] -= beta * previous[i];
    let alpha = 0;
    for (let i = 0; i < n; i++) alpha += next[i] * current[i];
    for (let i = 0; i < n; i++) next[i] -= alpha * current[i];
    // Rounding reintroduces the constant vector, and the iteration would converge to its eigenvalue.
    if (withoutConstant) subtractMean(next);
    beta = euclideanNorm(next);
    if (!visit(alpha, beta, current)) return;
    scaleBy(next, 1 / beta);
    const spare = previous;
    previous = current;
    current = next;
    next = spare;
    yield;
  }
}

/** Reruns the recurrence, and sums the Lanczos vectors weighted by the tridiagonal matrix's eigenvector. */
function* computeEigenvector(
  operator: SymmetricOperator,
  options: LanczosOptions,
  diagonal: readonly number[],
  offDiagonal: readonly number[],
  value: number,
): Resumable<Float64Array> {
  const weights = ritzVector(diagonal, offDiagonal, value, options.end);
  const sum = new Float64Array(operator.n);
  let step = 0;
  yield* iterate(operator, options.withoutConstant, (_alpha, _beta, vector) => {
    const weight = weights[step++];
    for (let i = 0; i < sum.length; i++) sum[i] += weight * vector[i];
    return step < weights.length;
  });
  scaleBy(sum, 1 / euclideanNorm(sum));
  return sum;
}

/**
 * Pseudorandom entries in [-1, 1) from the MurmurHash3 finalizer, so that the start vector is not orthogonal
 * to an eigenvector of a structured matrix.
 */
function createStartVector(n: number): Float64Array {
  return Float64Array.from({ length: n }, (_, i) => {
    let mixed = Math.imul(i + 1, 0x9e3779b1);
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return (mixed ^ (mixed >>> 16)) / 2147483648;
  });
}

function subtractMean(x: Float64Array): void {
  let sum = 0;
  for (let i = 0; i < x.length; i++) sum += x[i];
  const mean = sum / x.length;
  for (let i = 0; i < x.length; i++) x[i] -= mean;
}

function euclideanNorm(x: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < x.length; i++) sum += x[i] * x[i];
  return Math.sqrt(sum);
}

function scaleBy(x: Float64Array, factor: number): void {
  for (let i = 0; i < x.length; i++) x[i] *= factor;
}
