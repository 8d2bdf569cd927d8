import * as fc from 'fast-check';
import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { describe, expect, it } from 'vitest';
import type { Graph } from '../../../../../src/engine/contract/graph.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import { lanczos } from '../../../../../src/engine/math/graphs/lanczos.ts';
import {
  adjacencyOperator,
  algebraicConnectivity,
  dense,
  secondLargestEigenvalue,
  secondLargestModulus,
  spectralRadius,
} from '../../../../../src/extras/evidence/theory/graphs/spectrum.ts';
import { laplacianOperator, type SymmetricOperator } from '../../../../../src/engine/math/graphs/operator.ts';
import { fiedlerVector } from '../../../../../src/engine/math/graphs/spectrum.ts';
import { symmetricEigenvalues } from '../../../../../src/extras/evidence/theory/graphs/symmetricEigenvalues.ts';
import {
  maximumDegreeWeights,
  metropolisWeights,
  weightOperator,
} from '../../../../../src/extras/evidence/theory/graphs/weights.ts';
import { buildGraph } from '../../../../engine/modules/topologies/helpers.ts';
import { pairwiseAveragingFactor } from '../../../../helpers/graphPredictions.ts';

/** All eigenvalues according to ml-matrix, in ascending order. */
function referenceEigenvalues(operator: SymmetricOperator): number[] {
  const { n } = operator;
  const matrix = Matrix.from1DArray(n, n, dense(operator));
  return new EigenvalueDecomposition(matrix, { assumeSymmetric: true }).realEigenvalues.toSorted(
    (a, b) => a - b,
  );
}

const sparseGraphs = fc
  .tuple(fc.integer({ min: 2, max: 40 }), fc.double({ min: 0, max: 6, noNaN: true }), fc.nat())
  .map(([n, meanDegree, seed]) => buildGraph('gnp', n, { meanDegree: Math.min(meanDegree, n - 1.5) }, seed));

describe('eigenvalues of a dense symmetric matrix', () => {
  it('match ml-matrix for Laplacian, adjacency and weight matrices', async () => {
    await fc.assert(
      fc.property(sparseGraphs, (graph) => {
        for (const operator of [
          laplacianOperator(graph),
          adjacencyOperator(graph),
          weightOperator(metropolisWeights(graph)),
        ]) {
          const expected = referenceEigenvalues(operator);
          const found = symmetricEigenvalues(dense(operator), graph.n);
          for (let i = 0; i < graph.n; i++) expect(Math.abs(found[i] - expected[i])).toBeLessThan(1e-11);
        }
      }),
      { numRuns: 60 },
    );
  });

  it('match ml-matrix for any symmetric integer matrix', async () => {
    // Use integers, because ml-matrix fails on very small entries.
    const entry = fc.integer({ min: -100, max: 100 });
    const matrices = fc
      .integer({ min: 1, max: 8 })
      .chain((n) => fc.tuple(fc.constant(n), fc.array(entry, { minLength: n * n, maxLength: n * n })));
    await fc.assert(
      fc.property(matrices, ([n, entries]) => {
        const matrix = Float64Array.from(
          entries,
          (_, i) => entries[Math.max(i, (i % n) * n + Math.floor(i / n))],
        );
        const rows = Matrix.from1DArray(n, n, [...matrix]);
        const expected = new EigenvalueDecomposition(rows, { assumeSymmetric: true }).realEigenvalues;
        const sorted = expected.toSorted((a, b) => a - b);
        const found = symmetricEigenvalues(matrix.slice(), n);
        for (let i = 0; i < n; i++) expect(Math.abs(found[i] - sorted[i])).toBeLessThan(1e-10);
      }),
    );
  });
});

describe('degenerate matrices', () => {
  it('are solved when squares underflow or there is only one entry', () => {
    expect([...symmetricEigenvalues(Float64Array.of(0, 0, 0, 0, 0, 5e-324, 0, 5e-324, 0), 3)]).toEqual([
      0, 0, 0,
    ]);
    expect([...symmetricEigenvalues(Float64Array.of(3), 1)]).toEqual([3]);
  });
});

describe('Lanczos', () => {
  it('finds the same extreme eigenvalues as the dense solver', () => {
    for (const id of ['watts-strogatz', 'barabasi-albert', 'grid', 'tree', 'star', 'hypercube', 'ring']) {
      const graph = buildGraph(id, 64, id === 'watts-strogatz' ? { rewired: 0.3 } : {});
      const values = symmetricEigenvalues(dense(laplacianOperator(graph)), graph.n);
      const low = atOnce(lanczos(laplacianOperator(graph), { withoutConstant: true, end: 'smallest' }));
      const high = atOnce(lanczos(laplacianOperator(graph), { withoutConstant: true, end: 'largest' }));
      expect(Math.abs(low.value - values[1]), id).toBeLessThan(1e-11);
      expect(Math.abs(high.value - values[graph.n - 1]), id).toBeLessThan(1e-11);
      expect(low.converged && high.converged).toBe(true);
    }
  });
});

/** Graphs that are too large for the dense solver and whose λ₂ has a closed form. */
const closedFormCases: [string, Graph, number][] = [
  ['ring of 3000', buildGraph('ring', 3000), 4 * Math.sin(Math.PI / 3000) ** 2],
  ['path of 1500', buildGraph('path', 1500), 4 * Math.sin(Math.PI / 3000) ** 2],
  ['grid of 40 by 50', buildGraph('grid', 2000, { columns: 50 }), 4 * Math.sin(Math.PI / 100) ** 2],
  ['torus of 40 by 50', buildGraph('torus', 2000), 4 * Math.sin(Math.PI / 50) ** 2],
  ['star of 5000', buildGraph('star', 5000), 1],
  ['hypercube of 4096', buildGraph('hypercube', 4096), 2],
];

