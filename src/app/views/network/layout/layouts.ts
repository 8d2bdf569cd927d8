/**
 * Chooses a layout for the network view, and computes those that need no worker. A layout is a flat array of x, y
 * pairs, one for each agent, in any unit; `normalizePlacement` scales it.
 */
import type { Graph } from '../../../../engine/contract/graph.ts';

export const layoutLabels = {
  force: 'Force',
  ring: 'Ring',
  line: 'Line',
  grid: 'Grid',
  layered: 'Layered',
  distance: 'Distance',
  topology: 'Topology',
};
export type LayoutId = keyof typeof layoutLabels;

const MAX_RING_AGENTS = 64;
const MAX_LINE_AGENTS = 24;
const MAX_SAMPLED_NODES = 40;
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

/** A lattice places its agents, whichever of them are linked. */
export const isLattice = (topology?: string): boolean => topology === 'grid' || topology === 'torus';

/** 'topology' uses the coordinates that came with the graph. */
export function availableLayouts(graph: Graph): LayoutId[] {
  const general: LayoutId[] = ['force', 'ring', 'line', 'grid', 'layered'];
  if (graph.complete) return general;
  return graph.positions ? [...general, 'distance', 'topology'] : [...general, 'distance'];
}

/**
 * The requested layout if it is available, otherwise one that suits the topology. A complete graph has no shape of its
 * own, so there the architecture decides.
 */
export function chooseLayout(
  graph: Graph,
  topology: string | undefined,
  requested?: string,
  architecture?: string,
): LayoutId {
  const chosen = availableLayouts(graph).find((id) => id === requested);
  if (chosen) return chosen;
  if (graph.complete && isLattice(topology)) return 'grid';
  if (graph.complete && architecture === 'chain') return graph.n <= MAX_LINE_AGENTS ? 'line' : 'grid';
  if (graph.complete && architecture === 'hierarchy') return 'layered';
  if (graph.complete) return graph.n <= MAX_RING_AGENTS ? 'ring' : 'force';
  if (topology === 'ring') return 'ring';
  if (topology === 'path' && graph.n > MAX_LINE_AGENTS) return 'grid';
  if (topology === 'watts-strogatz') return 'force';
  if ((topology === 'tree' || topology === 'star') && graph.n > MAX_RING_AGENTS) return 'force';
  if (topology === 'tree') return 'layered';
  return graph.positions ? 'topology' : 'force';
}

function positionsFrom(n: number, place: (node: number) => [number, number]): Float32Array {
  const positions = new Float32Array(2 * n);
  for (let node = 0; node < n; node++) [positions[2 * node], positions[2 * node + 1]] = place(node);
  return positions;
}

/** Clockwise from the top, with the hub (-1 for none) in the centre. */
export function ringLayout(n: number, hub = -1): Float32Array {
  const hasHub = hub >= 0;
  const placesOnRing = hasHub ? n - 1 : n;
  return positionsFrom(n, (node) => {
    if (node === hub) return [0, 0];
    if (n === 2) return [node, 0];
    const place = hasHub && node > hub ? node - 1 : node;
    const turn = place / placesOnRing;
    return [Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn)];
  });
}

/** Left to right in agent order. */
export const lineLayout = (n: number): Float32Array => positionsFrom(n, (node) => [node, 0]);

/** Rows alternate in direction, so that consecutive agents stay adjacent. A hub swaps places with the middle. */
export function gridLayout(n: number, hub = -1): Float32Array {
  const columns = Math.ceil(Math.sqrt(n));
  const middle = Math.floor((Math.ceil(n / columns) - 1) / 2) * columns + Math.floor(columns / 2);
  return positionsFrom(n, (agent) => {
    const isSwapped = hub >= 0 && (agent === hub || agent === middle);
    const node = isSwapped ? hub + middle - agent : agent;
    const row = Math.floor(node / columns);
    return [row % 2 === 0 ? node % columns : columns - 1 - (node % columns), row];
  });
}

/** Agent 0 on top, and each agent centred over its subtree. `pairs` lists parent, child, parent, child, … */
export function treeLayout(n: number, pairs: ArrayLike<number>): Float32Array {
  const children = Array.from({ length: n }, (): number[] => []);
  for (let i = 0; i < pairs.length; i += 2) children[pairs[i]].push(pairs[i + 1]);
  const positions = new Float32Array(2 * n);
  let leaves = 0;
  const place = (agent: number, depth: number): number => {
    const below = children[agent].map((child) => place(child, depth + 1));
    const x = below.length > 0 ? (below[0] + below[below.length - 1]) / 2 : leaves++;
    positions.set([x, depth], 2 * agent);
    return x;
  };
  place(0, 0);
  return positions;
}

