import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import {
  boards,
  validateMap,
  parseMap,
} from '../../../../../src/engine/modules/environments/rl/gridWorld/formula.ts';
import type { ThompsonMemory } from '../../../../../src/engine/modules/learners/bandits/thompson.ts';
import type { ReplicatorMemory } from '../../../../../src/engine/modules/learners/games/replicator.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import {
  episodeReturns,
  learnerMemory,
  rlState,
} from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import {
  actionValue,
  greedySteps,
  gridProcess,
  optimalValues,
} from '../../../../../src/extras/evidence/theory/valueIteration.ts';
import { trialCount } from '../../../../helpers/sample.ts';
import { rlScenario } from '../helpers.ts';

const createWorld = (environment: object, learner: object, agents = 1): World =>
  openWorld(rlScenario(environment, learner, { seed: 9, agents }));
const qValues = (world: World): Float64Array => learnerMemory<QTable>(world).q;

/** Small enough that every action in every state is tried often. */
const SMALL_MAP = '...G/.#.C/S...';
const gamma = 0.9;

describe('tabular learners against dynamic programming', () => {
  const map = parseMap(SMALL_MAP);
  const rewards = { step: -1, goal: 10, fall: -5 };
  const environment = { id: 'grid-world', board: 'own', map: SMALL_MAP, ...rewards };
  const process = gridProcess(map, rewards);

  it.each([
    ['q-learning', {}],
    ['double-q', {}],
    ['q-lambda', { lambda: 0.5 }],
    ['dyna-q', { planning: 3 }],
  ])('%s converges to the optimal values under full exploration', (id, overrides) => {
    const world = createWorld(environment, { id, alpha: 0.2, gamma, epsilon: 1, ...overrides });
    world.advance(60_000);
    const values = optimalValues(process, gamma);
    const q = qValues(world);
    for (let state = 0; state < process.states; state++) {
      if (map.cells[state] !== 0 && state !== map.start) continue;
      for (let action = 0; action < 4; action++)
        expect(q[state * 4 + action], `${state}, ${action}`).toBeCloseTo(
          actionValue(process, values, state, action, gamma),
          3,
        );
    }
  });

  it.each([
    ['expected-sarsa', 0.2, 60_000, 1e-3],
    // Sampling the next action leaves noise of about √(α/2) times the standard deviation of the targets.
    ['sarsa', 0.002, trialCount(120_000, 300_000), 0.35],
    ['n-step-sarsa', 0.002, trialCount(120_000, 300_000), 0.35],
  ])('%s converges to the values of the uniformly random policy', (id, alpha, steps, tolerance) => {
    // With a longer horizon, convergence would take a hundred times as many steps.
    const gamma = 0.5;
    const world = createWorld(environment, { id, alpha, gamma, epsilon: 1 });
    world.advance(steps);
    // Iterative policy evaluation. Each sweep at least halves the error.
    const values = new Float64Array(process.states);
    for (let sweep = 0; sweep < 60; sweep++)
      for (let state = 0; state < process.states; state++)
        values[state] = [0, 1, 2, 3].reduce(
          (mean, action) => mean + actionValue(process, values, state, action, gamma) / 4,
          0,
        );
    const q = qValues(world);
    for (let action = 0; action < 4; action++)
      expect(
        Math.abs(q[map.start * 4 + action] - actionValue(process, values, map.start, action, gamma)),
        `action ${action}`,
      ).toBeLessThan(tolerance);
  });

  it('TD(0) finds i/6 in the random walk of example 6.2', () => {
    const world = createWorld({ id: 'random-walk' }, { id: 'q-learning', gamma: 1, alpha: 0.001 });
    world.advance(trialCount(100_000, 300_000));
    qValues(world).forEach((value, i) => {
      expect(Math.abs(value - (i + 1) / 6), `state ${i + 1}`).toBeLessThan(0.04);
    });
  });
});

