import { degree, type Graph } from '../../../../engine/contract/graph.ts';

/** The number of triangles at each node. Orienting edges towards the higher degree gives O(edges^1.5). */
export function triangles(graph: Graph): Float64Array {
  const { n, offsets } = graph;
  const counts = new Float64Array(n);
  if (graph.complete) return counts.fill(((n - 1) * (n - 2)) / 2);
  const { starts, successors } = orientByDegree(graph);
  // `marked[c] === a` says that c is a successor of a, so that a path a → b → c closes a triangle.
  const marked = new Int32Array(n).fill(-1);
  for (let a = 0; a < n; a++) {
    if (offsets[a + 1] - offsets[a] < 2) continue;
    for (let k = starts[a]; k < starts[a + 1]; k++) marked[successors[k]] = a;
    for (let k = starts[a]; k < starts[a + 1]; k++) {
      const b = successors[k];
      for (let j = starts[b]; j < starts[b + 1]; j++) {
        const c = successors[j];
        if (marked[c] !== a) continue;
        counts[a]++;
        counts[b]++;
        counts[c]++;
      }
    }
  }
  return counts;
}

/** Adjacency rows that keep only the neighbours of higher degree, with ties broken by index. */
function orientByDegree(graph: Graph): { starts: Int32Array; successors: Int32Array } {
  const { n, offsets, targets } = graph;
  const starts = new Int32Array(n + 1);
  const successors = new Int32Array(targets.length / 2);
  let filled = 0;
  for (let a = 0; a < n; a++) {
    const degreeA = degree(graph, a);
    for (let k = offsets[a]; k < offsets[a + 1]; k++) {
      const b = targets[k];
      const degreeB = degree(graph, b);
      if (degreeB > degreeA || (degreeB === degreeA && b > a)) successors[filled++] = b;
    }
    starts[a + 1] = filled;
  }
  return { starts, successors };
}

/**
 * The clustering coefficient C of Watts & Strogatz (Nature 393 (1998) 440): the fraction of a node's
 * neighbour pairs that are linked, averaged over all nodes. Nodes of degree below 2 count as 0, as in
 * NetworkX.
 */
export function meanClustering(graph: Graph): number {
  if (graph.complete) return graph.n > 2 ? 1 : 0;
  const counts = triangles(graph);
  let sum = 0;
  for (let i = 0; i < graph.n; i++) {
    const k = degree(graph, i);
    if (k > 1) sum += (2 * counts[i]) / (k * (k - 1));
  }
  return sum / graph.n;
}
