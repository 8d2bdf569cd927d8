import { expect, it } from 'vitest';
import type { TreeState } from '../../../../src/engine/modules/protocols/dissemination/spanningTree/state.ts';
import type { PushSumState } from '../../../../src/engine/modules/protocols/aggregation/pushSum.ts';
import { expectBinomial, expectClose, openLayer, watchMessages } from '../../../helpers/layers.ts';

it.each([
  { announceDelays: 0.5, sentAt: 5.05 },
  { announceDelays: 3, sentAt: 5.3 },
])('Plumtree announces an update after $announceDelays latencies', ({ announceDelays, sentAt }) => {
  const { world, host, module } = openLayer('protocol', {
    agents: 3,
    protocol: { id: 'plumtree', announceDelays },
  });
  // The first update, from agent 0, makes the link between the other two lazy.
  world.addCommand({ time: 5, do: 'inject', agent: 1 });
  world.advance(4);
  const sent = watchMessages(host);
  world.advance(6);
  const announcement = sent.find(({ kind }) => module.messages?.[kind].id === 'ihave');
  expect(announcement).toMatchObject({ from: 1, to: 2, time: expect.closeTo(sentAt, 9) });
});

it.each([0.5, 3])('a certain Reed–Frost infection moves one hop in a period of %d s', (periodSeconds) => {
  const { world } = openLayer('protocol', {
    topology: { id: 'path' },
    protocol: { id: 'reed-frost', chance: 1, periodSeconds },
  });
  const [third, fourth] = [3, 4].map((cases) => {
    world.advance(100, Infinity, () => world.items.reached[0] === cases);
    return world.now;
  });
  expect(fourth - third).toBeCloseTo(periodSeconds, 9);
});

it('averaging repeats the given initial values until every agent has one', () => {
  const { state } = openLayer<PushSumState>('protocol', {
    protocol: { id: 'push-sum', initial: 'given', given: [[7, 2, 5]] },
  });
  expectClose(state.s, [7, 2, 5, 7]);
});

it.each([
  { protocol: { id: 'push-sum', partner: 'others' }, share: 1 },
  { protocol: { id: 'push-sum', partner: 'self' }, share: 2 / 3 },
  { protocol: { id: 'majority-dynamics', samples: 1, itself: false }, share: 1 },
  { protocol: { id: 'majority-dynamics', samples: 1, itself: true }, share: 2 / 3 },
])('on a ring, $protocol picks a neighbour with probability $share', ({ protocol, share }) => {
  const { world, host } = openLayer('protocol', { agents: 300, topology: { id: 'ring' }, protocol });
  const sent = watchMessages(host);
  // All agents send their first message in one round.
  world.advance(100, Infinity, () => sent.length > 0);
  expectBinomial(sent.length, 300, share);
});

// Agent 1 of 4 waits an extra quarter of an interval, so that agents do not all claim the root at once.
it.each([
  { patience: 2, silence: 4.5 },
  { patience: 5, silence: 10.5 },
])('a spanning tree replaces a root that has missed $patience Hellos', ({ patience, silence }) => {
  const { world, state } = openLayer<TreeState>('protocol', {
    protocol: { id: 'spanning-tree', helloSeconds: 2, patience },
  });
  world.advance(15);
  world.crash(0);
  const lastHelloAt = state.lastHelloAt[1];
  world.advance(100, Infinity, () => state.root[1] === 1);
  expect(world.now - lastHelloAt).toBeCloseTo(silence, 9);
});
