import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { countTiles, writeActiveTiles } from '../../../../../src/engine/modules/environments/rl/tiles.ts';
import type { ReinforceMemory } from '../../../../../src/engine/modules/learners/policyGradient/reinforce.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import type { LinearTdMemory } from '../../../../../src/engine/modules/learners/tabular/linearTd.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import {
  episodeReturns,
  learnerMemory,
  rlState,
} from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import {
  OPTIMAL_RIGHT_PROBABILITY,
  corridorReturn,
} from '../../../../../src/extras/evidence/theory/corridor.ts';
import { rlScenario } from '../helpers.ts';

const createWorld = (environment: object, learner: object, agents = 1): World =>
  openWorld(rlScenario(environment, learner, { seed: 9, agents }));
const sum = (values: Float64Array): number => values.reduce((total, x) => total + x, 0);

/** Runs until all agents have finished `to` episodes, and returns the mean length after episode `from`. */
function meanEpisodeLength(world: World, from: number, to: number): number {
  const runToEpisode = (count: number) =>
    world.advance(1e7, Infinity, () => episodeReturns(world).episodes.every((x) => x >= count));
  runToEpisode(from);
  const [steps, episodes] = [sum(episodeReturns(world).totalSteps), sum(episodeReturns(world).episodes)];
  runToEpisode(to);
  return (sum(episodeReturns(world).totalSteps) - steps) / (sum(episodeReturns(world).episodes) - episodes);
}

describe('tile coding', () => {
  const tiling = { width: 12, height: 10, tilings: 4 };
  const tilesAt = (cell: number): number[] => {
    const into = new Int32Array(4);
    writeActiveTiles(tiling, cell, into);
    return [...into];
  };

  it('maps every cell to one tile of each tiling', () => {
    const perTiling = countTiles(tiling) / 4;
    for (let cell = 0; cell < 120; cell++)
      tilesAt(cell).forEach((tile, k) => {
        expect(Math.floor(tile / perTiling)).toBe(k);
      });
  });

  it('gives adjacent cells mostly the same tiles, and distant cells none in common', () => {
    const shared = (a: number, b: number) => tilesAt(a).filter((tile) => tilesAt(b).includes(tile)).length;
    expect(shared(50, 51)).toBe(3);
    expect(shared(50, 62)).toBe(3);
    expect(shared(50, 54)).toBe(0);
  });
});

describe('linear TD control', () => {
  it('solves mountain car in 100 episodes, unlike tabular SARSA', () => {
    const linear = createWorld(
      { id: 'mountain-car' },
      { id: 'linear-td', alpha: 0.5, gamma: 1, epsilon: 0 },
      3,
    );
    expect(meanEpisodeLength(linear, 80, 100)).toBeLessThan(180);
    const table = createWorld({ id: 'mountain-car' }, { id: 'sarsa', alpha: 0.5, gamma: 1, epsilon: 0 }, 3);
    expect(meanEpisodeLength(table, 80, 100)).toBeGreaterThan(350);
  });

  it('equals Q-learning if states share no features', () => {
    const trainOnBandit = (id: string, overrides: object) => {
      const world = createWorld({ id: 'bandit', arms: [[0.2, 0.7]] }, { id, alpha: 0.3, ...overrides });
      world.advance(50.5);
      return world;
    };
    const { weights } = learnerMemory<LinearTdMemory>(trainOnBandit('linear-td', { target: 'q' }));
    const { q } = learnerMemory<QTable>(trainOnBandit('q-learning', {}));
    expect([...weights]).toEqual([...q]);
  });

  it.each(['sarsa', 'q', 'expected'])(
    'finds a short path across an open grid with the %s target',
    (target) => {
      const world = createWorld(
        { id: 'grid-world', board: 'own', map: 'S......./......../......../.......G', step: -1, goal: 0 },
        { id: 'linear-td', target, alpha: 0.3, gamma: 1, epsilon: 0.05 },
      );
      expect(meanEpisodeLength(world, 150, 200)).toBeLessThan(16);
    },
  );
});

describe('REINFORCE', () => {
  it('finds the optimal stochastic policy of the aliased corridor, whose return is −11.66', () => {
    const world = createWorld(
      { id: 'corridor' },
      { id: 'reinforce', actorStep: 1 / 512, criticStep: 1 / 64, gamma: 1, lean: -2.94 },
      40,
    );
    expect(-meanEpisodeLength(world, 900, 1000)).toBeGreaterThan(-12.5);
    const { theta, lastActionBias } = learnerMemory<ReinforceMemory>(world);
    let mean = 0;
    for (let agent = 0; agent < 40; agent++)
      mean += 1 / (1 + Math.exp(theta[2 * agent] - theta[2 * agent + 1] - lastActionBias)) / 40;
    expect(Math.abs(mean - OPTIMAL_RIGHT_PROBABILITY)).toBeLessThan(0.05);
    expect(corridorReturn(OPTIMAL_RIGHT_PROBABILITY)).toBeCloseTo(-6 - 4 * Math.SQRT2, 10);
  });

  it('moves preferences by the return times the gradient of ln π, checked against finite differences', () => {
    // One step, reward 1 for certain: Δθ = α · 1 · ∇ ln π(a) at the preferences (0, 0.7).
    const world = createWorld(
      { id: 'bandit', arms: [[1, 1]] },
      { id: 'reinforce', baseline: 'none', actorStep: 0.01, lean: 0.7 },
    );
    world.advance(0.5);
    const { theta } = learnerMemory<ReinforceMemory>(world);
    const [action] = rlState(world).actions;
    const lnPi = (a: number, b: number) => [a, b][action] - Math.log(Math.exp(a) + Math.exp(b));
    const h = 1e-6;
    expect(theta[0] / 0.01).toBeCloseTo((lnPi(h, 0.7) - lnPi(-h, 0.7)) / (2 * h), 6);
    expect(theta[1] / 0.01).toBeCloseTo((lnPi(0, 0.7 + h) - lnPi(0, 0.7 - h)) / (2 * h), 6);
  });
});
