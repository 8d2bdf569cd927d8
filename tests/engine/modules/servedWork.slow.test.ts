/** A time or cost per piece of work is over the work that was served, and work that is still open counts. */
import { describe, expect, it } from 'vitest';
import { hotServiceExamples } from '../../../src/content/examples/hotService.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import type { Metric } from '../../../src/engine/contract/metric.ts';
import { metricValues, verdictOf } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';

const base = {
  version: 1,
  seed: 1,
  agents: 3,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: 'flooding' },
};
const open = (scenario: object) => openWorld({ ...base, ...scenario });

function measure(scenario: object, seconds: number) {
  const world = open(scenario);
  world.advance(seconds);
  return metricValues(world);
}

const expectNear = (value: number, expected: number, within: number) =>
  expect(Math.abs(value - expected), `${value} against ${expected}`).toBeLessThan(within);

const forGood = (id: string, atSeconds: number, more = {}) => [
  { id, law: 'once', lastsSeconds: 0, atSeconds, ...more },
];
const service = (environment = {}, architecture = {}) => ({
  environment: { id: 'requests', ...environment },
  architecture: { id: 'monolith', ...architecture },
});
const team = (environment = {}, architecture = {}) => ({
  agents: 4,
  environment: { id: 'tasks', difficulty: 0, spread: 0, ...environment },
  population: { id: 'alike', skill: 1 },
  architecture: { id: 'centralized', ...architecture },
});
const hungLead = forGood('hang', 100, { who: 'first' });
const ring = (loss: number) => ({
  agents: 32,
  topology: { id: 'ring' },
  network: { id: 'constant', meanSeconds: 0.4, loss },
  environment: { id: 'facts' },
});

describe('a service', () => {
  it.each(['poisson', 'closed'])('that hangs from the start is unavailable, with %s arrivals', (arrivals) => {
    const hung = { ...service({ arrivals }), faults: forGood('hang', 0, { many: 3 }) };
    expect(measure(hung, 60)).toMatchObject({ 'environment.availability': 0, 'environment.unserved': 100 });
  });

  it('is not unavailable while its first responses cross a slow network', () => {
    const network = { id: 'constant', meanSeconds: 10 };
    const slow = { ...service({ services: [[0.01, 0.01, 0.01]] }, { id: 'microservices' }), network };
    expect(measure(slow, 15)['environment.availability']).toBeNaN();
  });

  it('has the latency and cost of the requests that an M/M/1/2 queue admits at a load of 3', () => {
    const values = measure({ agents: 1, ...service({ rate: 30, services: [[0.1]] }, { capacity: 2 }) }, 300);
    // It holds 0, 1 or 2 requests in the ratio 1 : 3 : 9.
    expectNear(values['environment.sojourn'], (0.1 + 3 * 0.2) / 4, 0.012);
    expectNear(values['architecture.cost-each'], 13 / 120, 0.008);
    expectNear(values['environment.unserved'], (100 * 9) / 13, 2);
    expect(values['environment.p50']).toBeGreaterThan(0.1);
    expectNear(values['environment.latency-service'], 0.1, 0.008);
  });

  it('pays more per served request on 3 machines of hot-service than on 8', () => {
    const { scenario } = hotServiceExamples[0].document;
    const [few, many] = [3, 8].map((agents) => measure({ ...scenario, agents }, 60));
    expectNear(few['architecture.cost-each'], 0.26, 0.02);
    expectNear(many['architecture.cost-each'], 0.155, 0.01);
    expect(few['environment.sojourn']).toBeGreaterThan(many['environment.sojourn']);
    expectNear(few['environment.unserved'], 77, 3);
  });

  it('keeps its latency through an outage, and has none if it serves nothing', () => {
    const server = { agents: 1, ...service({ rate: 5, services: [[0.1]] }) };
    const values = measure({ ...server, faults: forGood('crash', 120) }, 600);
    expectNear(values['environment.sojourn'], 0.2, 0.05);
    expectNear(values['environment.unserved'], 80, 3);
    expect(measure({ ...server, faults: forGood('crash', 0) }, 60)).toMatchObject({
      'environment.sojourn': NaN,
      'environment.p99': NaN,
      'architecture.cost-each': NaN,
      'environment.unserved': 100,
    });
  });

  it('has not served in full a request that it answers without an optional service', () => {
    const values = measure(service({ rate: 2, optional: 1 }, { id: 'microservices', failing: 1 }), 50);
    expect(values).toMatchObject({ 'environment.availability': 100, 'environment.unserved': 100 });
  });

  it('misses the requests of a server that hangs', () => {
    const values = measure({ ...service(), faults: forGood('hang', 10) }, 300);
    expectNear(values['environment.missed'], 32, 2);
    expectNear(values['environment.availability'], 68, 2);
    expectNear(values['environment.unserved'], 32, 2);
  });

  it('misses the requests that pile up at twice its capacity', () => {
    const values = measure({ agents: 1, ...service({ rate: 20, services: [[0.1]] }) }, 300);
    expectNear(values['environment.availability'], 50, 3);
    expectNear(values['environment.unserved'], 50, 3);
  });

  it('stalls once every user of a closed loop waits at a server that hangs', () => {
    const world = open({ ...service({ arrivals: 'closed' }), faults: forGood('hang', 10) });
    world.advance(60);
    // The last user is stuck within a few requests of the hang.
    expectNear(metricValues(world)['environment.missed'], 75, 10);
    expect(verdictOf(world)).toMatchObject({
      state: 'stalled',
      text: 'Every user is waiting: 10 requests are unanswered.',
    });
  });

  it('counts a request as served after all, once its server goes on', () => {
    const faults = [{ id: 'slow', times: 100, law: 'once', atSeconds: 10, lastsSeconds: 30 }];
    expect(measure({ ...service(), faults }, 39)['environment.availability']).toBeLessThan(90);
    expect(measure({ ...service(), faults }, 300)['environment.availability']).toBe(100);
  });
});

