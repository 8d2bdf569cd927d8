/**
 * The layout of a large graph with a small diameter. It alternates between pulling neighbours together and
 * spreading all nodes evenly. Node i is at `positions[2 * i]`, `positions[2 * i + 1]`, and its neighbours are
 * `targets[offsets[i]]` up to `targets[offsets[i + 1] - 1]`.
 */
import { quickselect, randomLcg } from 'd3';
import type { Adjacency } from './adjacency.ts';

const ROUNDS = 5;
const SMOOTHING_STEPS = 24;
/** Bounds the work spent on hubs. */
const MAX_COMPARED_NEIGHBOURS = 32;
const SHORTCUT_WEIGHT = 0.02;
/** The share of the way to its neighbours that a node moves in one smoothing step. */
const STEP_SHARE = 0.8;
/** The range of the final random shift, where adjacent nodes are about 1 apart. */
const JITTER = 0.8;
const SEED = 5;

/** Edges that close a triangle hold a cluster together. The others are shortcuts and count for little. */
function edgeWeights({ n, offsets, targets }: Adjacency): Float32Array {
  const weights = new Float32Array(targets.length).fill(SHORTCUT_WEIGHT);
  // Marks the neighbours of the current node with that node's number.
  const neighbourOf = new Int32Array(n).fill(-1);
  for (let node = 0; node < n; node++) {
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) neighbourOf[targets[edge]] = node;
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) {
      const start = offsets[targets[edge]];
      const end = Math.min(offsets[targets[edge] + 1], start + MAX_COMPARED_NEIGHBOURS);
      for (let next = start; next < end; next++) if (neighbourOf[targets[next]] === node) weights[edge] = 1;
    }
  }
  return weights;
}

/** Moves each node towards the weighted median of its neighbours. */
function gatherNeighbours(
  { n, offsets, targets }: Adjacency,
  weights: Float32Array,
  positions: Float32Array,
): void {
  for (let node = 0; node < n; node++) {
    let moveX = 0;
    let moveY = 0;
    let total = 0;
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) {
      const dx = positions[2 * targets[edge]] - positions[2 * node];
      const dy = positions[2 * targets[edge] + 1] - positions[2 * node + 1];
      // Dividing by the distance turns a mean into a step towards the median (Weiszfeld's algorithm).
      const weight = weights[edge] / Math.sqrt(1 + dx * dx + dy * dy);
      moveX += weight * dx;
      moveY += weight * dy;
      total += weight;
    }
    positions[2 * node] += (STEP_SHARE * moveX) / total;
    positions[2 * node + 1] += (STEP_SHARE * moveY) / total;
  }
}

/**
 * Gives each node an equal share of the rectangle from `min` to `max`, both [x, y], by repeatedly splitting
 * the nodes at their median along the longer side.
 */
function spreadEvenly(positions: Float32Array, nodes: Int32Array, min: number[], max: number[]): void {
  if (nodes.length === 1) {
    positions[2 * nodes[0]] = (min[0] + max[0]) / 2;
    positions[2 * nodes[0] + 1] = (min[1] + max[1]) / 2;
    return;
  }
  const axis = max[0] - min[0] >= max[1] - min[1] ? 0 : 1;
  const half = Math.floor(nodes.length / 2);
  quickselect(
    nodes,
    half,
    0,
    nodes.length - 1,
    (a, b) => positions[2 * Number(a) + axis] - positions[2 * Number(b) + axis],
  );
  const split = min[axis] + ((max[axis] - min[axis]) * half) / nodes.length;
  spreadEvenly(positions, nodes.subarray(0, half), min, max.with(axis, split));
  spreadEvenly(positions, nodes.subarray(half), min.with(axis, split), max);
}

/** Maps a square centred on the origin onto a disc, preserving area ratios (the concentric map of Shirley and Chiu). */
function squareToDisc(positions: Float32Array): void {
  for (let i = 0; i < positions.length; i += 2) {
    const [major, minor] = Math.abs(positions[i]) > Math.abs(positions[i + 1]) ? [i, i + 1] : [i + 1, i];
    const radius = positions[major];
    const angle = (Math.PI / 4) * (positions[minor] / radius || 0);
    positions[major] = radius * Math.cos(angle);
    positions[minor] = radius * Math.sin(angle);
  }
}

/** Fills a disc evenly with a connected graph, in place, keeping neighbours close and no node on top of another. */
export function fillDisc(graph: Adjacency, positions: Float32Array): void {
  const nodes = new Int32Array(graph.n).map((_, i) => i);
  const weights = edgeWeights(graph);
  const halfSide = Math.sqrt(graph.n) / 2;
  for (let round = 0; round < ROUNDS; round++) {
    for (let step = 0; step < SMOOTHING_STEPS; step++) gatherNeighbours(graph, weights, positions);
    spreadEvenly(positions, nodes, [-halfSide, -halfSide], [halfSide, halfSide]);
  }
  // Jitter breaks up the rows that splitting leaves.
  const random = randomLcg(SEED);
  for (let i = 0; i < positions.length; i++) positions[i] += JITTER * (random() - 0.5);
  squareToDisc(positions);
}
