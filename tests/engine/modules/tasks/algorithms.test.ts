import { describe, expect, it } from 'vitest';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { minCostAssignment } from '../../../../src/extras/evidence/theory/assignment.ts';
import { criticalPath, totalWork } from '../../../helpers/theory/taskGraph.ts';
import { listSchedule } from '../../../../src/extras/evidence/theory/listSchedule.ts';
import { shapes } from '../../../../src/engine/modules/tasks/shapes.ts';

const step = (needs: number[], overrides = {}) => ({
  needs,
  skill: 0,
  difficulty: 0.5,
  work: 1,
  tools: 1,
  evidence: 1,
  ...overrides,
});

function allPermutations(n: number): number[][] {
  if (n === 0) return [[]];
  return allPermutations(n - 1).flatMap((rest) =>
    Array.from({ length: n }, (_, index) => [...rest.slice(0, index), n - 1, ...rest.slice(index)]),
  );
}

describe('minimum-cost assignment', () => {
  it('matches exhaustive search', () => {
    const chance = new Chance(4, 'costs');
    for (let round = 0; round < 40; round++) {
      const n = 1 + chance.below(5);
      const cost = Float64Array.from({ length: n * n }, () => chance.exponential(1));
      const total = (columns: ArrayLike<number>) =>
        Array.from(columns).reduce((sum, column, row) => sum + cost[row * n + column], 0);
      expect(total(minCostAssignment(cost, n, n))).toBeCloseTo(
        Math.min(...allPermutations(n).map(total)),
        12,
      );
    }
  });

  it('assigns distinct columns when there are more columns than rows', () => {
    expect([...minCostAssignment([5, 1, 9, 4, 1, 2], 2, 3)]).toEqual([1, 2]);
    expect(() => minCostAssignment([1, 2], 2, 1)).toThrow('expected no more rows than columns');
  });
});

describe('list scheduling', () => {
  it('stays within Graham’s bounds on random graphs', () => {
    const chance = new Chance(9, 'graphs');
    for (let round = 0; round < 30; round++) {
      const needs = shapes.random({ steps: 20, parallelShare: 0, width: 1, density: 0.2 }, chance);
      const steps = needs.map((inputs) => step(inputs, { work: 1 + chance.below(9) }));
      const durations = steps.map(({ work }) => work);
      const lowerBound = Math.max(criticalPath(steps), totalWork(steps) / 3);
      const { makespan } = listSchedule(durations, needs, 3);
      expect(makespan).toBeGreaterThanOrEqual(lowerBound);
      expect(makespan).toBeLessThanOrEqual(totalWork(steps) / 3 + (criticalPath(steps) * 2) / 3 + 1e-9);
    }
  });

  it('rejects a cycle, an unknown predecessor and a negative duration', () => {
    expect(() => listSchedule([1, 1], [[1], [0]], 2)).toThrow('no cycle');
    expect(() => listSchedule([1], [[3]], 2)).toThrow('step 0 needs 3');
    expect(() => listSchedule([-1], [[]], 2)).toThrow('step 0 lasts -1');
  });
});
