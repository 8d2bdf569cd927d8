import { checkAgentCount } from './build/edges.ts';
import { buildLattice, latticeParams } from './build/lattice.ts';
import { gridLayout } from './build/layout.ts';
import type { Topology } from '../../contract/topology.ts';

const params = latticeParams;

/** A two-dimensional lattice, filled row by row. The last row may be shorter. */
export const grid: Topology<typeof params> = {
  id: 'grid',
  label: 'Grid',
  summary: 'A two-dimensional lattice in which agents link to adjacent cells, without wraparound.',
  listing: { topic: 'lattices', tagline: 'A square lattice with borders' },
  words: 'lattice, 2D mesh, city streets',
  source: 'Kleinberg, Nature 406 (2000) 845, the lattice without long-range links.',
  params,
  *build(n, values) {
    checkAgentCount(n);
    const columns = Math.min(n, values.columns || Math.ceil(Math.sqrt(n)));
    const graph = yield* buildLattice(n, columns, values.neighbourhood, { isPeriodic: false });
    graph.positions = gridLayout(n, columns);
    return graph;
  },
};
