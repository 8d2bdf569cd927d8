// What crashes, slow links and rejections do to messages and to the metrics, with values worked out by hand.
import { describe, expect, test } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { load, save } from '../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld, record } from '../../../src/engine/open.ts';
import { smallScenario } from '../../helpers/layers.ts';

const crash = (time: number, agent: number): Command => ({ time, do: 'crash', agent });
const restart = (time: number, agent: number): Command => ({ time, do: 'restart', agent });
const inject = (time: number, agent: number): Command => ({ time, do: 'inject', agent });

function run(scenario: object, seconds: number, ...commands: Command[]): World {
  const world = openWorld({ ...smallScenario, ...scenario }, commands);
  world.advance(seconds);
  return world;
}

const measure = (...args: Parameters<typeof run>): Record<string, number> => metricValues(run(...args));

describe('a crashed agent’s send queue', () => {
  // Each of the hub's ten messages takes 1 s to leave.
  const network = { id: 'constant', meanSeconds: 0.1, bandwidth: 1000 };
  const star = {
    agents: 11,
    topology: { id: 'star' },
    network,
    protocol: { id: 'flooding' },
    environment: { id: 'facts', updates: false, bytes: 1000 },
  };
  const sendAndCrash = [inject(0, 0), crash(2.05, 0)];

  test('dies with it, while a message that has left arrives', () => {
    expect(measure(star, 20, ...sendAndCrash)).toMatchObject({ 'world.delivered': 2, 'world.dropped': 8 });
  });

  test('takes its duplicates with it', () => {
    const duplicating = { ...star, network: { ...network, duplication: 0.95 } };
    const { transport } = run(duplicating, 20, ...sendAndCrash);
    expect(transport.duplicated).toBeGreaterThan(2);
    expect(transport.delivered).toBeLessThanOrEqual(2 * 2);
    expect(transport.inFlight).toBe(0);
  });

  test('is empty after a restart', () => {
    expect(measure(star, 4.2, ...sendAndCrash, restart(3, 0), inject(3, 0))['world.delivered']).toBe(3);
  });

  test('is part of a snapshot', () => {
    const world = run(star, 1.5, ...sendAndCrash);
    const snapshot = save(world);
    world.advance(20);
    load(world, snapshot);
    world.advance(20);
    expect(metricValues(world)['world.delivered']).toBe(2);
  });

  test('is not drawn', () => {
    expect(record({ ...smallScenario, ...star }, sendAndCrash, 20).messages.from).toHaveLength(2);
  });
});

describe('a routed message', () => {
  const line = {
    topology: { id: 'path' },
    network: { id: 'constant', meanSeconds: 1 },
    environment: { id: 'facts', updates: false },
  };
  const slowLink = (from: number, to: number): Command => ({ time: 0, do: 'slow', from, to, value: 10 });
  const slowAgent = (agent: number): Command => ({ time: 0, do: 'slow', agent, value: 10 });

  test.each([
    ['its first link', slowLink(0, 1), 10 + 1 + 1],
    ['a link on the way', slowLink(1, 2), 1 + 10 + 1],
    ['both links of a slow relay', slowAgent(2), 1 + 10 + 10],
    ['only the link of a slow receiver', slowAgent(3), 1 + 1 + 10],
  ])('is slowed by %s', (_name, command, seconds) => {
    expect(measure(line, 40, command, inject(1, 0))['environment.allKnow']).toBeCloseTo(seconds, 9);
  });

  test('is slowed on its detour around a cut link', () => {
    const ring = { ...line, topology: { id: 'ring', eachSide: 1 } };
    const cut: Command = { time: 0, do: 'cut', from: 0, to: 1 };
    expect(measure(ring, 40, cut, slowLink(2, 3), inject(1, 0))['environment.allKnow']).toBeCloseTo(12, 9);
  });

  test('travels the length of each link once', () => {
    const distance = { id: 'distance', meanSeconds: 1, fixedSeconds: 0 };
    const world = run({ ...line, topology: { id: 'grid' }, network: distance }, 40, inject(1, 0));
    const [x0, y0, x1, y1] = world.graph.positions ?? [];
    const side = Math.hypot(x1 - x0, y1 - y0);
    expect(metricValues(world)['environment.allKnow']).toBeCloseTo(2 * side, 5);
  });
});

