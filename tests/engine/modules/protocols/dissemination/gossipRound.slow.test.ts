import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openCheckedWorld } from '../../../../../src/analysis/conformance/worlds.ts';

const commands: Command[] = [
  { time: 1.5, do: 'crash', agent: 7 },
  { time: 4.5, do: 'restart', agent: 7 },
];

/** With a `memory` of more than 32 updates a set needs two words, which disables the bulk round. */
function runGossip(overrides: Partial<Scenario>, mode: string, memory: number) {
  const world = openCheckedWorld(
    {
      version: 1,
      seed: 2,
      agents: 700,
      topology: { id: 'watts-strogatz' },
      network: { id: 'exponential', loss: 0.1 },
      protocol: { id: 'gossip', mode, fanout: 16 },
      environment: { id: 'facts', meanSeconds: 1, limit: 3, memory },
      ...overrides,
    },
    commands,
  );
  world.advance(6);
  expect(world.items.reached[0]).toBeGreaterThan(20);
  return [metricValues(world), world.transport.save()];
}

describe.each(['push', 'pull', 'push-pull'])('%s rounds in bulk equal single contacts', (mode) => {
  it.each<[string, Partial<Scenario>]>([
    ['with random latency', {}],
    ['with constant latency', { network: { id: 'constant', loss: 0.1 } }],
    ['on a complete graph', { topology: { id: 'complete' } }],
    ['with an isolated agent', { agents: 41, topology: { id: 'given', graph: starWithIsolatedAgent(40) } }],
  ])('%s', (_name, overrides) => {
    expect(runGossip(overrides, mode, 16)).toEqual(runGossip(overrides, mode, 40));
  });
});

function starWithIsolatedAgent(size: number): string {
  const edges = Array.from({ length: size - 1 }, (_, leaf) => `0 ${leaf + 1}`);
  return [...edges, `${size} ${size}`].join('\n');
}
