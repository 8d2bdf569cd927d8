import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import {
  countKnownPeers,
  countPeerUpdates,
  createPeerCounts,
} from '../../../../../src/engine/modules/learners/shared/peerCounts.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { protocols } from '../../../../../src/engine/modules/protocols/index.ts';
import {
  episodeReturns,
  learnerMemory,
  rlState,
} from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { openCheckedWorld } from '../../../../../src/analysis/conformance/worlds.ts';
import { rlScenario } from '../helpers.ts';

const run = (scenario: Scenario, seconds: number): World => {
  const world = openCheckedWorld(scenario);
  world.advance(seconds);
  return world;
};

const sharingProtocols = [...protocols.values()]
  .filter(({ share }) => share !== undefined)
  .map(({ id }) => id);
const hunt = { id: 'pursuit', size: 7, senses: 'told', depth: 2 };
const scenarios = {
  sensation: rlScenario(hunt, { id: 'q-learning', shares: 'sensation' }),
  experience: rlScenario({ id: 'bandit' }, { id: 'ucb1', shares: 'experience' }),
  episode: rlScenario({ id: 'pursuit', size: 4 }, { id: 'q-learning', shares: 'episode' }),
  policy: rlScenario({ id: 'pursuit', size: 4 }, { id: 'q-learning', shares: 'policy', shareEvery: 10 }),
  distillation: rlScenario(
    { id: 'pursuit', size: 4 },
    { id: 'policy-distillation', students: 2, shareEvery: 10 },
  ),
};

/** Epidemics need high transmission rates to spread among six agents. */
const protocolParams: Record<string, object> = {
  'reed-frost': { chance: 0.6 },
  sir: { contactRate: 5 },
  sis: { contactRate: 5 },
};

/**
 * A sender becomes permanently immune in these, so if all agents share in the first step, none can receive.
 */
const immunizing = new Set(['sir', 'reed-frost']);

describe.each(sharingProtocols)('over %s', (protocol) => {
  it.each(Object.entries(scenarios))('%s sharing reaches other agents', (kind, scenario) => {
    const world = run(
      { ...scenario, protocol: { id: protocol, ...protocolParams[protocol] } } as Scenario,
      120,
    );
    expect(world.verdict?.state ?? 'running').not.toBe('violated');
    const applied = rlState(world).peerUpdates.reduce((sum, count) => sum + count, 0);
    if (kind === 'experience' && immunizing.has(protocol)) expect(applied).toBe(0);
    else expect(applied).toBeGreaterThan(0);
  });
});

describe('sharing observations among hunters', () => {
  const trainingSteps = 12_000;
  /**
   * Mean steps to a capture after training. Two of four short-sighted hunters must reach the prey together.
   */
  const meanCaptureTime = (shares: string, network: object = {}, faults: object[] = []): number => {
    const world = openCheckedWorld(
      rlScenario(
        { id: 'pursuit', senses: 'told', depth: 2, captors: 'two' },
        { id: 'q-learning', shares, alpha: 0.8, gamma: 0.9, exploration: 'boltzmann', temperature: 0.1 },
        { agents: 5, network: { id: 'constant', meanSeconds: 0.3, ...network }, faults },
      ),
    );
    const counts = (): [number, number] => {
      const { totalSteps, episodes } = episodeReturns(world);
      return [totalSteps[0], episodes[0]];
    };
    world.advance(trainingSteps);
    const [steps, episodesBefore] = counts();
    world.advance(2 * trainingSteps);
    return (counts()[0] - steps) / (counts()[1] - episodesBefore);
  };
  const withoutSharing = meanCaptureTime('nothing');
  const withSharing = meanCaptureTime('sensation');

  it('more than halves the time to a capture', () => {
    expect(withSharing).toBeLessThan(withoutSharing / 2);
  });

  it('helps little if most messages are lost or false', () => {
    expect(meanCaptureTime('sensation', { loss: 0.9 })).toBeGreaterThan(2 * withSharing);
    expect(
      meanCaptureTime('sensation', {}, [{ id: 'byzantine', liars: 3, behaviour: 'lying' }]),
    ).toBeGreaterThan(2 * withSharing);
  });
});

