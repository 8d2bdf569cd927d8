import { describe, expect, it } from 'vitest';
import { degree, neighbour } from '../../../../../src/engine/contract/graph.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { RoundState } from '../../../../../src/engine/modules/protocols/shared/averaging/roundState.ts';
import type { PairwiseState } from '../../../../../src/engine/modules/protocols/shared/pairwise/state.ts';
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
const seeds = Array.from({ length: 6 }, (_, i) => i + 1);
const percentForA = (world: World): number => metricValues(world)['protocol.share-a'];
const sumOf = (values: Iterable<number>): number => [...values].reduce((sum, value) => sum + value, 0);

describe('majority gossip', () => {
  it('finds a majority of one vote', () => {
    for (const seed of seeds) {
      const votesForA = seed % 2 === 0 ? 11 : 10;
      const world = createWorld({ id: 'majority-gossip', share: votesForA / 21, periodSeconds: 1 }, seed);
      world.advance(1000);
      expect(percentForA(world)).toBe(votesForA === 11 ? 100 : 0);
      expect(world.verdict).toBeNull();
    }
  });

  it('reports a forged vote as a violation', () => {
    const world = createWorld({ id: 'majority-gossip', share: 0.3 }, 1);
    world.advance(5);
    const { x } = layerState<PairwiseState>(world);
    // Turns a strong vote for B (3) into a strong vote for A (0).
    x[x.indexOf(3)] = 0;
    world.advance(60);
    expect(world.verdict?.text).toMatch(/^Votes conserved/);
  });

  it('accounts for all votes under crashes, loss and duplication', () => {
    for (const seed of seeds) {
      const world = createWorld({ id: 'majority-gossip', patienceSeconds: 2 }, seed, {
        network: { id: 'exponential', meanSeconds: 0.3, loss: 0.2, duplication: 0.2 },
        faults: [{ id: 'crash', betweenSeconds: 3, lastsSeconds: 1, wiped: 0.5 }],
      });
      world.advance(60);
      expect(world.verdict).toBeNull();
    }
  });
});

describe('opinion dynamics', () => {
  // An environment that finishes would give its own verdict.
  const endless = { environment: { id: 'bandit' } };
  const protocol = { id: 'opinion-dynamics', initial: 'random', periodSeconds: 1, self: 0.4 };

  it('converges to the degree-weighted mean (DeGroot)', () => {
    const world = createWorld(protocol, 1, endless);
    const { x, initial } = layerState<RoundState>(world);
    const degrees = Array.from({ length: world.n }, (_, i) => degree(world.graph, i));
    const limit = sumOf(initial.map((value, i) => value * degrees[i])) / sumOf(degrees);
    world.advance(400);
    for (const value of x) expect(value).toBeCloseTo(limit, 6);
    expect(verdictOf(world)?.state).toBe('agreed');
  });

  it('settles at the Friedkin–Johnsen fixed point without consensus', () => {
    const openness = 0.8;
    const world = createWorld({ ...protocol, openness }, 1, endless);
    world.advance(300);
    const { x, initial } = layerState<RoundState>(world);
    for (let i = 0; i < world.n; i++) {
      let neighbourMean = 0;
      for (let k = 0; k < degree(world.graph, i); k++)
        neighbourMean += x[neighbour(world.graph, i, k)] / degree(world.graph, i);
      expect(x[i]).toBeCloseTo(
        openness * (0.4 * x[i] + 0.6 * neighbourMean) + (1 - openness) * initial[i],
        8,
      );
    }
    expect(verdictOf(world)?.state).toBe('diverged');
  });
});
