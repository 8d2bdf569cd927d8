import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { GradientPlayMemory } from '../../../../../src/engine/modules/learners/games/gradientPlay.ts';
import type { MinimaxQMemory } from '../../../../../src/engine/modules/learners/games/minimaxQ.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { rlScenario } from '../helpers.ts';

const createWorld = (environment: object, learner: object): World =>
  openWorld(rlScenario(environment, learner, { seed: 9, agents: 2 }));

describe('minimax-Q', () => {
  it.each(['matching-pennies', 'rock-paper-scissors'])(
    'converges to the uniform strategy and the value 0 in %s',
    (game) => {
      const world = createWorld({ id: 'matrix-game', game }, { id: 'minimax-q', alpha: 0.1 });
      world.advance(3000);
      const { policy, value } = learnerMemory<MinimaxQMemory>(world);
      for (const probability of policy) expect(Math.abs(probability - 2 / policy.length)).toBeLessThan(1e-6);
      for (const stateValue of value) expect(Math.abs(stateValue)).toBeLessThan(1e-6);
    },
  );

  it('converges to the discounted value of a repeated game whose stage value is 1/7', () => {
    const payoffs = [
      [3, -1],
      [-2, 1],
    ];
    const world = createWorld(
      { id: 'matrix-game', game: 'own', payoffs, column: 'opposite', remembers: true },
      { id: 'minimax-q', alpha: 0.2, gamma: 0.5, epsilon: 0.5 },
    );
    world.advance(6000);
    // V = 1/7 + V/2 in every state.
    const { value } = learnerMemory<MinimaxQMemory>(world);
    for (let state = 1; state < 5; state++) {
      expect(value[state]).toBeCloseTo(2 / 7, 4);
      expect(value[5 + state]).toBeCloseTo(-2 / 7, 4);
    }
  });
});

describe('gradient play', () => {
  const start = [
    [0.6, 0.4],
    [0.5, 0.5],
  ];
  /** The offset of both players' first-action probabilities from the equilibrium of 0.5. */
  const offsetAfter = (learner: object, steps: number): number[] => {
    const world = createWorld(
      { id: 'matrix-game', game: 'matching-pennies' },
      { id: 'gradient-play', start, ...learner },
    );
    world.advance(steps + 0.5);
    const { strategies } = learnerMemory<GradientPlayMemory>(world);
    return [strategies[0] - 0.5, strategies[2] - 0.5];
  };

  it('spirals outwards in matching pennies, by a factor of √(1 + 16η²) per step', () => {
    const [x, y] = offsetAfter({ step: 0.01 }, 500);
    expect(Math.sqrt(x * x + y * y)).toBeCloseTo(0.1 * (1 + 16 * 0.01 ** 2) ** 250, 10);
    // Each step turns by 4η, so 393 steps make a quarter turn.
    expect(
      Math.atan2(-offsetAfter({ step: 0.001 }, 393)[1], offsetAfter({ step: 0.001 }, 393)[0]),
    ).toBeCloseTo(Math.PI / 2, 2);
  });

  it('converges to the equilibrium with WoLF', () => {
    const [x, y] = offsetAfter({ step: 0.002, pace: 'wolf' }, 8000);
    expect(Math.sqrt(x * x + y * y)).toBeLessThan(0.01);
  });

  it('converges to defection in the prisoner’s dilemma', () => {
    const world = createWorld(
      { id: 'matrix-game', game: 'prisoners-dilemma' },
      { id: 'gradient-play', start, step: 0.05 },
    );
    world.advance(200);
    expect([...learnerMemory<GradientPlayMemory>(world).strategies]).toEqual([0, 1, 0, 1]);
  });
});
