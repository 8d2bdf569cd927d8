import { degree, type Graph } from '../../../../engine/contract/graph.ts';

/** The fraction of nodes with degree k. */
export function degreeShare(graph: Graph, k: number): number {
  if (graph.complete) return k === graph.n - 1 ? 1 : 0;
  let count = 0;
  for (let i = 0; i < graph.n; i++) if (degree(graph, i) === k) count++;
  return count / graph.n;
}
