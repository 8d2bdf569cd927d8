import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EdgeList, fromEdges } from '../../../../src/engine/modules/topologies/build/edges.ts';
import { EdgeSet } from '../../../../src/engine/modules/topologies/build/edgeSet.ts';
import { adjacent, edgeCount } from '../../../../src/engine/contract/graph.ts';
import { listNeighbours } from './helpers.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';

const edgeLists = fc.array(fc.tuple(fc.nat(9), fc.nat(9)), { maxLength: 60 });

describe('fromEdges', () => {
  it('sorts adjacency rows and drops self-loops and duplicate edges', () => {
    const graph = atOnce(fromEdges(4, Int32Array.of(3, 0, 1, 2, 3), Int32Array.of(0, 3, 3, 2, 2)));
    expect([0, 1, 2, 3].map((agent) => listNeighbours(graph, agent))).toEqual([[3], [3], [3], [0, 1, 2]]);
    expect(edgeCount(graph)).toBe(3);
  });

  it('contains exactly the given edges, in both directions', async () => {
    await fc.assert(
      fc.property(edgeLists, (input) => {
        const edges = new EdgeList(1);
        for (const [a, b] of input) edges.push(a, b);
        const graph = atOnce(edges.graph(10));
        for (let a = 0; a < 10; a++) {
          for (let b = 0; b < 10; b++) {
            const isExpected =
              a !== b && input.some(([x, y]) => (x === a && y === b) || (x === b && y === a));
            expect(adjacent(graph, a, b)).toBe(isExpected);
          }
        }
      }),
    );
  });

  it('rejects out-of-range endpoints, an empty graph and unequal array lengths', () => {
    expect(() => atOnce(fromEdges(2, Int32Array.of(0), Int32Array.of(2)))).toThrow(
      /edge 0 joins 0 and 2, expected agents/,
    );
    expect(() => atOnce(fromEdges(2, Int32Array.of(0), Int32Array.of(-1)))).toThrow(/expected agents/);
    expect(() => atOnce(fromEdges(0, Int32Array.of(), Int32Array.of()))).toThrow(/agents: got 0/);
    expect(() => atOnce(fromEdges(2, Int32Array.of(0, 1), Int32Array.of(1)))).toThrow(
      /2 sources and 1 targets/,
    );
  });
});

describe('EdgeSet', () => {
  it('matches a Set of strings under any sequence of insertions and lookups', async () => {
    const operations = fc.array(fc.tuple(fc.boolean(), fc.nat(20), fc.nat(20)), { maxLength: 400 });
    await fc.assert(
      fc.property(operations, (input) => {
        const set = new EdgeSet(1);
        const model = new Set<string>();
        for (const [shouldAdd, a, b] of input) {
          const key = `${Math.min(a, b)}-${Math.max(a, b)}`;
          expect(set.has(b, a)).toBe(model.has(key));
          if (shouldAdd) {
            expect(set.add(a, b)).toBe(!model.has(key));
            model.add(key);
          }
          expect(set.size).toBe(model.size);
        }
      }),
    );
  });

  it('grows beyond its initial capacity', () => {
    const set = new EdgeSet(1);
    for (let i = 0; i < 10_000; i++) set.add(i, i + 1);
    expect(set.size).toBe(10_000);
    expect(set.has(5001, 5000)).toBe(true);
    expect(set.has(5000, 5002)).toBe(false);
  });
});
