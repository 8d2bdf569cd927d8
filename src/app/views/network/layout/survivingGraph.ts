import { range, sort } from 'd3';
import type { Graph } from '../../../../engine/contract/graph.ts';

/** A sparse graph with the `addedLinks`, which are pairs of agents, and without the links of crashed agents. */
export function survivingGraph(graph: Graph, alive: Uint8Array, addedLinks: Int32Array): Graph {
  const neighbours = range(graph.n).map(
    (agent) => new Set(graph.targets.subarray(graph.offsets[agent], graph.offsets[agent + 1])),
  );
  for (let i = 0; i < addedLinks.length; i += 2) {
    neighbours[addedLinks[i]].add(addedLinks[i + 1]);
    neighbours[addedLinks[i + 1]].add(addedLinks[i]);
  }
  const rows = neighbours.map((others, agent) =>
    sort(others).filter((other) => alive[agent] && alive[other]),
  );
  const offsets = new Int32Array(graph.n + 1);
  for (const [agent, { length }] of rows.entries()) offsets[agent + 1] = offsets[agent] + length;
  return { ...graph, offsets, targets: Int32Array.from(rows.flat()) };
}
