import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { MatrixGameState } from '../../../../../src/engine/modules/environments/games/matrixGame/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { episodeReturns, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { commonPayoffGame, rlScenario } from '../helpers.ts';

const createWorld = (environment: object, learner: object, agents = 20): World =>
  openWorld(rlScenario(environment, learner, { seed: 6, agents }));

/** Runs for some more seconds and returns how often each action was taken in that time. */
const measureActionFrequencies = (world: World, seconds: number): number[] => {
  const { actionCounts } = rlState(world);
  const before = actionCounts.slice();
  world.advance(world.now + seconds);
  const actions = actionCounts.length / world.n;
  const frequencies = new Array<number>(actions).fill(0);
  actionCounts.forEach((count, i) => {
    frequencies[i % actions] += (count - before[i]) / (seconds * world.n);
  });
  return frequencies;
};

describe('changing payoffs during a run', () => {
  const coordination = (first: number, second: number) => [
    [first, 0],
    [0, second],
  ];

  it.each([
    ['q-learning', { epsilon: 0.2 }],
    ['sarsa', { epsilon: 0.2 }],
    ['expected-sarsa', { epsilon: 0.2 }],
    ['actor-critic', {}],
    ['nash-q', { epsilon: 0.2, selection: 'best', alpha: 0.2 }],
    ['hysteretic-q', { epsilon: 0.2 }],
    ['joint-action', { epsilon: 0.3 }],
    ['gradient-play', { start: [[1, 1]], step: 0.01 }],
  ])('makes %s switch to the new best action', (id, overrides) => {
    const world = createWorld(commonPayoffGame(coordination(3, 1)), { id, ...overrides });
    world.advance(300.5);
    expect(measureActionFrequencies(world, 50)[0]).toBeGreaterThan(0.55);
    // Coordinating on the first action now costs 3, and on the second pays 3.
    world.addCommand({
      time: world.now,
      do: 'set',
      path: 'environment.payoffs',
      value: [
        [-3, 0],
        [0, 3],
      ],
    });
    world.advance(world.now + 4000);
    expect(measureActionFrequencies(world, 50)[1]).toBeGreaterThan(0.55);
  });

  it('accepts another game of the same size and refuses a different size', () => {
    const world = createWorld({ id: 'matrix-game', game: 'stag-hunt' }, { id: 'q-learning' }, 4);
    world.advance(5.5);
    world.addCommand({ time: 6, do: 'set', path: 'environment.game', value: 'prisoners-dilemma' });
    world.addCommand({ time: 7, do: 'set', path: 'environment.game', value: 'climbing' });
    world.advance(9.5);
    const { row } = layerState<MatrixGameState>(world, 'environment');
    expect(row).toEqual([
      [3, 0],
      [5, 1],
    ]);
    expect(
      world.notes.filter(({ kind }) => kind === 'payoffs').map(({ text }) => text.includes('size')),
    ).toEqual([false, true]);
  });
});

describe('changing gridworld rewards during a run', () => {
  it.each([
    ['q-learning', {}],
    ['sarsa', {}],
    ['q-lambda', {}],
    ['dyna-q', {}],
    ['linear-td', { alpha: 0.3 }],
  ])('makes %s avoid a goal that now has a negative reward', (id, overrides) => {
    const environment = { id: 'grid-world', board: 'own', map: 'G...S', step: 0, goal: 1 };
    const world = createWorld(environment, { id, alpha: 0.5, gamma: 0.9, epsilon: 0.2, ...overrides }, 5);
    world.advance(1500.5);
    const { episodes } = episodeReturns(world);
    const measureEpisodeRate = (): number => {
      const before = episodes.reduce((sum, x) => sum + x, 0);
      world.advance(world.now + 500);
      return (episodes.reduce((sum, x) => sum + x, 0) - before) / 500 / 5;
    };
    const rateWithReward = measureEpisodeRate();
    world.addCommand({ time: world.now, do: 'set', path: 'environment.goal', value: -1 });
    world.advance(world.now + 3000);
    expect(measureEpisodeRate()).toBeLessThan(rateWithReward / 2);
  });
});
