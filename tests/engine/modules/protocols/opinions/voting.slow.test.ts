import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { PollState } from '../../../../../src/engine/modules/protocols/opinions/polling/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Fields = Record<string, unknown>;
const createWorld = (protocol: Fields, seed: number, overrides: Fields = {}): World =>
  openWorld({
    version: 1,
    seed,
    agents: 21,
    topology: { id: 'watts-strogatz' },
    network: { id: 'constant', meanSeconds: 0.1 },
    environment: { id: 'facts', limit: 1 },
    protocol,
    ...overrides,
  });
const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
const percentForA = (world: World): number => metricValues(world)['protocol.share-a'];

describe('the voter model', () => {
  it.each(['ticks', 'poisson', 'rounds'])(
    'reaches consensus, and either opinion can win, with %s timing',
    (timing) => {
      const winners = new Set<number>();
      for (const seed of seeds) {
        const world = createWorld({ id: 'voter', timing, periodSeconds: 1 }, seed, {
          topology: { id: 'complete' },
        });
        const state = layerState<PollState>(world);
        world.advance(20_000, Infinity, () => state.agreedAt < Infinity);
        expect(state.agreedAt).toBeLessThan(Infinity);
        winners.add(percentForA(world));
      }
      expect([...winners].toSorted((a, b) => a - b)).toEqual([0, 100]);
    },
  );
});

describe('majority dynamics', () => {
  it('reaches the same opinions however often replies are duplicated', () => {
    const [plain, duplicated] = [0, 0.5].map((duplication) => {
      const world = createWorld({ id: 'majority-dynamics', periodSeconds: 10 }, 1, {
        agents: 200,
        topology: { id: 'complete' },
        network: { id: 'exponential', meanSeconds: 0.1, duplication },
        environment: { id: 'facts', updates: false },
      });
      world.advance(39);
      return layerState<PollState>(world);
    });
    expect(plain.opinionChanges).toBeGreaterThan(100);
    expect(duplicated.opinion).toEqual(plain.opinion);
  });

  it('turns a 70:30 lead into consensus within 25 rounds despite message loss', () => {
    for (const seed of seeds) {
      const world = createWorld({ id: 'majority-dynamics', share: 0.7, periodSeconds: 1 }, seed, {
        agents: 400,
        topology: { id: 'complete' },
        network: { id: 'constant', meanSeconds: 0.1, loss: 0.05 },
      });
      world.advance(25);
      expect(percentForA(world)).toBe(100);
    }
  });

  it('polls the opinions held at the start of the round', () => {
    // A single agent has opinion A, so no sample of 25 should have a majority for A in the first round.
    const world = createWorld({ id: 'majority-dynamics', share: 1 / 21, samples: 25, periodSeconds: 1 }, 5, {
      topology: { id: 'complete' },
    });
    world.advance(0.99);
    expect(percentForA(world)).toBe(0);
  });

  it('lets lying agents report the opposite opinion', () => {
    // Every agent starts with A, so only the lying agents report B.
    const honest = createWorld({ id: 'majority-dynamics', share: 1, periodSeconds: 1 }, 2, {
      agents: 60,
      topology: { id: 'complete' },
    });
    honest.advance(20);
    expect(percentForA(honest)).toBe(100);
    const misled = createWorld({ id: 'majority-dynamics', share: 1, periodSeconds: 1 }, 2, {
      agents: 60,
      topology: { id: 'complete' },
      faults: [{ id: 'byzantine', behaviour: 'lying', liars: 24 }],
    });
    misled.advance(20);
    expect(percentForA(misled)).toBeLessThan(100);
  });
});
