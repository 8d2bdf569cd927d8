import { choice, integer } from '../../../contract/params.ts';
import type { Graph } from '../../../contract/graph.ts';
import { EdgeList } from './edges.ts';
import type { Resumable } from '../../../contract/resumable.ts';

/** The parameters that the grid and the torus share. */
export const latticeParams = {
  columns: integer({
    label: 'Columns',
    zeroLabel: 'Automatic',
    help: 'Agents per row. 0 picks the most nearly square grid.',
    default: 0,
    min: 0,
    max: 1_000_000,
    countsAgents: 'all',
  }),
  neighbourhood: choice({
    label: 'Neighbourhood',
    help: 'Whether diagonal neighbours are linked.',
    default: 'von-neumann',
    options: [
      { value: 'von-neumann', label: 'Von Neumann (4)', help: 'Up, down, left and right.' },
      { value: 'moore', label: 'Moore (8)', help: 'Includes the diagonals.' },
    ],
  }),
};

/** The (dx, dy) of half of a cell's neighbours. Edges are undirected, so the other half follows. */
const STRAIGHT_OFFSETS = [
  [1, 0],
  [0, 1],
];
const DIAGONAL_OFFSETS = [
  [1, 1],
  [-1, 1],
];

/** A two-dimensional lattice in row-major order. With `isPeriodic`, both axes wrap around. */
export function* buildLattice(
  n: number,
  columns: number,
  neighbourhood: string,
  { isPeriodic }: { isPeriodic: boolean },
): Resumable<Graph> {
  const offsets =
    neighbourhood === 'von-neumann' ? STRAIGHT_OFFSETS : [...STRAIGHT_OFFSETS, ...DIAGONAL_OFFSETS];
  const rows = Math.ceil(n / columns);
  const edges = new EdgeList(n * offsets.length);
  for (let i = 0; i < n; i++) {
    const x = i % columns;
    const y = (i - x) / columns;
    // Odd rows of a hexagonal lattice are shifted to the right, which puts one diagonal out of reach.
    const farSide = y % 2 === 0 ? 1 : -1;
    for (const [dx, dy] of offsets) {
      if (neighbourhood === 'hexagonal' && dy === 1 && dx === farSide) continue;
      const toX = isPeriodic ? (x + dx + columns) % columns : x + dx;
      const toY = isPeriodic ? (y + dy) % rows : y + dy;
      const target = toY * columns + toX;
      if (toX >= 0 && toX < columns && target < n) edges.push(i, target);
    }
  }
  return yield* edges.graph(n);
}
