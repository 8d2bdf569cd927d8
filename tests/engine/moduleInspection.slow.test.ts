import { describe, expect, it, vi } from 'vitest';
import { catalog } from '../../src/engine/catalog.ts';
import type { Detail } from '../../src/engine/contract/inspection.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import { openWorld, record } from '../../src/engine/open.ts';
import { tableOf } from '../../src/engine/modules/protocols/shared/details.ts';
import { protocols } from '../../src/engine/modules/protocols/index.ts';
import { learners } from '../../src/engine/modules/learners/index.ts';

const base = {
  version: 1,
  seed: 3,
  agents: 7,
  topology: { id: 'complete' },
  network: { id: 'exponential', meanSeconds: 0.02 },
  protocol: { id: 'flooding' },
  environment: { id: 'facts' },
};

function run(overrides: object, seconds: number): World {
  const world = openWorld({ ...base, ...overrides });
  world.advance(seconds);
  return world;
}

const inspect = (world: World, agent: number): Detail[] =>
  world.layers.flatMap(
    ({ module, state, host, values }) => module.inspect?.(state, host, values, agent) ?? [],
  );
const scenes = (world: World) =>
  world.layers.flatMap(({ module, state, host, values }) => module.scenes?.(state, host, values, 0) ?? []);
const cellsOf = (details: Detail[]) =>
  details.flatMap((detail) => ('rows' in detail ? detail.rows.flat() : detail.value));

