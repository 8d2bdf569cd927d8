import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TreeState } from '../../../../../src/engine/modules/protocols/dissemination/spanningTree/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { runUntilFullCoverage, worldWith } from '../helpers.ts';

const regularGraph = { id: 'random-regular', degree: 6 };

describe('the spanning tree', () => {
  it('connects every agent to root 0 without a cycle', async () => {
    await fc.assert(
      fc.property(fc.nat(500), fc.integer({ min: 2, max: 50 }), (seed, agents) => {
        const world = worldWith(
          { id: 'spanning-tree' },
          { seed, agents, topology: { id: 'watts-strogatz' } },
        );
        world.advance(20);
        const { parent, root } = layerState<TreeState>(world);
        for (let agent = 0; agent < agents; agent++) {
          expect(root[agent]).toBe(0);
          let ancestor = agent;
          let steps = 0;
          while (ancestor !== 0 && steps <= agents) {
            ancestor = parent[ancestor];
            steps += 1;
          }
          expect(ancestor).toBe(0);
        }
      }),
      { numRuns: 30 },
    );
  });

  it('sends exactly n − 1 messages per update once the tree is built', () => {
    const world = worldWith(
      { id: 'spanning-tree', helloSeconds: 600 },
      { agents: 40, topology: { id: 'grid' } },
    );
    world.advance(30);
    const before = world.transport.sent;
    world.addCommand({ time: 30, do: 'inject', agent: 17 });
    world.advance(60);
    expect(world.items.reached[1]).toBe(40);
    expect(world.transport.sent - before).toBe(39);
  });

  it('repairs itself when the root or an inner agent crashes, and delivers missed updates', () => {
    for (const crashed of [0, 1, 2]) {
      const world = worldWith(
        { id: 'spanning-tree', helloSeconds: 2 },
        { agents: 40, topology: { id: 'watts-strogatz' } },
      );
      world.advance(10);
      world.crash(crashed);
      world.addCommand({ time: 10, do: 'inject', agent: 30 });
      world.advance(40);
      expect(world.items.reached[1]).toBe(39);
      const { root } = layerState<TreeState>(world);
      const roots = new Set([...root].filter((_, agent) => agent !== crashed));
      expect([...roots]).toEqual([crashed === 0 ? 1 : 0]);
      world.restart(crashed);
      world.advance(80);
      expect(world.items.reached[1]).toBe(40);
    }
  });

  it('reaches every agent despite 30% message loss', () => {
    const world = worldWith(
      { id: 'spanning-tree' },
      { agents: 30, topology: regularGraph, network: { loss: 0.3 } },
    );
    expect(runUntilFullCoverage(world, 300)).toBe(30);
  });
});
