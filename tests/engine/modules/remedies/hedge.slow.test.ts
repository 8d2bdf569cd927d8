import { describe, expect, it } from 'vitest';
import type { FullName } from '../../../../src/engine/contract/metric.ts';
import { metricValues, verdictOf } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';

const services = (loss: number, remedies: object[]) => ({
  version: 1,
  seed: 1,
  agents: 10,
  topology: { id: 'complete' },
  protocol: { id: 'flooding' },
  network: { id: 'exponential', meanSeconds: 0.005, loss },
  environment: { id: 'requests', rate: 15, services: [[0.05, 0.05, 0.05]], deadlineSeconds: 1 },
  architecture: { id: 'microservices', services: 3, routing: 'shortest' },
  remedies,
});

function runServices(loss: number, remedies: object[]): Record<FullName, number> {
  const world = openWorld(services(loss, remedies));
  world.advance(40);
  return metricValues(world);
}

describe('hedging', () => {
  it('recovers requests after message loss, for about 10% more requests', () => {
    const [without, hedged] = [runServices(0.02, []), runServices(0.02, [{ id: 'hedge' }])];
    expect(without['environment.missed']).toBeGreaterThan(5);
    expect(hedged['environment.missed']).toBeLessThan(without['environment.missed'] / 3);
    expect(hedged['remedies.0.more-requests']).toBeGreaterThan(5);
    expect(hedged['remedies.0.more-requests']).toBeLessThan(20);
    expect(hedged['architecture.load']).toBeGreaterThan(without['architecture.load']);
  });

  it('more than halves the requests missed because of hung servers', () => {
    const missed = (remedies: object[]): number => {
      const hangs = { id: 'hang', law: 'regular', betweenSeconds: 10, lastsSeconds: 5 };
      const world = openWorld({ ...services(0, remedies), faults: [hangs] });
      world.advance(60);
      return metricValues(world)['environment.missed'];
    };
    const without = missed([]);
    expect(without).toBeGreaterThan(2);
    expect(missed([{ id: 'hedge' }])).toBeLessThan(without / 2);
  });

  it('nearly doubles the load if its timeout is too short', () => {
    const hedged = runServices(0, [{ id: 'hedge', patience: 'fixed', waitSeconds: 0.001 }]);
    expect(hedged['remedies.0.more-requests']).toBeGreaterThan(99);
    expect(hedged['architecture.load']).toBeGreaterThan(1.8 * runServices(0, [])['architecture.load']);
  });

  it('sends copies of slow tasks to a pool and answers each task once', () => {
    const world = openWorld({
      version: 1,
      seed: 1,
      agents: 4,
      topology: { id: 'complete' },
      protocol: { id: 'flooding' },
      network: { id: 'constant' },
      architecture: { id: 'pool' },
      environment: { id: 'tasks', arrivals: 'one', limit: 20 },
      remedies: [{ id: 'hedge', patience: 'fixed', waitSeconds: 2, more: 2 }],
    });
    world.advance(1e6, 2e6, () => verdictOf(world).state !== 'running');
    const metrics = metricValues(world);
    expect([metrics['environment.answered-tasks'], metrics['environment.open']]).toEqual([20, 0]);
    expect(metrics['remedies.0.more-requests']).toBe(200);
    expect(metrics['remedies.0.wasted-tokens']).toBeGreaterThan(0);
  });

  it('resubmits tasks that were lost in a crash', () => {
    const stepsCorrect = (remedies: object[]): number => {
      const world = openWorld({
        version: 1,
        seed: 1,
        agents: 6,
        topology: { id: 'complete' },
        protocol: { id: 'flooding' },
        network: { id: 'constant' },
        architecture: { id: 'pool' },
        environment: { id: 'tasks', arrivals: 'one', limit: 60, atOnce: 3, difficulty: 0.1, spread: 0 },
        faults: [{ id: 'crash', betweenSeconds: 4, lastsSeconds: 4 }],
        remedies,
      });
      world.advance(1e6, 2e6, () => verdictOf(world).state !== 'running');
      return metricValues(world)['environment.stepsRight'];
    };
    expect(stepsCorrect([{ id: 'hedge', patience: 'fixed', waitSeconds: 1000, more: 5 }])).toBeGreaterThan(
      stepsCorrect([]) + 5,
    );
  });

  it('warns that it has no effect without an architecture', () => {
    const { architecture: _, ...withoutArchitecture } = services(0, [{ id: 'hedge' }]);
    expect(openWorld(withoutArchitecture).warnings).toContain(
      '“Hedged requests” has no effect in this scenario: it needs an architecture.',
    );
  });
});
