/**
 * Refines a graph layout by minimizing stress: the mismatch between distances on screen and in hops. Only the
 * distances to neighbours and to a few pivot nodes count. `positions` holds x and y for each node in turn.
 */
import { randomLcg, range, shuffler } from 'd3';
import type { Adjacency } from './adjacency.ts';
import type { Pivots } from './pivots.ts';

const EPOCHS = 20;
/** The step size falls geometrically over the epochs, from the squared diameter to this. */
const FINAL_STEP = 0.08;
const SEED = 11;

/**
 * The weight of a node's distance to a pivot, as `[pivot][hops]`. A pivot at distance h stands in for the nodes
 * that are nearest to it and within h / 2 of it, so the weight is their number over h².
 */
function pivotWeights(n: number, { hops, diameter }: Pivots): Float32Array[] {
  const counts = hops.map(() => new Float32Array(diameter + 1));
  for (let i = 0; i < n; i++) {
    let nearest = 0;
    for (let pivot = 1; pivot < hops.length; pivot++) if (hops[pivot][i] < hops[nearest][i]) nearest = pivot;
    counts[nearest][hops[nearest][i]]++;
  }
  return counts.map((within) => {
    // Turns the counts at each distance into counts within that distance.
    for (let hop = 1; hop <= diameter; hop++) within[hop] += within[hop - 1];
    return within.map((_, hop) => within[Math.floor(hop / 2)] / (hop * hop));
  });
}

/** Moves `node` towards being `distance` from `other`. A `share` of 1 or more moves it halfway there. */
function relax(positions: Float32Array, node: number, other: number, distance: number, share: number): void {
  const dx = positions[2 * node] - positions[2 * other];
  const dy = positions[2 * node + 1] - positions[2 * other + 1];
  const length = Math.sqrt(dx * dx + dy * dy) + 1e-6;
  const move = (Math.min(share, 1) * (length - distance)) / (2 * length);
  positions[2 * node] -= dx * move;
  positions[2 * node + 1] -= dy * move;
}

/**
 * Adjusts positions in place so that distances match hop counts. Zheng, Pawar and Goodman, "Graph drawing by
 * stochastic gradient descent", IEEE TVCG 25(9), 2019, with their sparse approximation.
 */
export function minimizeStress(
  { n, offsets, targets }: Adjacency,
  pivots: Pivots,
  positions: Float32Array,
): void {
  const weights = pivotWeights(n, pivots);
  const shuffle = shuffler(randomLcg(SEED));
  const firstStep = pivots.diameter ** 2;
  for (let epoch = 0; epoch < EPOCHS; epoch++) {
    const step = firstStep * (FINAL_STEP / firstStep) ** (epoch / (EPOCHS - 1));
    for (const pivot of shuffle(range(pivots.nodes.length))) {
      const hops = pivots.hops[pivot];
      const weight = weights[pivot];
      for (let i = 0; i < n; i++)
        if (hops[i] > 1) relax(positions, i, pivots.nodes[pivot], hops[i], step * weight[hops[i]]);
    }
    for (let i = 0; i < n; i++)
      for (let edge = offsets[i]; edge < offsets[i + 1]; edge++) relax(positions, i, targets[edge], 1, step);
  }
}
