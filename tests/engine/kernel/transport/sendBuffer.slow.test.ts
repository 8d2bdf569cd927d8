import { expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { metaOf } from '../../../../src/engine/kernel/queue/events.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { countInFlight, fingerprint, openCheckedWorld } from '../../../../src/analysis/conformance/worlds.ts';
import { everyEntry } from '../../../helpers/catalogEntries.ts';

const gossip: Scenario = {
  version: 1,
  seed: 3,
  agents: 150,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential', loss: 0.1 },
  protocol: { id: 'gossip', fanout: 2 },
  environment: { id: 'facts', meanSeconds: 1 },
};
const commands: Command[] = [
  { time: 1.5, do: 'crash', agent: 7 },
  { time: 3.5, do: 'set', path: 'network.loss', value: 0 },
];

/** The reference run: every message is drawn and queued as it is sent. */
function unbuffered(world: World): World {
  const { transport } = world;
  transport.sendMany = (layer, from, to, count, kind, value, payload, bytes) => {
    for (let i = 0; i < count; i++) transport.send(layer, from[i], to[i], kind, value, payload, bytes, 1);
  };
  transport.send = (layer, from, to, kind, value, payload, bytes, hops) =>
    transport.sendGeneral(metaOf(layer, kind, payload), from, to, value, payload, bytes, hops, 1);
  return world;
}

function expectSameAsUnbuffered(scenario: Scenario, act = (world: World): unknown => world.advance(6)) {
  const [buffered, reference] = [
    openCheckedWorld(scenario, commands),
    unbuffered(openCheckedWorld(scenario, commands)),
  ].map((world) => {
    act(world);
    expect(world.transport.delivered).toBeGreaterThan(100);
    return [fingerprint(world), world.transport.save(), world.handled, world.queue.sequence];
  });
  expect(buffered).toEqual(reference);
}

const networks = everyEntry.filter(({ family }) => family === 'network').map(({ entry }) => entry.id);

it.each(networks)('buffering changes nothing with %s latency', (id) => {
  expectSameAsUnbuffered({ ...gossip, network: { id, loss: 0.1 } });
});

it.each<[string, Partial<Scenario>]>([
  ['timers between the messages', { protocol: { id: 'gossip', timing: 'poisson' } }],
  ['messages to all neighbours', { protocol: { id: 'flooding' } }],
  ['direct and routed messages in one event', { agents: 20, protocol: { id: 'heartbeat' } }],
])('buffering changes nothing with %s', (_name, change) => {
  expectSameAsUnbuffered({ ...gossip, ...change });
});

it('serial numbers stay distinct where they outgrow 32 bits', () => {
  const world = openCheckedWorld({ ...gossip, protocol: { id: 'flooding' } });
  const serials: number[] = [];
  world.onArrival = ({ serial }) => serials.push(serial);
  world.queue.sequence = 2 ** 32 - 2;
  world.layers[0].host.sendAround(0, -1, 0, 0);
  world.advance(6);
  expect(serials).toEqual(expect.arrayContaining([2 ** 32 - 1, 2 ** 32, 2 ** 32 + 1]));
});

it('messages that a stop condition sends leave at once', () => {
  expectSameAsUnbuffered(gossip, (world) =>
    world.advance(6, Infinity, () => {
      if (world.events % 50 === 0) world.layers[0].host.send(0, 1, 0, 0);
      return false;
    }),
  );
});

it('an event that throws leaves no message in the buffer', () => {
  const world = openCheckedWorld(gossip);
  world.options.maxWorkPerEvent = 200;
  expect(() => world.advance(6, 1)).toThrow('send more than 200 messages');
  expect(world.transport.inFlight).toBeGreaterThan(0);
  expect(countInFlight(world)).toBe(world.transport.inFlight);
});

it('fractional sizes sent together add up as they do one by one', () => {
  expectSameAsUnbuffered(gossip, (world) => {
    for (let agent = 0; agent < world.n; agent++)
      world.layers[0].host.sendAround(agent, -1, 0, 0, undefined, 0.1);
    world.advance(6);
  });
});
