import { expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { runTasks } from '../../../src/extras/evidence/paper/runTasks.ts';
import { describeOnePass, expectOnePass } from '../../../src/content/advisor/onePass.ts';
import { costOf } from '../../../src/content/advisor/recommend.ts';
import {
  type AdvisorInputs,
  advisorFields,
  defaultInputs,
  formatInputs,
  parseInputs,
} from '../../../src/content/questions/advisor/inputs.ts';

const onePass = (changes: Partial<AdvisorInputs>, tasks: number) => {
  const task = formatInputs({ ...defaultInputs, deadline: 0, passes: 1, ...changes });
  const link = `#my-task?task=${task}&agents=1&side=stops&architecture.overlook=0&environment.shape=apart&door=mine`;
  return runTasks(loadLink(link).document.scenario, tasks, 1);
};

it.each([20, 70, 97])('simulates a step accuracy of %d percent', (accuracy) => {
  expect(Math.abs(onePass({ accuracy, steps: 4 }, 1500)['environment.stepsRight'] - accuracy)).toBeLessThan(
    2,
  );
});

it.each([
  [0, 0],
  [0.45, 0],
  [0.45, 100],
])('predicts one pass with spread %d and decomposability %d', (spread, parallel) => {
  const inputs = { ...defaultInputs, steps: 20, accuracy: 90, spread, parallel };
  const { scenario } = loadLink(`my-task?task=${formatInputs(inputs)}&agents=1&side=stops`).document;
  const expected = expectOnePass(inputs).withOverlooked;
  const standardError = Math.sqrt((expected * (100 - expected)) / 1000);
  const simulated = runTasks(scenario, 1000, 1)['environment.allRight'];
  expect(Math.abs(simulated - expected)).toBeLessThan(3 * standardError);
});

it('shows the plain arithmetic first, and what a spread makes of it', () => {
  const inputs = { ...defaultInputs, steps: 20, accuracy: 90, parallel: 0 };
  expect(expectOnePass(inputs).withSpread).toBeCloseTo(100 * 0.9 ** 20, 1);
  expect(describeOnePass(inputs)).toMatch(/solves 12% of tasks\. The designs/);
  expect(describeOnePass({ ...inputs, spread: 0.45 })).toMatch(/solves 12% .* which gives 4\d%/);
});

it('keeps the spread of a link that states none', () => {
  const { scenario } = loadLink('my-task?task=12_100_10_70_80_3000_3_1.4_tests_15_0.3_25_50').document;
  expect(scenario.environment.spread).toBe(0.45);
  expect(scenario).toEqual(
    loadLink('my-task?task=12_100_10_70_80_3000_3_1.4_tests_15_0.3_25_50_0.45').document.scenario,
  );
});

it('handles 200 steps of 1M tokens at 99.9%, with three prices', () => {
  const metrics = onePass({ steps: 200, accuracy: 99.9, tokens: 1e6, outputShare: 2 }, 100);
  expect(metrics['environment.stepsRight']).toBeCloseTo(99.9, 1);
  // 4M output tokens at $15, and 196M input tokens: half at $3, half at $0.30.
  expect(costOf(defaultInputs, metrics) / (4 * 15 + 98 * 3 + 98 * 0.3)).toBeCloseTo(1, 2);
});

it.each(['min', 'max'] as const)('loads a link with every input at its %s', (end) => {
  const inputs = {
    ...defaultInputs,
    ...Object.fromEntries(Object.entries(advisorFields).map(([key, field]) => [key, field[end]])),
  };
  expect(loadLink(`my-task?task=${formatInputs(inputs)}`).document.scenario.environment.steps).toBe(
    inputs.steps,
  );
});

it('keeps the deadline that a link without a task implies', () => {
  expect(loadLink('my-task?agents=4').document.scenario.environment.deadlineSeconds).toBe(8);
});

it('opens links with a single price', () => {
  const task = '20_40_2_70_30_3000_5_1.4_tests';
  expect(parseInputs(task)).toMatchObject({ inputPrice: 5, outputPrice: 5, cachePrice: 5 });
  expect(
    loadLink(`#my-task?agents=4&side=lead&task=${task}&work=0.4&deadline=22.5&door=mine`).document.scenario,
  ).toMatchObject({
    agents: 4,
    environment: { steps: 20, parallelShare: 0.4, deadlineSeconds: 22.5 },
    architecture: { id: 'centralized', baseTokens: 480, contextTokens: 240 },
  });
});

it.each(['20_40', '999_40_2_70_30_3000_5_1.4_tests', '20_40_2_x_30_3000_5_1.4_tests'])(
  'rejects task=%s',
  (task) => {
    expect(() => loadLink(`my-task?task=${task}`)).toThrow(`task: ${task}; expected`);
  },
);
