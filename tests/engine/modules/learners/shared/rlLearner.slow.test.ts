import { describe, expect, it } from 'vitest';
import { metricReaders } from '../../../../../src/engine/kernel/outcome.ts';
import { save } from '../../../../../src/engine/kernel/snapshot.ts';
import { environments } from '../../../../../src/engine/modules/environments/index.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { sampled } from '../../../../helpers/sample.ts';
import {
  fingerprint,
  restoreWorld,
  openCheckedWorld,
} from '../../../../../src/analysis/conformance/worlds.ts';
import { rlScenario } from '../helpers.ts';

const rlLearners = [
  'epsilon-greedy',
  'ucb1',
  'thompson',
  'exp3',
  'q-learning',
  'sarsa',
  'double-q',
  'n-step-sarsa',
  'q-lambda',
  'dyna-q',
  'joint-action',
  'hysteretic-q',
  'lenient-q',
  'replicator',
  'imitation',
  'vdn',
  'qmix',
  'coma',
  'expected-sarsa',
  'actor-critic',
  'wolf-phc',
  'fictitious-play',
  'policy-distillation',
  'coop-ucb',
];
const rlEnvironments = [...environments.values()]
  .filter(({ step }) => step !== undefined)
  .map(({ id }) => id);

describe.each(rlLearners)('%s', (id) => {
  it('runs in every environment without NaN metrics, and resumes identically from a snapshot', () => {
    for (const environmentId of sampled(rlEnvironments, (environmentId) => `${id} ${environmentId}`, 4)) {
      const scenario = rlScenario({ id: environmentId }, { id });
      const world = openCheckedWorld(scenario, [
        { time: 10.2, do: 'crash', agent: 2 },
        { time: 20.2, do: 'restart', agent: 2 },
      ]);
      world.advance(15);
      const snapshot = save(world);
      world.advance(40);
      expect(world.verdict, environmentId).toBeNull();
      expect(rlState(world).time, environmentId).toBe(41);
      // A mean has no value while no agent acts, or before its first sample.
      const isIdle = rlState(world).actions.every((action) => action < 0);
      const metrics = metricReaders(world).flatMap(({ info, read, source }) => {
        if (source?.layer.path !== 'learner') return [];
        const { metric, layer } = source;
        const isEmpty = metric.count?.(layer.state, layer.host, layer.values) === 0;
        return isEmpty || (metric.intermittent && isIdle) ? [] : [[info.id, read()]];
      });
      expect(
        metrics.filter(([, value]) => Number.isNaN(value)),
        environmentId,
      ).toEqual([]);
      const restored = restoreWorld(scenario, snapshot);
      restored.advance(40);
      expect(fingerprint(restored), environmentId).toBe(fingerprint(world));
    }
  });

  it('warns if the environment has no actions and rewards', () => {
    const world = openWorld(rlScenario({ id: 'facts' }, { id }));
    world.advance(5);
    expect(world.notes.some(({ kind }) => kind === 'no game')).toBe(true);
    // The warning appears before the run starts and suggests alternatives.
    expect(world.warnings.join(' ')).toMatch(/needs an environment with actions.*Choose a bandit.*FedAvg/);
    const suitable = openWorld(rlScenario({ id: 'bandit' }, { id }));
    expect(suitable.warnings.join(' ')).not.toContain('needs an environment');
  });
});

describe('sharing', () => {
  const countPeerUpdates = (learner: object, protocol: string, overrides: object = {}): Float64Array => {
    const world = openWorld(
      rlScenario({ id: 'bandit', arms: [[0.7, 0.5]] }, learner, {
        protocol: { id: protocol },
        ...overrides,
      }),
    );
    world.advance(19.9);
    return rlState(world).peerUpdates;
  };

  it('delivers every other agent’s transitions exactly once by broadcast', () => {
    const expected = 5 * 20;
    expect([...countPeerUpdates({ id: 'ucb1', shares: 'experience' }, 'broadcast')]).toEqual(
      new Array(6).fill(expected),
    );
  });

  it('works with other protocols', () => {
    for (const protocol of ['gossip', 'flooding', 'spanning-tree'])
      for (const steps of countPeerUpdates({ id: 'q-learning', shares: 'experience' }, protocol))
        expect(steps, protocol).toBeGreaterThan(10);
  });

  it('delivers a tenth of the transitions at 90% loss, and none when turned off', () => {
    const lossy = { network: { id: 'constant', meanSeconds: 0.3, loss: 0.9 } };
    const total = countPeerUpdates({ id: 'ucb1', shares: 'experience' }, 'broadcast', lossy).reduce(
      (sum, x) => sum + x,
      0,
    );
    // Of 600 messages, 60 are expected to arrive, with a standard deviation of √54.
    expect(Math.abs(total - 60)).toBeLessThan(4 * Math.sqrt(54));
    expect([...countPeerUpdates({ id: 'ucb1' }, 'broadcast')]).toEqual(new Array(6).fill(0));
  });

  it('of policies reduces the spread between Q-tables', () => {
    const spread = (learner: object): number => {
      const world = openWorld(rlScenario({ id: 'bandit', arms: [[5, 1]], reward: 'gaussian' }, learner));
      world.advance(200.9);
      const { q } = learnerMemory<QTable>(world);
      const bestArmValues = [0, 2, 4, 6, 8, 10].map((index) => q[index]);
      return Math.max(...bestArmValues) - Math.min(...bestArmValues);
    };
    const learner = { id: 'q-learning', alpha: 0.5, epsilon: 0.5 };
    expect(spread({ ...learner, shares: 'policy', shareEvery: 1 })).toBeLessThan(spread(learner) / 2);
  });
});

describe('divergence', () => {
  it('is reported with the learner, agent, step and quantity', () => {
    const payoffs = [
      [1e6, 1e6],
      [1e6, 1e6],
    ];
    const environment = {
      id: 'matrix-game',
      game: 'own',
      payoffs,
      column: 'common',
      remembers: true,
    };
    // Without discounting, values grow without bound in a continuing task.
    const world = openWorld(
      rlScenario(environment, { id: 'dyna-q', gamma: 1, alpha: 1, planning: 1000, firstValue: 1000 }),
    );
    for (let k = 0; k < 40 && world.verdict === null; k++) world.advance(world.now + 500);
    expect(world.verdict?.state).toBe('violated');
    expect(world.verdict?.text).toMatch(/Dyna-Q: agent \d+, step \d+: Q of action \d in state \d+ became/);
  });
});

describe('memory limit', () => {
  it('refuses tables that are too large, naming the field', () => {
    const tooLarge = rlScenario(
      { id: 'pursuit', senses: 'both', depth: 6 },
      { id: 'q-learning' },
      { agents: 5000 },
    );
    expect(() => openWorld(tooLarge)).toThrow(/^agents: 5000 agents .*; expected at most \d+$/);
  });
});