describe('a team', () => {
  it('fails the tasks that wait for an orchestrator that hangs', () => {
    const values = measure({ ...team(), faults: hungLead }, 1000);
    for (const id of ['allRight', 'stepsRight', 'value-share'])
      expectNear(values[`environment.${id}`], 8, 1.5);
    expectNear(values['environment.unserved'], 92, 1);
  });

  it('also fails those that a closed loop would have sent it since', () => {
    const values = measure({ ...team({ arrivals: 'one' }), faults: hungLead }, 1000);
    expectNear(values['environment.allRight'], 10, 1.5);
  });

  it.each(['one', 'poisson'])(
    'serves nothing, and has no success rate or time, if it hangs at once, with %s arrivals',
    (arrivals) => {
      const values = measure({ ...team({ arrivals }), faults: forGood('hang', 0, { many: 4 }) }, 1000);
      for (const id of ['allRight', 'stepsRight', 'value-share', 'seconds', 'tokens'])
        expect(values[`environment.${id}`], id).toBeNaN();
      expect(values['environment.unserved']).toBe(100);
    },
  );

  it.each([
    team(),
    { environment: { id: 'attempts' }, architecture: { id: 'sampling' } },
    { environment: { id: 'workflow' } },
  ])('leaves out all its $environment.id only until the first has ended', (scenario) => {
    expect(measure(scenario, 0.01)['environment.unserved']).toBe(100);
    expect(measure(scenario, 600)['environment.unserved']).toBe(0);
  });

  it('takes no less time for the tasks that it gives up', () => {
    const values = measure({ ...team({ deadlineSeconds: 60 }), faults: hungLead }, 1000);
    const before = measure(team({ deadlineSeconds: 60 }), 100);
    expect(values['environment.seconds']).toBe(before['environment.seconds']);
    expectNear(values['environment.seconds'], 7.4, 1.5);
    expect(values['environment.tokens']).toBeGreaterThanOrEqual(before['environment.tokens']);
    expectNear(values['environment.unserved'], 92, 1);
    const parts = ['Understanding', 'Work', 'Listening'].map((part) => values[`architecture.tokens${part}`]);
    expect(parts.reduce((sum, part) => sum + part)).toBeCloseTo(values['environment.tokens']);
  });

  it('counts a task that the deadline cuts short as unfinished', () => {
    const values = measure(team({ deadlineSeconds: 5, steps: 20, limit: 5 }, { id: 'single' }), 1000);
    expect(values['environment.stepsRight']).toBeGreaterThan(0);
    expect(values['environment.unserved']).toBe(100);
  });

  it('fails the question of a benchmark that it never answers', () => {
    const benchmark = { agents: 1, environment: { id: 'attempts' }, architecture: { id: 'sampling' } };
    const values = measure({ ...benchmark, faults: forGood('crash', 10) }, 1000);
    expect(values['environment.unserved']).toBeGreaterThan(90);
    expect(values['environment.cost']).toBeGreaterThanOrEqual(measure(benchmark, 10)['environment.cost']);
  });
});

