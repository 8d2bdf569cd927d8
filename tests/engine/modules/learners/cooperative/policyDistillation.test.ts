import { describe, expect, it } from 'vitest';
import {
  distill,
  type DistillationMemory,
} from '../../../../../src/engine/modules/learners/cooperative/policyDistillation.ts';
import {
  episodeReturns,
  learnerMemory,
} from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { train } from '../helpers.ts';

describe('policy distillation', () => {
  it('trains students that see no reward to solve the maze', () => {
    const world = train(
      { id: 'grid-world', board: 'maze' },
      { id: 'policy-distillation', students: 2, alpha: 0.5, epsilon: 0.2, sharpness: 0.01 },
      4,
      4000,
    );
    const { totalSteps, episodes } = episodeReturns(world);
    const before = [2, 3].map((student) => [totalSteps[student], episodes[student]]);
    world.advance(8000);
    // The shortest path has 14 steps, and a random walk takes hundreds.
    [2, 3].forEach((student, i) => {
      expect((totalSteps[student] - before[i][0]) / (episodes[student] - before[i][1])).toBeLessThan(60);
    });
  });

  it('does not train students without sharing', () => {
    const world = train(
      { id: 'grid-world', board: 'maze' },
      { id: 'policy-distillation', students: 2, shares: 'nothing' },
      4,
      500,
    );
    expect([...learnerMemory<DistillationMemory>(world).loss].every(Number.isNaN)).toBe(true);
  });

  it('follows the KL gradient, checked by finite differences', () => {
    const target = [0.7, 0.2, 0.1];
    const loss = (preference: Float64Array): number =>
      distill(preference.slice(), 0, target, 0, new Float64Array(3));
    const preference = Float64Array.of(0.4, -0.3, 1.1);
    const updated = preference.slice();
    distill(updated, 0, target, 1, new Float64Array(3));
    for (let i = 0; i < 3; i++) {
      const [up, down] = [1e-6, -1e-6].map((offset) => {
        const perturbed = preference.slice();
        perturbed[i] += offset;
        return loss(perturbed);
      });
      expect(preference[i] - updated[i]).toBeCloseTo((up - down) / 2e-6, 6);
    }
  });
});
