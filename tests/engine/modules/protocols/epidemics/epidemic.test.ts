import { describe, expect, it } from 'vitest';
import type { Choice } from '../../../../../src/engine/contract/scenario.ts';
import {
  type EpidemicState,
  INFECTIVE,
  REMOVED,
} from '../../../../../src/engine/modules/protocols/epidemics/compartments.ts';
import { hasVerdict } from '../../../../../src/engine/kernel/outcome.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { worldWith } from '../helpers.ts';

const countAgentsIn = (compartments: Uint8Array, wanted: number): number =>
  compartments.filter((compartment) => compartment === wanted).length;

describe('epidemics', () => {
  it.each<Choice>([
    { id: 'sir', contactRate: 0.5 },
    { id: 'sis', contactRate: 0.5 },
    { id: 'reed-frost', chance: 0.05 },
  ])('$id keeps its counters equal to the compartment sizes', (protocol) => {
    for (let seed = 1; seed <= 5; seed++) {
      const world = worldWith(protocol, {
        agents: 60,
        seed,
        environment: { limit: 3, meanSeconds: 5, memory: 1 },
      });
      for (let time = 1; time < 40; time += 3) {
        world.advance(time);
        const { infective, removed, compartment } = layerState<EpidemicState>(world);
        expect(infective).toBe(countAgentsIn(compartment, INFECTIVE));
        expect(removed).toBe(countAgentsIn(compartment, REMOVED));
      }
    }
  });

  it('SIR ends with no infective agents and no reinfections', () => {
    const world = worldWith({ id: 'sir', contactRate: 1 }, { agents: 200, environment: { witnesses: 0.05 } });
    world.advance(1000);
    const { infective, removed } = layerState<EpidemicState>(world);
    expect(infective).toBe(0);
    expect(removed).toBe(world.items.reached[0]);
    expect(removed).toBeGreaterThan(150);
  });

  it('SIS persists above the threshold and dies out below it', () => {
    const finalInfective = (contactRate: number) => {
      const world = worldWith({ id: 'sis', contactRate }, { agents: 300, environment: { witnesses: 0.3 } });
      world.advance(300);
      return layerState<EpidemicState>(world).infective;
    };
    expect(finalInfective(0.6)).toBeGreaterThan(100);
    expect(finalInfective(0.1)).toBe(0);
  });

  it('Reed–Frost with certain infection infects one level of a tree per round', () => {
    const world = worldWith({ id: 'reed-frost', chance: 1 }, { agents: 31, topology: { id: 'tree' } });
    for (let level = 0; level < 5; level++) {
      world.advance(level + 0.5);
      expect(world.items.reached[0]).toBe(Math.min(31, 2 ** (level + 2) - 1));
    }
    world.advance(10);
    expect(layerState<EpidemicState>(world).removed).toBe(31);
  });
});

it('a Reed–Frost epidemic has not ended while contacts are in flight', () => {
  for (let seed = 1; seed <= 5; seed++) {
    const world = worldWith(
      { id: 'reed-frost', chance: 0.04 },
      { agents: 100, seed, environment: { limit: 1 } },
    );
    const state = layerState<EpidemicState>(world);
    world.advance(100, Infinity, () => hasVerdict(world));
    const infections = state.infections;
    expect(world.now).toBeLessThan(100);
    world.advance(100);
    expect(state.infections).toBe(infections);
  }
});
