import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Param, Value } from '../../../../src/engine/contract/params.ts';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { adjacent, degree, edgeCount, type Graph, neighbour } from '../../../../src/engine/contract/graph.ts';
import { topologies } from '../../../../src/engine/modules/topologies/index.ts';
import { components } from '../../../../src/engine/math/graphs/components.ts';
import type { Topology } from '../../../../src/engine/contract/topology.ts';
import { buildGraph, getTopology } from './helpers.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';

/** Any value that a parameter allows. */
function arbitraryValue(param: Param): fc.Arbitrary<Value> {
  if (param.kind === 'choice') return fc.constantFrom(...param.options.map((option) => option.value));
  if (param.kind === 'toggle') return fc.boolean();
  if (param.kind !== 'number') return fc.constant(param.default);
  const { min, max } = param;
  return param.integer
    ? fc.oneof(fc.integer({ min, max: Math.min(max, min + 8) }), fc.constant(max))
    : fc.oneof(fc.double({ min, max, noNaN: true }), fc.double({ min, max: Math.min(max, 5), noNaN: true }));
}

const arbitraryValues = (entry: Topology): fc.Arbitrary<Record<string, Value>> =>
  fc.record(
    Object.fromEntries(Object.entries(entry.params).map(([key, param]) => [key, arbitraryValue(param)])),
  );

/** Checks that the graph is symmetric, has no self-loops, and has sorted rows that match the accessors. */
function expectSimple(graph: Graph): void {
  if (graph.complete) return;
  const { n, offsets, targets } = graph;
  expect(offsets.length).toBe(n + 1);
  expect(offsets[n]).toBe(targets.length);
  let sum = 0;
  for (let a = 0; a < n; a++) {
    sum += degree(graph, a);
    for (let k = 0; k < degree(graph, a); k++) {
      const b = neighbour(graph, a, k);
      if (b === a || b < 0 || b >= n || !adjacent(graph, b, a)) expect.unreachable(`${a} to ${b}`);
      if (k > 0 && neighbour(graph, a, k - 1) >= b) expect.unreachable(`row ${a} does not ascend`);
    }
  }
  expect(sum).toBe(2 * edgeCount(graph));
}

/** Checks that positions are in the unit square, groups are in range and warnings are sentences. */
function expectValidMetadata(graph: Graph): void {
  if (graph.positions) {
    expect(graph.positions.length).toBe(2 * graph.n);
    expect(graph.positions.every((coordinate) => coordinate >= 0 && coordinate <= 1)).toBe(true);
  }
  if (graph.groups) {
    expect(graph.groups.length).toBe(graph.n);
    expect(graph.groups.every((group) => group >= 0 && group < graph.n)).toBe(true);
  }
  for (const warning of graph.warnings ?? []) expect(warning).toMatch(/^[A-Z0-9].*\.$/);
}

describe.each([...topologies.keys()])('%s', (id) => {
  const entry = getTopology(id);
  const setting = fc.record({
    n: fc.oneof(fc.constantFrom(1, 2, 3), fc.integer({ min: 1, max: 70 })),
    seed: fc.nat(),
    values: arbitraryValues(entry),
  });

  it('builds a simple graph of the declared size for any parameters', async () => {
    await fc.assert(
      fc.property(setting, ({ n, seed, values }) => {
        const graph = atOnce(entry.build(n, values, new Chance(seed, 'topology')));
        expect(graph.n).toBe(entry.size ? entry.size(n, values) : n);
        expectSimple(graph);
        expectValidMetadata(graph);
        // A user who links each agent to nobody needs no warning.
        const needsWarning = components(graph).count > 1 && values.links !== 'none';
        expect((graph.warnings ?? []).some((warning) => warning.includes('components'))).toBe(needsWarning);
      }),
      { numRuns: 60 },
    );
  });

  it('has an idempotent size adjustment', async () => {
    await fc.assert(
      fc.property(setting, ({ n, values }) => {
        const size = entry.size ? entry.size(n, values) : n;
        expect(entry.size ? entry.size(size, values) : size).toBe(size);
      }),
      { numRuns: 100 },
    );
  });

  it('is deterministic for a given seed', async () => {
    await fc.assert(
      fc.property(setting, ({ n, seed, values }) => {
        const first = atOnce(entry.build(n, values, new Chance(seed, 'topology')));
        const second = atOnce(entry.build(n, values, new Chance(seed, 'topology')));
        expect(second).toEqual(first);
      }),
      { numRuns: 20 },
    );
  });

  if (id !== 'given')
    it('rejects zero agents', () => {
      expect(() => buildGraph(id, 0)).toThrow(/^agents: got 0, expected/);
    });
});

const RANDOM_TOPOLOGIES = [
  'hierarchy',
  'gnm',
  'newman-watts',
  'gnp',
  'random-regular',
  'watts-strogatz',
  'barabasi-albert',
  'stochastic-block',
  'random-geometric',
];

describe.each(RANDOM_TOPOLOGIES)('%s', (id) => {
  it('differs from seed to seed', () => {
    expect(buildGraph(id, 60, {}, 2).targets).not.toEqual(buildGraph(id, 60, {}, 1).targets);
  });
});
