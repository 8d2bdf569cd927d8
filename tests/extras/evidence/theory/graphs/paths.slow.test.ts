import * as fc from 'fast-check';
import Undirected from 'graphology';
import oracleDiameter from 'graphology-metrics/graph/diameter.js';
import { describe, expect, it } from 'vitest';
import type { Graph } from '../../../../../src/engine/contract/graph.ts';
import { BreadthFirst } from '../../../../../src/engine/math/graphs/breadthFirst.ts';
import { components, isConnected } from '../../../../../src/engine/math/graphs/components.ts';
import { giantFraction } from '../../../../../src/extras/evidence/theory/graphs/giant.ts';
import { boundedDiameter } from '../../../../../src/extras/evidence/theory/graphs/diameter.ts';
import { pathLengths } from '../../../../../src/extras/evidence/theory/graphs/paths.ts';
import { buildGraph, listNeighbours } from '../../../../engine/modules/topologies/helpers.ts';

function toGraphology(graph: Graph): Undirected {
  const other = new Undirected({ type: 'undirected' });
  for (let a = 0; a < graph.n; a++) other.addNode(a);
  for (let a = 0; a < graph.n; a++) for (const b of listNeighbours(graph, a)) if (a < b) other.addEdge(a, b);
  return other;
}

describe('path lengths', () => {
  it('match known values for a path, a hypercube and the karate club', () => {
    const path = pathLengths(buildGraph('path', 10));
    expect([path.mean, path.diameter]).toEqual([11 / 3, 9]);
    const cube = pathLengths(buildGraph('hypercube', 16));
    expect([cube.mean, cube.diameter]).toEqual([32 / 15, 4]);
    const club = pathLengths(buildGraph('given', 34));
    expect(club.mean).toBeCloseTo(2.408199643493761, 12);
    expect(club.diameter).toBe(5);
  });

  it('handle an edgeless graph, a single node and an implicit complete graph', () => {
    const edgeless = pathLengths(buildGraph('gnp', 3, { meanDegree: 0 }));
    expect([edgeless.mean, edgeless.diameter]).toEqual([Number.NaN, 0]);
    expect(pathLengths(buildGraph('ring', 1)).diameter).toBe(0);
    const complete = pathLengths(buildGraph('complete', 100_000));
    expect([complete.mean, complete.diameter]).toEqual([1, 1]);
  });

  it('count only pairs that can reach each other', () => {
    const twoComponents = buildGraph('given', 5, { graph: '1 2\n2 3\n4 5' });
    expect(pathLengths(twoComponents)).toEqual({ mean: 10 / 8, diameter: 2 });
  });

  it('have the diameter that graphology finds', () => {
    for (let seed = 1; seed <= 8; seed++) {
      const graph = buildGraph('watts-strogatz', 60, { eachSide: 2, rewired: 0.1 }, seed);
      if (!isConnected(graph)) continue;
      expect(pathLengths(graph).diameter).toBe(oracleDiameter(toGraphology(graph)));
    }
  });

  it('are close to the exact values when sampled', () => {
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
      const sampled = pathLengths(graph, 60 * (n + graph.targets.length / 2));
      expect(sampled.mean, id).not.toBe(exact.mean);
      // The mean distance from one source varies by up to a fifth, so that of 30 sources varies by under 4%.
      expect(Math.abs(sampled.mean / exact.mean - 1), id).toBeLessThan(0.1);
      expect(sampled.diameter, id).toBeLessThanOrEqual(exact.diameter);
    }
  });
});

describe('the bounded diameter', () => {
  it('contains the true diameter after any number of searches, and is exact after n searches', async () => {
    const setting = fc.tuple(
      fc.integer({ min: 2, max: 40 }),
      fc.double({ min: 0.5, max: 4, noNaN: true }),
      fc.nat(),
      fc.nat(10),
    );
    await fc.assert(
      fc.property(setting, ([n, meanDegree, seed, searches]) => {
        const graph = buildGraph('gnp', n, { meanDegree }, seed);
        if (graph.complete) return;
        const exact = pathLengths(graph).diameter;
        const bounded = boundedDiameter(graph, searches);
        expect(bounded.lower).toBeLessThanOrEqual(exact);
        expect(bounded.upper).toBeGreaterThanOrEqual(exact);
        expect(boundedDiameter(graph, n)).toEqual({ lower: exact, upper: exact });
      }),
    );
  });

  it('is exact after a few searches on a tree', () => {
    expect(boundedDiameter(buildGraph('tree', 100_000), 20)).toEqual({ lower: 32, upper: 32 });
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
