import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import { degree, type Graph } from '../../../../../src/engine/contract/graph.ts';
import { fromEdges } from '../../../../../src/engine/modules/topologies/build/edges.ts';
import { components } from '../../../../../src/engine/math/graphs/components.ts';
import {
  criticalShare,
  percolation,
  removalOrder,
  removeAgents,
} from '../../../../../src/extras/evidence/theory/graphs/removal.ts';
import { buildGraph, listNeighbours } from '../../../../engine/modules/topologies/helpers.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import { predictCriticalShare } from '../../../../helpers/graphPredictions.ts';

/** The component sizes after removing the first `removed` nodes of `order`, by rebuilding the graph. */
function componentSizesAfter(graph: Graph, order: Int32Array, removed: number): number[] {
  const removedNodes = new Set(order.subarray(0, removed));
  const kept = Array.from({ length: graph.n }, (_, agent) => agent).filter(
    (agent) => !removedNodes.has(agent),
  );
  if (kept.length === 0) return [];
  const sources: number[] = [];
  const targets: number[] = [];
  for (const [index, agent] of kept.entries()) {
    for (const other of listNeighbours(graph, agent)) {
      if (removedNodes.has(other)) continue;
      sources.push(index);
      targets.push(kept.indexOf(other));
    }
  }
  return [
    ...components(atOnce(fromEdges(kept.length, Int32Array.from(sources), Int32Array.from(targets)))).sizes,
  ];
}

describe('node removal', () => {
  it('matches rebuilding the graph after every removal', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 24 }), fc.nat(), (n, seed) => {
        const graph = buildGraph('gnp', n, { by: 'probability', probability: 0.15 }, seed);
        const order = removalOrder(graph, 'random', new Chance(seed, 'order'));
        const { giant, others } = percolation(graph, order);
        for (let removed = 0; removed <= n; removed++) {
          const sizes = componentSizesAfter(graph, order, removed).toSorted((a, b) => b - a);
          const largest = sizes[0] ?? 0;
          expect(giant[removed]).toBeCloseTo(largest / n, 12);
          const rest = sizes.slice(1).reduce((sum, size) => sum + size * size, 0);
          expect(others[removed]).toBeCloseTo(rest / n, 12);
        }
      }),
      { numRuns: 30 },
    );
  });

  it('removes the highest degrees first, with ties in random order', () => {
    const graph = buildGraph('barabasi-albert', 200, { links: 2 });
    const order = removalOrder(graph, 'degree', new Chance(1, 'order'));
    expect([...order].toSorted((a, b) => a - b)).toEqual(Array.from({ length: 200 }, (_, i) => i));
    for (let i = 1; i < 200; i++) {
      expect(degree(graph, order[i])).toBeLessThanOrEqual(degree(graph, order[i - 1]));
    }
    expect(removalOrder(graph, 'degree', new Chance(2, 'order'))).not.toEqual(order);
  });

  it('disconnects a star by removing its hub, and rejects a fraction above 1', () => {
    const star = buildGraph('star', 100);
    expect(removeAgents(star, 0.01, 'degree', new Chance(1, 'order'))).toBe(0.01);
    expect(removeAgents(star, 0, 'degree', new Chance(1, 'order'))).toBe(1);
    expect(removeAgents(buildGraph('complete', 1000), 0.25, 'degree', new Chance(1, 'order'))).toBe(0.75);
    expect(() => removeAgents(star, 1.5, 'random', new Chance(1, 'order'))).toThrow(
      /share is 1.5, expected 0 to 1/,
    );
  });

  it('has a low threshold for a path and a high one for a scale-free graph', () => {
    expect(criticalShare(buildGraph('path', 10_000), 'random', new Chance(1, 'order'))).toBeLessThan(0.02);
    expect(predictCriticalShare(buildGraph('barabasi-albert', 10_000))).toBeGreaterThan(0.9);
    expect(predictCriticalShare(buildGraph('ring', 100))).toBe(0);
  });
});
