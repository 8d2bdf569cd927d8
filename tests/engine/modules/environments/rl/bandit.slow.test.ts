import type { FullName } from '../../../../../src/engine/contract/metric.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { exp3Gamma, exp3RegretBound } from '../../../../../src/extras/evidence/theory/bandits.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import type { BanditState } from '../../../../../src/engine/modules/environments/rl/bandit/index.ts';

const createWorld = (environment: object, learner: object, agents = 50, seed = 9): World =>
  openWorld({
    version: 1,
    seed,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'broadcast' },
    environment: { id: 'bandit', ...environment },
    learner,
  });
const regretAfter = (
  environment: object,
  learner: object,
  steps: number,
  metric: FullName = 'environment.regret',
): number => {
  const world = createWorld(environment, learner);
  world.advance(steps - 0.5);
  return metricValues(world)[metric];
};

describe('the bandit', () => {
  it('reproduces the 10-armed testbed, whose best arm has a mean of 1.54 on average', () => {
    const world = createWorld(
      { arms: [new Array(10).fill(0)], spread: 1, reward: 'gaussian' },
      { id: 'epsilon-greedy' },
      4000,
    );
    const { means, stride } = layerState<BanditState>(world, 'environment');
    expect(stride).toBe(10);
    let sum = 0;
    for (let agent = 0; agent < 4000; agent++)
      sum += Math.max(...means.subarray(agent * 10, agent * 10 + 10));
    // E[max of 10] = 1.5388, with standard deviation 0.587.
    expect(Math.abs(sum / 4000 - 1.5388)).toBeLessThan((4 * 0.587) / Math.sqrt(4000));
  });

  it('adds the row of each active feature to the baseline means', () => {
    const world = createWorld(
      {
        arms: [
          [0.1, 0.5],
          [0.2, 0],
          [0.4, -0.3],
        ],
        contexts: 'bits',
        reward: 'gaussian',
      },
      { id: 'lin-ucb' },
    );
    const { means } = layerState<BanditState>(world, 'environment');
    expect([...means].map((x) => Number(x.toFixed(9)))).toEqual([0.1, 0.5, 0.3, 0.5, 0.5, 0.2, 0.7, 0.2]);
  });

  it('pays nothing for the most pulled recent arm when adversarial', () => {
    const world = createWorld({ arms: [[1, 1]], change: 'spite' }, { id: 'epsilon-greedy', epsilon: 0 }, 1);
    world.advance(50.5);
    // Both arms have mean 1, but whichever one the greedy agent prefers stops paying.
    expect(metricValues(world)['learner.meanReward']).toBeLessThan(0.7);
    expect(metricValues(world)['environment.weakRegret']).toBeGreaterThan(0);
  });
});

