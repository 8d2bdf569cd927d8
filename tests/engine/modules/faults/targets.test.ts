import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { agentsInRole, LEADING_ROLES } from '../../../../src/engine/modules/faults/schedule/roles.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { smallScenario } from '../../../helpers/layers.ts';

const CRASH = { id: 'crash', law: 'once', atSeconds: 5, lastsSeconds: 0 };
const raft = {
  agents: 5,
  network: { id: 'constant', meanSeconds: 0.005 },
  protocol: { id: 'raft' },
  environment: { id: 'records' },
};

function run(overrides: object) {
  const world = openWorld({ ...smallScenario, ...overrides });
  world.advance(6);
  const agents = [...world.alive.keys()];
  return {
    down: agents.filter((agent) => !world.alive[agent]),
    liars: agents.filter((agent) => world.byzantine[agent]),
    warnings: world.warnings.filter((text) => text.includes('matches no agent')),
  };
}

describe('a share', () => {
  it('of Byzantine agents grows with the group', () => {
    const liars = (agents: number) => run({ agents, faults: [{ id: 'byzantine', liars: 0.1 }] }).liars.length;
    expect([10, 30, 100].map(liars)).toEqual([1, 3, 10]);
  });

  it('limits the concurrent faults, to at least one', () => {
    const down = (agents: number) =>
      run({ agents, faults: [{ ...CRASH, many: 100, atMost: 0.1 }] }).down.length;
    expect([4, 30].map(down)).toEqual([1, 3]);
  });

  it.each([
    [10, 0.45, 4],
    [10, 0.19, 1],
    [100, 0.29, 29],
  ])('is rounded down if it is a maximum: of %d agents, %d allows %d', (agents, atMost, count) => {
    expect(run({ agents, faults: [{ ...CRASH, many: 100, atMost }] }).down).toHaveLength(count);
  });

  it('is otherwise rounded to the nearest count', () => {
    expect(run({ agents: 10, faults: [{ ...CRASH, many: 0.45 }] }).down).toHaveLength(5);
  });

  it('is the only fraction that a whole count takes', () => {
    expect(() => run({ faults: [{ id: 'byzantine', liars: 1.5 }] })).toThrow('or a share below 1');
  });
});

describe('the leader as a target', () => {
  it('is the one that Raft has elected', () => {
    const { down, warnings } = run({ ...raft, faults: [{ ...CRASH, who: 'leader' }] });
    expect(down).toHaveLength(1);
    expect(down).toEqual(run({ ...raft, faults: [{ ...CRASH, who: 'named', named: 'leader' }] }).down);
    expect(warnings).toEqual([]);
  });

  it.each(['centralized', 'hybrid', 'hierarchy'])('is the orchestrator of %s, also by that role', (id) => {
    const team = { environment: { id: 'tasks' }, architecture: { id } };
    for (const target of [{ who: 'leader' }, { who: 'named', named: 'orchestrator' }])
      expect(run({ ...team, faults: [{ ...CRASH, ...target }] })).toMatchObject({ down: [0], warnings: [] });
  });

  it('of a Byzantine fault is the first primary', () => {
    const faults = [{ id: 'byzantine', who: 'leader' }];
    expect(run({ ...raft, protocol: { id: 'pbft' }, faults }).liars).toEqual([0]);
  });
});

it.each([
  [{ ...CRASH, who: 'leader' }, 'There is no leader'],
  [{ ...CRASH, who: 'named', named: 'manager' }, '“manager”'],
  [{ ...CRASH, who: 'named', named: '7, 9' }, '“7, 9”'],
  [{ ...CRASH, many: 0.1 }, 'this share'],
  [{ id: 'byzantine', behaviour: 'silent', liars: 0.1 }, 'this share'],
  [{ id: 'partition', how: 'named', named: 'manager' }, '“manager”'],
])('warns that %j matches no agent', (fault, text) => {
  expect(run({ faults: [fault] })).toEqual({
    down: [],
    liars: [],
    warnings: [expect.stringContaining(text)],
  });
});

