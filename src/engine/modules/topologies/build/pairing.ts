import type { Chance } from '../../../contract/chance.ts';
import type { Graph } from '../../../contract/graph.ts';
import { EdgeList, EDGES_PER_YIELD } from './edges.ts';
import { isPauseDue, type Resumable } from '../../../contract/resumable.ts';

/** After this many unsuitable pairs in a row, the pairing counts as stuck. */
const MAX_REJECTIONS = 64;
/** In practice the first or second attempt succeeds. */
const MAX_RESTARTS = 100;
/** Up to this size an adjacency matrix (4 MB) is kept, because scanning long rows dominates the time. */
const MAX_MATRIX_AGENTS = 2000;

/**
 * Samples a random regular graph with the pairing model: each agent has `degree` points, and random pairs of
 * points are joined if they are suitable, that is, form no loop or duplicate edge (Steger & Wormald 1999,
 * algorithm 2). Unlike the paper, a stuck pairing is first repaired by an edge switch, and only restarted if
 * that fails. Requires n × degree to be even and degree ≤ (n - 1) / 2.
 */
export function* pairPoints(n: number, degree: number, chance: Chance): Resumable<EdgeList> {
  for (let attempt = 0; attempt < MAX_RESTARTS; attempt++) {
    const partial = new PartialGraph(n, degree);
    if (yield* tryPairing(partial, chance)) return partial.toEdgeList();
  }
  throw new RangeError(
    `topology.degree: got ${degree}, but no regular graph of that degree on ${n} agents was found; expected another degree`,
  );
}

/** The complement graph. It takes O(n²), so it is meant for results that are dense. */
export function* complement(graph: Graph): Resumable<Graph> {
  const { n, offsets, targets } = graph;
  const edges = new EdgeList((n * (n - 1)) / 2 - targets.length / 2);
  for (let a = 0; a < n; a++) {
    // The neighbours of a are `targets[offsets[a]]` up to `offsets[a + 1]`, in ascending order, so k only advances.
    let k = offsets[a];
    for (let b = 0; b < a; b++) {
      while (k < offsets[a + 1] && targets[k] < b) k++;
      if (k >= offsets[a + 1] || targets[k] !== b) edges.push(a, b);
    }
  }
  return yield* edges.graph(n);
}

/** The graph under construction. Each agent has a row of `degree` neighbour slots. */
class PartialGraph {
  readonly n: number;
  readonly degree: number;
  readonly degrees: Int32Array;
  readonly neighbours: Int32Array;
  /** The adjacency matrix in row-major order, for small graphs only. */
  private readonly matrix: Uint8Array | null;

  constructor(n: number, degree: number) {
    this.n = n;
    this.degree = degree;
    this.degrees = new Int32Array(n);
    this.neighbours = new Int32Array(n * degree);
    this.matrix = n <= MAX_MATRIX_AGENTS ? new Uint8Array(n * n) : null;
  }

  hasEdge(a: number, b: number): boolean {
    if (this.matrix) return this.matrix[a * this.n + b] === 1;
    const first = a * this.degree;
    for (let k = first; k < first + this.degrees[a]; k++) if (this.neighbours[k] === b) return true;
    return false;
  }

  isSuitable(a: number, b: number): boolean {
    return a !== b && !this.hasEdge(a, b);
  }

  addEdge(a: number, b: number): void {
    this.addNeighbour(a, b);
    this.addNeighbour(b, a);
  }

  addNeighbour(a: number, b: number): void {
    this.neighbours[a * this.degree + this.degrees[a]++] = b;
    if (this.matrix) this.matrix[a * this.n + b] = 1;
  }

  replaceNeighbour(a: number, old: number, replacement: number): void {
    this.neighbours[this.neighbours.indexOf(old, a * this.degree)] = replacement;
    if (!this.matrix) return;
    this.matrix[a * this.n + old] = 0;
    this.matrix[a * this.n + replacement] = 1;
  }

  toEdgeList(): EdgeList {
    const edges = new EdgeList(this.neighbours.length / 2);
    for (let a = 0; a < this.n; a++) {
      for (let k = a * this.degree; k < (a + 1) * this.degree; k++) {
        if (this.neighbours[k] < a) edges.push(a, this.neighbours[k]);
      }
    }
    return edges;
  }
}

/** Pairs all points. Returns false if it gets stuck and no edge switch helps. */
function* tryPairing(partial: PartialGraph, chance: Chance): Resumable<boolean> {
  const { n, degree } = partial;
  // Each point is stored as the agent that it belongs to. The first `unpaired` of them are still free.
  const points = new Int32Array(n * degree);
  for (let point = 0; point < points.length; point++) points[point] = Math.floor(point / degree);
  let unpaired = points.length;
  let rejections = 0;
  for (let draw = 0; unpaired > 0; draw++) {
    if (isPauseDue(draw, EDGES_PER_YIELD)) yield;
    const i = chance.below(unpaired);
    const j = chance.below(unpaired);
    const a = points[i];
    const b = points[j];
    if (i === j) continue;
    const isSuitable = partial.isSuitable(a, b);
    if (!isSuitable && ++rejections < MAX_REJECTIONS) continue;
    if (isSuitable) partial.addEdge(a, b);
    else if (!switchEdge(partial, a, b, chance)) return false;
    rejections = 0;
    // Removes both points by moving the last unpaired ones into their places, the higher place first.
    points[Math.max(i, j)] = points[--unpaired];
    points[Math.min(i, j)] = points[--unpaired];
  }
  return true;
}

/** Replaces an edge x–y by a–x and b–y. Scans all edges from a random start, so it finds one if any fits. */
function switchEdge(partial: PartialGraph, a: number, b: number, chance: Chance): boolean {
  const { degree, neighbours } = partial;
  const start = chance.below(neighbours.length);
  for (let step = 0; step < neighbours.length; step++) {
    const slot = start + step < neighbours.length ? start + step : start + step - neighbours.length;
    const x = Math.floor(slot / degree);
    const isSlotEmpty = slot - x * degree >= partial.degrees[x];
    if (isSlotEmpty) continue;
    const y = neighbours[slot];
    if (!partial.isSuitable(a, x) || !partial.isSuitable(b, y)) continue;
    partial.replaceNeighbour(x, y, a);
    partial.replaceNeighbour(y, x, b);
    partial.addNeighbour(a, x);
    partial.addNeighbour(b, y);
    return true;
  }
  return false;
}
