import type { Graph } from '../../../../engine/contract/graph.ts';
import { Chance } from '../../../../engine/math/chance.ts';
import { BreadthFirst, searchCost } from '../../../../engine/math/graphs/breadthFirst.ts';
import { boundedDiameter } from './diameter.ts';

/** Shortest-path statistics, in hops. */
export interface PathLengths {
  /** The mean over connected ordered pairs, or NaN if there are none. */
  mean: number;
  /** The longest distance within any component. */
  diameter: number;
}

/** Above this cost (about nodes × edges), sources are sampled. */
const DEFAULT_SEARCH_BUDGET = 5e7;

/**
 * Computes the mean path length and the diameter by a search from every node if the budget allows. Otherwise
 * it estimates the mean from random sources, and gives a lower bound on the diameter.
 */
export function pathLengths(graph: Graph, budget = DEFAULT_SEARCH_BUDGET): PathLengths {
  const { n } = graph;
  if (n === 1) return { mean: Number.NaN, diameter: 0 };
  if (graph.complete) return { mean: 1, diameter: 1 };
  const affordable = Math.floor(budget / searchCost(graph));
  if (affordable >= n) return searchFrom(graph, new Array(n).keys());
  // Split the budget between the mean and the diameter, but keep enough sources for a useful estimate.
  const count = Math.min(n, Math.max(8, affordable >> 1));
  const chance = new Chance(1, 'paths');
  const sources = new Set<number>();
  while (sources.size < count) sources.add(chance.below(n));
  return { mean: searchFrom(graph, sources).mean, diameter: boundedDiameter(graph, count).lower };
}

/** The statistics of the paths that start at one of the sources. */
function searchFrom(graph: Graph, sources: Iterable<number>): PathLengths {
  const search = new BreadthFirst(graph);
  let pairs = 0;
  let total = 0;
  let diameter = 0;
  for (const source of sources) {
    search.from(source);
    pairs += search.reached - 1;
    total += search.total;
    diameter = Math.max(diameter, search.farthest);
  }
  return { mean: total / pairs, diameter };
}
