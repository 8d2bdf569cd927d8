import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { rlScenario } from '../helpers.ts';

const qValues = (world: World): number[] => [...learnerMemory<QTable>(world).q];

/** One arm that always pays 1, so each step moves Q a tenth of the way to 1. */
const createWorld = (learner: object, agents: number, meanSeconds: number): World =>
  openWorld(
    rlScenario(
      { id: 'bandit', arms: [[1]] },
      { id: 'q-learning', alpha: 0.1, shares: 'policy', shareEvery: 5, ...learner },
      { agents, network: { id: 'constant', meanSeconds } },
    ),
  );

describe('averaging Q-tables', () => {
  it.each(['q-learning', 'sarsa', 'expected-sarsa', 'vdn'])(
    'keeps what %s has learned while the tables were in transit',
    (id) => {
      // All agents learn the same, so an exchange must change nothing, however late it arrives.
      const [sharing, independent] = ['policy', 'nothing'].map((shares) => {
        const world = createWorld({ id, shares }, 4, 7.5);
        world.advance(20.7);
        return world;
      });
      expect(rlState(sharing).peerUpdates[0]).toBe(6);
      qValues(sharing).forEach((q, agent) => expect(q).toBeCloseTo(qValues(independent)[agent], 12));
    },
  );

  it('gives every table of an exchange the same weight', () => {
    const world = createWorld({}, 4, 0.3);
    world.traits.stepSize.fill(0);
    learnerMemory<QTable>(world).q.set([8, 0, 0, 4]);
    world.advance(4.5);
    for (const q of qValues(world)) expect(q).toBeCloseTo(3, 12);
  });

  it('converges when exchanges overlap', () => {
    const world = createWorld({ shareEvery: 1 }, 4, 6.5);
    world.traits.stepSize.fill(0);
    learnerMemory<QTable>(world).q.set([8, 0, 0, 4]);
    world.advance(300);
    for (const q of qValues(world)) expect(q).toBeCloseTo(3, 3);
  });

  it('does not resonate when tables arrive just before the next are sent', () => {
    const [sharing, independent] = ['policy', 'nothing'].map((shares) => {
      const world = openWorld(
        rlScenario(
          { id: 'random-walk' },
          { id: 'q-learning', gamma: 1, roundSeconds: 0.5, shares },
          {
            agents: 8,
            topology: { id: 'ring' },
            network: { id: 'constant', meanSeconds: 9.5 },
            protocol: { id: 'flooding' },
          },
        ),
      );
      world.advance(1500);
      return metricValues(world)['environment.error'];
    });
    expect(sharing).toBeLessThan(independent);
  });

  it('does not use a snapshot from before the agent was reset', () => {
    const world = createWorld({}, 2, 0.3);
    world.addCommand({ time: 4.1, do: 'forget', agent: 1 });
    world.advance(4.5);
    expect(qValues(world)[1]).toBeCloseTo((1 - 0.9 ** 5) / 2, 12);
  });

  it('does not slow learning in a maze with a cost per step', () => {
    const map = '.......#G/..#....#./S.#....#./..#....../.....#.../.........';
    const episodes = (shares: string): number => {
      const world = openWorld(
        rlScenario(
          { id: 'grid-world', board: 'own', map, step: -1, goal: -1 },
          { id: 'q-learning', alpha: 0.5, roundSeconds: 0.1, shares },
          { agents: 8, topology: { id: 'ring' }, network: { id: 'constant', meanSeconds: 1 } },
        ),
      );
      world.advance(300);
      return metricValues(world)['environment.episodes'];
    };
    expect(episodes('policy')).toBeGreaterThan(0.9 * episodes('nothing'));
  });
});
