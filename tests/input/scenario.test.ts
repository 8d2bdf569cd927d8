import { expect, it } from 'vitest';
import { scenarioWithData } from '../../src/input/dataScenario.ts';
import { guessKind } from '../../src/input/detectKind.ts';
import { importData } from '../../src/input/importData.ts';
import type { DataKind } from '../../src/input/kinds.ts';
import { normalizeScenario } from '../../src/input/scenario.ts';
import { run } from '../../src/node/package/run.ts';

const shop = '2 3\n0 5 2 6 1 7\n1 8 0 9 2 4\n';
const taillard = '5 6 7\n8 9 4\nMachines\n1 3 2\n2 1 3\n';
const stepsOf = (json: unknown) => JSON.parse(importData(JSON.stringify(json), 'tasks').text).tasks[0].steps;

it.each([
  shop,
  ` instance one\n ++++\n Example 2x3\n${shop} ++++\n instance two\n${shop}`,
  `Nb of jobs, Nb of Machines, Time seed\n2 3 99\nTimes\n${taillard}`,
  `2 3\n${taillard.replace('Machines\n', '')}`,
])('reads job shop layout %#', (text) => {
  expect(guessKind(text)?.kind).toBe('jobShop');
  expect(importData(text, 'jobShop').text).toBe(shop);
});

it('rejects a job shop with missing or surplus jobs', () => {
  for (const jobs of ['1', '3'])
    expect(() => importData(jobs + shop.slice(1), 'jobShop')).toThrow(
      `2 rows after line 1; expected ${jobs}`,
    );
});

it('understands depends_on and reports unknown task keys', () => {
  const json = { tasks: [{ steps: [{ name: 'plan' }, { depends_on: ['plan'], effort: 2 }] }] };
  expect(stepsOf(json)[1]).toEqual({ needs: [0] });
  expect(importData(JSON.stringify(json), 'tasks').report.warnings.join()).toContain(
    '"effort" (first in tasks[0].steps[1])',
  );
});

it('imports PlanCraft plans as chains', () => {
  const instances = [{ id: 'T1', target: 'door', optimal_path: ['plank', 'door'], num_distractors: 16 }];
  expect(stepsOf({ instances })).toEqual([
    { needs: [], difficulty: 0.5 },
    { needs: [0], difficulty: 0.5 },
  ]);
});

it('imports old and new WfCommons schemas alike', () => {
  const old = {
    tasks: [
      { id: '1', name: 'a', runtime: 5 },
      { id: '2', name: 'b', runtime: 20, parents: ['a'] },
    ],
  };
  const current = {
    specification: { tasks: [{ id: 'a' }, { id: 'b', parents: ['a'] }] },
    execution: {
      tasks: [
        { id: 'a', runtimeInSeconds: 5 },
        { id: 'b', runtimeInSeconds: 20 },
      ],
    },
  };
  for (const workflow of [old, current])
    expect(stepsOf({ workflow })).toEqual([
      { needs: [], work: 0.25 },
      { needs: [0], work: 1 },
    ]);
});

it('tells a WfCommons job of 0 s from one without a runtime', () => {
  const workOf = (...runtimes: (number | undefined)[]) =>
    stepsOf({ workflow: { tasks: runtimes.map((runtime, i) => ({ id: `job ${i}`, runtime })) } });
  expect(workOf(120, 0, undefined, 120)).toMatchObject([
    { work: 1 },
    { work: 0.01 },
    { work: 1 },
    { work: 1 },
  ]);
  expect(workOf(0, 0)).toMatchObject([{ work: 1 }, { work: 1 }]);
});

it.each<[DataKind, string, number]>([
  ['graph', 'graph { a -- b -- c }', 3],
  ['dataset', `x;y\n${'1,5;a\n2,5;b\n'.repeat(4)}`, 4],
  ['patients', '6,1,ill,well\n1,0\n2,0\n3,0\n4,1\n5,1\n6,1', 6],
  ['jobShop', shop, 3],
  ['tasks', '{"tasks":[{"steps":[{"work":90}]}]}', 6],
])('builds a runnable scenario around imported %s data', (kind, text, agents) => {
  const scenario = scenarioWithData(importData(text, kind));
  expect(normalizeScenario(scenario)).toMatchObject({ scenario, warnings: [] });
  expect(run(scenario, { seconds: 2 }).measures['world.alive']).toBe(agents);
});

it('warns about data that the scenario does not use', () => {
  expect(normalizeScenario({ environment: { id: 'job-shop', instance: shop } }).warnings).toEqual([
    'environment.instance is not used unless environment.shop is "file".',
  ]);
});

it.each(['{"version":1}', '{"a":1}\n{"a":2}', 'v1.abc', 'Dear reader, this is a letter.'])(
  'does not take %j for data',
  (text) => {
    expect(guessKind(text)).toBeNull();
  },
);

it('reads a number in "needs" as an id if the steps have numeric ids, and otherwise as a position', () => {
  const lastNeeds = (ids: unknown[], needs: unknown[]) =>
    stepsOf([{ steps: ids.map((id, k) => ({ id, ...(k === 2 && { needs }) })) }])[2].needs;
  expect(lastNeeds([1, 2, 3], [1])).toEqual([0]);
  expect(lastNeeds([10, 20, 30], ['20'])).toEqual([1]);
  expect(lastNeeds(['1', '2', '3'], [1])).toEqual([0]);
  expect(lastNeeds(['a', 'b', 'c'], [1])).toEqual([1]);
  expect(lastNeeds([1, 2, 3], [0, 1])).toEqual([0, 1]);
  expect(() => lastNeeds([10, 20, 30], [1])).toThrow('expected the id of a step');
});
