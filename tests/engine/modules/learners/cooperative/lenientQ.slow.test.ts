import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import {
  type LenientQMemory,
  negativeUpdateProbability,
} from '../../../../../src/engine/modules/learners/cooperative/lenientQ.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { train } from '../helpers.ts';

function trainLenient(environment: object, learner: object, agents: number, seconds: number) {
  const world = train(environment, { id: 'lenient-q', ...learner }, agents, seconds, 6);
  return { world, memory: learnerMemory<LenientQMemory>(world), actionCounts: rlState(world).actionCounts };
}

describe('lenient Q-learning, LMRL2 (Wei & Luke 2016)', () => {
  it('applies negative updates with probability 1 − e^(−1/(θT))', () => {
    expect(negativeUpdateProbability(1, 50)).toBeCloseTo(0.0198, 4);
    expect(negativeUpdateProbability(1, 1)).toBeCloseTo(1 - Math.exp(-1), 12);
    expect(negativeUpdateProbability(1, 0.1)).toBeGreaterThan(0.9999);
    // A larger θ is more lenient.
    expect(negativeUpdateProbability(10, 1)).toBeLessThan(negativeUpdateProbability(1, 1));
  });

  it('converges to the value that this probability predicts for a fair Bernoulli arm', () => {
    // At a constant temperature, a reward of 0 is applied with probability b and a reward of 1 always. The
    // updates balance at Q = 1/(1 + b).
    const expected = 1 / (1 + negativeUpdateProbability(1, 2));
    const { world, memory } = trainLenient(
      { id: 'bandit', arms: [[0.5]] },
      { warmth: 2, cooling: 1, alpha: 0.01 },
      200,
      2000,
    );
    const mean = memory.q.reduce((sum, q) => sum + q, 0) / world.n;
    expect(Math.abs(mean - expected)).toBeLessThan(0.01);
  });

  it('decays a temperature by δ after mixing in that of the next state, unless the step is terminal', () => {
    const terminal = trainLenient({ id: 'bandit', arms: [[1]] }, { warmth: 40, cooling: 0.9 }, 1, 2.5);
    expect(terminal.memory.temperatures[0]).toBeCloseTo(40 * 0.9 ** 3, 10);
    const { memory } = trainLenient(
      { id: 'matrix-game', game: 'own', remembers: true, payoffs: [[1]] },
      { warmth: 40, cooling: 0.9, diffusion: 0.25 },
      2,
      1.5,
    );
    // There is one action and two states: state 0 leads to state 1, which leads to itself.
    expect(memory.temperatures[0]).toBeCloseTo(0.9 * (0.75 * 40 + 0.25 * 40), 10);
    expect(memory.temperatures[1]).toBeCloseTo(0.9 * 40, 10);
    const diffused = trainLenient(
      { id: 'matrix-game', game: 'own', remembers: true, payoffs: [[1]] },
      { warmth: 40, cooling: 0.9, diffusion: 0.25 },
      2,
      2.5,
    );
    expect(diffused.memory.temperatures[1]).toBeCloseTo(0.9 * (0.75 * 36 + 0.25 * 36), 10);
  });

  it('tries every action once, then acts uniformly while hot and greedily once cool', () => {
    const arms = [[0.2, 0.5, 0.8]];
    const first = trainLenient({ id: 'bandit', arms }, {}, 40, 2.5);
    expect(first.memory.tried.every((wasTried) => wasTried === 1)).toBe(true);
    expect([...first.actionCounts].every((count) => count === 1)).toBe(true);
    const hot = trainLenient({ id: 'bandit', arms }, { warmth: 1000, cooling: 1 }, 40, 300);
    const frequency = (arm: number): number =>
      hot.actionCounts.reduce((sum, count, i) => sum + (i % 3 === arm ? count : 0), 0) / (40 * 300);
    for (const arm of [0, 1, 2]) expect(Math.abs(frequency(arm) - 1 / 3)).toBeLessThan(0.02);
    const cold = trainLenient({ id: 'bandit', arms: [[0, 0, 1]] }, { warmth: 1 }, 40, 100);
    for (let agent = 0; agent < 40; agent++)
      expect(cold.actionCounts[3 * agent + 2]).toBeGreaterThanOrEqual(97);
  });

  it('finds the optimum of the climbing game, which strict learners miss (relative overgeneralization)', () => {
    const optimalRate = (learner: object): number => {
      const { world } = trainLenient({ id: 'matrix-game' }, learner, 200, 3000);
      return metricValues(world)['environment.optimal'];
    };
    const lenient = optimalRate({ moderation: 1e7 });
    const strict = optimalRate({ moderation: 0.001 });
    expect(lenient).toBeGreaterThan(90);
    expect(strict).toBeLessThan(lenient - 30);
  });
});
