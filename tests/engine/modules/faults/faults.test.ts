import { openWorld } from '../../../../src/engine/open.ts';
import { expect, test } from 'vitest';
import { SILENT } from '../../../../src/engine/contract/host.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';

const openWithFaults = (faults: object[], overrides: object = {}) =>
  openWorld({
    version: 1,
    seed: 3,
    agents: 20,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'gossip' },
    environment: { id: 'facts', meanSeconds: 2 },
    faults,
    ...overrides,
  });

const noteKinds = (world: World) => new Set(world.notes.map((note) => note.kind));
const countAlive = (world: World) => world.alive.reduce((sum, isAlive) => sum + isAlive, 0);

test('crashed agents restart, and concurrent crashes stay within the limit', () => {
  const world = openWithFaults([{ id: 'crash', betweenSeconds: 0.5, lastsSeconds: 4, atMost: 3 }]);
  let minAlive = 20;
  for (let t = 0; t < 60; t += 0.25) {
    world.advance(t);
    minAlive = Math.min(minAlive, countAlive(world));
  }
  expect(minAlive).toBe(17);
  expect(noteKinds(world)).toContain('restart');
});

test('crash-stop faults eventually take down every agent', () => {
  const world = openWithFaults([{ id: 'crash', betweenSeconds: 0.1, lastsSeconds: 0 }]);
  world.advance(200);
  expect(countAlive(world)).toBe(0);
});

test('a partition stops messages between its sides and heals', () => {
  const world = openWithFaults([{ id: 'partition', betweenSeconds: 1, lastsSeconds: 3, how: 'minority' }]);
  world.advance(60);
  expect(noteKinds(world)).toContain('partition');
  expect(noteKinds(world)).toContain('heal');
  expect(world.transport.dropped).toBeGreaterThan(0);
});

test('a one-way partition blocks one direction only', () => {
  const world = openWithFaults([{ id: 'partition', betweenSeconds: 1, lastsSeconds: 1000, oneWay: true }]);
  world.advance(30, Infinity, () => world.links.sides !== null);
  const { sides } = world.links;
  if (sides === null) throw new Error('no partition came');
  const left = sides.indexOf(0);
  const right = sides.indexOf(1);
  expect(world.links.blocked(left, right)).not.toBe(world.links.blocked(right, left));
});

test.each(['loss', 'duplication', 'reordering'])(
  'a %s burst raises the network’s probability and then restores it',
  (id) => {
    const world = openWithFaults([{ id, share: 0.5, betweenSeconds: 2, lastsSeconds: 2, untilSeconds: 40 }]);
    const seen = new Set<number>();
    for (let t = 0; t < 80; t += 0.5) {
      world.advance(t);
      seen.add(world.transport.values[id as 'loss']);
    }
    expect(seen).toEqual(new Set([0, 0.5]));
    expect(world.transport.values[id as 'loss']).toBe(0);
  },
);

test('clock rates differ, each within the maximum drift', () => {
  const world = openWithFaults([{ id: 'skew', spread: 0.2 }]);
  expect(new Set(world.skew).size).toBeGreaterThan(10);
  for (const rate of world.skew) expect(Math.abs(rate - 1)).toBeLessThanOrEqual(0.2);
});

test('silent Byzantine agents deliver no messages', () => {
  const world = openWithFaults([{ id: 'byzantine', liars: 19, behaviour: 'silent', who: 'first' }], {
    environment: { id: 'facts', limit: 1 },
  });
  world.advance(30);
  expect(world.byzantine.filter((behaviour) => behaviour === SILENT).length).toBe(19);
  expect(world.items.reached[0]).toBe(1);
});

test('the highest indices can be targeted, which spares agent 0', () => {
  const { byzantine } = openWithFaults([{ id: 'byzantine', liars: 2, behaviour: 'silent', who: 'last' }]);
  const silent = [...byzantine.keys()].filter((agent) => byzantine[agent] === SILENT);
  expect(silent).toEqual([byzantine.length - 2, byzantine.length - 1]);
});

test('a colluding failure domain becomes Byzantine as a whole', () => {
  const world = openWithFaults([
    { id: 'byzantine', behaviour: 'lying', who: 'domain', domains: 4, conspiring: true },
  ]);
  const byzantine = [...world.byzantine.keys()].filter((agent) => world.byzantine[agent] !== 0);
  expect(byzantine.length).toBe(5);
  expect(byzantine[4] - byzantine[0]).toBe(4);
  expect(byzantine.every((agent) => world.traits.collusion[agent] === 1)).toBe(true);
});

test('compromise spreads along the links to agents that read Byzantine messages', () => {
  const compromised = (turning: number, seconds: number) => {
    const world = openWithFaults([{ id: 'byzantine', behaviour: 'lying', who: 'first', turning }], {
      topology: { id: 'ring', eachSide: 1 },
      protocol: { id: 'flooding' },
      network: { id: 'constant', meanSeconds: 1 },
    });
    world.advance(seconds);
    return [...world.byzantine.keys()].filter((agent) => world.byzantine[agent] !== 0);
  };
  expect(compromised(0, 300)).toEqual([0]);
  expect(compromised(1, 300).length).toBe(20);
  const early = compromised(1, 5);
  // A message travels one hop per second, so no agent beyond five hops can be compromised yet.
  for (const agent of early) expect(Math.min(agent, 20 - agent)).toBeLessThanOrEqual(5);
  expect(compromised(0.1, 20).length).toBeLessThan(compromised(1, 20).length);
});

test('compromise spreads in a team only if its members exchange messages', () => {
  const compromised = (id: string) => {
    const world = openWithFaults([{ id: 'byzantine', behaviour: 'lying', who: 'first', turning: 1 }], {
      agents: 5,
      protocol: { id: 'flooding' },
      architecture: { id },
      environment: { id: 'tasks', arrivals: 'one', limit: 3, steps: 10 },
    });
    world.advance(10_000);
    return world.byzantine.filter((behaviour) => behaviour !== 0).length;
  };
  expect(['independent', 'decentralized', 'centralized', 'chain'].map(compromised)).toEqual([1, 5, 5, 5]);
});

test('a periodic crash of half of the agents models a flash crowd', () => {
  const periodic = { law: 'regular', betweenSeconds: 20, lastsSeconds: 10, untilSeconds: 100 };
  const world = openWithFaults([{ id: 'crash', who: 'first', many: 0.5, ...periodic }]);
  const counts = [5, 15, 25, 35].map((time) => {
    world.advance(time);
    return countAlive(world);
  });
  expect(counts).toEqual([10, 20, 10, 20]);
});
