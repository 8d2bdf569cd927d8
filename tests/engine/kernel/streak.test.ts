import { expect, it } from 'vitest';
import { defineProtocol, type Protocol } from '../../../src/engine/contract/protocol.ts';
import type { Host } from '../../../src/engine/contract/host.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { flooding } from '../../../src/engine/protocols/flooding.ts';
import { fingerprint } from '../../helpers/worlds.ts';

const flood: Scenario = {
  ...{ version: 1, seed: 3, agents: 3000, topology: { id: 'random-regular', degree: 6 } },
  ...{ network: { id: 'exponential', meanSeconds: 1 }, protocol: { id: 'flooding' } },
  environment: { id: 'facts', meanSeconds: 1, limit: 2 },
};
const everybody = Array.from({ length: flood.agents }, (_, agent) => agent);

/** Flooding in which the 5,000th message has something else happen too. */
function disturbed(happen: (host: Host) => void): Protocol {
  const plain = flooding as unknown as Protocol;
  let received = 0;
  return {
    ...plain,
    receive(state, host, ...message) {
      if (++received === 5000) happen(host);
      return plain.receive?.(state, host, ...message);
    },
  };
}

/** Runs two like worlds, one of them without streaks; answers how many messages the other has had in streaks. */
function expectAlike(open: () => World, run = (world: World): unknown => world.advance(30)): number {
  const [fast, plain] = [open(), open()];
  const takeLike = fast.queue.takeLike.bind(fast.queue);
  let taken = 0;
  fast.queue.takeLike = (meta, until) => {
    const slot = takeLike(meta, until);
    if (slot >= 0) taken += 1;
    return slot;
  };
  plain.queue.takeLike = () => -1;
  const outcomeOf = (world: World) => [run(world), fingerprint(world), world.handled, world.queue.size];
  expect(outcomeOf(fast)).toEqual(outcomeOf(plain));
  return taken;
}

it.each<[string, (host: Host) => void]>([
  ['a timer is set', (host) => host.after(0, 0, 0)],
  ['half crash', (host) => everybody.filter((agent) => agent % 2).forEach((agent) => host.crash(agent))],
  [
    'the network is divided',
    (host) => host.links.partition(Int32Array.from(everybody, (agent) => agent % 2)),
  ],
  ['bits begin to flip', (host) => everybody.forEach((agent) => host.garble(agent, 0.01))],
  ['messages begin to be lost', (host) => host.setNetwork('loss', 0.3)],
  ['a promise breaks', (host) => host.violate('calm', 'It is over.')],
])('messages in a streak go as they do one by one, where in its midst %s', (_name, happen) => {
  expect(
    expectAlike(() => openWorld(flood, [], { digest: true, protocol: disturbed(happen) })),
  ).toBeGreaterThan(2000);
});

it.each<[string, (world: World) => void]>([
  ['a time', (world) => world.advance(world.now + 0.01)],
  ['so many events', (world) => world.advance(30, 100)],
  ['a word', (world) => world.advance(30, Infinity, () => world.events % 50 === 0)],
])('a streak stops at %s, and shows each arrival to who looks on', (_name, step) => {
  const seen = (world: World): string => {
    const all: number[] = [];
    world.onArrival = (slot) => all.push(world.now, world.queue.order(slot));
    for (let i = 0; i < 300; i++) {
      step(world);
      all.push(world.events);
    }
    return all.join();
  };
  expect(expectAlike(() => openWorld(flood, [], { digest: true }), seen)).toBeGreaterThan(2000);
});

it('a fault that heeds messages hears of each', () => {
  const faults = [{ id: 'byzantine', liars: 0, turning: 0.5 }];
  const open = (): World => {
    const world = openWorld({ ...flood, faults }, [], { digest: true });
    world.layers[0].host.hears = () => world.digest.word(1);
    return world;
  };
  expectAlike(open);
});

/** Each tells all around a word, and counts its letters in a step that pauses. */
const spelling = defineProtocol({
  ...{ id: 'spelling', label: 'Spelling', summary: '', source: '', params: {}, messages: flooding.messages },
  init: () => ({ letters: 0 }),
  start: (_state, host, _values, agent) => host.sendAround(agent, -1, 0, 0, 'word'),
  *receive(state, _host, _values, _to, _from, _kind, _value, payload) {
    yield;
    state.letters += String(payload).length;
  },
}) as unknown as Protocol;

it('a streak hands payloads over and sees steps through that pause', () => {
  expect(expectAlike(() => openWorld(flood, [], { checks: false, protocol: spelling }))).toBeGreaterThan(
    2000,
  );
});

it('promises are checked after each message of a streak', () => {
  const protocol: Protocol = {
    ...(flooding as unknown as Protocol),
    // Leaves a trace each time.
    check: (_state, host) => host.redundant(),
  };
  expect(expectAlike(() => openWorld(flood, [], { protocol }))).toBeGreaterThan(1000);
});
