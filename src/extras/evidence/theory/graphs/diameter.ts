import { max } from 'd3';
import { degree, type Graph } from '../../../../engine/contract/graph.ts';
import { BreadthFirst } from '../../../../engine/math/graphs/breadthFirst.ts';
import { components } from '../../../../engine/math/graphs/components.ts';

/**
 * Bounds the diameter (the longest distance within any component) with a limited number of breadth-first
 * searches (Takes & Kosters, CIKM 2011, algorithm 1). A search from s bounds the eccentricity e(v) of every
 * node it reaches: max(d(s, v), e(s) - d(s, v)) ≤ e(v) ≤ e(s) + d(s, v). Sources alternate between the most
 * central and the most peripheral candidate. The bounds meet quickly if eccentricities vary widely, and stay
 * loose if they are all similar.
 */
export function boundedDiameter(graph: Graph, searches: number): { lower: number; upper: number } {
  const { n } = graph;
  const { of: componentOf, sizes } = components(graph);
  const lowerBounds = new Int32Array(n);
  // No distance in a component of s nodes exceeds s - 1.
  const upperBounds = Int32Array.from({ length: n }, (_, i) => sizes[componentOf[i]] - 1);
  const search = new BreadthFirst(graph);
  // `lowerBounds` and `upperBounds` bound each node's eccentricity, and these two the diameter.
  let lower = 0;
  let upper = max(upperBounds) ?? 0;
  for (let iteration = 0; iteration < searches && lower < upper; iteration++) {
    const seeksCentre = iteration % 2 === 0;
    const central = seeksCentre ? findMostCentral(graph, lowerBounds, upperBounds, upper) : null;
    search.from(central ?? findMostPeripheral(graph, upperBounds));
    lower = Math.max(lower, search.farthest);
    for (let i = 0; i < search.reached; i++) {
      const agent = search.order[i];
      const distance = search.distance[agent];
      lowerBounds[agent] = Math.max(lowerBounds[agent], distance, search.farthest - distance);
      upperBounds[agent] = Math.min(upperBounds[agent], search.farthest + distance);
    }
    upper = Math.max(lower, max(upperBounds) ?? 0);
  }
  return { lower, upper };
}

/**
 * The node with the smallest lower bound, with ties going to the higher degree. A search from it tightens the
 * upper bounds most. Returns null if no node could tighten them.
 */
function findMostCentral(
  graph: Graph,
  lowerBounds: Int32Array,
  upperBounds: Int32Array,
  upper: number,
): number | null {
  const isMoreCentral = (a: number, b: number): boolean =>
    lowerBounds[a] === lowerBounds[b] ? degree(graph, a) > degree(graph, b) : lowerBounds[a] < lowerBounds[b];
  let best: number | null = null;
  for (let agent = 0; agent < graph.n; agent++) {
    // A search bounds the diameter by twice its source's eccentricity, which must be able to beat `upper`.
    if (lowerBounds[agent] === upperBounds[agent] || 2 * lowerBounds[agent] >= upper) continue;
    if (best === null || isMoreCentral(agent, best)) best = agent;
  }
  return best;
}

/** The node with the largest upper bound, with ties going to the lower degree. */
function findMostPeripheral(graph: Graph, upperBounds: Int32Array): number {
  const isMorePeripheral = (a: number, b: number): boolean =>
    upperBounds[a] === upperBounds[b] ? degree(graph, a) < degree(graph, b) : upperBounds[a] > upperBounds[b];
  let best = 0;
  for (let agent = 1; agent < graph.n; agent++) {
    if (isMorePeripheral(agent, best)) best = agent;
  }
  return best;
}
