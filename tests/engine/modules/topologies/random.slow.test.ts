import { describe, expect, it } from 'vitest';
import { edgeCount, type Graph } from '../../../../src/engine/contract/graph.ts';
import { components } from '../../../../src/engine/math/graphs/components.ts';
import { degreeDistribution } from '../../../helpers/degreeDistribution.ts';
import { listEdges, buildGraph, meanOverSeeds, listNeighbours } from './helpers.ts';

const meanDegree = (graph: Graph): number => (2 * edgeCount(graph)) / graph.n;

/** Checks that the mean over seeds is within four standard errors of the expected value. */
function expectMean(seeds: number, expected: number, measure: (seed: number) => number): void {
  const { mean, error } = meanOverSeeds(seeds, measure);
  expect(Math.abs(mean - expected), `${mean} ± ${error}, expected ${expected}`).toBeLessThan(4 * error);
}

describe('G(n, p)', () => {
  it('has the requested mean degree', () => {
    expectMean(40, 6, (seed) => meanDegree(buildGraph('gnp', 500, { meanDegree: 6 }, seed)));
  });

  it('has binomial degrees', () => {
    const { variance } = degreeDistribution(
      buildGraph('gnp', 50_000, { by: 'probability', probability: 2e-4 }),
    );
    // (n - 1) p (1 - p) = 9.9978; the variance of 50,000 draws has a standard error of 0.065.
    expect(Math.abs(variance - 9.9978)).toBeLessThan(4 * 0.065);
  });

  it('includes each edge equally often', () => {
    const counts = new Map<string, number>();
    for (let seed = 1; seed <= 3000; seed++) {
      for (const edge of listEdges(buildGraph('gnp', 5, { by: 'probability', probability: 0.3 }, seed))) {
        counts.set(edge, (counts.get(edge) ?? 0) + 1);
      }
    }
    // Ten binomials with mean 900 and variance 630. Chi-square with 10 df exceeds 35 with p = 0.0001.
    const chiSquare = [...counts.values()].reduce((sum, count) => sum + (count - 900) ** 2 / 630, 0);
    expect(counts.size).toBe(10);
    expect(chiSquare).toBeLessThan(35);
  });

  it('is an implicit complete graph at p = 1 and has no edges at p = 0', () => {
    expect(buildGraph('gnp', 100_000, { by: 'probability', probability: 1 }).complete).toBe(true);
    const empty = buildGraph('gnp', 3, { meanDegree: 0 });
    expect(edgeCount(empty)).toBe(0);
    expect(empty.warnings).toEqual([
      'The graph has 3 components, the largest with 1 of 3 agents, 3 isolated agents: messages cannot reach every agent.',
    ]);
  });

  it('rejects too many edges before generating any', () => {
    expect(() => buildGraph('gnp', 1_000_000, { meanDegree: 200 })).toThrow(
      /topology.meanDegree: got 1000\d+ edges/,
    );
  });
});

describe('random regular', () => {
  it('gives every agent the requested degree, for every feasible degree', () => {
    for (let n = 1; n <= 24; n++) {
      for (let degree = 0; degree < n; degree++) {
        const graph = buildGraph('random-regular', n, { degree: degree }, n * 100 + degree);
        const { minimum, maximum } = degreeDistribution(graph);
        expect([minimum, maximum], `n ${n}, degree ${degree}`).toEqual([degree, degree]);
        expect(graph.n - n).toBe((n * degree) % 2);
      }
    }
  });

  it('warns when it adds an agent or lowers the degree', () => {
    expect(buildGraph('random-regular', 5, { degree: 3 }).warnings).toEqual([
      'No regular graph has 5 agents of degree 3, because the degree sum is odd; one agent was added.',
    ]);
    expect(buildGraph('random-regular', 4, { degree: 9 }).warnings).toEqual([
      'With 4 agents the degree is at most 3, not 9.',
    ]);
  });

  it('samples the perfect matchings of six nodes uniformly', () => {
    const counts = new Map<string, number>();
    for (let seed = 1; seed <= 3000; seed++) {
      const sample = listEdges(buildGraph('random-regular', 6, { degree: 1 }, seed)).join(' ');
      counts.set(sample, (counts.get(sample) ?? 0) + 1);
    }
    expect(counts.size).toBe(15);
    expect([...counts.values()].reduce((sum, count) => sum + (count - 200) ** 2 / 200, 0)).toBeLessThan(42);
  });
});

