import type { Graph } from '../../../contract/graph.ts';
import { inChunks, type Resumable } from '../../../contract/resumable.ts';

/** Beyond this many edges, the arrays alone would take half a gigabyte. */
const MAX_EDGES = 33_554_432;
export const EDGES_PER_YIELD = 4096;

/**
 * Builds a simple undirected graph in compressed sparse row form, with two counting sorts in O(n + edges).
 * Self-loops and duplicate edges are dropped, and each adjacency row is sorted. Throws if an endpoint is not
 * an agent.
 */
export function* fromEdges(n: number, sources: Int32Array, targets: Int32Array): Resumable<Graph> {
  checkAgentCount(n);
  const offsets = yield* computeOffsets(n, sources, targets);
  // Scratch space for both sorts: the next free position in each row.
  const nextInRow = new Int32Array(n);
  const unsorted = yield* fillRows(offsets, sources, targets, nextInRow);
  const sorted = yield* sortRows(offsets, unsorted, nextInRow);
  return { n, offsets, targets: yield* removeDuplicates(offsets, sorted), complete: false };
}

/** Lists each edge in the rows of both its agents. Row i starts at `offsets[i]`. */
function* fillRows(
  offsets: Int32Array,
  sources: Int32Array,
  targets: Int32Array,
  nextInRow: Int32Array,
): Resumable<Int32Array> {
  const n = offsets.length - 1;
  const neighbours = new Int32Array(offsets[n]);
  nextInRow.set(offsets.subarray(0, n));
  yield* inChunks(sources.length, EDGES_PER_YIELD, (from, to) => {
    for (let e = from; e < to; e++) {
      const a = sources[e];
      const b = targets[e];
      if (a === b) continue;
      neighbours[nextInRow[a]++] = b;
      neighbours[nextInRow[b]++] = a;
    }
  });
  return neighbours;
}

/** The adjacency matrix is symmetric, so transposing it keeps the edges and leaves every row sorted. */
function* sortRows(offsets: Int32Array, unsorted: Int32Array, nextInRow: Int32Array): Resumable<Int32Array> {
  const n = offsets.length - 1;
  nextInRow.set(offsets.subarray(0, n));
  const sorted = new Int32Array(unsorted.length);
  yield* inChunks(n, rowsPerYield(n, sorted), (from, to) => {
    for (let agent = from; agent < to; agent++) {
      for (let k = offsets[agent]; k < offsets[agent + 1]; k++) sorted[nextInRow[unsorted[k]]++] = agent;
    }
  });
  return sorted;
}

/** The number of rows that take about `EDGES_PER_YIELD` steps, at one step per row and one per entry. */
const rowsPerYield = (n: number, adjacency: Int32Array): number =>
  Math.ceil((EDGES_PER_YIELD * n) / (n + adjacency.length));

/** A growable list of edges from which a graph is built. */
export class EdgeList {
  sources: Int32Array;
  targets: Int32Array;
  length = 0;

  /** `expected` is the initial capacity. */
  constructor(expected = 64) {
    const capacity = Math.max(16, Math.min(MAX_EDGES, Math.ceil(expected)));
    this.sources = new Int32Array(capacity);
    this.targets = new Int32Array(capacity);
  }

  push(a: number, b: number): void {
    if (this.length === this.sources.length) this.grow();
    this.sources[this.length] = a;
    this.targets[this.length++] = b;
  }

  /** The graph of n agents with these edges (see fromEdges). */
  graph(n: number): Resumable<Graph> {
    return fromEdges(n, this.sources.subarray(0, this.length), this.targets.subarray(0, this.length));
  }

  private grow(): void {
    checkEdgeCount('agents', this.length + 1);
    const capacity = Math.min(MAX_EDGES, this.sources.length * 2);
    const sources = new Int32Array(capacity);
    const targets = new Int32Array(capacity);
    sources.set(this.sources);
    targets.set(this.targets);
    this.sources = sources;
    this.targets = targets;
  }
}

export function checkAgentCount(n: number): void {
  if (!Number.isInteger(n) || n < 1)
    throw new RangeError(`agents: got ${n}, expected an integer of at least 1`);
}

/** Throws if there are too many edges. `field` names the parameter to blame in the message. */
export function checkEdgeCount(field: string, edges: number): void {
  if (edges <= MAX_EDGES) return;
  throw new RangeError(
    `${field}: got ${Math.round(edges)} edges, expected at most ${MAX_EDGES}; reduce the number of agents or the degree`,
  );
}

/** Where each agent's row starts, followed by the total length. It also validates the edges. */
function* computeOffsets(n: number, sources: Int32Array, targets: Int32Array): Resumable<Int32Array> {
  if (sources.length !== targets.length) {
    throw new RangeError(
      `fromEdges: ${sources.length} sources and ${targets.length} targets, expected as many`,
    );
  }
  checkEdgeCount('agents', sources.length);
  const offsets = new Int32Array(n + 1);
  yield* inChunks(sources.length, EDGES_PER_YIELD, (from, to) => {
    for (let e = from; e < to; e++) {
      const a = sources[e];
      const b = targets[e];
      // `>>> 0` turns a negative index into a large one, so one comparison checks both bounds.
      if (a >>> 0 >= n || b >>> 0 >= n) {
        throw new RangeError(`fromEdges: edge ${e} joins ${a} and ${b}, expected agents from 0 to ${n - 1}`);
      }
      if (a === b) continue;
      offsets[a + 1]++;
      offsets[b + 1]++;
    }
  });
  for (let agent = 0; agent < n; agent++) offsets[agent + 1] += offsets[agent];
  return offsets;
}

/** Removes duplicates from sorted rows and updates `offsets` in place. */
function* removeDuplicates(offsets: Int32Array, sorted: Int32Array): Resumable<Int32Array> {
  let write = 0;
  let read = 0;
  const n = offsets.length - 1;
  yield* inChunks(n, rowsPerYield(n, sorted), (from, to) => {
    for (let agent = from; agent < to; agent++) {
      const end = offsets[agent + 1];
      let previous = -1;
      offsets[agent] = write;
      for (; read < end; read++) {
        const target = sorted[read];
        if (target !== previous) sorted[write++] = target;
        previous = target;
      }
    }
  });
  offsets[n] = write;
  return write === sorted.length ? sorted : sorted.slice(0, write);
}