describe('throughput', () => {
  // Four servers at 0.1 s serve 40 requests a second, and the users would send far more.
  const crowd = {
    environment: {
      id: 'requests',
      arrivals: 'closed',
      users: 16,
      thinkSeconds: 0.01,
      distribution: 'deterministic',
      services: [[0.1]],
    },
  };
  const pool = { id: 'monolith', layout: 'pooled' };

  test.each([
    ['shed requests', { architecture: pool, remedies: [{ id: 'shed' }] }, 40],
    ['those that a full queue rejects', { architecture: { ...pool, capacity: 6 } }, 40],
    ['timeouts', { architecture: { ...pool, timeoutSeconds: 0.05 } }, 0],
    ['no error after the work was done', { architecture: { ...pool, failing: 0.5 } }, 40],
  ])('leaves out %s', (_name, scenario, rate) => {
    expect(measure({ ...crowd, ...scenario }, 2.09)['environment.throughput'] * 2.09).toBeCloseTo(
      2 * rate,
      9,
    );
  });
});

describe('a crash of a server', () => {
  const requests = { id: 'requests', arrivals: 'regular', distribution: 'deterministic' };

  // Requests of 4 s arrive at 1 s, 2 s and so on. Each needs the lock for its second half: the first from 3 s to 5 s.
  test.each([
    [2.5, 1.5 + 0.5],
    [4.5, 3.5 + 2 + 1.5 + 0.5],
    [5.5, 2.5 + 2 + 1.5 + 0.5],
  ])('at %d s loses the %d s of work that were done', (time, lost) => {
    const scenario = {
      environment: { ...requests, rate: 1, services: [[4]] },
      architecture: { id: 'monolith', layout: 'pooled', lockShare: 0.5 },
    };
    expect(measure(scenario, time, crash(time, 0))['architecture.lost-work']).toBeCloseTo(lost, 9);
  });

  test('does not affect requests that have timed out', () => {
    const scenario = {
      agents: 1,
      environment: { ...requests, rate: 5, services: [[1]] },
      architecture: { id: 'monolith', timeoutSeconds: 0.5 },
    };
    expect(measure(scenario, 11, crash(10.05, 0))['architecture.blast-radius']).toBe(100);
  });
});

describe('crashed agents are not idle', () => {
  test.each([
    [{ id: 'triage', perHour: 60 }, 20_000],
    [{ id: 'fraud-review' }, 2000],
    [{ id: 'moderation' }, 2000],
  ])('in %j', (environment, seconds) => {
    const busy = (agents: number, ...commands: Command[]): number =>
      measure({ agents, environment }, seconds, ...commands)['environment.busy'];
    expect(busy(1)).toBeGreaterThan(80);
    expect(busy(3, crash(0, 1), crash(0, 2))).toBeCloseTo(busy(1), 9);
  });

  test('in a job shop', () => {
    // One machine is down from 10 s to 30 s, and then repeats its operation of 40 s.
    const environment = { id: 'job-shop', shop: 'file', instance: '1 1\n0 4\n' };
    const busy = (seconds: number): number =>
      measure({ agents: 1, environment }, seconds, crash(10, 0), restart(30, 0))['environment.busy'];
    expect([busy(20), busy(50)]).toEqual([100, 100]);
  });

  test('in a team', () => {
    const team = { environment: { id: 'tasks', arrivals: 'one' }, architecture: { id: 'independent' } };
    const metrics = measure(team, 600, crash(0, 3));
    expect(metrics['architecture.timeTotal'] / metrics['environment.seconds']).toBeCloseTo(3, 9);
  });
});

test('message corruption drops a visible share of even the smallest messages at its defaults', () => {
  const scenario = { agents: 12, protocol: { id: 'heartbeat' }, faults: [{ id: 'garbled', law: 'regular' }] };
  const metrics = measure(scenario, 5);
  expect(metrics['world.dropped'] / metrics['world.sent']).toBeGreaterThan(0.1);
});
