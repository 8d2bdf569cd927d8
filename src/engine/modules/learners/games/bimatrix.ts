/**
 * Nash equilibria of a two-player game, for Nash-Q. As arguments, `row` and `column` are the two players' payoff
 * matrices, both indexed by the row player's action × columns + the column player's action.
 */
import { solveZeroSum } from './zeroSum.ts';

/** A Nash equilibrium of a two-player game: both strategies and their expected payoffs. */
export interface Equilibrium {
  row: Float64Array;
  column: Float64Array;
  rowPayoff: number;
  columnPayoff: number;
}

/** Equilibrium selection (Hu & Wellman 2003, section 5.2). "best" maximizes the total payoff. */
export type Selection = 'first' | 'second' | 'best';

/** A deviation must gain more than this to break an equilibrium. */
const TOLERANCE = 1e-9;

const pureStrategy = (size: number, action: number): Float64Array => {
  const probabilities = new Float64Array(size);
  probabilities[action] = 1;
  return probabilities;
};

/** Whether the row player gains by switching from action i, while the column player keeps action j. */
function canRowImprove(row: Float64Array, rows: number, columns: number, i: number, j: number): boolean {
  for (let other = 0; other < rows; other++)
    if (row[other * columns + j] > row[i * columns + j] + TOLERANCE) return true;
  return false;
}

function canColumnImprove(column: Float64Array, columns: number, i: number, j: number): boolean {
  for (let other = 0; other < columns; other++)
    if (column[i * columns + other] > column[i * columns + j] + TOLERANCE) return true;
  return false;
}

/** The pure equilibria in row-major order, followed by the mixed one of a 2 × 2 game. */
export function equilibria(
  row: Float64Array,
  column: Float64Array,
  rows: number,
  columns: number,
): Equilibrium[] {
  const found: Equilibrium[] = [];
  for (let i = 0; i < rows; i++)
    for (let j = 0; j < columns; j++) {
      if (canRowImprove(row, rows, columns, i, j) || canColumnImprove(column, columns, i, j)) continue;
      const index = i * columns + j;
      found.push({
        row: pureStrategy(rows, i),
        column: pureStrategy(columns, j),
        rowPayoff: row[index],
        columnPayoff: column[index],
      });
    }
  if (rows === 2 && columns === 2) {
    const mixed = mixedEquilibrium(row, column);
    if (mixed !== null) found.push(mixed);
  }
  return found;
}

/**
 * The fully mixed equilibrium of a 2 × 2 game, if it has one. The row player takes its first action with the
 * probability p that makes the column player indifferent, and likewise the column player with q. With the column
 * player's payoffs c, that is p c₀ + (1 − p) c₂ = p c₁ + (1 − p) c₃, so p = (c₃ − c₂) / (c₀ − c₁ − c₂ + c₃).
 */
function mixedEquilibrium(row: Float64Array, column: Float64Array): Equilibrium | null {
  const columnDenominator = column[0] - column[1] - column[2] + column[3];
  const rowDenominator = row[0] - row[1] - row[2] + row[3];
  const p = (column[3] - column[2]) / columnDenominator;
  const q = (row[3] - row[1]) / rowDenominator;
  if (!(p > 0 && p < 1 && q > 0 && q < 1)) return null;
  return {
    row: Float64Array.of(p, 1 - p),
    column: Float64Array.of(q, 1 - q),
    rowPayoff: q * row[0] + (1 - q) * row[1],
    columnPayoff: p * column[0] + (1 - p) * column[2],
  };
}

/** Selects an equilibrium. If none is found, returns maximin strategies, which need not be one. */
export function chooseEquilibrium(
  row: Float64Array,
  column: Float64Array,
  rows: number,
  columns: number,
  rule: Selection,
): Equilibrium {
  const found = equilibria(row, column, rows, columns);
  if (found.length === 0) return maximinStrategies(row, column, rows, columns);
  if (rule === 'first') return found[0];
  if (rule === 'second') return found[Math.min(1, found.length - 1)];
  let best = found[0];
  for (const candidate of found)
    if (candidate.rowPayoff + candidate.columnPayoff > best.rowPayoff + best.columnPayoff + TOLERANCE)
      best = candidate;
  return best;
}

function maximinStrategies(
  row: Float64Array,
  column: Float64Array,
  rows: number,
  columns: number,
): Equilibrium {
  const transposed = new Float64Array(rows * columns);
  for (let i = 0; i < rows; i++)
    for (let j = 0; j < columns; j++) transposed[j * rows + i] = column[i * columns + j];
  // Each player solves its own payoffs as a zero-sum game, in which it chooses the row.
  const first = solveZeroSum(row, rows, columns);
  const second = solveZeroSum(transposed, columns, rows);
  return { row: first.row, column: second.row, rowPayoff: first.value, columnPayoff: second.value };
}
