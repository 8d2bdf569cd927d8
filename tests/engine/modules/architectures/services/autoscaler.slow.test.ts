import type { FullName } from '../../../../../src/engine/contract/metric.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { SPARE } from '../../../../../src/engine/modules/architectures/services/state.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { savedScenario } from '../../../../helpers/savedScenarios.ts';
import { crashAt, deploymentState, requestState, scenario as serviceScenario } from './helpers.ts';

function run(scenario: Scenario, seconds: number): Record<FullName, number> {
  const world = openWorld(scenario);
  world.advance(seconds);
  return metricValues(world);
}

describe('autoscaling', () => {
  const scenario = savedScenario('autoscaling');

  it('adds replicas during a traffic spike and releases them afterwards', () => {
    const world = openWorld(scenario);
    const billed = [115, 200, 420].map((time) => {
      world.advance(time);
      return deploymentState(world).billedReplicas;
    });
    expect(billed[1]).toBe(36);
    expect(billed[0]).toBeLessThan(20);
    expect(billed[2]).toBeLessThan(20);
    expect(deploymentState(world).replicasStopped).toBeGreaterThan(15);
  });

  it('costs 30% less than a large fixed fleet and is far more available than a small one', () => {
    const fixed = {
      ...scenario,
      architecture: { ...scenario.architecture, id: 'microservices', autoscale: false },
    };
    const [scaled, large, small] = [run(scenario, 600), run(fixed, 600), run({ ...fixed, agents: 12 }, 600)];
    expect(large['architecture.cost']).toBe(21_600);
    expect(scaled['architecture.cost']).toBeLessThan(0.7 * large['architecture.cost']);
    expect(large['environment.availability']).toBeGreaterThan(99.9);
    expect(scaled['environment.availability']).toBeGreaterThan(95);
    expect(small['environment.availability']).toBeLessThan(15);
  });

  it('drains a replica without losing requests', () => {
    const world = openWorld({
      ...scenario,
      environment: { ...scenario.environment, limit: 12_000, deadlineSeconds: 0 },
    });
    world.advance(1000);
    const { answered, succeeded } = requestState(world);
    expect(deploymentState(world).replicasStopped).toBeGreaterThan(15);
    expect([answered, succeeded]).toEqual([12_000, 12_000]);
  });

  it('bills exactly the live serving, starting and draining replicas despite crashes', () => {
    const world = openWorld(
      { ...scenario, faults: [{ id: 'crash', betweenSeconds: 3, lastsSeconds: 2 }] },
      [],
      { checks: true },
    );
    world.advance(400);
    const { status, billedReplicas } = deploymentState(world);
    const running = status.filter((value, agent) => value !== SPARE && world.alive[agent]);
    expect(billedReplicas).toBe(running.length);
  });
});

describe('crashed replicas', () => {
  const workload = { rate: 3, deadlineSeconds: 2 };
  const autoscaled = { id: 'microservices', autoscale: true };

  it.each([20, 20.1, 23])(
    'are replaced within the check interval plus the startup time (crash at %d s)',
    (time) => {
      const world = openWorld(serviceScenario(12, workload, autoscaled, { faults: [crashAt(time, 4)] }));
      const countLive = () => deploymentState(world).replicas[1].filter((agent) => world.alive[agent]).length;
      world.advance(time + 1);
      expect(countLive()).toBe(0);
      world.advance(time + 15);
      expect(countLive()).toBe(1);
      world.advance(300);
      expect(metricValues(world)['environment.availability']).toBeGreaterThan(93);
    },
  );

  it('are not replaced during a deploy', () => {
    const deploys = { ...autoscaled, deployEverySeconds: 10, deploySeconds: 7 };
    const world = openWorld(serviceScenario(12, { rate: 0.5 }, deploys));
    world.advance(200);
    expect(deploymentState(world).replicasStarted).toBe(0);
  });

  it('do not count as capacity in the offered load', () => {
    const architecture = { id: 'microservices', services: 1 };
    const world = openWorld(
      serviceScenario(2, { rate: 15, services: [[0.1]] }, architecture, { faults: [crashAt(0, 1)] }),
    );
    world.advance(300);
    expect(metricValues(world)['architecture.load']).toBeCloseTo(1.5, 1);
    expect(verdictOf(world).state).toBe('diverged');
  });
});

describe('deploys', () => {
  it('fail every open request in a pooled monolith, and almost none in microservices with retries', () => {
    const saved = savedScenario('monolith-deploys');
    const pooled = { ...saved.architecture, id: 'monolith', layout: 'pooled', deployStrategy: 'all-at-once' };
    const monolith = run({ ...saved, architecture: pooled }, 600);
    const microservices = run(savedScenario('microservices-deploys'), 600);
    expect(monolith['architecture.deploy-disruption']).toBe(100);
    expect(microservices['architecture.deploy-disruption']).toBeLessThan(1);
    expect(Math.abs(monolith['environment.availability'] - 95)).toBeLessThan(1);
    expect(microservices['environment.availability']).toBeGreaterThan(99.9);
    expect(monolith['architecture.blast-radius']).toBe(100);
    expect(microservices['architecture.blast-radius']).toBeLessThan(30);
    expect(monolith['environment.sojourn']).toBeLessThan(0.35);
    expect(microservices['environment.sojourn']).toBeGreaterThan(0.5);
  });
});
