import { expect, test } from 'vitest';
import type { ScheduleState } from '../../../../src/engine/modules/faults/schedule/agents.ts';
import { degree } from '../../../../src/engine/contract/graph.ts';
import { faults } from '../../../../src/engine/modules/faults/index.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';
import { openTeam, runToEnd } from '../../../helpers/teams.ts';

const openWithFault = (fault: object, overrides: object = {}) =>
  openWorld({
    version: 1,
    seed: 5,
    agents: 60,
    topology: { id: 'barabasi-albert' },
    network: { id: 'constant', meanSeconds: 0.01 },
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1 },
    faults: [fault],
    ...overrides,
  });

const openServices = (design: object, fault: object) =>
  openWithFault(fault, {
    agents: 12,
    topology: { id: 'complete' },
    protocol: { id: 'swim' },
    environment: { id: 'requests', rate: 20, services: [[0.1, 0.1, 0.1]], deadlineSeconds: 2 },
    architecture: design,
  });

const crashedAgents = (world: World): number[] =>
  [...world.alive.keys()].filter((agent) => world.alive[agent] === 0);
const once = { id: 'crash', law: 'once', atSeconds: 1, lastsSeconds: 3 };

/** The agents that are down in the middle of a single crash fault. */
const crashTargets = (fault: object, overrides?: object): number[] => {
  const world = openWithFault({ ...once, ...fault }, overrides);
  world.advance(2);
  return crashedAgents(world);
};

test('a fault has a start time, a duration and a number of targets', () => {
  const world = openWithFault({ ...once, many: 0.25 });
  const counts = [0.9, 1.1, 3.9, 4.1].map((time) => {
    world.advance(time);
    return crashedAgents(world).length;
  });
  expect(counts).toEqual([0, 15, 15, 0]);
});

test('a fault can target hubs, a region or listed agents', () => {
  const { graph } = openWithFault(once);
  const degrees = Array.from({ length: 60 }, (_, agent) => degree(graph, agent)).sort((a, b) => b - a);
  const hubs = crashTargets({ who: 'connected', many: 4 });
  expect(hubs.map((agent) => degree(graph, agent)).sort((a, b) => b - a)).toEqual(degrees.slice(0, 4));
  const region = crashTargets({ who: 'region', many: 5 }, { topology: { id: 'path' } });
  expect(region.length).toBe(5);
  expect(region[4] - region[0]).toBe(4);
  expect(crashTargets({ who: 'named', named: '7, 31' })).toEqual([7, 31]);
});

test('an attack on hubs draws among equals, unless it asks for the lowest indices', () => {
  const attack = { who: 'connected', many: 12 };
  const ring = { topology: { id: 'ring' } };
  expect(crashTargets(attack, ring)).toEqual(Array.from({ length: 12 }, (_, agent) => agent));
  const [first, second] = [1, 2].map((seed) => crashTargets({ ...attack, who: 'hubs' }, { ...ring, seed }));
  expect([first.length, second.length]).toEqual([12, 12]);
  expect(first).not.toEqual(second);
  const { graph } = openWithFault(once);
  const degreesOf = (who: string): number[] =>
    crashTargets({ ...attack, who })
      .map((agent) => degree(graph, agent))
      .sort((a, b) => b - a);
  expect(degreesOf('hubs')).toEqual(degreesOf('connected'));
});

test('a failure domain crashes as a whole', () => {
  const affected = crashTargets({ who: 'domain', domains: 4 });
  expect(affected.length).toBe(15);
  expect(affected[0] % 15).toBe(0);
  expect(affected[14] - affected[0]).toBe(14);
});

test('a role is resolved when the fault occurs', () => {
  const cluster = {
    agents: 5,
    topology: { id: 'complete' },
    protocol: { id: 'raft' },
    environment: { id: 'records' },
  };
  const world = openWithFault({ ...once, who: 'named', named: 'leader' }, cluster);
  world.advance(0.999);
  const leader = world.layers[0].host.inRole('leader');
  world.advance(1.001);
  expect(leader.length).toBe(1);
  expect(crashedAgents(world)).toEqual(leader);
});

