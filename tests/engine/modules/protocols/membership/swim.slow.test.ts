import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import {
  suspicionSeconds,
  type Values,
} from '../../../../../src/engine/modules/protocols/membership/swim/params.ts';
import {
  ALIVE,
  DEAD,
  SUSPECT,
  type SwimState,
} from '../../../../../src/engine/modules/protocols/membership/swim/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { protocolVerdict } from '../helpers.ts';

type Fields = Record<string, unknown>;
const N = 20;
const createScenario = (protocol: Fields = {}, overrides: Fields = {}): Fields => ({
  version: 1,
  seed: 5,
  agents: N,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  environment: { id: 'facts', limit: 1 },
  protocol: { id: 'swim', periodSeconds: 1, timeoutSeconds: 0.3, ...protocol },
  ...overrides,
});

/** The number of other running agents whose list has `member` with this status. */
const countListsWith = (world: World, member: number, status: number): number =>
  Array.from({ length: world.n }, (_, agent) => agent).filter(
    (agent) =>
      agent !== member &&
      world.alive[agent] &&
      layerState<SwimState>(world).status[agent * world.n + member] === status,
  ).length;

describe('SWIM without loss', () => {
  it.each([true, false])('never declares a running member dead, suspicion %s', (suspicion) => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = openWorld(
        createScenario(
          { suspicion, selection: seed % 2 ? 'random' : 'round-robin' },
          { seed, faults: [{ id: 'crash', betweenSeconds: 10, lastsSeconds: 0, atMost: 5 }] },
        ),
      );
      world.advance(100);
      expect(layerState<SwimState>(world).counts.falseDeaths).toBe(0);
      expect(world.verdict).toBeNull();
    }
  });

  it('has no failed probes when one link is cut, because indirect probes succeed', () => {
    const world = openWorld(createScenario({ suspicion: false }), [{ time: 0, do: 'cut', from: 0, to: 1 }]);
    world.advance(200);
    const { counts } = layerState<SwimState>(world);
    expect(counts.sent / counts.probes).toBeGreaterThan(2);
    expect(counts.failedProbes).toBe(0);
  });

  it('reports a violation if a member is declared dead although its Ack arrived', () => {
    const world = openWorld(createScenario({ suspicion: false, phases: 'together' }));
    world.advance(5.9);
    layerState<SwimState>(world).acked[3] = 0;
    world.advance(7);
    expect(world.verdict?.text).toMatch(/^Detector accuracy/);
  });

  it('suspects a crashed member within four periods, and then all mark it dead', () => {
    const world = openWorld(createScenario(), [{ time: 10, do: 'crash', agent: 7 }]);
    world.advance(10 + 4);
    expect(countListsWith(world, 7, SUSPECT)).toBeGreaterThan(0);
    world.advance(60);
    expect(countListsWith(world, 7, DEAD)).toBe(N - 1);
    expect(protocolVerdict(world)?.state).toBe('converged');
  });

  it('marks a restarted member alive again, in a higher incarnation', () => {
    const commands: Command[] = [
      { time: 10, do: 'crash', agent: 7 },
      { time: 60, do: 'restart', agent: 7 },
    ];
    const world = openWorld(createScenario(), commands);
    world.advance(59);
    expect(countListsWith(world, 7, DEAD)).toBe(N - 1);
    world.advance(100);
    expect(countListsWith(world, 7, ALIVE)).toBe(N - 1);
    expect(layerState<SwimState>(world).incarnation[7 * N + 7]).toBeGreaterThan(0);
  });

  it('marks a restarted member alive again even if it lost its incarnation number', () => {
    const world = openWorld(createScenario({}, { faults: [] }), [{ time: 10, do: 'crash', agent: 7 }]);
    world.advance(60);
    world.restart(7, true);
    world.advance(110);
    expect(countListsWith(world, 7, ALIVE)).toBe(N - 1);
  });

  it('merges the sides of a healed partition that had marked each other dead', () => {
    const groups = Array.from({ length: N }, (_, agent) => (agent < N / 2 ? 0 : 1));
    const world = openWorld(createScenario(), [
      { time: 5, do: 'partition', groups },
      { time: 60, do: 'heal' },
    ]);
    world.advance(59);
    expect(countListsWith(world, 0, DEAD)).toBe(N / 2);
    world.advance(160);
    for (let member = 0; member < N; member++) expect(countListsWith(world, member, ALIVE)).toBe(N - 1);
  });

  it('piggybacks application updates on its probes', () => {
    const world = openWorld(createScenario());
    world.advance(40);
    expect(world.items.reached[0]).toBe(N);
  });
});

describe('SWIM with loss', () => {
  const lossy = { network: { id: 'constant', meanSeconds: 0.05, loss: 0.25 } };
  const falseDeaths = (protocol: Fields): number => {
    let deaths = 0;
    for (let seed = 1; seed <= 4; seed++) {
      const world = openWorld(createScenario(protocol, { ...lossy, seed }));
      world.advance(200);
      deaths += layerState<SwimState>(world).counts.falseDeaths;
    }
    return deaths;
  };

  it('declares far fewer running members dead with suspicion than without', () => {
    const withoutSuspicion = falseDeaths({ suspicion: false });
    expect(withoutSuspicion).toBeGreaterThan(100);
    expect(falseDeaths({ suspicion: true })).toBeLessThan(withoutSuspicion / 10);
  });

  it('has fewer failed probes with indirect probes than without', () => {
    const failedProbes = (indirect: number): number => {
      const world = openWorld(createScenario({ indirect }, lossy));
      world.advance(300);
      return layerState<SwimState>(world).counts.failedProbes;
    };
    expect(failedProbes(3)).toBeLessThan(failedProbes(0) / 2);
  });
});

describe('Lifeguard', () => {
  it('shortens the suspicion timeout with each confirmation, down to a minimum', () => {
    const values = { suspicionMultiplier: 4, periodSeconds: 1, dynamicSuspicion: true } as Values;
    const timeouts = [0, 1, 2, 3, 9].map((confirmations) => suspicionSeconds(values, 100, confirmations));
    expect(timeouts[0]).toBeCloseTo(48, 9);
    expect(timeouts[3]).toBeCloseTo(8, 9);
    expect(timeouts[4]).toBe(timeouts[3]);
    expect(timeouts).toEqual(timeouts.toSorted((a, b) => b - a));
  });

  it('raises the local health multiplier of an isolated member to its maximum', () => {
    const world = openWorld(
      createScenario({ health: true }),
      Array.from({ length: N - 1 }, (_, i) => ({ time: 5, do: 'cut', from: 0, to: i + 1 })),
    );
    world.advance(60);
    const { health } = layerState<SwimState>(world);
    expect(health[0]).toBe(8);
    expect(Math.max(...health.slice(1))).toBeLessThan(4);
  });
});

it('Lifeguard counts each relay’s Nack once, however often it is duplicated', () => {
  const crashes: Command[] = [2, 3].map((agent) => ({ time: 0, do: 'crash', agent }));
  const [plain, duplicated] = [0, 0.95].map((duplication) => {
    const network = { id: 'constant', meanSeconds: 0.05, duplication };
    const world = openWorld(createScenario({ health: true }, { agents: 4, network }), crashes);
    world.advance(4);
    return Array.from(layerState<SwimState>(world).health);
  });
  expect(Math.max(...plain)).toBeGreaterThan(1);
  expect(duplicated).toEqual(plain);
});
