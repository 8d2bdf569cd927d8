import type { ValuesOf } from '../../contract/params.ts';
import { checkAgentCount } from './build/edges.ts';
import { buildLattice, latticeParams } from './build/lattice.ts';
import { gridLayout } from './build/layout.ts';
import { formatAgents, withWarnings } from './build/warnings.ts';
import type { Topology } from '../../contract/topology.ts';

const params = latticeParams;

/** A grid with periodic boundaries. The number of agents is rounded to fill a rectangle. */
export const torus: Topology<typeof params> = {
  id: 'torus',
  label: 'Torus',
  summary: 'A grid that wraps around in both directions, so every agent has the same degree.',
  listing: { topic: 'lattices', tagline: 'A grid whose opposite borders are joined', inCompare: 'onRequest' },
  words: 'periodic lattice, toroidal, wraparound',
  source:
    'Xiao & Boyd, Systems & Control Letters 53 (2004) 65; Boyd et al., IEEE Trans. Information Theory 52 (2006).',
  params,
  icon: { agents: 9 },
  size: (n, values) => {
    const { rows, columns } = chooseDimensions(n, values);
    return rows * columns;
  },
  *build(n, values) {
    checkAgentCount(n);
    const { rows, columns } = chooseDimensions(n, values);
    const size = rows * columns;
    const graph = yield* buildLattice(size, columns, values.neighbourhood, { isPeriodic: true });
    graph.positions = gridLayout(size, columns);
    const adjusted =
      size === n ? [] : [`A torus of ${rows} by ${columns} has ${formatAgents(size)}, not ${n}.`];
    return yield* withWarnings(graph, adjusted);
  },
};

/** Factors n exactly if the aspect ratio stays within 1:2, and otherwise rounds to a near-square. */
function chooseDimensions(n: number, values: ValuesOf<typeof params>): { rows: number; columns: number } {
  if (values.columns > 0) {
    const columns = Math.min(n, values.columns);
    return { rows: Math.max(1, Math.round(n / columns)), columns };
  }
  const root = Math.sqrt(n);
  for (let rows = Math.floor(root); rows * 2 >= n / rows; rows--) {
    if (n % rows === 0) return { rows, columns: n / rows };
  }
  const rows = Math.max(1, Math.round(root));
  return { rows, columns: Math.max(1, Math.round(n / rows)) };
}
