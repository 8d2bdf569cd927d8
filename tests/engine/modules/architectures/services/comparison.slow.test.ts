import { describe, expect, it } from 'vitest';
import { openWorld } from '../../../../../src/engine/open.ts';
import { crashAt, deploymentState, regular, run, scenario } from './helpers.ts';

const designs = ['monolith', 'microservices'];

describe('a monolith and microservices', () => {
  it.each(['random', 'round-robin', 'shortest'])('are identical with one service (%s routing)', (routing) => {
    const workload = { rate: 30, services: [[0.1]] };
    const extra = { faults: [{ id: 'crash', betweenSeconds: 5, lastsSeconds: 2 }] };
    const shared = { routing, retries: 1, failing: 0.05, deployEverySeconds: 20 };
    expect(run(60, 6, workload, { id: 'monolith', ...shared }, extra)).toEqual({
      ...run(60, 6, workload, { id: 'microservices', services: 1, ...shared }, extra),
      'architecture.staleness': NaN,
    });
  });

  it.each(designs)('lose one machine in a crash (%s)', (id) => {
    const world = openWorld(scenario(6, {}, { id }, { faults: [crashAt(1, 2)] }));
    world.advance(10);
    expect(Array.from(world.alive)).toEqual([1, 1, 0, 1, 1, 1]);
  });

  it.each(designs)('fail equally often if each of three parallel calls can fail (%s)', (id) => {
    const metrics = run(500, 6, { rate: 10, shape: 'parallel' }, { id, failing: 0.1 });
    expect(Math.abs(metrics['environment.availability'] - 100 * 0.9 ** 3)).toBeLessThan(2);
  });

  it('restart all machines and one service’s machines, respectively, to deploy one service', () => {
    const restarted = (architecture: Record<string, unknown>) => {
      const world = openWorld(scenario(6, {}, { deployEverySeconds: 50, deploySeconds: 1, ...architecture }));
      world.advance(120);
      return world.notes.filter(({ kind }) => kind === 'restart').map(({ agent }) => agent);
    };
    expect(restarted({ id: 'monolith' })).toEqual([0, 1, 2, 3, 4, 5, 0, 1, 2, 3, 4, 5]);
    expect(restarted({ id: 'microservices', deployScope: 'one' })).toEqual([0, 1, 2, 3]);
  });
});

describe('the global lock', () => {
  it('passes between the replicas of a monolith and survives their crashes', () => {
    const faults = [{ id: 'crash', betweenSeconds: 1, lastsSeconds: 1, untilSeconds: 50 }];
    const architecture = { id: 'monolith', lockShare: 0.5, workers: 2 };
    const metrics = run(300, 4, { rate: 10, limit: 500, deadlineSeconds: 0 }, architecture, { faults });
    expect(metrics['environment.in-system']).toBe(0);
    // Every failure is due to a crash, and so has no response.
    const succeeded = (500 * metrics['environment.availability']) / 100;
    expect(succeeded).toBeGreaterThan(0);
    expect(metrics['environment.throughput']).toBeCloseTo(succeeded / 300, 9);
  });
});

describe('memory', () => {
  // With the default sizes, a copy of the monolith needs 3.5 GB and a copy of one service 1.5 GB.
  it.each([
    [0, 4, 4],
    [16, 4, 4],
    [10.5, 3, 4],
    [4, 1, 2],
  ])(
    'of %d GB fits %d monolith workers and %d microservice workers on a machine',
    (machineMemory, ...expected) => {
      const workers = designs.map(
        (id) => run(1, 6, {}, { id, workers: 4, machineMemory })['architecture.workers'] / 6,
      );
      expect(workers).toEqual(expected);
    },
  );

  it('warns if not even one copy fits', () => {
    expect(openWorld(scenario(3, {}, { id: 'monolith', machineMemory: 2 })).warnings).toEqual([
      'A copy needs 3.5 GB, but an agent has 2 GB. Each agent runs one copy anyway.',
    ]);
  });
});

describe('a hot service', () => {
  const workload = { rate: 24, services: [[0.05, 0.2, 0.05]] };
  const replicaCounts = (architecture: Record<string, unknown>, agents = 12, load: object = workload) =>
    deploymentState(
      openWorld(scenario(agents, { ...load }, { id: 'microservices', ...architecture })),
    ).replicas.map(({ length }) => length);

  it('gets replicas in proportion to its load, unless the allocation is even', () => {
    expect(replicaCounts({})).toEqual([2, 8, 2]);
    expect(replicaCounts({ allocation: 'even' })).toEqual([4, 4, 4]);
    expect(replicaCounts({}, 3)).toEqual([1, 1, 1]);
    expect(replicaCounts({ autoscale: true }, 36)).toEqual([2, 8, 2]);
  });

  it('gets more machines if fewer of its workers fit on one', () => {
    expect(replicaCounts({ workers: 4, machineMemory: 8, serviceMemory: [[1, 7, 1]] }, 12, {})).toEqual([
      2, 8, 2,
    ]);
  });

  it.each([false, true])('no longer dominates the tail latency (autoscaling: %s)', (autoscale) => {
    const p99 = (allocation: string) =>
      run(120, 12, workload, { id: 'microservices', routing: 'shortest', allocation, autoscale })[
        'environment.p99'
      ];
    expect(p99('load')).toBeLessThan(2);
    expect(p99('even')).toBeGreaterThan(10);
  });
});

