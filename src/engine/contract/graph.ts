/**
 * The communication topology: an undirected simple graph in compressed sparse row form. A complete graph
 * stores no edges, so use `degree` and `neighbour`. Runs may share a graph: never modify it.
 */
export interface Graph {
  /** Number of agents. */
  n: number;
  /** Length n + 1. The neighbours of i are targets[offsets[i] .. offsets[i + 1]). Empty if `complete`. */
  offsets: Int32Array;
  /** Neighbours, ascending within a row. Each edge appears twice. */
  targets: Int32Array;
  complete: boolean;
  /** x and y of each agent in the unit square, if the topology has a natural layout. */
  positions?: Float32Array;
  /** Group of each agent, where the topology has groups (clusters, levels). */
  groups?: Int32Array;
  /** Names of the agents, where the graph was given with names. */
  names?: readonly string[];
  /** Warnings for the user, for example that the graph is disconnected. */
  warnings?: string[];
}

export function degree(graph: Graph, agent: number): number {
  return graph.complete ? graph.n - 1 : graph.offsets[agent + 1] - graph.offsets[agent];
}

/** The k-th neighbour of an agent, 0 <= k < degree. */
export function neighbour(graph: Graph, agent: number, k: number): number {
  if (graph.complete) return k < agent ? k : k + 1;
  return graph.targets[graph.offsets[agent] + k];
}

export function listNeighbours(graph: Graph, agent: number): number[] {
  return Array.from({ length: degree(graph, agent) }, (_, k) => neighbour(graph, agent, k));
}

/** Whether a and b are joined, by binary search of the row of a. */
export function adjacent(graph: Graph, a: number, b: number): boolean {
  if (graph.complete) return a !== b;
  let low = graph.offsets[a];
  let high = graph.offsets[a + 1] - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const target = graph.targets[middle];
    if (target === b) return true;
    if (target < b) low = middle + 1;
    else high = middle - 1;
  }
  return false;
}

const HUB_RATIO = 3;

/** A hub has at least three times the mean number of links. */
export function minHubDegree(graph: Graph): number {
  return Math.max(HUB_RATIO, Math.ceil((HUB_RATIO * 2 * edgeCount(graph)) / graph.n));
}

/** Number of undirected edges. */
export function edgeCount(graph: Graph): number {
  return graph.complete ? (graph.n * (graph.n - 1)) / 2 : graph.targets.length / 2;
}

/** The warnings about what an imported graph has and runs ignore. */
export const IGNORED_IN_GRAPH = {
  directions: 'The graph is directed; its edges are treated as undirected.',
  weights: 'Edge weights are ignored.',
};
