/**
 * Pivot multidimensional scaling (MDS), which gives the force layout its initial positions. It approximates
 * the distances between all nodes by those to a few pivot nodes.
 */
import { randomLcg } from 'd3';
import { type Adjacency, breadthFirst } from './adjacency.ts';

const POWER_ITERATIONS = 80;

/** Nodes spread over a connected graph, with the distance from each of them to every node. */
export interface Pivots {
  nodes: number[];
  /** `hops[pivot][node]` is the number of edges between them. */
  hops: Int32Array[];
  diameter: number;
}

/** Max-min selection: each pivot is as far as possible from the earlier ones. */
export function choosePivots(graph: Adjacency, count: number): Pivots {
  const pivots: Pivots = { nodes: [], hops: [], diameter: 1 };
  const nearest = new Int32Array(graph.n).fill(graph.n);
  let next = graph.n - 1;
  while (pivots.nodes.length < Math.min(count, graph.n)) {
    const hops = new Int32Array(graph.n).fill(-1);
    const order = breadthFirst(graph, next, hops);
    pivots.nodes.push(next);
    pivots.hops.push(hops);
    pivots.diameter = Math.max(pivots.diameter, hops[order[order.length - 1]]);
    // The next pivot is the node that is farthest from its nearest pivot.
    next = 0;
    for (let i = 0; i < graph.n; i++) {
      nearest[i] = Math.min(nearest[i], hops[i]);
      if (nearest[i] > nearest[next]) next = i;
    }
  }
  return pivots;
}

function dot(a: Float32Array, b: Float32Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i] * b[i];
  return sum;
}

/** Doubly centred squared distances, in units of the diameter. */
function centreDistances(n: number, { hops, diameter }: Pivots): Float32Array[] {
  const columnMeans = new Float64Array(n);
  const rows = hops.map((distances) => {
    const row = new Float32Array(n);
    let mean = 0;
    for (let i = 0; i < n; i++) {
      row[i] = -0.5 * (distances[i] / diameter) ** 2;
      mean += row[i] / n;
    }
    for (let i = 0; i < n; i++) {
      row[i] -= mean;
      columnMeans[i] += row[i] / hops.length;
    }
    return row;
  });
  for (const row of rows) for (let i = 0; i < n; i++) row[i] -= columnMeans[i];
  return rows;
}

/** The two leading eigenvectors of a symmetric matrix, by power iteration. */
function leadingEigenvectors(matrix: readonly Float32Array[]): Float32Array[] {
  const random = randomLcg(7);
  const found: Float32Array[] = [];
  while (found.length < 2) {
    const vector = Float32Array.from(matrix, () => random() - 0.5);
    for (let step = 0; step < POWER_ITERATIONS; step++) {
      vector.set(matrix.map((row) => dot(row, vector)));
      for (const other of found) {
        const along = dot(vector, other);
        for (let i = 0; i < vector.length; i++) vector[i] -= along * other[i];
      }
      const length = Math.sqrt(dot(vector, vector)) || 1;
      for (let i = 0; i < vector.length; i++) vector[i] /= length;
    }
    found.push(vector);
  }
  return found;
}

/**
 * Initial positions in units of hops. Brandes and Pich, "Eigensolver methods for progressive multidimensional
 * scaling of large data", Graph Drawing 2006.
 */
export function pivotMds(n: number, pivots: Pivots): Float32Array {
  const rows = centreDistances(n, pivots);
  const product = rows.map((a) => Float32Array.from(rows, (b) => dot(a, b)));
  const positions = new Float32Array(2 * n);
  const random = randomLcg(3);
  leadingEigenvectors(product).forEach((vector, axis) => {
    const coordinates = new Float32Array(n);
    rows.forEach((row, pivot) => {
      for (let i = 0; i < n; i++) coordinates[i] += row[i] * vector[pivot];
    });
    // The coordinates have the length of a singular value. Classical MDS scales an axis by its square root.
    const scale = pivots.diameter * (n / rows.length / (dot(coordinates, coordinates) || 1)) ** 0.25;
    // The jitter separates nodes that are equally far from every pivot.
    for (let i = 0; i < n; i++) positions[2 * i + axis] = coordinates[i] * scale + 0.2 * (random() - 0.5);
  });
  return positions;
}
