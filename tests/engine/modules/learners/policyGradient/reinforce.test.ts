import { describe, expect, it } from 'vitest';
import {
  type ReinforceMemory,
  softmaxScore,
} from '../../../../../src/engine/modules/learners/policyGradient/reinforce.ts';
import { softmax } from '../../../../../src/engine/modules/learners/shared/actionSelection.ts';
import { learnerMemory } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { train } from '../helpers.ts';

describe('REINFORCE', () => {
  it('has a score function ∇ ln π that matches finite differences', () => {
    const preference = Float64Array.of(0.3, -1.2, 0.9, 0);
    const logProbability = (action: number, other: number, shift: number): number => {
      const moved = preference.slice();
      moved[other] += shift;
      const probabilities = new Float64Array(4);
      softmax(moved, 0, 4, 1, probabilities);
      return Math.log(probabilities[action]);
    };
    const probabilities = new Float64Array(4);
    softmax(preference, 0, 4, 1, probabilities);
    const step = 1e-5;
    for (let action = 0; action < 4; action++)
      for (let other = 0; other < 4; other++) {
        const difference =
          (logProbability(action, other, step) - logProbability(action, other, -step)) / (2 * step);
        expect(softmaxScore(probabilities, action, other)).toBeCloseTo(difference, 8);
      }
  });

  it('reports a NaN preference in the first update, even if finite ones follow it', () => {
    const world = train({ id: 'bandit', arms: [[0.9, 0.2, 0.1]] }, { id: 'reinforce', longest: 1 }, 1, 0);
    const { theta } = learnerMemory<ReinforceMemory>(world);
    theta[0] = Number.NaN;
    // The first update spreads the NaN to the other actions.
    for (let time = 0; time < 5 && !Number.isNaN(theta[2]); time += 0.25) world.advance(time);
    expect(world.verdict?.text).toContain('Numerical divergence');
  });

  it('learns to prefer the best arm', () => {
    const bandit = { id: 'bandit', arms: [[0.9, 0.2, 0.1]] };
    const world = train(bandit, { id: 'reinforce', longest: 1 }, 20, 3000, 2);
    const { theta } = learnerMemory<ReinforceMemory>(world);
    const leads = Array.from(
      { length: 20 },
      (_, agent) => theta[agent * 3] - Math.max(theta[agent * 3 + 1], theta[agent * 3 + 2]),
    );
    expect(leads.filter((lead) => lead > 1).length).toBeGreaterThanOrEqual(19);
  });
});
