/** Published predictions from a graph's structure, with which the topologies are tested. */
import { degree, edgeCount, type Graph } from '../../src/engine/contract/graph.ts';
import { algebraicConnectivity } from '../../src/extras/evidence/theory/graphs/spectrum.ts';

/**
 * The fraction of random removals that destroys the giant component, predicted from the degrees: 1 - 1 / (κ -
 * 1) with κ = ⟨k²⟩ / ⟨k⟩ (Cohen, Erez, ben-Avraham & Havlin, Physical Review Letters 85 (2000) 4626). It is 0
 * if there is no giant component.
 */
export function predictCriticalShare(graph: Graph): number {
  let sum = 0;
  let squares = 0;
  if (graph.complete) {
    sum = graph.n - 1;
    squares = sum * sum;
  } else {
    for (let i = 0; i < graph.n; i++) {
      const k = degree(graph, i);
      sum += k;
      squares += k * k;
    }
  }
  const branching = sum > 0 ? squares / sum - 1 : 0;
  return branching > 1 ? 1 - 1 / branching : 0;
}

/**
 * The worst-case contraction of the expected squared error per step of randomized gossip, in which a
 * uniformly random edge averages its endpoints: 1 - λ₂ / (2 × edges) (Boyd, Ghosh, Prabhakar & Shah, IEEE
 * Trans. Information Theory 52 (2006) 2508).
 */
export const pairwiseAveragingFactor = (graph: Graph): number =>
  1 - algebraicConnectivity(graph) / (2 * edgeCount(graph));
