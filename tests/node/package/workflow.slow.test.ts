import { expect, it } from 'vitest';
import { compare } from '../../../src/node/package/compare.ts';
import { run } from '../../../src/node/package/run.ts';
import { scenarioOf, to, workflowOf } from '../../engine/modules/environments/workloads/workflow/helpers.ts';

const chain = (second: object) =>
  workflowOf({
    first: { seconds: 1, input: 1e6, accuracy: { cheap: 0.5, strong: 1 }, next: to('second') },
    second: { seconds: 1, input: 1e6, ...second },
  });
const comparison = {
  within: { 'environment.variation': [0, 1] },
  seeds: 3,
  settings: 3,
  seconds: 600,
  threads: 0,
} as const;

it('gives success and cost per success', () => {
  const { measures } = run(scenarioOf(chain({}), 1, { limit: 131, inputPrice: 1 }), { seconds: 1000 });
  expect(Math.abs(measures['environment.success']! - 50)).toBeLessThan(1);
  expect(measures['environment.cost-per-success']).toBeCloseTo(200 / measures['environment.success']!);
});

it('ranks the roles by success', async () => {
  const designs = {
    cheap: { 'environment.strongFor': 'none' },
    strong: { 'environment.strongFor': 'planner' },
  };
  const options = {
    ...comparison,
    scenario: scenarioOf(chain({}), 1),
    designs,
    measure: 'environment.success',
  };
  expect(await compare(options)).toMatchObject({ better: 'more', holds: { share: 1 } });
});

it('does not call a workflow cheaper because its runs fail', async () => {
  const designs = { flaky: { 'environment.failureRate': 0.5 }, reliable: { 'environment.failureRate': 0 } };
  const options = {
    ...comparison,
    scenario: scenarioOf(chain({}), 1),
    designs,
    measure: 'environment.dollars',
  };
  expect(await compare(options)).toMatchObject({ better: 'less', holds: { share: 1 } });
});

it('names the node of a bad rate', () => {
  expect(() => run(scenarioOf(chain({ accuracy: 90 }), 1))).toThrow('second.accuracy: 90');
});
