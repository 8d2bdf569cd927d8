import type { Graph } from '../../../../engine/contract/graph.ts';
import { components } from '../../../../engine/math/graphs/components.ts';

/** The fraction of nodes in the largest connected component. */
export function giantFraction(graph: Graph): number {
  let largest = 0;
  for (const size of components(graph).sizes) largest = Math.max(largest, size);
  return largest / graph.n;
}
