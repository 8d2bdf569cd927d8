import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { metaOf } from '../../../../src/engine/kernel/queue/events.ts';
import { save } from '../../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { scenarioWith } from '../../../../src/analysis/conformance/scenarios.ts';
import {
  countInFlight,
  fingerprint,
  restoreWorld,
  openCheckedWorld,
} from '../../../../src/analysis/conformance/worlds.ts';

/** A scenario whose rounds send over a thousand identical messages, which are queued in batches. */
const largeScenario = (protocol: Scenario['protocol'], memory = 16): Scenario => ({
  version: 1,
  seed: 5,
  agents: 1500,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.4 },
  protocol,
  environment: { id: 'facts', meanSeconds: 0.7, memory },
});

const UNTIL = 9;
const commands: Command[] = [
  { time: 2.2, do: 'crash', agent: 7 },
  { time: 3.3, do: 'inject', agent: 8 },
  { time: 3.5, do: 'set', path: 'network.loss', value: 0.1 },
  { time: 4.1, do: 'restart', agent: 7 },
  { time: 5.1, do: 'cut', from: 1, to: 2 },
  { time: 6.1, do: 'heal' },
  { time: 6.5, do: 'set', path: 'network.meanSeconds', value: 0.3 },
];

/** The reference run: every message takes the general path and is sorted in a slot of its own. */
function runUnbatched(scenario: Scenario): World {
  const world = openCheckedWorld(scenario, commands);
  const { queue, transport } = world;
  queue.pushConstant = (message) => void queue.pushMessage(message, false);
  transport.sendMany = (layer, from, to, count, kind, value, payload, bytes) => {
    for (let i = 0; i < count; i++) transport.send(layer, from[i], to[i], kind, value, payload, bytes, 1);
  };
  transport.send = (layer, from, to, kind, value, payload, bytes, hops) =>
    transport.sendGeneral(metaOf(layer, kind, payload), from, to, value, payload, bytes, hops, 1);
  world.advance(UNTIL);
  return world;
}

describe.each([
  ['push', largeScenario({ id: 'gossip', mode: 'push' })],
  ['push with fan-out', largeScenario({ id: 'gossip', mode: 'push', fanout: 3 })],
  ['pull', largeScenario({ id: 'gossip', mode: 'pull' })],
  ['push-pull', largeScenario({ id: 'gossip', mode: 'push-pull' })],
  ['push with a bitset of several words', largeScenario({ id: 'gossip', mode: 'push' }, 40)],
  ['anti-entropy, which has no batch handler', largeScenario({ id: 'anti-entropy' })],
])('messages of %s in batches', (_name, scenario) => {
  const expected = fingerprint(runUnbatched(scenario));

  it('arrive as they do unbatched', () => {
    const world = openCheckedWorld(scenario, commands);
    world.advance(UNTIL);
    expect(fingerprint(world)).toBe(expected);
  });

  it('arrive identically when a work slice ends inside a batch', () => {
    const world = openCheckedWorld(scenario, commands);
    while (!world.advance(UNTIL, 1237) && world.verdict === null);
    expect(fingerprint(world)).toBe(expected);
  });

  it('continue from a snapshot taken inside a batch', () => {
    const world = openCheckedWorld(scenario, commands);
    world.advance(4.05);
    world.advance(UNTIL, 100);
    const restored = restoreWorld(scenario, save(world));
    restored.advance(UNTIL);
    expect(fingerprint(restored)).toBe(expected);
    world.advance(UNTIL);
    expect(fingerprint(world)).toBe(expected);
  });

  it('are all counted', () => {
    const world = openCheckedWorld(scenario, commands);
    world.advance(3.1);
    const { transport } = world;
    expect(transport.inFlight).toBeGreaterThan(0);
    expect(transport.sent + transport.duplicated).toBe(
      transport.delivered + transport.dropped + countInFlight(world),
    );
  });
});

it('a message in a batch can be dropped by a command', () => {
  const world = openCheckedWorld(largeScenario({ id: 'gossip', mode: 'pull' }));
  world.advance(0.1);
  expect(world.queue.batches.size).toBeGreaterThan(0);
  world.addCommand({ time: 0.1, do: 'drop', message: 1200 });
  world.advance(0.9);
  expect(world.transport.dropped).toBe(1);
});

it('a batched draw from many random streams equals separate draws', () => {
  // With this many agents, about one draw in 3,000 is rejected for modulo bias and repeated.
  const others = 2_000_000;
  const [batched, single] = [0, 1].map(() => new Chance(5, 'streams', others + 1));
  const streams = Int32Array.from({ length: 40_000 }, (_, i) => (i % 500) * 4000);
  const into = new Int32Array(streams.length);
  batched.otherEach(streams, streams.length, into);
  const expected = streams.map((stream) => {
    const other = single.at(stream).below(others);
    return other < stream ? other : other + 1;
  });
  expect(into).toEqual(expected);
  expect(batched.words.every((word, i) => word === single.words[i])).toBe(true);
});

it('batches form while slower messages are still in flight', () => {
  const network = { id: 'constant', meanSeconds: 10, loss: 0.1 };
  const world = openCheckedWorld({ ...largeScenario({ id: 'gossip', mode: 'pull' }), network });
  world.advance(0.5);
  world.set('network.loss', 0);
  world.set('network.meanSeconds', 0.4);
  world.advance(1.1);
  expect(world.queue.batches.size).toBeGreaterThan(0);
});

it('a stop condition is tested after every message of a lossy batch', () => {
  const network = { id: 'constant', meanSeconds: 0.4, loss: 0.1 };
  const world = openCheckedWorld({ ...largeScenario({ id: 'gossip', mode: 'pull' }), network });
  world.advance(UNTIL, Infinity, () => world.transport.delivered >= 777);
  expect(world.transport.delivered).toBe(777);
});

it('messages arrive in time order after the latency is lowered', () => {
  const world = openCheckedWorld(
    { ...scenarioWith('protocol', 'anti-entropy'), agents: 48, network: { id: 'constant' } },
    [
      { time: 0.3, do: 'crash', agent: 2 },
      { time: 2.1, do: 'set', path: 'network.meanSeconds', value: 2.5 },
      { time: 5.2, do: 'set', path: 'network.meanSeconds', value: 0.1 },
    ],
  );
  const times: number[] = [];
  world.onArrival = ({ time }) => times.push(time);
  world.advance(UNTIL);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});
