/**
 * Extreme eigenvalues of a graph's matrices. The constant vector gives the trivial eigenvalue, which is 0 for the
 * Laplacian and 1 for averaging weights. `withoutConstant` leaves it out, so that the Lanczos method finds the next one.
 */
import { edgeCount, type Graph } from '../../../../engine/contract/graph.ts';
import { atOnce } from '../../../../engine/contract/resumable.ts';
import { components } from '../../../../engine/math/graphs/components.ts';
import { laplacianOperator, type SymmetricOperator } from '../../../../engine/math/graphs/operator.ts';
import { type LanczosOptions, lanczos } from '../../../../engine/math/graphs/lanczos.ts';
import { symmetricEigenvalues } from './symmetricEigenvalues.ts';
import { type Weights, weightOperator } from './weights.ts';
import { maxLanczosSteps } from '../../../../engine/math/graphs/spectrum.ts';

/** Up to this many nodes, the full spectrum is computed. Larger graphs use the Lanczos method. */
const DENSE_LIMIT = 512;

/** The adjacency matrix as an operator. The graph must store its edges explicitly. */
export function adjacencyOperator(graph: Graph): SymmetricOperator {
  const { n, offsets, targets } = graph;
  return {
    n,
    multiply: (x, into) => {
      for (let i = 0; i < n; i++) {
        let sum = 0;
        for (let k = offsets[i]; k < offsets[i + 1]; k++) sum += x[targets[k]];
        into[i] = sum;
      }
    },
  };
}

/** Expands an operator to a row-major n × n matrix. */
export function dense(operator: SymmetricOperator): Float64Array {
  const { n } = operator;
  const matrix = new Float64Array(n * n);
  const unit = new Float64Array(n);
  for (let column = 0; column < n; column++) {
    unit[column] = 1;
    operator.multiply(unit, matrix.subarray(column * n, (column + 1) * n));
    unit[column] = 0;
  }
  return matrix;
}

/**
 * The algebraic connectivity λ₂ of the Laplacian (Fiedler 1973): 0 if and only if the graph is disconnected,
 * and n if it is complete. Above 512 nodes it is approximated from above, to a relative error of 1e-9 unless
 * the step limit is reached.
 */
export function algebraicConnectivity(graph: Graph): number {
  const { n } = graph;
  if (n === 1) return 0;
  if (graph.complete) return n;
  if (components(graph).count > 1) return 0;
  const operator = laplacianOperator(graph);
  if (n <= DENSE_LIMIT) return symmetricEigenvalues(dense(operator), n)[1];
  return estimateByLanczos(graph, operator, { withoutConstant: true, end: 'smallest' });
}

/** The largest eigenvalue λ₁ of the adjacency matrix; an epidemic dies out below 1 / λ₁ (Wang et al., SRDS 2003). */
export function spectralRadius(graph: Graph): number {
  const { n } = graph;
  if (graph.complete) return n - 1;
  if (edgeCount(graph) === 0) return 0;
  const operator = adjacencyOperator(graph);
  if (n <= DENSE_LIMIT) return symmetricEigenvalues(dense(operator), n)[n - 1];
  return estimateByLanczos(graph, operator, { withoutConstant: false, end: 'largest' });
}

/**
 * The second-largest eigenvalue modulus of W, which is the asymptotic convergence factor of x ← W x (Xiao &
 * Boyd, Systems & Control Letters 53 (2004) 65). It is 1 for a disconnected graph and 0 for a complete one.
 */
export function secondLargestModulus(weights: Weights): number {
  const { graph } = weights;
  const { n } = graph;
  if (n === 1 || graph.complete) return 0;
  if (components(graph).count > 1) return 1;
  const operator = weightOperator(weights);
  if (n <= DENSE_LIMIT) {
    const values = symmetricEigenvalues(dense(operator), n);
    return Math.max(Math.abs(values[0]), Math.abs(values[n - 2]));
  }
  const high = estimateByLanczos(graph, operator, { withoutConstant: true, end: 'largest' });
  const low = estimateByLanczos(graph, operator, { withoutConstant: true, end: 'smallest' });
  return Math.max(Math.abs(high), Math.abs(low));
}

/** The second-largest eigenvalue of averaging weights, with its sign; n >= 2. */
export function secondLargestEigenvalue(weights: Weights): number {
  const { graph } = weights;
  const { n } = graph;
  if (n < 2) throw new RangeError('secondLargestEigenvalue: a matrix of one entry has one eigenvalue');
  if (graph.complete) return 0;
  if (components(graph).count > 1) return 1;
  const operator = weightOperator(weights);
  if (n <= DENSE_LIMIT) return symmetricEigenvalues(dense(operator), n)[n - 2];
  return estimateByLanczos(graph, operator, { withoutConstant: true, end: 'largest' });
}

const estimateByLanczos = (graph: Graph, operator: SymmetricOperator, options: LanczosOptions): number =>
  atOnce(lanczos(operator, { ...options, steps: maxLanczosSteps(graph) })).value;