describe('small worlds', () => {
  it('Watts–Strogatz equals the ring lattice at p = 0, and rewiring preserves the edge count', () => {
    expect(listEdges(buildGraph('watts-strogatz', 20, { rewired: 0 }))).toEqual(
      listEdges(buildGraph('ring', 20, { eachSide: 3 })),
    );
    for (const rewired of [0.1, 0.5, 1]) {
      expect(edgeCount(buildGraph('watts-strogatz', 200, { rewired }))).toBe(600);
    }
  });

  it('Watts–Strogatz keeps one endpoint of every rewired edge', () => {
    const graph = buildGraph('watts-strogatz', 300, { eachSide: 3, rewired: 1 });
    expect(degreeDistribution(graph).minimum).toBeGreaterThanOrEqual(3);
  });

  it('Watts–Strogatz rewires the requested fraction of edges', () => {
    const lattice = new Set(listEdges(buildGraph('ring', 1000, { eachSide: 3 })));
    // About one rewired edge in 1,000 lands on a vacated lattice edge, well within the tolerance.
    expectMean(20, 0.2, (seed) => {
      const graph = buildGraph('watts-strogatz', 1000, { eachSide: 3, rewired: 0.2 }, seed);
      return listEdges(graph).filter((edge) => !lattice.has(edge)).length / 3000;
    });
  });
});

describe('Barabási–Albert', () => {
  it('starts from a clique of m + 1 nodes and adds m edges per new node', () => {
    expect(edgeCount(buildGraph('barabasi-albert', 10_000, { links: 2 }))).toBe(19_997);
    expect(edgeCount(buildGraph('barabasi-albert', 10_000, { links: 4 }))).toBe(39_990);
    expect(edgeCount(buildGraph('barabasi-albert', 4, { links: 5 }))).toBe(6);
  });

  it('attaches with probability proportional to degree', () => {
    // With m = 1, the fourth node sees degrees 2, 1 and 1, so it picks the hub with probability 1/2.
    expectMean(2000, 0.5, (seed) => {
      const graph = buildGraph('barabasi-albert', 4, { links: 1 }, seed);
      return degreeDistribution(graph).maximum === 3 ? 1 : 0;
    });
  });
});

describe('stochastic block model', () => {
  it('has equal clusters with the requested intra- and inter-cluster degrees', () => {
    const values = { clusters: 4, inside: 5, outside: 1.5 };
    const graph = buildGraph('stochastic-block', 402, values);
    const sizes = [0, 1, 2, 3].map(
      (group) => (graph.groups ?? []).filter((candidate) => candidate === group).length,
    );
    expect(sizes.toSorted((a, b) => a - b)).toEqual([100, 100, 101, 101]);
    const countInternalEdges = (candidate: Graph): number =>
      listEdges(candidate).filter((edge) => {
        const [a, b] = edge.split('-').map(Number);
        return candidate.groups?.[a] === candidate.groups?.[b];
      }).length;
    expectMean(30, 5, (seed) => {
      const sample = buildGraph('stochastic-block', 402, values, seed);
      return (2 * countInternalEdges(sample)) / 402;
    });
    expectMean(30, 1.5, (seed) => {
      const sample = buildGraph('stochastic-block', 402, values, seed);
      return (2 * (edgeCount(sample) - countInternalEdges(sample))) / 402;
    });
  });

  it('warns that it is disconnected when the inter-cluster degree is 0', () => {
    const graph = buildGraph('stochastic-block', 40, { clusters: 4, inside: 9, outside: 0 });
    expect(components(graph).count).toBe(4);
    expect(graph.warnings).toEqual([
      'Each cluster is already complete, so the intra-cluster degree is capped.',
      'The graph has 4 components, the largest with 10 of 40 agents: messages cannot reach every agent.',
    ]);
  });
});

describe('random geometric', () => {
  it('links exactly the pairs within the radius', () => {
    const graph = buildGraph('random-geometric', 200, { by: 'radius', radius: 0.13 });
    const positions = graph.positions ?? new Float32Array();
    for (let a = 0; a < graph.n; a++) {
      const near = Array.from({ length: graph.n }, (_, b) => b).filter(
        (b) =>
          b !== a &&
          Math.hypot(positions[2 * a] - positions[2 * b], positions[2 * a + 1] - positions[2 * b + 1]) <=
            0.13,
      );
      expect(listNeighbours(graph, a)).toEqual(near);
    }
  });

  it('has the requested mean degree despite boundary effects', () => {
    expectMean(60, 10, (seed) => meanDegree(buildGraph('random-geometric', 200, { meanDegree: 10 }, seed)));
  });
});
