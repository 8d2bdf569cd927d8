import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { type Schedule, scheduledValue } from '../../../../../src/engine/modules/learners/shared/schedule.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { rlScenario } from '../helpers.ts';

const options = { initial: 0.8, min: 0.05, horizon: 100, factor: 0.99 };

describe('schedules', () => {
  it.each<[Schedule, number, number]>([
    ['constant', 1000, 0.8],
    ['linear', 50, 0.425],
    ['linear', 100, 0.05],
    ['linear', 5000, 0.05],
    ['harmonic', 100, 0.4],
    ['harmonic', 1e6, 0.05],
    ['root', 300, 0.4],
    ['root', 1e6, 0.05],
    ['exponential', 100, 0.8 * 0.99 ** 100],
    ['exponential', 1e6, 0.05],
  ])('%s after %d steps is at %d', (schedule, steps, expected) => {
    expect(scheduledValue(schedule, options, steps)).toBeCloseTo(expected, 12);
  });

  it('start at the initial value, and keep one that is below the minimum constant', () => {
    for (const schedule of ['constant', 'linear', 'harmonic', 'root', 'exponential'] as const) {
      expect(scheduledValue(schedule, options, 0)).toBe(0.8);
      expect(scheduledValue(schedule, { ...options, initial: 0.01 }, 1e6)).toBe(0.01);
    }
  });
});

const createWorld = (learner: object, environment: object, agents = 1): World =>
  openWorld(rlScenario(environment, learner, { seed: 9, agents }));
const qValues = (world: World): Float64Array => learnerMemory<QTable>(world).q;
const certainReward = { id: 'bandit', arms: [[1]] };

describe('learning rates', () => {
  it('stay per agent when all agents share one table', () => {
    // One agent has learning rate 0. Whichever it is, only the other one updates the table.
    const valueWhenIdle = (idleAgent: number): number => {
      const world = createWorld({ id: 'q-learning', tables: 'common', alpha: 0.1 }, certainReward, 2);
      world.traits.stepSize[idleAgent] = 0;
      world.advance(2.5);
      return qValues(world)[0];
    };
    expect(valueWhenIdle(1)).toBeCloseTo(1 - 0.9 ** 3, 12);
    expect(valueWhenIdle(0)).toBeCloseTo(1 - 0.9 ** 3, 12);
  });

  it.each([
    // The reward is always 1, so each update multiplies the error by 1 − α.
    ['constant', {}, 0.9 ** 3],
    ['linear', { stepSpan: 2, leastStep: 0 }, 0.9 * 0.95],
    ['harmonic', { stepSpan: 1 }, 0.9 * 0.95 * (1 - 0.1 / 3)],
    ['exponential', { stepDecay: 0.9 }, 0.9 * 0.91 * 0.919],
    ['visits', {}, 0],
  ])('%s: three updates leave the expected error', (stepSize, overrides, remainingError) => {
    const world = createWorld({ id: 'q-learning', alpha: 0.1, stepSize, ...overrides }, certainReward);
    world.advance(2.5);
    expect(qValues(world)[0]).toBeCloseTo(1 - remainingError, 12);
  });

  it('start at 1 with 1/√visits, so the first update replaces the initial value', () => {
    const world = createWorld({ id: 'q-learning', stepSize: 'visits-root', firstValue: 5 }, certainReward);
    world.advance(0.5);
    expect(qValues(world)[0]).toBe(1);
  });
});

describe('agent traits', () => {
  it('scale the learning rate, up to at most 1', () => {
    const world = createWorld({ id: 'q-learning', alpha: 0.2 }, certainReward, 3);
    world.traits.stepSize.set([1, 3, 100]);
    world.advance(0.5);
    expect([...qValues(world)].map((x) => Number(x.toFixed(12)))).toEqual([0.2, 0.6, 1]);
  });

  it('scale the horizon: halving it turns a discount of 0.9 into 0.8', () => {
    const world = createWorld(
      { id: 'q-learning', alpha: 1, gamma: 0.9, epsilon: 0 },
      { id: 'grid-world', board: 'own', map: 'S.G', goal: 1 },
      2,
    );
    world.traits.horizon[1] = 0.5;
    world.advance(2000);
    const q = qValues(world);
    // Moving right (action 1) from the start is one step before the reward, so its value is γ.
    expect(q[1]).toBeCloseTo(0.9, 9);
    expect(q[12 + 1]).toBeCloseTo(0.8, 9);
  });

  it.each([
    'sarsa',
    'expected-sarsa',
    'actor-critic',
    'wolf-phc',
    'double-q',
    'n-step-sarsa',
    'q-lambda',
    'dyna-q',
    'joint-action',
    'hysteretic-q',
    'lenient-q',
  ])('affect %s too', (id) => {
    const memoriesWithAndWithout = (trait: 'stepSize' | 'horizon'): string[] => {
      const world = createWorld(
        { id, gamma: 0.9 },
        { id: 'grid-world', board: 'own', map: 'S..G', goal: 1, step: 0.5 },
        2,
      );
      world.traits[trait][1] = 0.25;
      world.advance(400);
      const plain = createWorld(
        { id, gamma: 0.9 },
        { id: 'grid-world', board: 'own', map: 'S..G', goal: 1, step: 0.5 },
        2,
      );
      plain.advance(400);
      return [world, plain].map((run) => JSON.stringify(rlState(run).memory));
    };
    for (const trait of ['stepSize', 'horizon'] as const) {
      const [scaled, plain] = memoriesWithAndWithout(trait);
      expect(scaled, trait).not.toBe(plain);
    }
  });
});
