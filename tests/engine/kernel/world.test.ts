import { expect, test } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { countInFlight, fingerprint, openCheckedWorld } from '../../../src/analysis/conformance/worlds.ts';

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

test('the same scenario, seed and commands give the same run in one step or many', () => {
  const singleStep = openCheckedWorld(scenario, commands);
  singleStep.advance(20);
  const steps = openCheckedWorld(scenario, commands);
  for (let t = 0; t <= 20; t += 0.1) steps.advance(t);
  steps.advance(20);
  expect(fingerprint(steps)).toBe(fingerprint(singleStep));
});

test.each(['exponential', 'distance', 'constant'])(
  'the fast and general send paths give the same run with %s latency',
  (id) => {
    const lossless = { ...scenario, agents: 200, network: { id } };
    const fast = openCheckedWorld(lossless);
    const general = openCheckedWorld(lossless);
    // A partition with one group blocks nothing, but forces every message onto the general path.
    general.links.partition(new Int32Array(200));
    for (const world of [fast, general]) world.advance(20);
    expect(fast.events).toBeGreaterThan(5000);
    expect(general.digest.toString()).toBe(fast.digest.toString());
  },
);

test('every message is delivered, dropped or in flight', () => {
  const world = openCheckedWorld(scenario, commands);
  for (let t = 1; t <= 30; t++) {
    world.advance(t);
    expect(world.transport.inFlight).toBe(countInFlight(world));
  }
});

test('an invalid command is rejected with the name of its field', () => {
  const world = openCheckedWorld(scenario);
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

test('adds one notice when the limit on notes is reached', () => {
  const world = openCheckedWorld(scenario);
  for (let i = 0; i < 20_010; i++) world.note('crash', 'An agent crashed.');
  expect(world.notes.slice(19_999).map(({ kind }) => kind)).toEqual(['crash', 'limit']);
});
