import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import {
  clientHistory,
  countDivergent,
  latencyQuantile,
  type State,
} from '../../../../../src/engine/modules/environments/workloads/records/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

function recordsWorld(
  environment: Record<string, unknown>,
  protocol: Record<string, unknown> = { id: 'raft', leaderAtStart: 0 },
  commands: Command[] = [],
): World {
  return openWorld(
    {
      version: 1,
      seed: 4,
      agents: 5,
      topology: { id: 'complete' },
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol,
      environment: { id: 'records', ...environment },
    },
    commands,
  );
}

const recordsState = (world: World): State => layerState<State>(world, 'environment');
const recordsVerdict = (world: World) => {
  const { module, state, host, values } = world.layers[1];
  return module.verdict?.(state, host, values);
};

describe('records', () => {
  it('completes every command and reports agreement once all replicas have applied them', () => {
    const world = recordsWorld({ rate: 50, limit: 200, keys: 3 });
    world.advance(10);
    expect(recordsVerdict(world)).toMatchObject({ state: 'agreed' });
    expect(recordsState(world)).toMatchObject({ completed: 200, arrived: 200 });
    expect(countDivergent(recordsState(world), world.layers[1].host, 3)).toBe(0);
    expect(latencyQuantile(recordsState(world), 0.5)).toBeGreaterThan(0.02);
    expect(latencyQuantile(recordsState(world), 0.99)).toBeLessThan(0.2);
  });

  it('generates commands with the configured rate, write ratio and skews', () => {
    const world = recordsWorld({ rate: 100, writeShare: 0.3, keys: 8, keySkew: 1, originSkew: 1 });
    world.advance(60);
    const history = clientHistory(recordsState(world));
    const fraction = (predicate: (operation: (typeof history)[number]) => boolean) =>
      history.filter(predicate).length / history.length;
    // 6,000 arrivals are expected. The bounds are four standard deviations of the Poisson count and the
    // binomial fractions.
    expect(Math.abs(history.length - 6000)).toBeLessThan(4 * Math.sqrt(6000));
    expect(Math.abs(fraction(({ command }) => command.write) - 0.3)).toBeLessThan(4 * Math.sqrt(0.21 / 6000));
    // Zipf with exponent 1 over 8 keys: 1 / (1 + 1/2 + … + 1/8) = 0.3679; over 5 agents: 1 / 2.2833 = 0.4380.
    expect(Math.abs(fraction(({ command }) => command.key === 0) - 0.3679)).toBeLessThan(
      4 * Math.sqrt(0.2326 / 6000),
    );
    expect(Math.abs(fraction(({ command }) => command.client === 0) - 0.438)).toBeLessThan(
      4 * Math.sqrt(0.2462 / 6000),
    );
  });

  it('a client that times out retries at another agent, and the command is applied once', () => {
    const world = recordsWorld({ rate: 0.01, timeoutSeconds: 0.5, writeShare: 1 }, undefined, [
      { time: 1, do: 'inject', agent: 4 },
      { time: 1.005, do: 'crash', agent: 4 },
    ]);
    world.advance(5);
    const [operation] = clientHistory(recordsState(world));
    expect(operation.attempts).toBeGreaterThan(1);
    expect(operation.respondedAt).toBeGreaterThanOrEqual(1.5);
    expect([...recordsState(world).applied]).toEqual([1, 1, 1, 1, 0]);
  });

  it('rejects new commands when too many are pending', () => {
    const world = recordsWorld(
      { rate: 100, outstanding: 10 },
      undefined,
      [0, 1, 2].map((agent) => ({ time: 0, do: 'crash', agent })),
    );
    world.advance(10);
    expect(recordsState(world).pending.size).toBe(10);
    expect(recordsState(world).rejected).toBeGreaterThan(800);
  });

  it('fails with a protocol that cannot order commands', () => {
    const world = recordsWorld({ rate: 10 }, { id: 'flooding' });
    world.advance(2);
    expect(recordsVerdict(world)).toMatchObject({ state: 'failed' });
  });

  it('records no response after the history is full', () => {
    const world = recordsWorld({ rate: 50, remembered: 20 });
    world.advance(5);
    const history = clientHistory(recordsState(world));
    expect(history).toHaveLength(20);
    const { historyFullAt } = recordsState(world);
    for (const { respondedAt } of history)
      expect(respondedAt < historyFullAt || respondedAt === Infinity).toBe(true);
  });
});
