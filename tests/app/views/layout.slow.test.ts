import { mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { chooseLayout, normalizePlacement } from '../../../src/app/views/network/layout/layouts.ts';
import { graphOfEdges } from '../../../src/app/views/network/draw/traffic.ts';
import { forceLayout } from '../../../src/worker/layout/force.ts';
import { layeredLayout } from '../../../src/worker/layout/layered.ts';
import { drive, gossip } from '../session/helpers.ts';

const graphOf = (id: string, agents: number) => drive({ ...gossip, agents, topology: { id } }).data.graph;
const chain = (n: number, edges: number) =>
  graphOfEdges(
    n,
    range(edges).map((from) => ({ from, to: from + 1, weight: 1 })),
  );

describe('layouts', () => {
  it.each([100, 3000])('puts neighbours close without crowding, at %i agents', (n) => {
    const graph = graphOf('watts-strogatz', n);
    const { positions, spacing } = normalizePlacement(forceLayout(graph));
    const distance = (a: number, b: number) =>
      Math.hypot(positions[2 * a] - positions[2 * b], positions[2 * a + 1] - positions[2 * b + 1]);
    const toNeighbour =
      mean(range(n), (i) =>
        mean(graph.targets.subarray(graph.offsets[i], graph.offsets[i + 1]), (j) => distance(i, j)),
      ) ?? 0;
    const toStranger = mean(range(n), (i) => distance(i, (i + n / 2) % n)) ?? 0;
    expect(toNeighbour).toBeLessThan(toStranger / 3);
    expect(spacing).toBeGreaterThan(0.3 / Math.sqrt(n));
  });

  it.each([
    [1, 0],
    [2, 1],
    [3, 2],
    [30, 9],
    [1500, 4],
  ])('gives %i agents with %i edges distinct places', (n, edges) => {
    for (const layOut of [forceLayout, layeredLayout]) {
      const { positions } = normalizePlacement(layOut(chain(n, edges)));
      expect(positions.every((value) => Math.abs(value) <= 0.5001)).toBe(true);
      expect(new Set(range(n).map((i) => positions.subarray(2 * i, 2 * i + 2).join())).size).toBe(n);
    }
  });

  it.each([
    ['ring', 'ring'],
    ['complete', 'ring'],
    ['tree', 'layered'],
    ['grid', 'topology'],
    ['barabasi-albert', 'force'],
  ])('draws the %s topology with the %s layout, unless another is chosen', (topology, layout) => {
    const graph = graphOf(topology, 16);
    expect(chooseLayout(graph, topology, 'unknown')).toBe(layout);
    expect(chooseLayout(graph, topology, 'grid')).toBe('grid');
  });

  it('draws a pipeline as a line, and folds a long one into rows', () => {
    expect(chooseLayout(graphOf('complete', 6), 'complete', undefined, 'chain')).toBe('line');
    expect(chooseLayout(graphOf('complete', 40), 'complete', undefined, 'chain')).toBe('grid');
  });
});
