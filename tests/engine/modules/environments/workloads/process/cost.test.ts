import { expect, it } from 'vitest';
import type { Command } from '../../../../../../src/engine/contract/command.ts';
import { listUnfinished } from '../../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../../src/engine/open.ts';
import { run, scenarioOf } from './helpers.ts';

const FOREVER = 1e9;
const oneHour = { steps: 1, seconds1: 3600, steady1: true };

it('steps of $4.50 and $0.10, with 12% sent back to the first, cost $5.23 a finished task', () => {
  const tasks = 20_000;
  const { batchCost, ...metrics } = run(8, { price1: 4.5, price2: 0.1, back2: 0.12, tasks }, FOREVER);
  // A task's rounds are geometric, with a mean of 1 / 0.88 and a variance of 0.12 / 0.88².
  const standardError = (4.6 * Math.sqrt(0.12)) / 0.88 / Math.sqrt(tasks);
  expect(4.6 / 0.88).toBeCloseTo(5.23, 2);
  expect(Math.abs(metrics['cost-per-task'] - 4.6 / 0.88)).toBeLessThan(4 * standardError);
  expect(batchCost).toBeCloseTo(tasks * metrics['cost-per-task'], 6);
});

it('a batch pays for idle agents and for their start, until its last task is done', () => {
  expect(run(5, { ...oneHour, tasks: 2, startSeconds: 1800, agentPrice: 2 }, FOREVER)).toMatchObject({
    batchCost: 5 * 1.5 * 2,
    'cost-per-task': 7.5,
  });
});

it('a long run does not pay for the passes that began before it', () => {
  expect(run(10, { ...oneHour, price1: 3, agentPrice: 1 }, 10 * 3600)).toMatchObject({
    'cost-per-task': 4,
    settledCostPerTask: 4,
    batchCost: NaN,
  });
});

it('a crash saves nothing: its pass and its agent are still paid', () => {
  const crash: Command[] = [{ time: 60, do: 'crash', agent: 0 }];
  expect(run(2, { ...oneHour, tasks: 2, price1: 10, agentPrice: 1 }, FOREVER, crash).batchCost).toBe(
    3 * 10 + 2 * 2,
  );
});

it('the work on a growing pile is paid by the tasks that are finished', () => {
  const values = {
    ...oneHour,
    price1: 1,
    steps: 2,
    seconds2: 3600,
    steady2: true,
    limit2: 1,
    handOffAfter: 1,
  };
  expect(run(4, values, 1000 * 3600).settledCostPerTask).toBeCloseTo(4, 1);
});

it('an unfinished batch has no cost as its result', () => {
  function listWithheld(prices: object): string[] {
    const world = openWorld(scenarioOf(1, { ...oneHour, tasks: 3, ...prices }));
    world.advance(4000);
    return listUnfinished(world, 'time').map((id) => id.replace('environment.', ''));
  }
  expect(listWithheld({ price1: 1 })).toEqual(['batchSeconds', 'cost-per-task', 'batchCost']);
  expect(listWithheld({})).toEqual(['batchSeconds']);
});

it('without a price there is no cost, and with one the times stay', () => {
  const values = { back2: 0.2, tasks: 30 };
  const plain = run(4, values, FOREVER);
  const noCosts = { 'cost-per-task': NaN, batchCost: NaN, settledCostPerTask: NaN };
  expect(plain).toMatchObject(noCosts);
  expect({ ...run(4, { ...values, price1: 2, agentPrice: 3 }, FOREVER), ...noCosts }).toEqual(plain);
});
