import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { hasVerdict } from '../../../src/engine/kernel/outcome.ts';
import type { StopCheck } from '../../../src/engine/kernel/stopCheck.ts';
import { fingerprint, openCheckedWorld } from '../../../src/analysis/conformance/worlds.ts';

const lossyPush: Scenario = {
  version: 1,
  seed: 1,
  agents: 300,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.5, loss: 0.1 },
  protocol: { id: 'gossip', mode: 'push' },
  environment: { id: 'facts', limit: 1 },
};
const outage: Command[] = [
  { time: 4.2, do: 'crash', agent: 0 },
  { time: 6.2, do: 'restart', agent: 0 },
];

/** Runs in chunks of work, as a study does. */
function runToVerdict(scenario: Scenario, check: StopCheck, commands: Command[] = []) {
  const world = openCheckedWorld(scenario, commands);
  const chunkEnds: number[] = [];
  let tests = 0;
  const stop = () => {
    tests += 1;
    return hasVerdict(world);
  };
  while (!world.advance(40, 500, stop, check)) chunkEnds.push(world.handled);
  return { world, tests, outcome: [fingerprint(world), world.handled, chunkEnds] };
}

it('testing only where the verdict may change stops at the same message', async () => {
  const cases = fc.record({
    seed: fc.nat(1000),
    mode: fc.constantFrom('push', 'pull', 'push-pull'),
    limit: fc.constantFrom(1, 1, 2, 0),
    commands: fc.constantFrom([], outage),
    faults: fc.constantFrom([], [{ id: 'crash', wiped: 1, betweenSeconds: 20, lastsSeconds: 1 }]),
  });
  await fc.assert(
    fc.property(cases, ({ seed, mode, limit, commands, faults }) => {
      const scenario = {
        ...lossyPush,
        seed,
        faults: [...faults],
        protocol: { id: 'gossip', mode },
        environment: { id: 'facts', limit },
      };
      expect(runToVerdict(scenario, 'verdict', commands).outcome).toEqual(
        runToVerdict(scenario, 'message', commands).outcome,
      );
    }),
    { seed: 1, numRuns: 30 },
  );
});

it('lossy gossip reaches its verdict with few tests', () => {
  const { world, tests } = runToVerdict({ ...lossyPush, agents: 5000 }, 'verdict');
  expect(hasVerdict(world)).toBe(true);
  expect(tests).toBeLessThan(world.transport.sent / 20);
});