test('every design gets the same fault schedule', () => {
  const fault = { id: 'crash', betweenSeconds: 1, lastsSeconds: 4 };
  const schedules = [{ id: 'microservices' }, { id: 'monolith', deployEverySeconds: 7 }].map((design) => {
    const world = openServices(design, fault);
    return Array.from({ length: 60 }, (_, second) => {
      world.advance(second);
      const { ends } = layerState<ScheduleState>(world, 'faults.0');
      return ends.keys.map((agent, i) => [agent, ends.times[i]]);
    });
  });
  expect(schedules[0].at(-1)?.length).toBeGreaterThan(0);
  expect(schedules[1]).toEqual(schedules[0]);
});

test('a per-agent interval gives exponential session lengths with that mean', () => {
  const world = openWithFault(
    { id: 'crash', each: true, betweenSeconds: 10, lastsSeconds: 1 },
    { agents: 400 },
  );
  world.advance(200);
  const restartedAt = new Map<number, number>();
  const sessions: number[] = [];
  for (const { kind, time, agent = -1 } of world.notes) {
    if (kind === 'restart') restartedAt.set(agent, time);
    // Sessions that start late are excluded, because only short ones would end before the run does.
    const from = restartedAt.get(agent);
    if (kind === 'crash' && from !== undefined && from < 100) sessions.push(time - from);
  }
  const mean = sessions.reduce((sum, value) => sum + value, 0) / sessions.length;
  expect(sessions.length).toBeGreaterThan(3000);
  expect(Math.abs(mean - 10)).toBeLessThan(0.6);
  // An exponential variable exceeds its mean with probability e⁻¹.
  expect(sessions.filter((value) => value > 10).length / sessions.length).toBeCloseTo(Math.exp(-1), 1);
});

test('a hung agent stays alive but does no work', () => {
  const fault = { id: 'hang', law: 'once', atSeconds: 10, lastsSeconds: 30, who: 'first', many: 2 };
  const world = openServices({ id: 'microservices', timeoutSeconds: 1 }, fault);
  world.advance(10);
  const before = metricValues(world)['environment.missed'];
  world.advance(39);
  expect(crashedAgents(world)).toEqual([]);
  expect(metricValues(world)['environment.missed']).toBeGreaterThan(before + 10);
  world.advance(41);
  expect([...world.traits.speed]).toEqual(Array(12).fill(1));
});

test('a team that works in rounds continues when its hung members restart', () => {
  const hang = { id: 'hang', law: 'once', atSeconds: 5, lastsSeconds: 10, who: 'first', many: 2 };
  const [baseline, affected] = [[], [hang]].map((faults) =>
    runToEnd(openWorld({ ...openTeam('decentralized').scenario, faults })),
  );
  expect(affected['world.seconds']).toBeLessThan(baseline['world.seconds'] + 15);
});

test('a straggler slows down and then returns to its original speed', () => {
  const fault = { id: 'slow', law: 'once', lastsSeconds: 20, who: 'first', many: 1, times: 4 };
  const world = openWithFault(fault);
  world.advance(1);
  expect(world.traits.speed[0]).toBe(0.25);
  world.advance(21);
  expect(world.traits.speed[0]).toBe(1);
});

test('a periodic asymmetric partition blocks one direction at regular times', () => {
  const flapping = { law: 'regular', atSeconds: 1, betweenSeconds: 2, lastsSeconds: 0.5 };
  const world = openWithFault({ id: 'partition', how: 'named', named: '3', oneWay: true, ...flapping });
  const cut = [0.9, 1.1, 1.6, 3.4, 3.6, 4.1].map((time) => {
    world.advance(time);
    return [world.links.blocked(3, 0), world.links.blocked(0, 3)].filter(Boolean).length;
  });
  expect(cut).toEqual([0, 1, 0, 0, 1, 0]);
});

const temporaryFaults = [...faults.values()]
  .filter(({ params }) => 'untilSeconds' in params)
  .map(({ id }) => id);

test.each(temporaryFaults)('a %s fault leaves no effect after its end time', (id) => {
  const fault = { id, betweenSeconds: 0.5, lastsSeconds: 2, untilSeconds: 30 };
  const world = openServices({ id: 'microservices' }, fault);
  const state = () =>
    [world.alive, world.traits.speed, world.transport.values, world.links.touched, world.noise.isActive].map(
      (value) => JSON.stringify(value),
    );
  const before = state();
  const seen = new Set<string>();
  for (let time = 0; time < 30; time += 0.5) {
    world.advance(time);
    seen.add(state().join());
  }
  expect(seen.size).toBeGreaterThan(1);
  world.advance(30);
  expect(state()).toEqual(before);
});