describe('learners for non-stationary and contextual bandits', () => {
  /** Garivier & Moulines 2011, section 5.1: the third arm is optimal from step 3,000 to step 5,000. */
  const switchingRegret = (learner: object): number => {
    const arms = (third: number) => [[0.5, 0.3, third]];
    const world = createWorld({ arms: arms(0.4) }, learner);
    world.addCommand({ time: 2999.5, do: 'set', path: 'environment.arms', value: arms(0.9) });
    world.addCommand({ time: 4999.5, do: 'set', path: 'environment.arms', value: arms(0.4) });
    world.advance(9999.5);
    return metricValues(world)['environment.regret'];
  };

  it.each([
    ['discount', { discount: 0.99, width: 0.1 }, 0.92],
    ['window', { window: 1214 }, 0.6],
  ])('UCB with a %s has less regret than UCB1 when the best arm changes twice', (memory, options, factor) => {
    const regret = switchingRegret({ id: 'discounted-ucb', memory, ...options });
    expect(regret).toBeLessThan(factor * switchingRegret({ id: 'ucb1' }));
  });

  it('sliding-window UCB keeps every pull when the window is longer than the run', () => {
    const world = createWorld(
      { arms: [[0.7, 0.2]] },
      { id: 'discounted-ucb', memory: 'window', window: 1000 },
      3,
    );
    world.advance(300.5);
    const memory = learnerMemory<{ weight: Float64Array }>(world);
    for (let agent = 0; agent < 3; agent++)
      expect(memory.weight[2 * agent] + memory.weight[2 * agent + 1]).toBe(301);
  });

  const contextual = {
    arms: [
      [0.5, 0.5],
      [0.3, -0.3],
      [-0.2, 0.2],
      [0.1, -0.1],
      [-0.1, 0.1],
      [0.05, -0.05],
    ],
    contexts: 'bits',
  };

  it.each(['ucb', 'thompson'])(
    'LinUCB (%s) generalizes over 32 contexts from six features and has less regret than UCB1',
    (rule) => {
      const linear = regretAfter(contextual, { id: 'lin-ucb', rule, width: 0.5 }, 1000);
      expect(linear).toBeLessThan(0.4 * regretAfter(contextual, { id: 'ucb1' }, 1000));
    },
  );

  it('LinUCB’s ridge regression (Sherman–Morrison updates) recovers the true means', () => {
    const world = createWorld({ ...contextual, reward: 'gaussian', deviation: 0 }, { id: 'lin-ucb' }, 1);
    world.advance(400.5);
    const layer = world.layer('learner');
    const view = layer?.module.policy?.(
      layer.state,
      layer.host,
      layer.values,
      0,
      Int32Array.from({ length: 32 }, (_, s) => s),
    );
    const { means } = layerState<BanditState>(world, 'environment');
    view?.values?.forEach((value, i) => {
      // Without noise, the only error is the ridge penalty's shrinkage towards 0.
      expect(Math.abs(value - means[i])).toBeLessThan(0.2);
    });
  });

  it('EXP3 stays below its regret bound against the adversary', () => {
    const steps = 2000;
    const learner = { id: 'exp3', gamma: exp3Gamma(3, steps) };
    expect(
      regretAfter({ arms: [[1, 0.8, 0.8]], change: 'spite' }, learner, steps, 'environment.weakRegret'),
    ).toBeLessThan(exp3RegretBound(3, steps));
  });
});

describe('editing the arm means during a run', () => {
  it.each([
    ['epsilon-greedy', { epsilon: 0.2 }],
    ['ucb1', {}],
    ['thompson', {}],
    ['exp3', { gamma: 0.2 }],
    ['discounted-ucb', {}],
    ['lin-ucb', {}],
    ['q-learning', { epsilon: 0.2 }],
    ['reinforce', {}],
  ])('makes %s switch to the new best arm', (id, options) => {
    const world = createWorld({ arms: [[0.8, 0.2]] }, { id, ...options });
    world.advance(150.5);
    const secondArmPulls = () => {
      const { actionCounts } = rlState(world);
      return actionCounts.reduce((sum, count, i) => sum + (i % 2 === 1 ? count : 0), 0);
    };
    const pullsAt150 = secondArmPulls();
    world.advance(200.5);
    // The share of pulls over 50 steps of 50 agents.
    const shareBefore = (secondArmPulls() - pullsAt150) / 50 / 50;
    world.addCommand({ time: world.now, do: 'set', path: 'environment.arms', value: [[0.2, 0.8]] });
    world.advance(2200.5);
    const pullsAt2200 = secondArmPulls();
    world.advance(2250.5);
    const shareAfter = (secondArmPulls() - pullsAt2200) / 50 / 50;
    expect(shareBefore).toBeLessThan(0.45);
    expect(shareAfter).toBeGreaterThan(0.6);
  });

  it('is deferred with a note if the table has a different shape', () => {
    const world = createWorld({ arms: [[0.8, 0.2]] }, { id: 'ucb1' }, 2);
    world.advance(5.5);
    world.addCommand({ time: 5.6, do: 'set', path: 'environment.arms', value: [[0.2, 0.8, 0.5]] });
    world.advance(9.5);
    expect(world.verdict).toBeNull();
    expect(world.notes.some(({ text }) => text.includes('different shape'))).toBe(true);
  });
});
