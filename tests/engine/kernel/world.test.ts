import { expect, test } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { countInFlight, fingerprint, worldOf } from '../../helpers/worlds.ts';

const scenario = {
  version: 1 as const,
  seed: 11,
  agents: 30,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential', loss: 0.1, duplication: 0.1, reordering: 0.1 },
  protocol: { id: 'gossip' },
  environment: { id: 'facts', meanSeconds: 3 },
};
const commands: Command[] = [
  { time: 4, do: 'crash', agent: 3 },
  { time: 6, do: 'set', path: 'network.loss', value: 0.4 },
  { time: 9, do: 'restart', agent: 3 },
];

test('the same scenario, seed and commands give the same bits, in one stride or in many', () => {
  const stride = worldOf(scenario, commands);
  stride.advance(20);
  const steps = worldOf(scenario, commands);
  for (let t = 0; t <= 20; t += 0.1) steps.advance(t);
  steps.advance(20);
  expect(fingerprint(steps)).toBe(fingerprint(stride));
});

test.each(['exponential', 'distance', 'constant'])(
  'messages that nothing befalls go alike on the short way and on the careful one: %s delays',
  (id) => {
    const calm = { ...scenario, agents: 200, network: { id } };
    const short = worldOf(calm);
    const careful = worldOf(calm);
    // All on one side: nothing is blocked, but from now on each message is asked what may befall it.
    careful.links.partition(new Int32Array(200));
    for (const world of [short, careful]) world.advance(20);
    expect(short.events).toBeGreaterThan(5000);
    expect(careful.digest.toString()).toBe(short.digest.toString());
  },
);

test('every message is delivered, dropped or in flight', () => {
  const world = worldOf(scenario, commands);
  for (let t = 1; t <= 30; t++) {
    world.advance(t);
    expect(world.wire.inFlight).toBe(countInFlight(world));
  }
});

test('a command that speaks of what is not there is refused with its field', () => {
  const world = worldOf(scenario);
  expect(() => world.addCommand({ time: 1, do: 'crash', agent: 30 })).toThrow(
    'command.agent: 30; expected the number of an agent, 0 to 29',
  );
  expect(() => world.addCommand({ time: 1, do: 'set', path: 'environment.origin', value: 1 })).toThrow(
    /takes effect only from the next restart/,
  );
  expect(() => world.addCommand({ time: 1, do: 'set', path: 'network.loss', value: 7 })).toThrow(
    'command.value (network.loss): 7; expected a number from 0 to 0.95',
  );
});

test('says once that later events are not marked', () => {
  const world = worldOf(scenario);
  for (let i = 0; i < 20_010; i++) world.note('crash', 'An agent crashed.');
  expect(world.notes.slice(19_999).map(({ kind }) => kind)).toEqual(['crash', 'limit']);
});
