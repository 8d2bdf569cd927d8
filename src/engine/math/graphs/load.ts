import type { Graph } from '../../contract/graph.ts';
import type { Resumable } from '../../contract/resumable.ts';

/** The budget for all searches together, in sources × (agents + links). */
const BUDGET = 5e6;

/**
 * Each agent's load if every running agent sends one unit to every other along shortest paths, split evenly
 * among them. This is betweenness centrality including the endpoints (Brandes, A faster algorithm for
 * betweenness centrality, 2001).
 *
 * In large graphs only every k-th agent is a source. The graph must have adjacency lists, which the implicit
 * complete graph does not.
 */
export function* shortestPathLoads(graph: Graph, alive: Uint8Array): Resumable<Float64Array> {
  const { n, targets } = graph;
  const load = new Float64Array(n);
  const search: Search = {
    order: new Int32Array(n),
    distance: new Int32Array(n),
    pathCounts: new Float64Array(n),
    carried: new Float64Array(n),
  };
  const stride = Math.max(1, Math.ceil((n * (n + targets.length)) / BUDGET));
  for (let source = 0; source < n; source += stride) {
    if (!alive[source]) continue;
    const reached = countShortestPaths(graph, alive, source, search);
    addTraffic(graph, search, reached, load);
    load[source] += reached - 1;
    yield;
  }
  return load;
}

/** The arrays for one source, which are reused for the next. */
interface Search {
  /** The agents reached, nearest first. */
  order: Int32Array;
  /** By agent: hops from the source (-1: not reached), the number of shortest paths, and the units that it handles. */
  distance: Int32Array;
  pathCounts: Float64Array;
  carried: Float64Array;
}

/** A breadth-first search over the running agents. Returns how many it reached, including the source. */
function countShortestPaths(
  { offsets, targets }: Graph,
  alive: Uint8Array,
  source: number,
  { order, distance, pathCounts }: Search,
): number {
  distance.fill(-1);
  pathCounts.fill(0);
  distance[source] = 0;
  pathCounts[source] = 1;
  order[0] = source;
  let reached = 1;
  for (let head = 0; head < reached; head++) {
    const agent = order[head];
    for (let k = offsets[agent]; k < offsets[agent + 1]; k++) {
      const next = targets[k];
      if (!alive[next]) continue;
      if (distance[next] < 0) {
        distance[next] = distance[agent] + 1;
        order[reached++] = next;
      }
      if (distance[next] === distance[agent] + 1) pathCounts[next] += pathCounts[agent];
    }
  }
  return reached;
}

/** From the farthest agent back, adds to `load` each receiver's own unit and the traffic that it forwards. */
function addTraffic(
  { offsets, targets }: Graph,
  { order, distance, pathCounts, carried }: Search,
  reached: number,
  load: Float64Array,
): void {
  for (let i = 0; i < reached; i++) carried[order[i]] = 1;
  for (let i = reached - 1; i > 0; i--) {
    const agent = order[i];
    load[agent] += carried[agent];
    for (let k = offsets[agent]; k < offsets[agent + 1]; k++) {
      const predecessor = targets[k];
      if (distance[predecessor] === distance[agent] - 1)
        carried[predecessor] += (carried[agent] * pathCounts[predecessor]) / pathCounts[agent];
    }
  }
}
