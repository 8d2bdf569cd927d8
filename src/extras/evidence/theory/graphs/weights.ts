/**
 * The weight matrices of linear consensus, in which each node repeatedly takes a weighted mean of itself and its
 * neighbours.
 */
import { degree, type Graph } from '../../../../engine/contract/graph.ts';
import { maximumDegree, type SymmetricOperator } from '../../../../engine/math/graphs/operator.ts';

/** A symmetric averaging matrix whose rows sum to 1. For a complete graph every entry is implicitly 1 / n. */
export interface Weights {
  graph: Graph;
  /** The weight of each entry of graph.targets; empty for the complete graph. */
  edgeWeights: Float64Array;
  /** The diagonal of the matrix; empty for the complete graph. */
  selfWeights: Float64Array;
}

/** Metropolis–Hastings weights 1 / (1 + max(degree i, degree j)) (Xiao, Boyd & Lall, IPSN 2005, eq. 9). */
export function metropolisWeights(graph: Graph): Weights {
  return createWeights(graph, (i, j) => 1 / (1 + Math.max(degree(graph, i), degree(graph, j))));
}

/**
 * Maximum-degree weights 1 / (1 + Δ) on every edge, so 1/3 on a ring (Xiao, Boyd & Lall, IPSN 2005, eq. 8,
 * which has n in place of 1 + Δ).
 */
export function maximumDegreeWeights(graph: Graph): Weights {
  const weight = 1 / (1 + maximumDegree(graph));
  return createWeights(graph, () => weight);
}

/** The weight matrix as an operator. The graph must store its edges explicitly. */
export function weightOperator({ graph, edgeWeights, selfWeights }: Weights): SymmetricOperator {
  const { n, offsets, targets } = graph;
  return {
    n,
    multiply: (x, into) => {
      for (let i = 0; i < n; i++) {
        let sum = selfWeights[i] * x[i];
        for (let k = offsets[i]; k < offsets[i + 1]; k++) sum += edgeWeights[k] * x[targets[k]];
        into[i] = sum;
      }
    },
  };
}

function createWeights(graph: Graph, weight: (i: number, j: number) => number): Weights {
  if (graph.complete) return { graph, edgeWeights: new Float64Array(0), selfWeights: new Float64Array(0) };
  const { n, offsets, targets } = graph;
  const edgeWeights = new Float64Array(targets.length);
  const selfWeights = new Float64Array(n);
  for (let i = 0; i < n; i++) {
    let edgeWeightSum = 0;
    for (let k = offsets[i]; k < offsets[i + 1]; k++) {
      edgeWeights[k] = weight(i, targets[k]);
      edgeWeightSum += edgeWeights[k];
    }
    selfWeights[i] = 1 - edgeWeightSum;
  }
  return { graph, edgeWeights, selfWeights };
}
