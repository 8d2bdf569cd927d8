import { describe, expect, it } from 'vitest';
import { EQUIVOCATING, LYING, SILENT } from '../../../../../src/engine/contract/host.ts';
import {
  type State,
  thresholds,
} from '../../../../../src/engine/modules/protocols/byzantine/brachaBroadcast/state.ts';
import { maxFaulty } from '../../../../../src/engine/modules/protocols/byzantine/shared/quorums.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { worldWith } from '../helpers.ts';
import * as fc from 'fast-check';

/**
 * Lets the workload's first item finish, makes the first agents Byzantine, then broadcasts a second item from
 * `origin`.
 */
function broadcastWithFaults(
  agents: number,
  byzantineCount: number,
  behaviour: number,
  seed: number,
  origin: number,
) {
  const world = worldWith(
    { id: 'bracha' },
    { agents, seed, network: { id: 'exponential' }, environment: { origin: agents - 1 } },
  );
  world.advance(60);
  for (let agent = 0; agent < byzantineCount; agent++) world.layers[0].host.misbehave(agent, behaviour);
  world.addCommand({ time: 60, do: 'inject', agent: origin });
  world.advance(200);
  return world;
}

const honestDeliveries = (world: ReturnType<typeof broadcastWithFaults>, firstHonest: number) => {
  const { delivered } = layerState<State>(world);
  const { capacity } = world.items;
  return Array.from({ length: world.n - firstHonest }, (_, i) => delivered[(firstHonest + i) * capacity + 1]);
};

describe('reliable broadcast', () => {
  it('sends n − 1 initial messages and all-to-all echoes and readies', () => {
    const world = worldWith({ id: 'bracha' }, { agents: 10 });
    world.advance(20);
    expect(world.transport.sent).toBe(9 + 2 * 10 * 9);
    expect(world.items.reached[0]).toBe(10);
  });

  it('any two echo quorums share an honest agent, and the honest agents can reach every threshold', () => {
    for (let n = 4; n < 200; n++) {
      const f = maxFaulty(n);
      const { echo, amplify, deliver } = thresholds(n);
      expect(2 * echo - n).toBeGreaterThan(f);
      expect(echo).toBeLessThanOrEqual(n - f);
      expect(deliver).toBeLessThanOrEqual(n - f);
      expect(amplify).toBe(f + 1);
    }
  });

  it('with f Byzantine agents, all honest agents deliver the same value or none does', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 4, max: 13 }),
        fc.constantFrom(EQUIVOCATING, LYING, SILENT),
        fc.nat(500),
        (n, behaviour, seed) => {
          const f = maxFaulty(n);
          const world = broadcastWithFaults(n, f, behaviour, seed, 0);
          expect(world.verdict).toBeNull();
          expect(new Set(honestDeliveries(world, f)).size).toBe(1);
        },
      ),
      { numRuns: 60 },
    );
  });

  it('delivers an honest origin’s value despite f Byzantine agents', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 4, max: 13 }),
        fc.constantFrom(EQUIVOCATING, LYING, SILENT),
        fc.nat(500),
        (n, behaviour, seed) => {
          const f = maxFaulty(n);
          const world = broadcastWithFaults(n, f, behaviour, seed, n - 1);
          expect(world.verdict).toBeNull();
          expect(new Set(honestDeliveries(world, f))).toEqual(new Set([1]));
        },
      ),
      { numRuns: 60 },
    );
  });

  it('f + 1 Byzantine agents cause an agreement violation that is detected', () => {
    let violations = 0;
    for (let seed = 0; seed < 20; seed++) {
      const { verdict } = broadcastWithFaults(4, 2, EQUIVOCATING, seed, 0);
      if (verdict?.text.startsWith('Agreement:')) violations += 1;
    }
    expect(violations).toBeGreaterThan(0);
  });
});
