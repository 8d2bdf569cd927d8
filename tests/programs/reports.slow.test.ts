import { expect, it } from 'vitest';
import type { Command } from '../../src/engine/contract/command.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { channelReaders } from '../../src/engine/kernel/recording/descriptions.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import type { ProgramState } from '../../src/programs/sandbox/module/state.ts';
import { programScenario } from '../../src/programs/starters.ts';
import { failureOf, runFor, withProtocol } from './helpers.ts';

function firstChannel(world: World): (string | undefined)[] {
  const [channel] = channelReaders(world);
  return [...atOnce(channel.read())].map((value) => channel.info.categories?.[value]);
}

const logOf = (world: World, path: string) =>
  ((world.layer(path) ?? expect.unreachable()).state as ProgramState).log;

it('leaves an agent without a colour until it sets one', () => {
  const source = `agent({ colours: ['leader'], init() { if (me.id === 1) me.colour('leader'); } });`;
  expect(firstChannel(runFor(withProtocol(source, { agents: 2 }), 1))).toEqual([undefined, 'leader']);
});

it('shows that an update was delivered before a crash', () => {
  const scenario = withProtocol('agent({ onUpdate(id) { me.deliver(id); } });', { agents: 2 });
  const commands: Command[] = [
    { time: 1, do: 'crash', agent: 0 },
    { time: 2, do: 'restart', agent: 0 },
  ];
  expect(firstChannel(runFor(scenario, 3, commands))).toEqual(['delivered before a crash', 'not delivered']);
});

it('refuses a generator as a handler', () => {
  expect(failureOf('agent({ *init() { yield 1; } });')).toContain('init is a generator');
});

it('gives every busy worker a positive wait', () => {
  const source = `agent({ assign(step, workers) {
    for (const { busy, wait } of workers) if (busy) me.log(wait);
    return workers.find(({ busy }) => !busy)?.id ?? workers[0].id;
  } });`;
  const world = runFor(programScenario('architecture', source, { environment: { id: 'tasks' } }), 2000);
  const waits = logOf(world, 'architecture').map(({ text }) => Number(text));
  expect(waits.length).toBeGreaterThan(10);
  expect(Math.min(...waits)).toBeGreaterThan(0);
});

it.each([
  ['delay', [5]],
  ['duplicate', [1, 5]],
] as const)('the command %s moves or copies one message', (name, arrivals) => {
  const source = `agent({ init() { if (me.id === 0) me.send(1, 'hello'); }, onMessage: { hello() { me.log('got'); } } });`;
  const scenario = withProtocol(source, { network: { id: 'constant', meanSeconds: 1 } });
  const world = runFor(scenario, 10, [{ time: 0.5, do: name, from: 0, to: 1, value: 1, until: 5 }]);
  expect(logOf(world, 'protocol').map(({ time }) => time)).toEqual(arrivals);
  expect(world.transport.inFlight).toBe(0);
});