describe('lying agents', () => {
  const arms = [[0.9, 0.1]];
  const worseArmFraction = (faults: object[], population: object = { id: 'alike' }): number => {
    const world = run(
      rlScenario(
        { id: 'bandit', arms },
        { id: 'ucb1', shares: 'experience' },
        { agents: 8, faults, population },
      ),
      400,
    );
    const { actionCounts } = rlState(world);
    let worse = 0;
    let total = 0;
    actionCounts.forEach((count, index) => {
      total += count;
      if (index % 2 === 1) worse += count;
    });
    return worse / total;
  };

  it('negate rewards and mislead their peers', () => {
    expect(worseArmFraction([{ id: 'byzantine', liars: 5, behaviour: 'lying' }])).toBeGreaterThan(
      5 * worseArmFraction([]),
    );
  });

  it('can come from a dishonest population', () => {
    expect(worseArmFraction([], { id: 'alike', dishonest: 0.6 })).toBeGreaterThan(3 * worseArmFraction([]));
  });

  it('negate the tables that they share', () => {
    const world = run(
      rlScenario(
        { id: 'bandit', arms: [[5, 1]], reward: 'gaussian' },
        { id: 'q-learning', shares: 'policy', shareEvery: 1 },
        { agents: 2, faults: [{ id: 'byzantine', liars: 1, behaviour: 'lying' }] },
      ),
      20.05,
    );
    const lyingAgent = world.byzantine.findIndex((behaviour) => behaviour > 0);
    const q = learnerMemory<QTable>(world).q;
    // The tables from the latest step are still in flight.
    for (const agent of [0, 1]) {
      const own = [...q.subarray(agent * 2, agent * 2 + 2)];
      const sentItems = world.items.bodies.filter(
        (_, slot) => world.items.live[slot] && world.items.origin[slot] === agent,
      );
      const latest = agent === lyingAgent ? own.map((x) => -x) : own;
      expect(sentItems).toContainEqual(
        expect.objectContaining({ table: Float64Array.from(latest), step: 20 }),
      );
    }
  });
});

describe('peer counts', () => {
  it('count every update from every other agent', () => {
    const world = run(scenarios.experience, 20.9);
    const { peer, count } = rlState(world).peerCounts;
    expect(peer).toHaveLength(6 * 5);
    peer.forEach((id, i) => {
      expect(id).not.toBe(Math.floor(i / 5));
      expect(count[i]).toBeGreaterThanOrEqual(20);
    });
    expect(rlState(world).peerUpdates[0]).toBe(5 * 21);
  });

  it('credit the origin of an item, not the agent that forwarded it', () => {
    const world = run(
      { ...scenarios.experience, topology: { id: 'path' }, protocol: { id: 'flooding' } } as Scenario,
      30,
    );
    expect(countKnownPeers(rlState(world).peerCounts, 0)).toBe(5);
  });

  it('keep the most frequent peers when there are too many to track', () => {
    const peerCounts = createPeerCounts(100);
    for (let round = 0; round < 50; round++) {
      countPeerUpdates(peerCounts, 3, 42, 2);
      countPeerUpdates(peerCounts, 3, round, 1);
    }
    const largestCount = Math.max(...peerCounts.count);
    expect(largestCount).toBeGreaterThanOrEqual(100);
    expect(peerCounts.peer[peerCounts.count.indexOf(largestCount)]).toBe(42);
    expect(countKnownPeers(peerCounts, 3)).toBe(peerCounts.capacity);
  });
});

it.each(['sarsa', 'expected-sarsa'])('%s stays on-policy when it replays shared episodes', (id) => {
  const cliff = { id: 'grid-world', board: 'cliff' };
  /** The first agent's value of going right along the cliff's edge, after the first step up. */
  function valueAtEdge(learner: string): number {
    const values = { id: learner, alpha: 0.1, gamma: 1, epsilon: 0.2, shares: 'episode' };
    const world = run(rlScenario(cliff, { ...values, roundSeconds: 0.1 }), 1000);
    expect(rlState(world).peerUpdates[0]).toBeGreaterThan(1000);
    return learnerMemory<QTable>(world).q[4 * 25 + 1];
  }
  // Q-learning's value is that of the shortest path. An on-policy value includes the falls.
  expect(valueAtEdge('q-learning')).toBeCloseTo(-11, 0);
  expect(valueAtEdge(id)).toBeLessThan(-15);
});

describe('divergence', () => {
  const bootstrappingLearners = [
    'q-learning',
    'hysteretic-q',
    'sarsa',
    'expected-sarsa',
    'double-q',
    'dyna-q',
    'vdn',
    'qmix',
  ];
  it.each(bootstrappingLearners)(
    'of %s under a huge learning rate is reported with the agent and step',
    (id) => {
      const world = openCheckedWorld(
        rlScenario(
          {
            id: 'matrix-game',
            game: 'own',
            payoffs: [
              [10, -10],
              [-10, 10],
            ],
            column: 'common',
            remembers: true,
          },
          { id, alpha: 1, gamma: 1, epsilon: 1 },
        ),
      );
      Object.assign(world.layer('learner')?.values as object, { alpha: 1e4, beta: 1e4 });
      world.advance(2000);
      expect(world.verdict?.state).toBe('violated');
      expect(world.verdict?.text).toMatch(/: agent \d, step \d+: .* became/);
    },
  );

  it('is detected in a run that shares tables', () => {
    const world = openCheckedWorld(
      rlScenario({ id: 'bandit' }, { id: 'q-learning', shares: 'policy', shareEvery: 5 }, { agents: 2 }),
    );
    world.advance(3.5);
    learnerMemory<QTable>(world).q.fill(1e13, 0, 2);
    world.advance(60);
    expect(world.verdict?.state).toBe('violated');
  });
});
