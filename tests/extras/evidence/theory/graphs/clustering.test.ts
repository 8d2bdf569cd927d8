import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { adjacent, degree, type Graph } from '../../../../../src/engine/contract/graph.ts';
import { meanClustering, triangles } from '../../../../../src/extras/evidence/theory/graphs/clustering.ts';
import { degreeDistribution } from '../../../../helpers/degreeDistribution.ts';
import { degreeShare } from '../../../../../src/extras/evidence/theory/graphs/degrees.ts';
import { powerLawExponent } from '../../../../../src/extras/evidence/theory/graphs/powerLaw.ts';
import { buildGraph } from '../../../../engine/modules/topologies/helpers.ts';

/** Counts the triangles at a node by testing all pairs. */
function countTrianglesNaively(graph: Graph, agent: number): number {
  let count = 0;
  for (let a = 0; a < graph.n; a++) {
    for (let b = 0; b < a; b++) {
      if (adjacent(graph, agent, a) && adjacent(graph, agent, b) && adjacent(graph, a, b)) count++;
    }
  }
  return count;
}

describe('clustering', () => {
  it('matches a brute-force triangle count', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 30 }),
        fc.double({ min: 0, max: 0.95, noNaN: true }),
        fc.nat(),
        (n, p, seed) => {
          const graph = buildGraph('gnp', n, { by: 'probability', probability: p }, seed);
          const expected = Array.from({ length: n }, (_, agent) => countTrianglesNaively(graph, agent));
          expect([...triangles(graph)]).toEqual(expected);
        },
      ),
      { numRuns: 40 },
    );
  });

  it('matches NetworkX on the karate club', () => {
    const club = buildGraph('given', 34);
    expect(meanClustering(club)).toBeCloseTo(0.5706384782076823, 12);
  });

  it('is 1 in an explicit or implicit complete graph, and 0 in a tree', () => {
    expect(meanClustering(buildGraph('complete', 9))).toBe(1);
    const explicit = buildGraph('ring', 9, { eachSide: 4 });
    expect(meanClustering(explicit)).toBe(1);
    expect(meanClustering(buildGraph('tree', 9))).toBe(0);
    for (const n of [1, 2]) expect(meanClustering(buildGraph('complete', n))).toBe(0);
    expect([...triangles(buildGraph('complete', 5))]).toEqual([6, 6, 6, 6, 6]);
  });

  it('is 3(k - 2) / 4(k - 1) in a ring lattice', () => {
    for (const half of [1, 2, 3, 7]) {
      const k = 2 * half;
      const expected = (3 * (k - 2)) / (4 * (k - 1));
      expect(meanClustering(buildGraph('ring', 100, { eachSide: half }))).toBeCloseTo(expected, 12);
    }
  });
});

describe('the degree distribution', () => {
  it('is correct for a star', () => {
    const { degrees, counts, mean, variance } = degreeDistribution(buildGraph('star', 10));
    expect([[...degrees], [...counts]]).toEqual([
      [1, 9],
      [9, 1],
    ]);
    expect([mean, variance]).toEqual([1.8, 5.76]);
  });

  it('is correct for a large implicit complete graph', () => {
    const { degrees, counts, mean, variance } = degreeDistribution(buildGraph('complete', 100_000));
    expect([degrees[0], counts[0], mean, variance]).toEqual([99_999, 100_000, 99_999, 0]);
    expect([degreeShare(buildGraph('complete', 5), 4), degreeShare(buildGraph('complete', 5), 3)]).toEqual([
      1, 0,
    ]);
  });
});

describe('the exponent of a power law', () => {
  it('matches the Hill estimator calculated by hand', () => {
    const star = buildGraph('star', 10);
    // Nine nodes of degree 1 and one of degree 9, with kMin = 1.
    const sum = 9 * Math.log(2) + Math.log(18);
    expect(powerLawExponent(star, 1)).toBeCloseTo(1 + 10 / sum, 12);
    expect(powerLawExponent(star, 10)).toBeNaN();
  });

  it('is large when all degrees are equal', () => {
    const ring = buildGraph('ring', 50);
    expect(degree(ring, 0)).toBe(2);
    expect(powerLawExponent(ring, 2)).toBeCloseTo(1 + 1 / Math.log(2 / 1.5), 12);
  });
});
