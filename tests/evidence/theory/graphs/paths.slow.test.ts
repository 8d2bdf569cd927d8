import fc from 'fast-check';
import Undirected from 'graphology';
import oracleDiameter from 'graphology-metrics/graph/diameter.js';
import { describe, expect, it } from 'vitest';
import { Chance } from '../../../../src/engine/math/chance.ts';
import type { Graph } from '../../../../src/engine/contract/graph.ts';
import { BreadthFirst } from '../../../../src/engine/math/graphs/breadthFirst.ts';
import { components, isConnected } from '../../../../src/engine/math/graphs/components.ts';
import { giantFraction } from '../../../../src/evidence/theory/graphs/giant.ts';
import { boundedDiameter } from '../../../../src/evidence/theory/graphs/diameter.ts';
import { pathLengths } from '../../../../src/evidence/theory/graphs/paths.ts';
import { buildGraph, listNeighbours } from '../../../engine/modules/topologies/helpers.ts';

function toGraphology(graph: Graph): Undirected {
  const other = new Undirected({ type: 'undirected' });
  for (let a = 0; a < graph.n; a++) other.addNode(a);
  for (let a = 0; a < graph.n; a++) for (const b of listNeighbours(graph, a)) if (a < b) other.addEdge(a, b);
  return other;
}

describe('path lengths', () => {
  it('match known values for a path, a hypercube and the karate club', () => {
    const path = pathLengths(buildGraph('path', 10));
    expect([path.mean.value, path.diameter.value, path.reachable.value]).toEqual([11 / 3, 9, 1]);
    const cube = pathLengths(buildGraph('hypercube', 16));
    expect([cube.mean.value, cube.diameter.value]).toEqual([32 / 15, 4]);
    const club = pathLengths(buildGraph('given', 34));
    expect(club.mean.value).toBeCloseTo(2.408199643493761, 12);
    expect(club.diameter).toEqual({ value: 5, exact: true, lower: 5, upper: 5 });
  });

  it('handle an edgeless graph, a single node and an implicit complete graph', () => {
    const edgeless = pathLengths(buildGraph('gnp', 3, { meanDegree: 0 }));
    expect([edgeless.mean.value, edgeless.diameter.value, edgeless.reachable.value]).toEqual([
      Number.NaN,
      0,
      0,
    ]);
    expect(pathLengths(buildGraph('ring', 1)).diameter.value).toBe(0);
    const complete = pathLengths(buildGraph('complete', 100_000));
    expect([complete.mean.value, complete.diameter.value]).toEqual([1, 1]);
  });

  it('count only pairs that can reach each other', () => {
    const twoComponents = buildGraph('given', 5, { graph: '1 2\n2 3\n4 5' });
    const { mean, diameter, reachable } = pathLengths(twoComponents);
    expect([mean.value, diameter.value, reachable.value]).toEqual([10 / 8, 2, 0.4]);
  });

  it('have the diameter that graphology finds', () => {
    for (let seed = 1; seed <= 8; seed++) {
      const graph = buildGraph('watts-strogatz', 60, { eachSide: 2, rewired: 0.1 }, seed);
      if (!isConnected(graph)) continue;
      expect(pathLengths(graph).diameter.value).toBe(oracleDiameter(toGraphology(graph)));
    }
  });

  it('are marked inexact when sampled, with bounds that contain the exact values', () => {
    const cases: [string, number][] = [
      ['watts-strogatz', 2000],
      ['barabasi-albert', 2000],
      ['grid', 2000],
      ['gnp', 2000],
      ['tree', 2000],
    ];
    for (const [id, n] of cases) {
      const graph = buildGraph(id, n, id === 'gnp' ? { meanDegree: 2 } : {});
      const exact = pathLengths(graph);
      const sampled = pathLengths(graph, new Chance(5, 'sources'), 60 * (n + graph.targets.length / 2));
      expect(exact.mean.exact).toBe(true);
      expect(sampled.mean.exact).toBe(false);
      expect(sampled.mean.lower).toBeLessThanOrEqual(exact.mean.value);
      expect(sampled.mean.upper).toBeGreaterThanOrEqual(exact.mean.value);
      expect(sampled.reachable.lower).toBeLessThanOrEqual(exact.reachable.value);
      expect(sampled.reachable.upper).toBeGreaterThanOrEqual(exact.reachable.value);
      expect(sampled.diameter.lower).toBeLessThanOrEqual(exact.diameter.value);
      expect(sampled.diameter.upper).toBeGreaterThanOrEqual(exact.diameter.value);
    }
  });

  it('have confidence intervals with about 95% coverage', () => {
    const graph = buildGraph('barabasi-albert', 400);
    const exact = pathLengths(graph).mean.value;
    let covered = 0;
    for (let seed = 1; seed <= 200; seed++) {
      const { mean } = pathLengths(graph, new Chance(seed, 'sources'), 40 * (400 + graph.targets.length / 2));
      if (mean.lower <= exact && exact <= mean.upper) covered++;
    }
    // The expected count is 190 with a standard deviation of 3. Skewed samples of 20 cover slightly less.
    expect(covered).toBeGreaterThan(175);
  });
});

describe('the bounded diameter', () => {
  it('contains the true diameter after any number of searches, and is exact after n searches', () => {
    const setting = fc.tuple(
      fc.integer({ min: 2, max: 40 }),
      fc.double({ min: 0.5, max: 4, noNaN: true }),
      fc.nat(),
      fc.nat(10),
    );
    fc.assert(
      fc.property(setting, ([n, meanDegree, seed, searches]) => {
        const graph = buildGraph('gnp', n, { meanDegree }, seed);
        if (graph.complete) return;
        const exact = pathLengths(graph).diameter.value;
        const bounded = boundedDiameter(graph, searches);
        expect(bounded.lower).toBeLessThanOrEqual(exact);
        expect(bounded.upper).toBeGreaterThanOrEqual(exact);
        const exhaustive = boundedDiameter(graph, n);
        expect([exhaustive.value, exhaustive.exact]).toEqual([exact, true]);
      }),
    );
  });

  it('is exact after a few searches on a tree', () => {
    expect(boundedDiameter(buildGraph('tree', 100_000), 20)).toEqual({
      value: 32,
      exact: true,
      lower: 32,
      upper: 32,
    });
  });
});

describe('components', () => {
  it('are numbered by their lowest agent', () => {
    const graph = buildGraph('given', 6, { graph: '0 3\n1 4\n4 2\n5' });
    const { count, of: componentOf, sizes } = components(graph);
    expect([count, [...componentOf], [...sizes]]).toEqual([3, [0, 1, 1, 0, 1, 2], [2, 3, 1]]);
    expect(giantFraction(graph)).toBe(0.5);
    expect(isConnected(graph)).toBe(false);
  });

  it('match the nodes that a breadth-first search reaches', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const graph = buildGraph('gnp', 50, { meanDegree: 1.5 }, seed);
      const { of: componentOf, sizes } = components(graph);
      const search = new BreadthFirst(graph);
      for (let a = 0; a < graph.n; a++) expect(search.from(a).reached).toBe(sizes[componentOf[a]]);
    }
  });
});