describe('the gridworlds of Sutton & Barto', () => {
  it('have shortest paths of 13 (cliff), 14 (Dyna maze) and 10 steps (blocking maze)', () => {
    const steps = (Object.keys(boards) as (keyof typeof boards)[]).map((id) => {
      const map = parseMap(boards[id].map);
      expect(validateMap(boards[id].map)).toBeNull();
      const process = gridProcess(map, boards[id]);
      const values = optimalValues(process, 0.95);
      return greedySteps(process, map.start, (state, action) =>
        actionValue(process, values, state, action, 0.95),
      );
    });
    expect(steps).toEqual([13, 14, 10]);
  });

  it('give SARSA a higher return than Q-learning on the cliff while both explore', () => {
    const meanReturn = (id: string): number => {
      const world = createWorld({ id: 'grid-world', board: 'cliff' }, { id, alpha: 0.5, gamma: 1 }, 20);
      world.advance(12_000);
      const { totalReturn, episodes } = episodeReturns(world);
      return totalReturn.reduce((sum, x) => sum + x, 0) / episodes.reduce((sum, x) => sum + x, 0);
    };
    expect(meanReturn('sarsa')).toBeGreaterThan(meanReturn('q-learning') + 10);
  });

  it('are learned in fewer real steps with more planning (figure 8.2)', () => {
    const meanEpisodeLength = (planning: number): number => {
      const world = createWorld(
        { id: 'grid-world', board: 'maze' },
        { id: 'dyna-q', alpha: 0.1, gamma: 0.95, planning },
        10,
      );
      // The first episode is a random walk with any amount of planning, so only episodes 2 to 6 count.
      const first = new Float64Array(10);
      const sixth = new Float64Array(10);
      world.advance(40_000, Infinity, () => {
        const { episodes, totalSteps } = episodeReturns(world);
        episodes.forEach((count, agent) => {
          if (count === 1) first[agent] = totalSteps[agent];
          if (count === 6) sixth[agent] = totalSteps[agent];
        });
        return episodes.every((count) => count >= 6);
      });
      return sixth.reduce((sum, x, agent) => sum + x - first[agent], 0) / 50;
    };
    expect(meanEpisodeLength(50)).toBeLessThan(40);
    expect(meanEpisodeLength(0)).toBeGreaterThan(80);
  });

  it('can change during a run, and the agent finds the new path', () => {
    const gapRight = boards.blocking.map;
    const gapLeft = gapRight.replace('########.', '.########');
    const world = createWorld(
      { id: 'grid-world', board: 'own', map: gapRight },
      { id: 'dyna-q', alpha: 0.5, planning: 20 },
    );
    world.advance(3000);
    expect(episodeReturns(world).lastSteps[0]).toBeLessThan(20);
    world.addCommand({ time: world.now, do: 'set', path: 'environment.map', value: gapLeft });
    world.advance(30_000);
    expect(episodeReturns(world).lastSteps[0]).toBeLessThan(30);
    expect(episodeReturns(world).lastSteps[0]).toBeGreaterThanOrEqual(16);
  });

  it('explain what is wrong with an invalid map', () => {
    expect(validateMap('S..\n..G.')).toMatch(/row of 4 cells; expected 3/);
    expect(validateMap('S.X')).toMatch(/character "X"/);
    expect(validateMap('...')).toMatch(/expected one S/);
    expect(validateMap('S..')).toMatch(/goal/);
  });
});

describe('single algorithms', () => {
  it('replicator dynamics conserve x(1 − x) y(1 − y) in matching pennies', () => {
    const start = [
      [0.8, 0.2],
      [0.5, 0.5],
    ];
    const pennies = { id: 'matrix-game', game: 'matching-pennies' };
    const world = createWorld(pennies, { id: 'replicator', start, roundSeconds: 0.05 }, 2);
    world.advance(50);
    const [x, , y] = learnerMemory<ReplicatorMemory>(world).strategies;
    expect(x * (1 - x) * y * (1 - y)).toBeCloseTo(0.8 * 0.2 * 0.25, 8);
  });

  it('Dyna-Q+ explores untried actions because of its bonus, and Dyna-Q does not', () => {
    // The agent is greedy and its first arm pays, so only the bonus can make it try the other.
    const pullsOfRarerArm = (curiosity: number): number => {
      const world = createWorld(
        { id: 'bandit', arms: [[1, 1]], reward: 'bernoulli' },
        { id: 'dyna-q', epsilon: 0, least: 0.001, curiosity, planning: 5 },
        1,
      );
      world.advance(400);
      const { actionCounts } = rlState(world);
      return Math.min(actionCounts[0], actionCounts[1]);
    };
    expect(pullsOfRarerArm(0)).toBe(0);
    expect(pullsOfRarerArm(0.5)).toBeGreaterThan(0);
  });

  // Agrawal & Goyal 2012, algorithm 2.
  it('Thompson sampling counts a fractional reward as a success with that probability', () => {
    const world = createWorld(
      { id: 'matrix-game', game: 'own', column: 'common', payoffs: [[0.3]] },
      { id: 'thompson' },
      200,
    );
    world.advance(199.5);
    const successes = [...learnerMemory<ThompsonMemory>(world).successes];
    expect(successes.every(Number.isInteger)).toBe(true);
    const successRate = successes.reduce((sum, count) => sum + count, 0) / (200 * 200);
    expect(Math.abs(successRate - 0.3)).toBeLessThan(4 * Math.sqrt((0.3 * 0.7) / 40_000));
  });

  // Matignon et al. 2007; Wei & Luke 2016.
  it('hysteretic and lenient learners solve the climbing game more often than independent ones', () => {
    const schedule = { exploration: 'boltzmann', temperature: 16, decay: 0.995, least: 0.05 };
    const optimalRate = (learner: object): number => {
      const world = createWorld({ id: 'matrix-game' }, { ...schedule, ...learner }, 200);
      world.advance(3000);
      return metricValues(world)['environment.optimal'];
    };
    const independent = optimalRate({ id: 'q-learning' });
    expect(optimalRate({ id: 'hysteretic-q', beta: 0.001 })).toBeGreaterThan(independent + 30);
    expect(optimalRate({ id: 'lenient-q' })).toBeGreaterThan(independent + 30);
  });
});
