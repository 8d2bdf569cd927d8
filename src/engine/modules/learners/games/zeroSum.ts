/** A solution of a zero-sum game in normal form. */
export interface ZeroSumSolution {
  /** The expected payoff that the row player can guarantee. */
  value: number;
  /** The optimal mixed strategies of both players. */
  row: Float64Array;
  column: Float64Array;
}

/** Smaller tableau entries count as 0. Payoffs are rescaled to [1, 2], so this can be absolute. */
const TOLERANCE = 1e-12;

/**
 * Solves a zero-sum game exactly by the simplex method (von Neumann 1928; Dantzig 1951). `payoffs` is the row
 * player's matrix, rows × columns. With positive payoffs A, the column player's strategy maximizes Σy subject
 * to Ay ≤ 1, and the row player's solves the dual. Bland's rule prevents cycling. Throws if a payoff is not
 * finite.
 */
export function solveZeroSum(payoffs: Float64Array, rows: number, columns: number): ZeroSumSolution {
  let min = Infinity;
  let max = -Infinity;
  for (let index = 0; index < rows * columns; index++) {
    if (!Number.isFinite(payoffs[index]))
      throw new RangeError(`payoff ${index}: ${payoffs[index]}; expected a number`);
    min = Math.min(min, payoffs[index]);
    max = Math.max(max, payoffs[index]);
  }
  const range = max - min > 0 ? max - min : 1;
  // The tableau is row-major: one row per constraint, then the objective row. A row holds the coefficients of y,
  // those of the slack variables, and the right-hand side.
  const width = columns + rows + 1;
  const rightSide = width - 1;
  const objectiveRow = rows * width;
  const tableau = new Float64Array((rows + 1) * width);
  // The basic variable of each constraint, at first its slack variable.
  const basis = new Int32Array(rows);
  for (let i = 0; i < rows; i++) {
    for (let j = 0; j < columns; j++) tableau[i * width + j] = 1 + (payoffs[i * columns + j] - min) / range;
    tableau[i * width + columns + i] = 1;
    tableau[i * width + rightSide] = 1;
    basis[i] = columns + i;
  }
  for (let j = 0; j < columns; j++) tableau[objectiveRow + j] = 1;
  for (;;) {
    // The first variable that can raise the objective enters the basis. If none can, the solution is optimal.
    let entering = 0;
    while (entering < rightSide && tableau[objectiveRow + entering] <= TOLERANCE) entering += 1;
    if (entering === rightSide) break;
    const leavingRow = findLeavingRow(tableau, basis, rows, width, entering);
    pivot(tableau, rows, width, leavingRow, entering);
    basis[leavingRow] = entering;
  }
  return readSolution(tableau, basis, rows, columns, min, range);
}

/** The minimum ratio test. Ties go to the lowest-numbered variable (Bland's rule). */
function findLeavingRow(
  tableau: Float64Array,
  basis: Int32Array,
  rows: number,
  width: number,
  entering: number,
): number {
  let best = -1;
  let min = Infinity;
  for (let i = 0; i < rows; i++) {
    const coefficient = tableau[i * width + entering];
    if (coefficient <= TOLERANCE) continue;
    const ratio = tableau[i * width + width - 1] / coefficient;
    if (ratio < min || (ratio === min && basis[i] < basis[best])) {
      min = ratio;
      best = i;
    }
  }
  // All payoffs are positive, so the problem is bounded and a row always exists.
  return best;
}

function pivot(tableau: Float64Array, rows: number, width: number, row: number, column: number): void {
  const pivotValue = tableau[row * width + column];
  for (let j = 0; j < width; j++) tableau[row * width + j] /= pivotValue;
  for (let i = 0; i <= rows; i++) {
    const factor = tableau[i * width + column];
    if (i === row || factor === 0) continue;
    for (let j = 0; j < width; j++) tableau[i * width + j] -= factor * tableau[row * width + j];
  }
}

/**
 * The column strategy is y, normalized. The row strategy is the dual solution, which is the negated objective
 * row under the slack variables. The value of the rescaled game is 1 / Σy, and `min` and `range` undo the
 * rescaling.
 */
function readSolution(
  tableau: Float64Array,
  basis: Int32Array,
  rows: number,
  columns: number,
  min: number,
  range: number,
): ZeroSumSolution {
  const width = columns + rows + 1;
  const row = new Float64Array(rows);
  const column = new Float64Array(columns);
  let sum = 0;
  for (let i = 0; i < rows; i++) {
    if (basis[i] < columns) column[basis[i]] = tableau[i * width + width - 1];
    row[i] = Math.max(0, -tableau[rows * width + columns + i]);
    sum += row[i];
  }
  let columnSum = 0;
  for (const probability of column) columnSum += probability;
  for (let i = 0; i < rows; i++) row[i] /= sum;
  for (let j = 0; j < columns; j++) column[j] /= columnSum;
  return { value: min + range * (1 / sum - 1), row, column };
}