it('most agents of a ring are never reached under 30% packet loss', () => {
  // An update gets 0.7/0.3 agents far in each direction, of the 31 that lack it.
  expectNear(measure(ring(0.3), 3000)['environment.unserved'], 100 * (1 - (2 * 0.7) / 0.3 / 31), 2);
});

it('an update that reaches nobody leaves out everyone, but not before a slow protocol could pass it on', () => {
  const cut = {
    ...ring(0),
    environment: { id: 'facts', limit: 1 },
    faults: forGood('crash', 0, { many: 32 }),
  };
  expect(measure(cut, 60)['environment.unserved']).toBe(100);
  const slow = { ...cut, protocol: { id: 'gossip', periodSeconds: 30 } };
  expect(measure(slow, 60)['environment.unserved']).toBeNaN();
  expect(measure(slow, 600)['environment.unserved']).toBe(100);
});

it('Raft without a majority leaves five sixths of its commands unanswered', () => {
  const cluster = { protocol: { id: 'raft' }, environment: { id: 'records' } };
  const values = measure({ ...cluster, faults: forGood('crash', 10, { many: 2 }) }, 60);
  expectNear(values['environment.unserved'], (100 * 5) / 6, 2);
});

it('patients who are never seen wait for hours', () => {
  const values = measure({ environment: { id: 'triage' } }, 86_400);
  for (const level of [4, 5]) {
    expect(values[`environment.wait-${level}`]).toBeGreaterThan(5 * 60);
    expect(values[`environment.unseen-${level}`]).toBeGreaterThan(50);
  }
});

it('a lone reviewer leaves most fraud alerts waiting, and eight leave none', () => {
  const backlog = (agents: number) =>
    measure({ agents, environment: { id: 'fraud-review', settleSeconds: 0 } }, 600)['environment.unserved'];
  expect(backlog(1)).toBeGreaterThan(80);
  expect(backlog(8)).toBe(0);
});

it.each([
  ['open arrivals', service(), 100],
  ['microservices', service({}, { id: 'microservices' }), 100],
  ['a few long requests', service({ distribution: 'hyperexponential', rate: 3 }), 100],
  ['a crowded closed loop', service({ arrivals: 'closed', users: 200 }), 100],
  ['a team', team(), 1000],
  ['a ring', ring(0), 100],
  ['Raft', { protocol: { id: 'raft' }, environment: { id: 'records', rate: 4 } }, 10],
])('a healthy run of %s leaves nothing out at any time', (_name, scenario, seconds) => {
  for (let seed = 1; seed <= 5; seed++) {
    const world = open({ ...scenario, seed });
    for (let step = 1; step <= 100; step++) {
      world.advance((seconds * step) / 100);
      const values = metricValues(world);
      // Before the first outcome there is no value.
      expect(values['environment.unserved'] || 0, `seed ${seed} at ${world.now} s`).toBe(0);
      expect(values['environment.missed'] || 0).toBe(0);
    }
    expect(metricValues(world)['environment.unserved']).toBe(0);
  }
});

it('every metric that a module names for its left-out work is a percentage', () => {
  const entries = Object.values(catalog).flatMap((family) => [...family.values()]);
  const units = entries.flatMap((entry) => {
    const { metrics = [] } = entry as { metrics?: Metric[] };
    const names = metrics.flatMap(({ leavesOut }) => leavesOut?.metric ?? []);
    return names
      .filter((name) => !name.includes('.'))
      .map((name) => metrics.find(({ id }) => id === name)?.unit);
  });
  expect(new Set(units)).toEqual(new Set(['%']));
});
