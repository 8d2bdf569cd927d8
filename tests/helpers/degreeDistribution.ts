import { degree, type Graph } from '../../src/engine/contract/graph.ts';

export interface DegreeDistribution {
  /** The degrees that occur, ascending. */
  degrees: Int32Array;
  /** The number of nodes with each of those degrees. */
  counts: Int32Array;
  minimum: number;
  maximum: number;
  mean: number;
  /** The population variance. */
  variance: number;
}

/** Takes O(n + maximum degree), and constant time for a complete graph. */
export function degreeDistribution(graph: Graph): DegreeDistribution {
  const { n } = graph;
  const byDegree = graph.complete ? null : countByDegree(graph);
  const degrees = byDegree ? nonzeroIndices(byDegree) : Int32Array.of(n - 1);
  const counts = byDegree ? degrees.map((k) => byDegree[k]) : Int32Array.of(n);
  let sum = 0;
  for (let i = 0; i < degrees.length; i++) sum += degrees[i] * counts[i];
  const mean = sum / n;
  let squares = 0;
  for (let i = 0; i < degrees.length; i++) squares += counts[i] * (degrees[i] - mean) * (degrees[i] - mean);
  return {
    degrees,
    counts,
    minimum: degrees[0],
    maximum: degrees[degrees.length - 1],
    mean,
    variance: squares / n,
  };
}

function countByDegree(graph: Graph): Int32Array {
  let maxDegree = 0;
  for (let i = 0; i < graph.n; i++) maxDegree = Math.max(maxDegree, degree(graph, i));
  const counts = new Int32Array(maxDegree + 1);
  for (let i = 0; i < graph.n; i++) counts[degree(graph, i)]++;
  return counts;
}

function nonzeroIndices(counts: Int32Array): Int32Array {
  const degrees: number[] = [];
  for (let k = 0; k < counts.length; k++) if (counts[k] > 0) degrees.push(k);
  return Int32Array.from(degrees);
}