describe('an optional service', () => {
  it.each(['chain', 'parallel'])('can be lost without failing a request (%s)', (shape) => {
    const serve = (optional: number, crashed: number) =>
      run(50, 3, { rate: 2, shape, optional }, { id: 'microservices' }, { faults: [crashAt(0, crashed)] });
    expect(serve(1, 2)).toMatchObject({ 'environment.availability': 100, 'environment.degraded': 100 });
    expect(serve(0, 2)).toMatchObject({ 'environment.availability': 0, 'environment.degraded': 0 });
    expect(serve(1, 1)).toMatchObject({ 'environment.availability': 0, 'environment.degraded': 0 });
  });

  it.each(designs)('can return an error without failing a request (%s)', (id) => {
    const metrics = run(50, 3, { rate: 2, optional: 1 }, { id, failing: 1 });
    expect(metrics).toMatchObject({ 'environment.availability': 100, 'environment.degraded': 100 });
  });

  it('takes a monolith’s required services down when its code crashes, but not the other microservices', () => {
    const [monolith, microservices] = designs.map((id) =>
      run(300, 6, { rate: 10, optional: 1 }, { id, crashing: 0.05 }),
    );
    expect(monolith['environment.availability']).toBeLessThan(95);
    // No response is an error. Only the few calls that were on their way to a crashing machine stay open for good.
    const missed = (microservices['environment.missed'] / 100) * 300 * 10;
    expect(missed).toBeLessThan(microservices['environment.in-system']);
    expect(microservices['environment.in-system']).toBeLessThan(20);
    expect(microservices['environment.degraded']).toBeGreaterThan(5);
  });
});

describe('the latency breakdown', () => {
  const PARTS = ['service', 'queueing', 'network', 'retries'];
  const partsOf = (metrics: Record<string, number>) =>
    PARTS.map((part) => metrics[`environment.latency-${part}`]);
  const closeTo = (values: number[]) => values.map((value) => expect.closeTo(value, 9));

  it('is exact for a chain, a queue and a fork-join', () => {
    const chain = run(99, 3, { ...regular, rate: 1, limit: 4 }, { id: 'microservices' });
    expect(partsOf(chain)).toEqual(closeTo([0.3, 0, 0.04, 0]));
    const queue = run(99, 1, { ...regular, rate: 1, services: [[1.5]], limit: 5 }, { id: 'monolith' });
    expect(partsOf(queue)).toEqual(closeTo([1.5, 1, 0, 0]));
    const branches = { ...regular, rate: 1, services: [[0.1, 0.4, 0.2]], shape: 'parallel', limit: 3 };
    expect(partsOf(run(99, 3, branches, { id: 'microservices' }))).toEqual(closeTo([0.4, 0, 0, 0]));
  });

  it('counts every attempt but the last as retry time', () => {
    const architecture = {
      id: 'microservices',
      services: 2,
      failing: 0.5,
      retries: 10,
      clientRetries: false,
    };
    const metrics = run(99, 2, { ...regular, rate: 0.5, services: [[0.1, 0.1]], limit: 20 }, architecture);
    const retries = metrics['architecture.retried'] / 20;
    expect(retries).toBeGreaterThan(0.5);
    expect(partsOf(metrics)).toEqual(closeTo([0.2, 0, 0.02, retries * 0.12]));
  });

  it.each([
    { id: 'microservices' },
    { id: 'microservices', discipline: 'sharing', capacity: 4 },
    { id: 'monolith', lockShare: 0.2, crashing: 0.01 },
  ])('sums to the mean latency under faults, retries and hedging: %o', (design) => {
    const architecture = { ...design, timeoutSeconds: 1, retries: 2, backoffSeconds: 0.1, failing: 0.1 };
    const metrics = run(100, 6, { rate: 2 }, architecture, {
      network: { id: 'exponential', meanSeconds: 0.01, loss: 0.02, duplication: 0.1 },
      faults: [{ id: 'crash' }, { id: 'slow' }],
      remedies: [{ id: 'hedge' }, { id: 'shed' }],
    });
    const parts = partsOf(metrics);
    expect(parts.reduce((sum, part) => sum + part)).toBeCloseTo(metrics['environment.sojourn'], 9);
    expect(parts.map((part) => part > 1e-6)).toEqual([true, true, design.id === 'microservices', true]);
  });
});