describe('algebraic connectivity', () => {
  it.each(closedFormCases)('matches the closed form for a %s to a relative 1e-9', (_, graph, expected) => {
    expect(Math.abs(algebraicConnectivity(graph) / expected - 1)).toBeLessThan(1e-9);
  });

  it('is 0 if disconnected, n if complete', () => {
    expect(algebraicConnectivity(buildGraph('gnp', 20, { meanDegree: 0 }))).toBe(0);
    expect(algebraicConnectivity(buildGraph('complete', 100_000))).toBe(100_000);
    expect(algebraicConnectivity(buildGraph('ring', 1))).toBe(0);
    expect(algebraicConnectivity(buildGraph('path', 2))).toBeCloseTo(2, 12);
  });

  it('is the eigenvalue of the Fiedler vector', () => {
    for (const [id, n] of [
      ['ring', 20],
      ['star', 20],
      ['watts-strogatz', 600],
      ['path', 300],
    ] as const) {
      const graph = buildGraph(id, n);
      const vector = atOnce(fiedlerVector(graph));
      const product = new Float64Array(n);
      laplacianOperator(graph).multiply(vector, product);
      const value = algebraicConnectivity(graph);
      const squaredResidual = product.reduce((sum, entry, i) => sum + (entry - value * vector[i]) ** 2, 0);
      expect(Math.sqrt(squaredResidual), id).toBeLessThan(1e-8);
      expect(Math.abs(vector.reduce((sum, entry) => sum + entry, 0))).toBeLessThan(1e-9);
      expect(vector.reduce((sum, entry) => sum + entry * entry, 0)).toBeCloseTo(1, 9);
    }
    expect(atOnce(fiedlerVector(buildGraph('complete', 3)))).toEqual(
      Float64Array.of(Math.SQRT1_2, -Math.SQRT1_2, 0),
    );
  });
});

describe('spectral radius', () => {
  it('is the square root of the leaf count for a star, and the degree for a regular graph', () => {
    expect(spectralRadius(buildGraph('star', 101))).toBeCloseTo(10, 10);
    expect(spectralRadius(buildGraph('star', 10_001))).toBeCloseTo(100, 9);
    expect(spectralRadius(buildGraph('random-regular', 1000, { degree: 6 }))).toBeCloseTo(6, 9);
    expect(spectralRadius(buildGraph('complete', 1000))).toBe(999);
    expect(spectralRadius(buildGraph('gnp', 9, { meanDegree: 0 }))).toBe(0);
  });
});

describe('averaging weights', () => {
  it('are symmetric, and each row sums to 1', async () => {
    await fc.assert(
      fc.property(sparseGraphs, (graph) => {
        for (const weights of [metropolisWeights(graph), maximumDegreeWeights(graph)]) {
          const matrix = dense(weightOperator(weights));
          for (let i = 0; i < graph.n; i++) {
            let sum = 0;
            for (let j = 0; j < graph.n; j++) {
              sum += matrix[i * graph.n + j];
              expect(matrix[i * graph.n + j]).toBe(matrix[j * graph.n + i]);
              expect(matrix[i * graph.n + j]).toBeGreaterThanOrEqual(-1e-15);
            }
            expect(sum).toBeCloseTo(1, 12);
          }
        }
      }),
      { numRuns: 30 },
    );
  });

  it('match the closed-form spectrum of a ring, with the dense solver and with Lanczos', () => {
    for (const n of [30, 900]) {
      const weights = maximumDegreeWeights(buildGraph('ring', n));
      const expected = (1 + 2 * Math.cos((2 * Math.PI) / n)) / 3;
      expect(Math.abs(secondLargestModulus(weights) - expected)).toBeLessThan(1e-12);
      expect(Math.abs(secondLargestEigenvalue(weights) - expected)).toBeLessThan(1e-12);
    }
  });

  it('use the modulus of a negative eigenvalue when it dominates', () => {
    // Two agents that swap 90% of their values. The eigenvalues are 1 and 1 - 2 × 0.9.
    const weights = {
      graph: buildGraph('path', 2),
      edgeWeights: Float64Array.of(0.9, 0.9),
      selfWeights: Float64Array.of(0.1, 0.1),
    };
    expect(secondLargestModulus(weights)).toBeCloseTo(0.8, 12);
    expect(secondLargestEigenvalue(weights)).toBeCloseTo(-0.8, 12);
  });

  it('have modulus 1 in a disconnected graph and 0 in a complete graph', () => {
    expect(secondLargestModulus(metropolisWeights(buildGraph('gnp', 9, { meanDegree: 0 })))).toBe(1);
    expect(secondLargestModulus(metropolisWeights(buildGraph('complete', 50_000)))).toBe(0);
  });

  it('give the closed-form contraction factor for pairwise averaging', () => {
    expect(pairwiseAveragingFactor(buildGraph('star', 20))).toBeCloseTo(1 - 1 / 38, 12);
    expect(pairwiseAveragingFactor(buildGraph('complete', 20))).toBeCloseTo(1 - 20 / 380, 12);
  });
});
