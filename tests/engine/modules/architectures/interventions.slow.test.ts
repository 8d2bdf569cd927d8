import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import { plainScenario } from '../../../../src/engine/contract/demo.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { regular, run, scenario as services } from './services/helpers.ts';

const skewed = { faults: [{ id: 'skew', spread: 0.9 }] };

function runTeam(id: string, commands: Command[], extra = {}) {
  const scenario = {
    ...plainScenario,
    agents: 4,
    population: { id: 'alike', skill: 1 },
    architecture: { id, budget: 1000, tests: false },
    environment: { id: 'tasks', arrivals: 'one', steps: 1, difficulty: 0, spread: 0 },
    ...extra,
  };
  const world = openWorld(scenario, commands);
  world.advance(60.01);
  return metricValues(world);
}

it.each(['centralized', 'hybrid', 'hierarchy'])('a %s team reassigns the step of a crashed worker', (id) => {
  for (const agent of [1, 2, 3])
    for (const time of [0.5, 1.5, 2.5, 3.5])
      expect(runTeam(id, [{ time, do: 'crash', agent }])['architecture.failedByCrash']).toBe(0);
});

it('a closed loop does not replace an added task', () => {
  expect(runTeam('centralized', [{ time: 10, do: 'inject', agent: 0 }])['environment.open']).toBe(1);
});

it('clock skew does not change how long work takes', () => {
  const served = run(100, 1, { ...regular, rate: 0.1, services: [[1]] }, { id: 'monolith' }, skewed);
  expect(served['environment.sojourn']).toBeCloseTo(1);
  const [exact, drifting] = [{}, skewed].map((extra) => runTeam('centralized', [], extra));
  expect(drifting['architecture.timeWaiting']).toBeCloseTo(exact['architecture.timeWaiting']);
});

describe.each([0, 3])('a pool of four whose agent %i is ten times slower', (agent) => {
  function runPool(workload: object, settings = {}) {
    const pool = { id: 'monolith', layout: 'pooled', ...settings };
    const scenario = services(4, { ...regular, services: [[1]], ...workload }, pool);
    const world = openWorld(scenario, [{ time: 0, do: 'slow', agent, value: 10 }]);
    world.advance(815);
    return metricValues(world);
  }
  const saturated = { arrivals: 'closed', users: 12, thinkSeconds: 0.001 };

  it.each([
    [{}, 3.1],
    [{ workers: 2 }, 6.2],
    [{ discipline: 'sharing' }, 3.1],
  ])('serves at the sum of its workers’ speeds with %o', (settings, rate) => {
    expect(runPool(saturated, settings)['environment.throughput']).toBeCloseTo(rate, 1);
  });

  it.each([1, 0])('gives it a quarter of a light load, with Workers at %i', (workers) => {
    expect(runPool({ rate: 0.05 }, { workers })['environment.sojourn']).toBeCloseTo((3 + 10) / 4);
  });

  it('loses the speed of the instance that a deploy has stopped', () => {
    const metrics = runPool(saturated, { deployEverySeconds: 1, deploySeconds: 1000 });
    expect(metrics['environment.throughput']).toBeCloseTo(agent === 0 ? 3 : 2.1, 1);
  });
});

it.each([
  { layout: 'pooled', crashed: [1], rate: 0 },
  { layout: 'replicas', crashed: [0, 1], rate: 0 },
  { layout: 'replicas', crashed: [1], rate: 1 },
])('a $layout monolith has a throughput of $rate after $crashed crash', ({ layout, crashed, rate }) => {
  const users = { ...regular, arrivals: 'closed', users: 20, thinkSeconds: 0.1, services: [[1]] };
  const crashes = crashed.map((agent): Command => ({ time: 5.5, do: 'crash', agent }));
  const world = openWorld(services(2, users, { id: 'monolith', layout }), crashes);
  const [before, after] = [5.4, 10.4].map((time) => {
    world.advance(time);
    return metricValues(world)['environment.throughput'] * time;
  });
  expect((after - before) / 5).toBeCloseTo(rate);
  expect(metricValues(world)['environment.availability']).toBeLessThan(100);
});

const set = (time: number, key: string, value: number): Command => ({
  time,
  do: 'set',
  path: `architecture.${key}`,
  value,
});

it.each(['centralized', 'decentralized', 'chain', 'pool'])(
  'a %s team follows its turn duration at once',
  (id) => {
    const steady = runTeam(id, []);
    const changed = runTeam(id, [set(10.05, 'turnSeconds', 1000), set(13, 'turnSeconds', 1)]);
    expect(changed['environment.answered-tasks']).toBeGreaterThan(0.8 * steady['environment.answered-tasks']);
    expect(Math.abs(changed['architecture.timeWaiting'] - steady['architecture.timeWaiting'])).toBeLessThan(
      5,
    );
  },
);

it.each([
  { key: 'timeoutSeconds', settings: { timeoutSeconds: 0 }, metric: 'timeouts' },
  { key: 'timeoutSeconds', settings: { timeoutSeconds: 1000 }, metric: 'timeouts' },
  {
    key: 'backoffSeconds',
    settings: { timeoutSeconds: 1, retries: 1, backoffSeconds: 1000 },
    metric: 'retried',
  },
  { key: 'deploySeconds', settings: { deployEverySeconds: 15, deploySeconds: 1000 }, metric: 'replicas' },
])('a service follows $key at once, from $settings', ({ key, settings, metric }) => {
  const oneCall = { ...regular, arrivals: 'closed', users: 1, thinkSeconds: 1, services: [[100]] };
  const world = openWorld(services(1, oneCall, { id: 'monolith', ...settings }), [set(20, key, 0.1)]);
  world.advance(19);
  expect(metricValues(world)[`architecture.${metric}`]).toBe(0);
  world.advance(20.5);
  expect(metricValues(world)[`architecture.${metric}`]).toBeGreaterThan(0);
});
