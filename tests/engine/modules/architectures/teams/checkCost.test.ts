import { expect, it } from 'vitest';
import { plainScenario } from '../../../../../src/engine/contract/demo.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

it.each([
  { id: 'attempts', cost: 'environment.cost', score: 'environment.success' },
  { id: 'tasks', cost: 'environment.tokens', score: 'environment.stepsRight' },
] as const)('a check adds its share to $cost, and changes no answer', ({ id, cost, score }) => {
  const [free, paid] = [0, 0.5].map((checkCost) => {
    const architecture = { id: 'sampling', strategy: 'checker', testCatches: 0.8, checkCost };
    const world = openWorld({ ...plainScenario, agents: 4, environment: { id }, architecture });
    world.advance(200);
    return metricValues(world);
  });
  expect(paid[cost] / free[cost]).toBeCloseTo(1.5);
  expect(paid[score]).toBe(free[score]);
});
