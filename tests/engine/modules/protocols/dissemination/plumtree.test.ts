import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import {
  buildOverlay,
  linkIndex,
} from '../../../../../src/engine/modules/protocols/dissemination/plumtree/overlay.ts';
import {
  countEagerPeers,
  type PlumtreeState,
} from '../../../../../src/engine/modules/protocols/dissemination/plumtree/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { worldWith } from '../helpers.ts';

describe('Plumtree', () => {
  it('prunes the overlay to a spanning tree', () => {
    const world = worldWith({ id: 'plumtree' }, { agents: 50, environment: { limit: 12, meanSeconds: 6 } });
    world.advance(400);
    expect(metricValues(world)['protocol.eagerLinks']).toBe(49);
    expect(world.items.reached[11]).toBe(50);
  });

  it('grafts a link when an inner node crashes', () => {
    const world = worldWith(
      { id: 'plumtree', peers: 6 },
      { agents: 40, environment: { limit: 3, meanSeconds: 5 } },
    );
    world.advance(100);
    const state = layerState<PlumtreeState>(world);
    // The agent with the most eager peers is an inner node of the tree.
    const innerNode = Array.from({ length: 39 }, (_, i) => i + 1).reduce(
      (best, agent) => (countEagerPeers(state, agent) > countEagerPeers(state, best) ? agent : best),
      1,
    );
    world.crash(innerNode);
    world.addCommand({ time: 100, do: 'inject', agent: 0 });
    world.advance(130);
    expect(world.items.reached[3]).toBe(39);
    expect(state.grafts).toBeGreaterThan(0);
  });

  it('builds a sparse, symmetric, connected overlay', () => {
    const { host } = worldWith({ id: 'plumtree' }, { agents: 200 }).layers[0];
    const overlay = buildOverlay(host, 4);
    const reachable = new Set([0]);
    for (const agent of reachable)
      for (let link = overlay.offsets[agent]; link < overlay.offsets[agent + 1]; link++) {
        expect(linkIndex(overlay, overlay.targets[link], agent)).toBeGreaterThanOrEqual(0);
        reachable.add(overlay.targets[link]);
      }
    expect(reachable.size).toBe(200);
    expect(overlay.targets.length / 200).toBeLessThanOrEqual(4);
  });
});
