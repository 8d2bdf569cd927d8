import type { Chance } from '../../../../engine/contract/chance.ts';
import { degree, type Graph } from '../../../../engine/contract/graph.ts';

/** Random failure, or an attack on the highest initial degrees first, with ties in random order. */
export type RemovalOrder = 'random' | 'degree';

/** The agents in the order in which they are removed. */
export function removalOrder(graph: Graph, order: RemovalOrder, chance: Chance): Int32Array {
  const agents = chance.shuffle(Int32Array.from({ length: graph.n }, (_, i) => i));
  if (order === 'random' || graph.complete) return agents;
  // The sort is stable, so ties keep their shuffled order.
  return agents.toSorted((a, b) => degree(graph, b) - degree(graph, a));
}

/** Site percolation curves. Index k holds the value after k removals, relative to the initial n. */
export interface Percolation {
  /** The size of the largest component. */
  giant: Float64Array;
  /** Σ size² / n over all components but the largest. It peaks at the percolation threshold. */
  others: Float64Array;
}

/**
 * Computes the component sizes after every removal in O(n + edges), by adding the nodes to a union-find
 * structure in reverse order (Newman & Ziff, Physical Review E 64 (2001) 016706).
 */
export function percolation(graph: Graph, order: Int32Array): Percolation {
  const { n, offsets, targets } = graph;
  const giant = new Float64Array(n + 1);
  const others = new Float64Array(n + 1);
  if (graph.complete) {
    for (let removed = 0; removed <= n; removed++) giant[removed] = (n - removed) / n;
    return { giant, others };
  }
  // A root stores the negated size of its component. Entries of absent nodes are unused.
  const parent = new Int32Array(n);
  const present = new Uint8Array(n);
  const findRoot = (agent: number): number => {
    let node = agent;
    while (parent[node] >= 0) {
      // Path halving: each visited node skips to its grandparent.
      if (parent[parent[node]] >= 0) parent[node] = parent[parent[node]];
      node = parent[node];
    }
    return node;
  };
  let largest = 0;
  // The sum of the squared sizes of all components. Merging sizes a and b adds 2ab to it.
  let squares = 0;
  for (let removed = n - 1; removed >= 0; removed--) {
    const agent = order[removed];
    present[agent] = 1;
    parent[agent] = -1;
    squares += 1;
    let root = agent;
    for (let k = offsets[agent]; k < offsets[agent + 1]; k++) {
      if (present[targets[k]] === 0) continue;
      const other = findRoot(targets[k]);
      if (other === root) continue;
      squares += 2 * parent[root] * parent[other];
      const [large, small] = parent[root] <= parent[other] ? [root, other] : [other, root];
      parent[large] += parent[small];
      parent[small] = large;
      root = large;
    }
    largest = Math.max(largest, -parent[root]);
    giant[removed] = largest / n;
    others[removed] = (squares - largest * largest) / n;
  }
  return { giant, others };
}

/**
 * Removes a fraction of the nodes, rounded to the nearest count, and returns the size of the largest
 * remaining component relative to the initial n (Albert, Jeong & Barabási, Nature 406 (2000) 378).
 */
export function removeAgents(graph: Graph, fraction: number, order: RemovalOrder, chance: Chance): number {
  if (!(fraction >= 0 && fraction <= 1))
    throw new RangeError(`removeAgents: share is ${fraction}, expected 0 to 1`);
  return percolation(graph, removalOrder(graph, order, chance)).giant[Math.round(fraction * graph.n)];
}

/** The measured percolation threshold: the removed fraction at which `Percolation.others` peaks. */
export function criticalShare(graph: Graph, order: RemovalOrder, chance: Chance): number {
  const { others } = percolation(graph, removalOrder(graph, order, chance));
  let best = 0;
  for (let removed = 1; removed <= graph.n; removed++) if (others[removed] > others[best]) best = removed;
  return best / graph.n;
}
