import { degree, edgeCount, type Graph, neighbour } from '../../../contract/graph.ts';
import type { Metric } from '../../../contract/metric.ts';
import type { Resumable } from '../../../contract/resumable.ts';
import { fiedlerVector } from '../../../math/graphs/spectrum.ts';

/** For a larger graph the metric is missing, because computing the eigenvalue would slow the run. */
const MAX_AGENTS = 1024;

/** A graph never changes, so its gap is computed once. */
const gaps = new WeakMap<Graph, number>();

/**
 * λ₂ divided by the mean degree. λ₂ is the second-smallest eigenvalue of the Laplacian L. It equals vᵀLv for its unit
 * eigenvector v (the Fiedler vector), where (Lv)ᵢ is the sum of vᵢ − vⱼ over the neighbours j of i.
 */
function* computeGap(graph: Graph): Resumable<number> {
  const { n } = graph;
  // A complete graph has λ₂ = n and degree n − 1.
  if (graph.complete) return n / (n - 1);
  const vector = yield* fiedlerVector(graph);
  let eigenvalue = 0;
  for (let agent = 0; agent < n; agent++)
    for (let k = 0; k < degree(graph, agent); k++)
      eigenvalue += vector[agent] * (vector[agent] - vector[neighbour(graph, agent, k)]);
  const totalDegree = Math.max(1, 2 * edgeCount(graph));
  return Math.max(0, (n * eigenvalue) / totalDegree);
}

export const spectralGap: Metric = {
  id: 'spectral-gap',
  label: 'Spectral gap',
  unit: '',
  help: 'The second-smallest eigenvalue of the graph’s Laplacian, divided by the mean degree, for up to 1,024 agents. A smaller gap means slower mixing.',
  *read(_state, { graph }) {
    if (graph.n < 2 || graph.n > MAX_AGENTS) return Number.NaN;
    const gap = gaps.get(graph) ?? (yield* computeGap(graph));
    gaps.set(graph, gap);
    return gap;
  },
};