describe('protocol inspection', () => {
  it.each([...protocols.keys()])('describes every agent and message of %s under faults', (id) => {
    const protocol = protocols.get(id);
    if (!protocol) throw new Error(`Unknown protocol ${id}`);
    const receive = vi.spyOn(protocol, 'receive');
    const world = run(
      {
        protocol: id === 'raft' ? { id, preVote: true, snapshotEntries: 4 } : { id },
        environment: protocol.agree ? { id: 'records', rate: 1 } : { id: 'facts', meanSeconds: 2 },
        network: { id: 'exponential', meanSeconds: 0.02, loss: 0.1 },
        faults: [{ id: 'crash', who: 'first', law: 'once', atSeconds: 4, lastsSeconds: 10 }],
      },
      20,
    );
    const messages = receive.mock.calls.map(
      ([, , values, , , kind, value, payload]) =>
        protocol.describeMessage?.(kind, value, payload, values) ?? [],
    );
    receive.mockRestore();
    expect(messages.length).toBeGreaterThan(protocol.agree ? 50 : 0);
    const agents = [...world.alive.keys()].map((agent) => inspect(world, agent));
    const texts = [...messages, ...agents].map((details) => cellsOf(details).map(String).join(' '));
    expect(texts.filter((text) => /^$|undefined|NaN|\[object/.test(text))).toEqual([]);
  });

  it('shows the vote and log of a Raft follower', () => {
    const world = run(
      {
        protocol: { id: 'raft', leaderAtStart: 2, noOp: false },
        environment: { id: 'records', limit: 1, writeShare: 1 },
      },
      30,
    );
    expect(inspect(world, 0)).toContainEqual({ label: 'Voted for', value: 'Agent 2' });
    expect(inspect(world, 0).find(({ label }) => label === 'Log')).toMatchObject({
      rows: [[1, 1, expect.stringMatching(/^write/), 'yes']],
    });
  });

  it('truncates a long table and says so', () => {
    const [table] = tableOf('Log', ['Index'], Array.from({ length: 60 }), (_, index) => [index]);
    expect([table.label, table.rows[0]]).toEqual(['Log (last 50 of 60)', [10]]);
  });
});

it.each([
  ['fedavg', 'dataset', 'L2 norm'],
  ['scaffold', 'dataset', 'L2 norm'],
  ['decentralized-sgd', 'dataset', 'L2 norm'],
  ['parameter-server', 'dataset', 'L2 norm'],
  ['coop-ucb', 'bandit', 'Estimates by context and arm'],
])('describes the messages of %s', (id, environment, label) => {
  const learner = learners.get(id);
  if (!learner) throw new Error(`Unknown learner ${id}`);
  const receive = vi.spyOn(learner, 'receive');
  run({ agents: 3, learner: { id }, environment: { id: environment } }, 6);
  const messages = receive.mock.calls.map(
    ([, , values, , , kind, value, payload]) => learner.describeMessage?.(kind, value, payload, values) ?? [],
  );
  receive.mockRestore();
  expect(messages.length).toBeGreaterThan(3);
  for (const details of messages) {
    expect(details.map((detail) => detail.label)).toContain(label);
    expect(cellsOf(details).map(String).join(' ')).not.toMatch(/undefined|NaN/);
  }
});

it('names services without changing the run', () => {
  const runWith = (serviceNames: string) =>
    run({ environment: { id: 'requests' }, architecture: { id: 'microservices', serviceNames } }, 5);
  const named = runWith(' Auth ,, Database');
  expect(scenes(named)[1]).toMatchObject({
    queues: [{ name: 'Auth' }, { name: 'Service 2' }, { name: 'Database' }],
  });
  const { channels } = record(named.scenario, [], 1);
  expect(channels.map(({ categories }) => categories)).toContainEqual(['Auth', 'Service 2', 'Database']);
  expect(named.digest.save()).toEqual(runWith('').digest.save());
});

describe('environment scenes', () => {
  it.each([
    ['triage', 20_000],
    ['job-shop', 5],
    ['fraud-review', 600],
    ['moderation', 600],
  ])('shows the queue length that %s reports', (id, seconds) => {
    const world = run({ agents: 1, environment: { id } }, seconds);
    const [{ queues }] = scenes(world).filter((scene) => scene.kind === 'queues');
    const waiting = queues.reduce((sum, { length }) => sum + length, 0);
    expect(waiting).toBeGreaterThan(0);
    expect(waiting).toBe(metricValues(world)['environment.waiting']);
  });

  it.each(['grid-world', 'pursuit', 'soccer', 'random-walk'])('places the agents of %s on its grid', (id) => {
    const world = run({ agents: 2, environment: { id }, learner: { id: 'q-learning' } }, 0);
    for (let second = 1; second < 30; second++) {
      world.advance(second);
      const [grid] = scenes(world).filter((scene) => scene.kind === 'grid');
      expect(grid.cells).toHaveLength(grid.width * grid.height);
      const prey = grid.cells.filter((kind) => grid.cellKinds[kind] === 'prey');
      expect(grid.places.filter((cell) => cell in grid.cells)).toHaveLength(2 - prey.length);
    }
  });

  it.each([
    ['chain', [0, 1, 2]],
    ['parallel', [0, 0, 0]],
  ])('shows the direction of %s service calls', (shape, callers) => {
    const world = run(
      {
        environment: { id: 'requests', shape, services: [[0.1, 0.1, 0.1]] },
        architecture: { id: 'microservices' },
      },
      10,
    );
    expect(scenes(world)[0]).toMatchObject({ calls: callers.map((from, i) => ({ from, to: i + 1 })) });
  });
});

it('reports lower trust in Byzantine agents than in honest ones', () => {
  const metrics = metricValues(
    run(
      {
        environment: { id: 'requests', rate: 10, services: [[0.05, 0.05]] },
        architecture: { id: 'microservices', services: 2, timeoutSeconds: 1 },
        faults: [{ id: 'byzantine', behaviour: 'silent', who: 'named', named: '6' }],
        remedies: [{ id: 'quarantine', tasks: 5000 }],
      },
      60,
    ),
  );
  expect(metrics['remedies.0.trust-honest']).toBeGreaterThan(0.7);
  expect(metrics['remedies.0.trust-untrustworthy']).toBeLessThan(0.4);
});

it('targets a role by its name', () => {
  const named = 'informed';
  const faults = [{ id: 'crash', law: 'once', atSeconds: 30, lastsSeconds: 0, who: 'named', named }];
  const world = run({ protocol: { id: 'gossip' }, environment: { id: 'facts', limit: 1 }, faults }, 31);
  expect([...world.alive]).not.toContain(1);
});

it('gives every module search terms, and no percentage a unit', () => {
  const modules = Object.values(catalog).flatMap((family) => [...family.values()]);
  expect(modules.filter(({ words }) => !words).map(({ id }) => id)).toEqual([]);
  const params = modules.flatMap((module) => Object.values(module.params));
  expect(params.filter((param) => param.kind === 'number' && param.percent && param.unit)).toEqual([]);
});

it('logs the 36 operations of ft06 for the Gantt chart', () => {
  const { activities } = record(
    { ...base, environment: { id: 'job-shop', shop: 'ft06', unitSeconds: 1 } },
    [],
    200,
  );
  const durations = activities.to.map((to, row) => to - activities.from[row]);
  expect(durations).toHaveLength(36);
  expect(durations.reduce((sum, duration) => sum + duration)).toBeCloseTo(197);
});