/** An evenly filled disc, for large complete graphs and while a layout is being computed. */
export function discLayout(n: number): Float32Array {
  return positionsFrom(n, (node) => {
    const radius = Math.sqrt(node + 0.5);
    return [radius * Math.cos(node * GOLDEN_ANGLE), radius * Math.sin(node * GOLDEN_ANGLE)];
  });
}

/**
 * A disc on which agents lie further out the more hops they are from `source`, so that whatever spreads from
 * it forms a front. Each agent is near the one through which it is reached. Unreachable agents are outermost.
 */
export function distanceLayout({ n, offsets, targets }: Graph, source: number): Float32Array {
  const positions = new Float32Array(2 * n);
  const isReached = new Uint8Array(n);
  isReached[source] = 1;
  let placed = 1;
  // Breadth-first search: each ring holds the agents that are one hop further than the previous ring.
  let ring = [source];
  while (placed < n) {
    const next: number[] = [];
    // `offsets` delimits each agent's neighbours in `targets`.
    for (const agent of ring)
      for (const other of targets.subarray(offsets[agent], offsets[agent + 1])) {
        if (!isReached[other]) next.push(other);
        isReached[other] = 1;
      }
    // Once the search is exhausted, the unreachable agents form the last ring.
    ring = next.length > 0 ? next : [...isReached.keys()].filter((agent) => !isReached[agent]);
    for (const [index, agent] of ring.entries()) {
      // A ring's area grows with its number of agents, and the golden ratio spreads them across its width.
      const radius = Math.sqrt(placed + ring.length * ((0.5 + index * GOLDEN_RATIO) % 1));
      const angle = (2 * Math.PI * (index + 0.5)) / ring.length;
      positions[2 * agent] = radius * Math.sin(angle);
      positions[2 * agent + 1] = -radius * Math.cos(angle);
    }
    placed += ring.length;
  }
  return positions;
}

export interface Placement {
  /** x, y pairs. Each axis spans -0.5 to 0.5. */
  positions: Float32Array;
  /** Width divided by height before normalization. */
  aspect: number;
  /** The factor by which the aspect ratio may change to fill the view: 1 keeps it, and Infinity sets no limit. */
  stretch: number;
  /** Median distance to the nearest node, as a share of the longer side. */
  spacing: number;
}

/** The median distance from a node to its nearest neighbour, estimated from a sample of the nodes. */
function medianSpacing(positions: Float32Array): number {
  const distances: number[] = [];
  const nodeStride = Math.ceil(positions.length / (2 * MAX_SAMPLED_NODES));
  for (let i = 0; i < positions.length; i += 2 * nodeStride) {
    let nearest = Infinity;
    for (let j = 0; j < positions.length; j += 2) {
      const squared = (positions[i] - positions[j]) ** 2 + (positions[i + 1] - positions[j + 1]) ** 2;
      if (j !== i && squared < nearest) nearest = squared;
    }
    distances.push(Math.sqrt(nearest));
  }
  return distances.sort((a, b) => a - b)[Math.floor(distances.length / 2)] ?? 1;
}

/** Scales x, y pairs to a unit square around the origin. In the flat arrays, `i % 2` is the axis. */
export function normalizePlacement(raw: Float32Array, stretch = 1): Placement {
  const min = [Infinity, Infinity];
  const max = [-Infinity, -Infinity];
  for (let i = 0; i < raw.length; i++) {
    min[i % 2] = Math.min(min[i % 2], raw[i]);
    max[i % 2] = Math.max(max[i % 2], raw[i]);
  }
  const longer = Math.max(max[0] - min[0], max[1] - min[1]) || 1;
  // A straight line of nodes is given a little thickness, to avoid dividing by zero.
  const span = [0, 1].map((axis) => Math.max(max[axis] - min[axis], longer / 1e4));
  const positions = raw.map((value, i) => (value - (min[i % 2] + max[i % 2]) / 2) / span[i % 2]);
  // A layout that may stretch without limit fills the view, so it is measured after scaling.
  const spacing = stretch === Infinity ? medianSpacing(positions) : medianSpacing(raw) / longer;
  return { positions, aspect: span[0] / span[1], stretch, spacing: Math.min(1, spacing) };
}
