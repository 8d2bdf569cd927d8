import { describe, expect, it } from 'vitest';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import { load, save } from '../../../../../src/engine/kernel/snapshot.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { savedScenario } from '../../../../helpers/savedScenarios.ts';
import { deploymentState, regular, requestState, run, scenario } from './helpers.ts';

describe('queues', () => {
  it('serve requests one at a time, in arrival order', () => {
    // One request arrives per second and takes 1.5 s, so request k waits k/2 s.
    const world = openWorld(
      scenario(1, { ...regular, rate: 1, services: [[1.5]], limit: 5 }, { id: 'monolith' }),
    );
    world.advance(100);
    expect(requestState(world).sojournSeconds).toBeCloseTo(5 * 1.5 + 0.5 * (0 + 1 + 2 + 3 + 4), 9);
    expect(deploymentState(world).waitSeconds).toBeCloseTo(5, 9);
    expect(verdictOf(world).text).toContain('All 5 requests completed');
  });

  it('split a worker equally under processor sharing', () => {
    const world = openWorld(
      scenario(
        1,
        { ...regular, rate: 2, services: [[1]], limit: 2 },
        { id: 'monolith', discipline: 'sharing' },
      ),
    );
    world.advance(100);
    // The first is half done when the second arrives. Both run at half speed for 1 s, so each takes 1.5 s.
    expect(requestState(world)).toMatchObject({ answered: 2 });
    expect(requestState(world).sojournSeconds).toBeCloseTo(3, 9);
  });

  it('reject arrivals when full, at the M/M/1/K blocking probability', () => {
    const { 'environment.availability': availability } = run(
      40_000,
      1,
      { rate: 0.8, services: [[1]] },
      { id: 'monolith', capacity: 5 },
    );
    expect(100 - availability).toBeCloseTo(8.88, 0);
  });

  it('give a lower latency when shared than with one queue per worker', () => {
    const load = { rate: 3.2, services: [[1]] };
    const shared = run(4000, 4, load, { id: 'monolith', layout: 'pooled' });
    const split = run(4000, 4, load, { id: 'microservices', services: 1 });
    const twoChoices = run(4000, 4, load, { id: 'microservices', services: 1, routing: 'shortest' });
    expect(split['environment.sojourn']).toBeGreaterThan(2 * shared['environment.sojourn']);
    expect(twoChoices['environment.sojourn']).toBeLessThan(split['environment.sojourn']);
    // Both do the same work, except for requests that are still open at the end.
    expect(Math.abs(shared['architecture.utilisation'] - split['architecture.utilisation'])).toBeLessThan(
      0.5,
    );
  });

  it('limit four workers to the throughput of two if half of the work holds a lock', () => {
    const { 'environment.throughput': throughput } = run(
      2000,
      4,
      { rate: 8, services: [[1]] },
      { id: 'monolith', lockShare: 0.5 },
    );
    expect(throughput).toBeGreaterThan(1.9);
    expect(throughput).toBeLessThan(2.1);
  });

  it('do not diverge in a closed loop, however many users wait', () => {
    const users = { arrivals: 'closed', users: 128, thinkSeconds: 0.001, services: [[0.1]] };
    const world = openWorld(scenario(1, users, { id: 'monolith', lockShare: 0.1 }));
    world.advance(300);
    expect(metricValues(world)['architecture.load']).toBeGreaterThan(1);
    expect(verdictOf(world).state).toBe('running');
  });

  it('report overload with the offered load', () => {
    const world = openWorld(scenario(1, { rate: 1.5, services: [[1]] }, { id: 'monolith' }));
    world.advance(3000);
    expect(verdictOf(world)).toMatchObject({ state: 'diverged' });
    expect(verdictOf(world).text).toMatch(/ρ = 1\.[45]\d ≥ 1/);
  });
});

describe('services', () => {
  it('add one network round trip for each call except the client’s', () => {
    const world = openWorld(
      scenario(3, { ...regular, rate: 1, services: [[0.1, 0.1, 0.1]], limit: 4 }, { id: 'microservices' }),
    );
    world.advance(100);
    expect(requestState(world).sojournSeconds / 4).toBeCloseTo(0.34, 9);
    expect(world.transport.sent).toBe(16);
  });

  it('take as long as the slowest branch under fork-join', () => {
    const parts = { ...regular, rate: 1, services: [[0.1, 0.4, 0.2]], shape: 'parallel', limit: 3 };
    const world = openWorld(scenario(3, parts, { id: 'microservices' }));
    world.advance(100);
    expect(requestState(world).sojournSeconds / 3).toBeCloseTo(0.4, 9);
  });

  it('amplify retries: three layers of four attempts call the last service 64 times', () => {
    const world = openWorld(
      scenario(
        3,
        { ...regular, rate: 1, services: [[0, 0, 1]], limit: 1 },
        { id: 'microservices', failing: 1, retries: 3, workers: 0 },
      ),
    );
    world.advance(1000);
    expect(deploymentState(world).offeredSeconds[2]).toBe(64);
    expect(requestState(world)).toMatchObject({ answered: 1, succeeded: 0 });
  });

  it('respect the retry budget', () => {
    const { 'architecture.attempts': attempts } = run(
      4000,
      1,
      { rate: 1, services: [[0]] },
      {
        id: 'microservices',
        services: 1,
        failing: 1,
        retries: 3,
        retryBudget: 0.1,
      },
    );
    expect(attempts).toBeCloseTo(1.1, 2);
  });

  it('fail calls at once when the bulkhead is full', () => {
    const world = openWorld(
      scenario(
        1,
        { ...regular, rate: 10, services: [[1]], limit: 10 },
        { id: 'microservices', services: 1, workers: 0, bulkhead: 4 },
      ),
    );
    world.advance(100);
    // Ten requests arrive within one second, and the first four fill the bulkhead for all of it.
    expect(deploymentState(world).shortCircuits).toBe(6);
    expect(requestState(world).succeeded).toBe(4);
  });

  it('open the breaker on failures and close it when a probe succeeds', () => {
    const world = openWorld(
      scenario(
        2,
        { ...regular, rate: 20, services: [[0.001]] },
        { id: 'microservices', services: 1, failing: 1, breakerShare: 0.5, breakerSeconds: 2 },
      ),
    );
    world.advance(10);
    const shortCircuits = deploymentState(world).shortCircuits;
    expect(shortCircuits).toBeGreaterThan(100);
    world.set('architecture.failing', 0);
    world.advance(13);
    expect(world.notes.some(({ text }) => text.includes('closed'))).toBe(true);
    const after = deploymentState(world).shortCircuits;
    world.advance(20);
    expect(deploymentState(world).shortCircuits).toBe(after);
  });
});

