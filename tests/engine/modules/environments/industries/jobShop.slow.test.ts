import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { RunData } from '../../../../../src/app/session/runData.ts';
import { openWorld, record } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import type { JobShopState } from '../../../../../src/engine/modules/environments/industries/jobShop/state.ts';
import { ft06 } from '../../../../../src/engine/modules/environments/industries/jobShop/instances.ts';
import { planByAnnealing } from '../../../../../src/engine/modules/environments/industries/jobShop/annealing.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { parseScenario } from '../../../../../src/engine/scenario/parse.ts';
import { scheduleByRule, makespanLowerBound } from '../../../../../src/engine/modules/tasks/jobShop.ts';

const scenario = (values: Record<string, string | number>, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 3,
  agents: 6,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  protocol: { id: 'flooding' },
  environment: { id: 'job-shop', ...values },
  ...rest,
});

const makespan = (world: World): number => metricValues(world)['environment.makespan'];

function runToCompletion(values: Record<string, string | number>, rest?: Partial<Scenario>): World {
  const world = openWorld(scenario(values, rest), [], { checks: true });
  world.advance(1e6, 200_000);
  return world;
}

it('gives a random shop a machine for each agent if Machines is 0', () => {
  const [perAgent, given] = [0, 9].map((machines) =>
    metricValues(runToCompletion({ shop: 'random', machines }, { agents: 9 })),
  );
  expect(perAgent).toEqual(given);
});

it('reports the delay of ft06 beyond its optimum, and machines that wait only under a plan', () => {
  const [local, plan] = ['shortest', 'plan'].map((rule) =>
    metricValues(runToCompletion({ rule, transport: 'at-once', unitSeconds: 60 })),
  );
  expect(local).toMatchObject({ 'environment.delay': 88 - 55, 'environment.held': 0 });
  expect(plan['environment.delay']).toBe(0);
  expect(plan['environment.held']).toBeGreaterThan(0);
});

describe('dispatching rules', () => {
  it.each(['first', 'shortest', 'most-work-left'] as const)(
    '%s gives the same makespan in the simulation as in the offline scheduler',
    (rule) => {
      expect(makespan(runToCompletion({ rule, transport: 'at-once' }))).toBe(
        scheduleByRule(ft06, rule).makespan,
      );
    },
  );

  it('give ft06 makespans of 88 with SPT, 61 with MWKR and the optimal 55 with the central schedule', () => {
    const [shortest, mostWorkLeft, plan] = ['shortest', 'most-work-left', 'plan'].map((rule) =>
      makespan(runToCompletion({ rule, transport: 'at-once' })),
    );
    expect(shortest).toBe(88);
    expect(mostWorkLeft).toBe(61);
    expect(plan).toBe(55);
  });

  it('finish every job without violating an invariant when a third of the messages are lost', () => {
    const world = runToCompletion(
      { rule: 'least-next' },
      { network: { id: 'constant', meanSeconds: 0.05, loss: 0.33 } },
    );
    expect(world.verdict).toBeNull();
    expect(layerState<JobShopState>(world, 'environment').jobsDone).toBe(6);
  });

  it('restart an operation after a breakdown', () => {
    const world = openWorld(scenario({ rule: 'most-work-left' }), [
      { time: 25, do: 'crash', agent: 2 },
      { time: 200, do: 'restart', agent: 2 },
    ]);
    world.advance(1e6, 100_000);
    const state = layerState<JobShopState>(world, 'environment');
    expect(state.interrupted).toBe(1);
    expect(state.jobsDone).toBe(6);
    expect(makespan(world)).toBeGreaterThan(61);
  });
});

it('the central schedule loses most of its 6-unit lead when a machine is down for 20 units', () => {
  const meanMakespan = (rule: string): number => {
    const makespans: number[] = [];
    for (let agent = 0; agent < 6; agent++)
      for (let time = 5; time < 500; time += 80) {
        const world = openWorld(scenario({ rule, moves: 3000 }), [
          { time, do: 'crash', agent },
          { time: time + 200, do: 'restart', agent },
        ]);
        world.advance(1e6, 100_000);
        makespans.push(makespan(world));
      }
    return makespans.reduce((sum, value) => sum + value, 0) / makespans.length;
  };
  const lead = meanMakespan('most-work-left') - meanMakespan('plan');
  expect(lead).toBeGreaterThan(0);
  expect(lead).toBeLessThan(2.5);
});

describe('simulated annealing', () => {
  it('finds a makespan between the lower bound and that of its initial schedule', () => {
    const planning = planByAnnealing(ft06, new Chance(5, 'plan'), 500);
    let step = planning.next();
    while (!step.done) step = planning.next();
    const { makespan: planned } = step.value;
    expect(planned).toBeLessThanOrEqual(scheduleByRule(ft06, 'most-work-left').makespan);
    expect(planned).toBeGreaterThanOrEqual(makespanLowerBound(ft06));
  });
});

describe('a job shop under an architecture', () => {
  it('is completed by one microservice per machine', () => {
    const world = runToCompletion({ unitSeconds: 1 }, { architecture: { id: 'microservices', services: 6 } });
    expect(layerState<JobShopState>(world, 'environment').operationsDone).toBe(36);
    expect(makespan(world)).toBeGreaterThanOrEqual(55);
  });

  it('fails with a single agent, because each operation needs its own machine', () => {
    const world = runToCompletion({ unitSeconds: 1 }, { architecture: { id: 'single', budget: 200 } });
    const layer = world.layer('environment');
    expect(layer?.module.verdict?.(layer.state, layer.host, layer.values)?.state).toBe('failed');
  });
});

it('rejects a truncated instance and names the line', () => {
  const parsed = parseScenario(scenario({ shop: 'file', instance: '3 2\n0 1 1 2\n0 1' }));
  expect(parsed.ok).toBe(false);
  if (!parsed.ok) expect(parsed.problems[0].message).toMatch(/line 3/);
});

it('an agent with several machines shows their mean utilization', () => {
  const readUtilization = (agents: number): number[] => {
    const data = new RunData(record(scenario({ transport: 'at-once' }, { agents }), [], 1e3));
    const channel = data.recording.channels.findIndex(({ id }) => id === 'busy');
    return Array.from(data.channelAt(channel, data.end));
  };
  const byMachine = readUtilization(6);
  expect(new Set(byMachine).size).toBeGreaterThan(1);
  const byAgent = readUtilization(3);
  expect(byAgent).toHaveLength(3);
  for (const [agent, utilization] of byAgent.entries())
    expect(utilization).toBeCloseTo((byMachine[agent] + byMachine[agent + 3]) / 2);
});
