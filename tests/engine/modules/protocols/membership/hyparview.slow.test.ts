import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { measureOverlay } from '../../../../../src/engine/modules/protocols/membership/hyparview/metrics.ts';
import type { HyParViewState } from '../../../../../src/engine/modules/protocols/membership/hyparview/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Fields = Record<string, unknown>;
const createScenario = (overrides: Fields = {}, protocol: Fields = {}): Fields => ({
  version: 1,
  seed: 4,
  agents: 120,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  environment: { id: 'facts', meanSeconds: 20 },
  protocol: { id: 'hyparview', periodSeconds: 1, timeoutSeconds: 3.5, shuffleSeconds: 3, ...protocol },
  ...overrides,
});
const measure = (world: World): ReturnType<typeof measureOverlay> =>
  measureOverlay(layerState<HyParViewState>(world), world.layer('protocol')!.host);

describe('HyParView', () => {
  it('builds one connected, symmetric overlay', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const world = openWorld(createScenario({ seed }));
      world.advance(40);
      const { largest, mutual, mean } = measure(world);
      expect(largest).toBe(1);
      expect(mutual).toBeGreaterThan(0.99);
      expect(mean).toBeGreaterThan(3.5);
      expect(world.verdict).toBeNull();
    }
  });

  it('fills the passive views with a sample of all agents', () => {
    const world = openWorld(createScenario());
    world.advance(150);
    const { passive } = layerState<HyParViewState>(world);
    const inDegree = new Uint32Array(120);
    for (const view of passive) for (const member of view) inDegree[member] += 1;
    expect(passive.every((view) => view.length >= 20)).toBe(true);
    expect(Math.min(...inDegree)).toBeGreaterThan(2);
  });

  it('repairs the overlay and broadcasts after 60% of agents crash', () => {
    const crashed = Array.from({ length: 72 }, (_, i) => i + 1);
    const crash: Command[] = crashed.map((agent) => ({ time: 60, do: 'crash', agent }));
    const world = openWorld(createScenario(), crash);
    world.advance(59);
    world.advance(110);
    expect(measure(world).largest).toBe(1);
    expect(measure(world).mean).toBeGreaterThan(3);
    world.addCommand({ time: 111, do: 'inject', agent: 0 });
    world.advance(111.01);
    const slot = world.items.serial.indexOf(Math.max(...world.items.serial));
    world.advance(116);
    expect(world.items.reached[slot]).toBe(48);
  });

  it('keeps its view invariants under faults', () => {
    for (let seed = 1; seed <= 6; seed++) {
      const world = openWorld(
        createScenario({
          seed,
          agents: 40,
          network: { id: 'exponential', meanSeconds: 0.2, loss: 0.1, duplication: 0.1 },
          faults: [
            { id: 'crash', betweenSeconds: 3, lastsSeconds: 5, wiped: 0.5 },
            { id: 'partition', betweenSeconds: 15 },
          ],
        }),
      );
      world.advance(90);
      expect(world.verdict).toBeNull();
    }
  });

  it('reports a duplicate member as a violation', () => {
    const world = openWorld(createScenario());
    world.advance(20);
    const { active, passive } = layerState<HyParViewState>(world);
    for (let agent = 0; agent < 120; agent++) passive[agent].push(active[agent][0]);
    world.advance(40);
    expect(world.verdict?.text).toMatch(/^Views/);
  });
});
