import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Choice } from '../../../../../src/engine/contract/scenario.ts';
import type { GossipState } from '../../../../../src/engine/modules/protocols/dissemination/gossip/state.ts';
import type { BitArray, SeenSet } from '../../../../../src/engine/modules/protocols/shared/seenSet.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { countInFlight } from '../../../../../src/analysis/conformance/worlds.ts';
import { runUntilFullCoverage, worldWith } from '../helpers.ts';

/** Protocols that guarantee full coverage on a connected graph without message loss. */
const reliableProtocols: Choice[] = [
  { id: 'gossip', mode: 'push' },
  { id: 'gossip', mode: 'pull' },
  { id: 'gossip', mode: 'push-pull', timing: 'poisson' },
  { id: 'anti-entropy', mode: 'push' },
  { id: 'anti-entropy', mode: 'pull', timing: 'poisson' },
  { id: 'flooding' },
  { id: 'broadcast' },
  { id: 'spanning-tree' },
  { id: 'plumtree' },
  { id: 'bracha' },
  { id: 'crdt', kind: 'or-set' },
];

const connectedTopology = fc.oneof(
  fc.constant({ id: 'complete' }),
  fc.constant({ id: 'ring' }),
  fc.constant({ id: 'star' }),
  fc.constant({ id: 'tree', children: 3 }),
  fc.constant({ id: 'grid' }),
  fc.constant({ id: 'path' }),
);

describe.each(reliableProtocols)('$id $mode $timing', (protocol) => {
  it('reaches every agent on a connected graph without loss', async () => {
    await fc.assert(
      fc.property(
        connectedTopology,
        fc.integer({ min: 2, max: 40 }),
        fc.nat(1000),
        (topology, agents, seed) => {
          expect(runUntilFullCoverage(worldWith(protocol, { topology, agents, seed }), 2000)).toBe(agents);
        },
      ),
      { numRuns: 25 },
    );
  });
});

const allProtocols: Choice[] = [
  ...reliableProtocols,
  { id: 'rumour' },
  { id: 'rumour', mode: 'push-pull', response: 'blind', tiring: 'coin' },
  { id: 'rumour', mode: 'pull', connectionLimit: 1, hunts: 2 },
  { id: 'infect-and-die' },
  { id: 'sir' },
  { id: 'sis' },
  { id: 'reed-frost' },
];

describe.each(allProtocols)('$id $mode with loss, duplication and reordering', (protocol) => {
  it('accounts for every message and never counts more receivers than agents', async () => {
    await fc.assert(
      fc.property(fc.nat(1000), fc.integer({ min: 1, max: 20 }), (seed, until) => {
        const network = { id: 'exponential', loss: 0.2, duplication: 0.2, reordering: 0.1 };
        const world = worldWith(protocol, {
          seed,
          agents: 25,
          network,
          environment: { limit: 0, meanSeconds: 0.5, memory: 40 },
        });
        world.advance(until);
        const { transport } = world;
        expect(transport.sent + transport.duplicated).toBe(
          transport.delivered + transport.dropped + countInFlight(world),
        );
        for (let slot = 0; slot < world.items.capacity; slot++)
          expect(world.items.reached[slot]).toBeLessThanOrEqual(world.n);
      }),
      { numRuns: 15 },
    );
  });
});

describe('the seen set', () => {
  it('only grows while no update is retired', () => {
    const world = worldWith(
      { id: 'gossip' },
      { agents: 60, environment: { limit: 30, meanSeconds: 0.3, memory: 64 } },
    );
    let before: BitArray = new Int32Array(120);
    for (let time = 1; time < 15; time++) {
      world.advance(time);
      const { bits } = layerState<GossipState>(world).seen;
      expect(bits.every((word, i) => (before[i] & ~word) === 0)).toBe(true);
      before = bits.slice();
    }
    expect(before.some((word) => word !== 0)).toBe(true);
  });

  it('matches the coverage counts when slots are reused while messages are in flight', () => {
    const world = worldWith(
      { id: 'flooding' },
      { topology: { id: 'path' }, agents: 20, environment: { limit: 0, meanSeconds: 0.05, memory: 2 } },
    );
    for (let time = 1; time < 20; time++) {
      world.advance(time / 3);
      const { bits } = layerState<SeenSet>(world);
      for (let slot = 0; slot < 2; slot++) {
        const holders = Int32Array.from(bits).reduce((sum, word) => sum + ((word >> slot) & 1), 0);
        expect(holders).toBe(world.items.reached[slot]);
      }
    }
  });

  it('is cleared by a restart with a wiped disk', () => {
    const world = worldWith({ id: 'gossip' });
    runUntilFullCoverage(world, 100);
    world.crash(3);
    world.restart(3, true);
    expect(world.items.reached[0]).toBe(world.n - 1);
    expect(runUntilFullCoverage(world, 200)).toBe(world.n);
  });
});

describe('flooding', () => {
  it.each([
    ['path', 25, 24, 24],
    ['grid', 25, 56, 8],
    ['star', 25, 24, 1],
    ['complete', 25, 24 * 24, 1],
  ])(
    'crosses each link once or twice on a %s of %i: %i messages in %i hops',
    (id, agents, messages, hops) => {
      const world = worldWith({ id: 'flooding' }, { topology: { id }, agents, network: { meanSeconds: 1 } });
      runUntilFullCoverage(world, 100);
      expect(world.now).toBe(hops);
      world.advance(200);
      expect(world.transport.sent).toBe(messages);
    },
  );
});

describe('gossip', () => {
  it('takes one round from the hub of a star, and two from a leaf', () => {
    for (const [origin, rounds] of [
      [0, 1],
      [1, 2],
    ]) {
      const world = worldWith(
        { id: 'gossip', mode: 'push-pull' },
        { topology: { id: 'star' }, agents: 50, environment: { origin } },
      );
      runUntilFullCoverage(world, 50);
      expect(Math.floor(world.now) + 1).toBe(rounds);
    }
  });

  it('at most doubles the informed agents in each push round', () => {
    const world = worldWith({ id: 'gossip', mode: 'push' }, { agents: 64 });
    for (let round = 1; round <= 5; round++) {
      world.advance(round - 0.5);
      expect(world.items.reached[0]).toBeLessThanOrEqual(2 ** round);
    }
  });

  it('counts failed contacts, which send no message', () => {
    const world = worldWith({ id: 'gossip', mode: 'push', contactLoss: 0.5 }, { agents: 200 });
    world.advance(60);
    const { contacts, failedContacts } = layerState<GossipState>(world);
    expect(contacts).toBe(failedContacts + world.transport.sent);
    expect(failedContacts / contacts).toBeCloseTo(0.5, 1);
  });
});
