import { expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import { degree, neighbour } from '../../../../src/engine/contract/graph.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { fingerprint, openCheckedWorld } from '../../../../src/analysis/conformance/worlds.ts';

const flood: Scenario = {
  version: 1,
  seed: 3,
  agents: 150,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential' },
  protocol: { id: 'flooding' },
  environment: { id: 'facts', meanSeconds: 1, limit: 3 },
};
const commands: Command[] = [
  { time: 0.5, do: 'crash', agent: 7 },
  { time: 1, do: 'partition', groups: Array.from({ length: 150 }, (_, agent) => agent % 2) },
  { time: 1.5, do: 'heal' },
];

/** Replaces `sendAround` with its reference implementation: one `send` per neighbour. */
function withSeparateSends(world: World): World {
  const [{ host }] = world.layers;
  host.sendAround = (from, except, ...contents) => {
    for (let k = 0; k < degree(host.graph, from); k++)
      if (neighbour(host.graph, from, k) !== except)
        host.send(from, neighbour(host.graph, from, k), ...contents);
  };
  return world;
}

function runAndSummarize(world: World) {
  world.advance(8);
  expect(world.transport.delivered).toBeGreaterThan(100);
  return [fingerprint(world), world.transport.save(), world.handled, world.queue.sequence];
}

it.each<[string, Partial<Scenario>]>([
  ['a few neighbours', {}],
  ['more neighbours than fit in one batch', { topology: { id: 'complete' } }],
  ['no neighbour except the excluded one', { topology: { id: 'star' } }],
  ['a lossy network', { network: { id: 'exponential', loss: 0.1 } }],
  ['a mitigation that wraps messages', { remedies: [{ id: 'repeat' }] }],
  ['a payload', { protocol: { id: 'phi-accrual' } }],
])('sendAround equals separate sends with %s', (_name, change) => {
  const open = () => openCheckedWorld({ ...flood, ...change }, commands);
  expect(runAndSummarize(open())).toEqual(runAndSummarize(withSeparateSends(open())));
});
