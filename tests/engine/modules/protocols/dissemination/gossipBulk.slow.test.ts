import { expect, it } from 'vitest';
import type { Protocol } from '../../../../../src/engine/contract/protocol.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import type { FactsState } from '../../../../../src/engine/modules/environments/workloads/facts/state.ts';
import { gossip } from '../../../../../src/engine/modules/protocols/dissemination/gossip/index.ts';
import type { GossipState } from '../../../../../src/engine/modules/protocols/dissemination/gossip/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { fingerprint } from '../../../../../src/analysis/conformance/worlds.ts';

const optimized = gossip as unknown as Protocol;

/**
 * Gossip without its fast paths: agents make their contacts one at a time, and messages are received singly.
 */
const unoptimized: Protocol = {
  ...optimized,
  receiveMany: undefined,
  round(state, host, values) {
    (state as GossipState).rounds += 1;
    for (let agent = 0; agent < host.n; agent++)
      if (host.alive[agent]) optimized.onTimer?.(state, host, values, agent, 0, 0);
  },
};

it.each<[string, Partial<Scenario>]>([
  ['one update', {}],
  ['a fanout of three', { protocol: { id: 'gossip', mode: 'push', fanout: 3 } }],
  ['all 32 bits of a word in use', { environment: { id: 'facts', meanSeconds: 0.4, memory: 32 } }],
  [
    'isolated agents',
    { topology: { id: 'gnp', meanDegree: 3 }, environment: { id: 'facts', witnesses: 0.5 } },
  ],
  [
    'updates retired while in flight',
    { environment: { id: 'facts', meanSeconds: 2, memory: 1, witnesses: 0.3 } },
  ],
  ['full coverage before the crash', { protocol: { id: 'gossip', mode: 'push', fanout: 8 } }],
  ['more agents than fit in one chunk', { agents: 9001 }],
  ['a single agent', { agents: 1 }],
])('bulk pushes give the same run as single pushes: %s', (_name, overrides) => {
  const scenario: Scenario = {
    version: 1,
    seed: 2,
    agents: 5003,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'gossip', mode: 'push' },
    environment: { id: 'facts', limit: 1 },
    ...overrides,
  };
  const [bulk, single] = [optimized, unoptimized].map((protocol) => {
    const world = openWorld(scenario, [{ time: 9.5, do: 'crash', agent: 0 }], { digest: true, protocol });
    world.advance(12.5);
    world.restart(0, true);
    world.advance(20);
    return [
      fingerprint(world),
      world.transport.save(),
      world.redundant,
      world.notes,
      layerState<FactsState>(world, 'environment'),
    ];
  });
  expect(bulk).toEqual(single);
});

it.each<[string, string, Partial<Protocol>]>([
  ['pull replies, which are marked as new until the next round', 'pull', {}],
  ['pushes, when a layer needs a `learned` call per agent', 'push', { learned: () => undefined }],
])('receiveMany gives the same run as receive: %s', (_name, mode, hooks) => {
  const scenario = {
    version: 1,
    seed: 2,
    agents: 2000,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.6 },
    protocol: { id: 'gossip', mode },
    environment: { id: 'facts', limit: 1, witnesses: 0.1 },
  };
  const [bulk, single] = [optimized, { ...optimized, receiveMany: undefined }].map((protocol) => {
    const world = openWorld(scenario, [], { digest: true, protocol: { ...protocol, ...hooks } });
    world.advance(8);
    return fingerprint(world);
  });
  expect(bulk).toBe(single);
});