describe('a fault that is aimed at a vacant role', () => {
  const open = (fault: object, protocol: object = raft.protocol, commands: Command[] = []) =>
    openWorld({ ...smallScenario, ...raft, protocol, faults: [fault] }, commands);
  const leaders = (world: World) => agentsInRole(world.layers[0].host, LEADING_ROLES);
  const liars = (world: World) => [...world.byzantine.keys()].filter((agent) => world.byzantine[agent]);
  const notesOf = (world: World, kind: string) => world.notes.filter((note) => note.kind === kind);
  const AT_START = { law: 'once', atSeconds: 0, lastsSeconds: 2 };
  const BYZANTINE = { id: 'byzantine', who: 'leader', behaviour: 'silent' };
  const switchTo = (value: boolean, time: number): Command => ({
    do: 'set',
    path: 'faults.0.enabled',
    value,
    time,
  });

  it.each([
    { id: 'raft' },
    { id: 'raft', leaderAtStart: 0 },
    { id: 'multi-paxos' },
    { id: 'primary-backup' },
  ])('silences the first leader of %j, and nobody else', (protocol) => {
    const healthy = open({ ...BYZANTINE, enabled: false }, protocol);
    healthy.advance(6, Infinity, () => leaders(healthy).length > 0);
    const world = open(BYZANTINE, protocol);
    world.advance(6);
    expect(liars(world)).toHaveLength(1);
    expect(liars(world)).toEqual(leaders(healthy));
  });

  it('makes Raft replace a silent leader', () => {
    const world = open(BYZANTINE, { id: 'raft', leaderAtStart: 0 });
    world.advance(6);
    expect(metricValues(world)['protocol.elections']).toBeGreaterThan(0);
    expect(leaders(world)).toHaveLength(1);
    expect(leaders(world)).not.toEqual([0]);
  });

  it.each([
    [{ id: 'crash', who: 'leader' }, 'crash', 'restart'],
    [{ id: 'partition', how: 'named', named: 'leader' }, 'partition', 'heal'],
  ])('starts %j once there is a leader, for its whole duration', (fault, startKind, endKind) => {
    const world = open({ ...fault, ...AT_START });
    world.advance(6);
    const [elected] = notesOf(world, 'elected');
    const [[start, ...later], [end]] = [notesOf(world, startKind), notesOf(world, endKind)];
    expect(start.time).toBeGreaterThanOrEqual(elected.time);
    expect(start.time).toBeLessThan(elected.time + 0.01);
    expect(end.time - start.time).toBeCloseTo(2);
    expect(later).toEqual([]);
    expect(notesOf(world, 'elected').at(-1)?.agent).not.toBe(elected.agent);
  });

  it.each([
    { id: 'crash', who: 'leader', ...AT_START },
    { id: 'partition', how: 'named', named: 'leader', ...AT_START },
  ])('gives up at the end time: %j', (fault) => {
    const world = open({ ...fault, untilSeconds: 0.01 });
    world.advance(6);
    expect(notesOf(world, fault.id)).toEqual([]);
  });

  it.each([
    [
      { id: 'crash', who: 'leader', ...AT_START, lastsSeconds: 0 },
      (world: World) => [...world.alive.keys()].filter((agent) => agent > 0 && !world.alive[agent]),
    ],
    [BYZANTINE, liars],
  ])('waits also if %j is switched on during an election', (fault, listHit) => {
    const first = open({ ...fault, enabled: false }, { id: 'raft', leaderAtStart: 0 }, [
      { do: 'crash', agent: 0, time: 1 },
      switchTo(true, 1.001),
    ]);
    first.advance(1.01);
    expect(listHit(first)).toEqual([]);
    first.advance(6);
    expect(listHit(first)).toEqual([notesOf(first, 'elected').find(({ time }) => time > 1)?.agent]);
  });

  it('does not keep a run busy that has no such role', () => {
    for (const fault of [BYZANTINE, { ...CRASH, who: 'leader' }]) {
      const environment = { id: 'facts', limit: 1 };
      const world = openWorld({
        ...smallScenario,
        protocol: { id: 'flooding' },
        environment,
        faults: [fault],
      });
      world.advance(1000);
      expect(world.isIdle).toBe(true);
    }
  });
});