describe('failures', () => {
  const crashOne = [{ time: 10.5, do: 'crash' as const, agent: 1 }];

  it('one crash stops a pooled monolith but only one microservice replica', () => {
    const load = { rate: 2, services: [[0.01, 0.01]] };
    const monolith = openWorld(scenario(4, load, { id: 'monolith', layout: 'pooled' }), crashOne);
    const microservices = openWorld(
      scenario(4, load, { id: 'microservices', services: 2, retries: 2 }),
      crashOne,
    );
    monolith.advance(100);
    microservices.advance(100);
    expect(monolith.outages.down).toBe(4);
    expect(microservices.outages.down).toBe(1);
    expect(metricValues(monolith)['environment.availability']).toBeLessThan(20);
    expect(metricValues(microservices)['environment.availability']).toBeGreaterThan(99);
  });

  it('an all-at-once deploy fails requests that a rolling deploy with retries serves', () => {
    const deploy = { deployEverySeconds: 50, deploySeconds: 5, retries: 2 };
    const load = { rate: 5, services: [[0.01, 0.01]] };
    const monolith = run(300, 4, load, { id: 'monolith', ...deploy, deployStrategy: 'all-at-once' });
    const microservices = run(300, 4, load, { id: 'microservices', services: 2, ...deploy });
    expect(monolith['environment.availability']).toBeLessThan(95);
    expect(microservices['environment.availability']).toBeGreaterThan(99);
    expect(microservices['architecture.cost']).toBeLessThan(4 * 300);
  });

  it('every request is eventually answered despite message loss and crashes', () => {
    const world = openWorld(
      scenario(
        6,
        { rate: 20, services: [[0.02, 0.02, 0.02]], limit: 400 },
        {
          id: 'microservices',
          timeoutSeconds: 0.5,
          retries: 2,
          backoffSeconds: 0.1,
          breakerShare: 0.7,
          breakerSeconds: 1,
          bulkhead: 20,
          deployEverySeconds: 7,
          deploySeconds: 0.5,
        },
        {
          network: { id: 'exponential', meanSeconds: 0.01, loss: 0.1, duplication: 0.1 },
          faults: [{ id: 'crash', betweenSeconds: 2, lastsSeconds: 1 }],
        },
      ),
    );
    world.advance(200);
    expect(requestState(world).answered).toBe(400);
    expect(deploymentState(world)).toMatchObject({ deploying: expect.any(Number) });
    expect(deploymentState(world).requests.size).toBe(0);
    expect(deploymentState(world).calls.size).toBe(0);
    expect(Array.from(deploymentState(world).callsInFlight).every((open) => open === 0)).toBe(true);
  });
});

describe('retry storms', () => {
  const measureAt = (id: string, seconds: number): { goodput: number; attempts: number } => {
    const world = openWorld(savedScenario(id));
    world.advance(seconds);
    const { 'environment.goodput': goodput, 'architecture.attempts': attempts } = metricValues(world);
    return { goodput, attempts };
  };

  it('outlast the spike that triggered them', () => {
    expect(measureAt('retry-storm', 29).goodput).toBeGreaterThan(20);
    const { goodput, attempts } = measureAt('retry-storm', 120);
    expect(goodput).toBeLessThan(2);
    expect(attempts).toBeGreaterThan(9);
  });

  it('end with a retry budget, backoff and breakers', () => {
    expect(measureAt('retry-storm-cured', 60).goodput).toBeGreaterThan(20);
    expect(measureAt('retry-storm-cured', 120).attempts).toBeLessThan(4);
  });
});

describe('snapshots', () => {
  it('restore a deployment that then gives identical results', () => {
    const saved = savedScenario('microservices-deploys');
    const original = openWorld(saved, [], { digest: true });
    original.advance(35);
    const snapshot = save(original);
    original.advance(60);
    const restored = openWorld(saved, [], { digest: true });
    load(restored, snapshot);
    restored.advance(60);
    expect(metricValues(restored)).toEqual(metricValues(original));
    expect(restored.events).toBe(original.events);
  });
});
