/**
 * Nash equilibria of a two-player game, for Nash-Q. Both players' payoff matrices are indexed by the row player's
 * action i × columns + the column player's action j.
 */
import { solveZeroSum } from './zeroSum.ts';

/** A Nash equilibrium of a two-player game: each player's action probabilities, and their expected payoffs. */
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
function canRowImprove(
  rowPayoffs: Float64Array,
  rows: number,
  columns: number,
  i: number,
  j: number,
): boolean {
  for (let other = 0; other < rows; other++)
    if (rowPayoffs[other * columns + j] > rowPayoffs[i * columns + j] + TOLERANCE) return true;
  return false;
}

function canColumnImprove(columnPayoffs: Float64Array, columns: number, i: number, j: number): boolean {
  for (let other = 0; other < columns; other++)
    if (columnPayoffs[i * columns + other] > columnPayoffs[i * columns + j] + TOLERANCE) return true;
  return false;
}

/** The pure equilibria in row-major order, followed by the mixed one of a 2 × 2 game. */
export function equilibria(
  rowPayoffs: Float64Array,
  columnPayoffs: Float64Array,
  rows: number,
  columns: number,
): Equilibrium[] {
  const found: Equilibrium[] = [];
  for (let i = 0; i < rows; i++)
    for (let j = 0; j < columns; j++) {
      if (canRowImprove(rowPayoffs, rows, columns, i, j) || canColumnImprove(columnPayoffs, columns, i, j))
        continue;
      const index = i * columns + j;
      found.push({
        row: pureStrategy(rows, i),
        column: pureStrategy(columns, j),
        rowPayoff: rowPayoffs[index],
        columnPayoff: columnPayoffs[index],
      });
    }
  if (rows === 2 && columns === 2) {
    const mixed = mixedEquilibrium(rowPayoffs, columnPayoffs);
    if (mixed !== null) found.push(mixed);
  }
  return found;
}

/**
 * The fully mixed equilibrium of a 2 × 2 game, if it has one. The row player takes its first action with the
 * probability p that makes the column player indifferent, and likewise the column player with q. With the column
 * player's payoffs c, that is p c₀ + (1 − p) c₂ = p c₁ + (1 − p) c₃, so p = (c₃ − c₂) / (c₀ − c₁ − c₂ + c₃).
 */
function mixedEquilibrium(rowPayoffs: Float64Array, columnPayoffs: Float64Array): Equilibrium | null {
  const columnDenominator = columnPayoffs[0] - columnPayoffs[1] - columnPayoffs[2] + columnPayoffs[3];
  const rowDenominator = rowPayoffs[0] - rowPayoffs[1] - rowPayoffs[2] + rowPayoffs[3];
  const p = (columnPayoffs[3] - columnPayoffs[2]) / columnDenominator;
  const q = (rowPayoffs[3] - rowPayoffs[1]) / rowDenominator;
  if (!(p > 0 && p < 1 && q > 0 && q < 1)) return null;
  return {
    row: Float64Array.of(p, 1 - p),
    column: Float64Array.of(q, 1 - q),
    rowPayoff: q * rowPayoffs[0] + (1 - q) * rowPayoffs[1],
    columnPayoff: p * columnPayoffs[0] + (1 - p) * columnPayoffs[2],
  };
}

/** Selects an equilibrium. If none is found, returns maximin strategies, which need not be one. */
export function chooseEquilibrium(
  rowPayoffs: Float64Array,
  columnPayoffs: Float64Array,
  rows: number,
  columns: number,
  rule: Selection,
): Equilibrium {
  const found = equilibria(rowPayoffs, columnPayoffs, rows, columns);
  if (found.length === 0) return maximinStrategies(rowPayoffs, columnPayoffs, rows, columns);
  if (rule === 'first') return found[0];
  if (rule === 'second') return found[Math.min(1, found.length - 1)];
  let best = found[0];
  for (const candidate of found)
    if (candidate.rowPayoff + candidate.columnPayoff > best.rowPayoff + best.columnPayoff + TOLERANCE)
      best = candidate;
  return best;
}

function maximinStrategies(
  rowPayoffs: Float64Array,
  columnPayoffs: Float64Array,
  rows: number,
  columns: number,
): Equilibrium {
  const transposed = new Float64Array(rows * columns);
  for (let i = 0; i < rows; i++)
    for (let j = 0; j < columns; j++) transposed[j * rows + i] = columnPayoffs[i * columns + j];
  // Each player solves its own payoffs as a zero-sum game, in which it chooses the row.
  const first = solveZeroSum(rowPayoffs, rows, columns);
  const second = solveZeroSum(transposed, columns, rows);
  return { row: first.row, column: second.row, rowPayoff: first.value, columnPayoff: second.value };
}
