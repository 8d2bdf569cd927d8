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
 * The simplex tableau of a game with `rows` × `columns` payoffs. Its variables are y, one unnormalized probability
 * for each action of the column player, and then one slack variable for each action of the row player.
 */
interface Tableau {
  rows: number;
  columns: number;
  /**
   * Row-major: one row per constraint, then the objective row. A row holds the coefficients of y, those of the
   * slack variables, and the right-hand side.
   */
  cells: Float64Array;
  /** The length of a row. */
  width: number;
  /** The basic variable of each constraint, at first its slack variable. */
  basis: Int32Array;
  /** A payoff x is stored as 1 + (x − min) / range. */
  min: number;
  range: number;
}

/**
 * Solves a zero-sum game exactly by the simplex method (von Neumann 1928; Dantzig 1951). `payoffs` is the row
 * player's matrix, rows × columns. With positive payoffs A, the column player's strategy maximizes Σy subject
 * to Ay ≤ 1, and the row player's solves the dual. Bland's rule prevents cycling. Throws if a payoff is not
 * finite.
 */
export function solveZeroSum(payoffs: Float64Array, rows: number, columns: number): ZeroSumSolution {
  const tableau = createTableau(payoffs, rows, columns);
  for (;;) {
    const entering = findEnteringVariable(tableau);
    if (entering < 0) return readSolution(tableau);
    pivot(tableau, findLeavingRow(tableau, entering), entering);
  }
}

function createTableau(payoffs: Float64Array, rows: number, columns: number): Tableau {
  let min = Infinity;
  let max = -Infinity;
  for (let index = 0; index < rows * columns; index++) {
    if (!Number.isFinite(payoffs[index]))
      throw new RangeError(`payoff ${index}: ${payoffs[index]}; expected a number`);
    min = Math.min(min, payoffs[index]);
    max = Math.max(max, payoffs[index]);
  }
  const range = max - min > 0 ? max - min : 1;

  const width = columns + rows + 1;
  const cells = new Float64Array((rows + 1) * width);
  const basis = new Int32Array(rows);
  for (let i = 0; i < rows; i++) {
    for (let j = 0; j < columns; j++) cells[i * width + j] = 1 + (payoffs[i * columns + j] - min) / range;
    const slackVariable = columns + i;
    cells[i * width + slackVariable] = 1;
    cells[rightSideIndex(width, i)] = 1;
    basis[i] = slackVariable;
  }
  // The objective row is Σy.
  for (let j = 0; j < columns; j++) cells[rows * width + j] = 1;
  return { rows, columns, cells, width, basis, min, range };
}

const rightSideIndex = (width: number, row: number): number => (row + 1) * width - 1;

/** The first variable that can raise the objective, or -1 if the solution is optimal. */
function findEnteringVariable({ cells, rows, columns, width }: Tableau): number {
  for (let variable = 0; variable < columns + rows; variable++)
    if (!(cells[rows * width + variable] <= TOLERANCE)) return variable;
  return -1;
}

/** The minimum ratio test. Ties go to the lowest-numbered variable (Bland's rule). */
function findLeavingRow({ cells, basis, rows, width }: Tableau, entering: number): number {
  let best = -1;
  let minRatio = Infinity;
  for (let i = 0; i < rows; i++) {
    const coefficient = cells[i * width + entering];
    if (coefficient <= TOLERANCE) continue;
    const ratio = cells[rightSideIndex(width, i)] / coefficient;
    if (ratio < minRatio || (ratio === minRatio && basis[i] < basis[best])) {
      minRatio = ratio;
      best = i;
    }
  }
  // All payoffs are positive, so the problem is bounded and a row always exists.
  return best;
}

/** Makes `entering` the basic variable of `row`, and eliminates it from all other rows. */
function pivot({ cells, basis, rows, width }: Tableau, row: number, entering: number): void {
  const pivotValue = cells[row * width + entering];
  for (let j = 0; j < width; j++) cells[row * width + j] /= pivotValue;
  for (let i = 0; i <= rows; i++) {
    const factor = cells[i * width + entering];
    if (i === row || factor === 0) continue;
    for (let j = 0; j < width; j++) cells[i * width + j] -= factor * cells[row * width + j];
  }
  basis[row] = entering;
}

/**
 * The column strategy is y, normalized. The row strategy is the dual solution, which is the negated objective
 * row under the slack variables. The value of the rescaled game is 1 / Σy, and `min` and `range` undo the
 * rescaling.
 */
function readSolution({ cells, basis, rows, columns, width, min, range }: Tableau): ZeroSumSolution {
  const rowStrategy = new Float64Array(rows);
  const columnStrategy = new Float64Array(columns);
  const objectiveStart = rows * width;
  // The primal and the dual have the same optimum, so this sum of the dual solution is also Σy.
  let rowSum = 0;
  for (let i = 0; i < rows; i++) {
    // A basic variable equals the right-hand side of its constraint, and all others are 0.
    const isSlackBasic = basis[i] >= columns;
    if (!isSlackBasic) columnStrategy[basis[i]] = cells[rightSideIndex(width, i)];
    const slackVariable = columns + i;
    rowStrategy[i] = Math.max(0, -cells[objectiveStart + slackVariable]);
    rowSum += rowStrategy[i];
  }
  let columnSum = 0;
  for (const weight of columnStrategy) columnSum += weight;
  for (let i = 0; i < rows; i++) rowStrategy[i] /= rowSum;
  for (let j = 0; j < columns; j++) columnStrategy[j] /= columnSum;
  return { value: min + range * (1 / rowSum - 1), row: rowStrategy, column: columnStrategy };
}
