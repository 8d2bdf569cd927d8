import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import {
  type Field,
  createField,
  loadFood,
  resetField,
  moveAgents,
} from '../../../../../src/engine/modules/environments/games/foraging/field.ts';
import {
  countFeatures,
  countStates,
  writeFeatures,
} from '../../../../../src/engine/modules/environments/games/foraging/observation.ts';
import type { ForagingState } from '../../../../../src/engine/modules/environments/games/foraging/index.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

const size = 5;
const at = (x: number, y: number): number => y * size + x;

/** Agents of levels 1 and 2 on either side of a food item. */
function createFlankedFood(foodLevel: number): Field {
  const field = createField(2, 1);
  field.cell.set([at(1, 2), at(3, 2)]);
  field.level.set([1, 2]);
  field.food[0] = at(2, 2);
  field.foodLevel[0] = foodLevel;
  field.totalFoodLevel = foodLevel;
  return field;
}

describe('loading', () => {
  const both = Uint8Array.of(1, 1);

  it('collects an item when levels add up, and splits the reward by level', () => {
    const field = createFlankedFood(3);
    const rewards = new Float64Array(2);
    expect(loadFood(field, size, both, rewards, 0)).toBe(1);
    expect([...rewards]).toEqual([1 / 3, 2 / 3]);
    expect(field.food[0]).toBe(-1);
  });

  it('penalizes a load that fails', () => {
    const field = createFlankedFood(3);
    const rewards = new Float64Array(2);
    expect(loadFood(field, size, Uint8Array.of(0, 1), rewards, -0.1)).toBe(0);
    expect([...rewards]).toEqual([0, -0.1]);
  });

  it('rewards only the loaders', () => {
    const rewards = new Float64Array(2);
    loadFood(createFlankedFood(2), size, Uint8Array.of(0, 1), rewards, 0);
    expect([...rewards]).toEqual([0, 1]);
  });
});

describe('movement', () => {
  const [up, right, down, left] = [0, 1, 2, 3];

  it('is blocked by food, the border and other agents', () => {
    const field = createFlankedFood(3);
    moveAgents(field, size, Int32Array.of(right, left));
    expect([...field.cell]).toEqual([at(1, 2), at(3, 2)]);
    field.cell.set([at(0, 0), at(1, 0)]);
    moveAgents(field, size, Int32Array.of(right, up));
    expect([...field.cell]).toEqual([at(0, 0), at(1, 0)]);
  });

  it('fails for both agents when they contest a cell', () => {
    const field = createFlankedFood(3);
    field.cell.set([at(1, 1), at(3, 1)]);
    moveAgents(field, size, Int32Array.of(right, left));
    expect([...field.cell]).toEqual([at(1, 1), at(3, 1)]);
    moveAgents(field, size, Int32Array.of(down, down));
    expect([...field.cell]).toEqual([at(1, 2), at(3, 2)]);
  });
});

const createScenario = (environment: object, learner: object, agents: number): Scenario =>
  ({
    version: 1,
    seed: 7,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'broadcast' },
    environment: { id: 'foraging', ...environment },
    learner,
  }) as Scenario;

describe('features', () => {
  it('are distinct for every state', () => {
    for (const senses of ['fellow', 'food'] as const) {
      const values = { sight: 2, senses } as Parameters<typeof writeFeatures>[0];
      const sets = new Set<string>();
      for (let state = 0; state < countStates(values); state++) {
        const out = new Int32Array(3).fill(-1);
        const count = writeFeatures(values, state, out);
        const set = [...out.subarray(0, count)];
        expect(Math.max(...set)).toBeLessThan(countFeatures(values));
        sets.add(set.join());
      }
      expect(sets.size).toBe(countStates(values));
    }
  });
});

describe('an episode', () => {
  it('starts with interior, non-adjacent food and agents on free cells', () => {
    const field = createField(6, 8);
    const world = openWorld(createScenario({}, { id: 'q-learning' }, 6));
    const values = {
      ...world.layer('environment')?.values,
      size: 12,
      levels: 3,
      together: false,
    } as Parameters<typeof resetField>[2];
    const host = world.layer('environment')?.host as Parameters<typeof resetField>[1];
    for (let i = 0; i < 30; i++) {
      resetField(field, host, values);
      const food = [...field.food].filter((cell) => cell >= 0);
      for (const [k, cell] of food.entries()) {
        const [x, y] = [cell % 12, Math.floor(cell / 12)];
        expect(Math.min(x, y, 11 - x, 11 - y)).toBeGreaterThan(0);
        for (const other of food.slice(k + 1))
          expect(Math.max(Math.abs((other % 12) - x), Math.abs(Math.floor(other / 12) - y))).toBeGreaterThan(
            1,
          );
      }
      expect(new Set([...field.cell, ...food]).size).toBe(6 + food.length);
    }
  });

  it('pays 1 in total when all food is collected', () => {
    expect.hasAssertions();
    const world = openWorld(
      createScenario({ size: 5, food: 1, sight: 4 }, { id: 'q-learning', alpha: 0.3 }, 2),
    );
    for (let t = 1; t < 4000; t++) {
      world.advance(t);
      const { lastReturn, lastSteps } = layerState<ForagingState>(world, 'environment');
      const sum = lastReturn[0] + lastReturn[1];
      if (lastSteps[0] > 0) expect([0, 1]).toContain(Number(sum.toFixed(9)));
    }
  });

  it('is learned better by VDN than by independent Q-learning when failed loads are penalized', () => {
    const collectedShare = (id: string): number => {
      let share = 0;
      for (let seed = 1; seed <= 6; seed++) {
        const environment = { size: 5, food: 1, sight: 4, penalty: -0.2 };
        const world = openWorld({ ...createScenario(environment, { id, alpha: 0.3 }, 2), seed });
        world.advance(10_000);
        const before = { ...layerState<ForagingState>(world, 'environment') };
        world.advance(30_000);
        const { collected, spawned } = layerState<ForagingState>(world, 'environment');
        share += (collected - before.collected) / (spawned - before.spawned) / 6;
      }
      return share;
    };
    // Measured: 12 % and 66 %.
    const independent = collectedShare('q-learning');
    expect(independent).toBeLessThan(0.25);
    expect(collectedShare('vdn')).toBeGreaterThan(0.5);
  });
});
