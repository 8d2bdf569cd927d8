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
export function* shortestPathLoads(
  { n, offsets, targets }: Graph,
  alive: Uint8Array,
): Resumable<Float64Array> {
  const load = new Float64Array(n);
  const distance = new Int32Array(n);
  const pathCounts = new Float64Array(n);
  const carried = new Float64Array(n);
  const order = new Int32Array(n);
  const stride = Math.max(1, Math.ceil((n * (n + targets.length)) / BUDGET));
  for (let source = 0; source < n; source += stride) {
    if (!alive[source]) continue;
    // A breadth-first search lists the agents in `order`, and counts the shortest paths to each.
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
    // Accumulate from the farthest agent back. Each carries its own unit plus the traffic that it forwards.
    for (let i = 0; i < reached; i++) carried[order[i]] = 1;
    for (let i = reached - 1; i > 0; i--) {
      const agent = order[i];
      load[agent] += carried[agent];
      for (let k = offsets[agent]; k < offsets[agent + 1]; k++) {
        const predecessor = targets[k];
        if (alive[predecessor] && distance[predecessor] === distance[agent] - 1)
          carried[predecessor] += (carried[agent] * pathCounts[predecessor]) / pathCounts[agent];
      }
    }
    load[source] += reached - 1;
    yield;
  }
  return load;
}
