import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import {
  createCars,
  cellOf,
  markCollisions,
  pathsFor,
  observeCar,
  countStates,
} from '../../../../../src/engine/modules/environments/games/trafficJunction/cars.ts';
import type { JunctionState } from '../../../../../src/engine/modules/environments/games/trafficJunction/index.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

const SIZE = 14;
const paths = pathsFor(SIZE);
/** A path index is the first index of its arm plus its route. */
const [SOUTH, WEST] = [0, 3];
const [RIGHT, STRAIGHT, LEFT] = [0, 1, 2];

describe('roads', () => {
  it('connect every pair of arms through adjacent cells', () => {
    for (const path of paths) {
      expect(new Set(path).size).toBe(path.length);
      for (let i = 1; i < path.length; i++) {
        const [a, b] = [path[i - 1], path[i]];
        expect(
          Math.abs((a % SIZE) - (b % SIZE)) + Math.abs(Math.floor(a / SIZE) - Math.floor(b / SIZE)),
        ).toBe(1);
      }
    }
    expect(paths.map((path) => path.length)).toEqual([13, 14, 15, 13, 14, 15, 13, 14, 15, 13, 14, 15]);
  });

  it('keep opposite directions in separate lanes', () => {
    const [south, north] = [paths[SOUTH + STRAIGHT], paths[6 + STRAIGHT]];
    expect([...south].filter((cell) => north.includes(cell))).toEqual([]);
    expect([...south].filter((cell) => paths[WEST + STRAIGHT].includes(cell))).toHaveLength(1);
  });
});

describe('cars', () => {
  const values = { senses: 'ahead' } as Parameters<typeof observeCar>[1];

  it('collide when they share a cell', () => {
    const cars = createCars(3, SIZE);
    cars.path.set([SOUTH + STRAIGHT, WEST + STRAIGHT, -1]);
    const crossing = [...paths[SOUTH + STRAIGHT]].find((cell) => paths[WEST + STRAIGHT].includes(cell)) ?? -1;
    cars.position.set([
      paths[SOUTH + STRAIGHT].indexOf(crossing),
      paths[WEST + STRAIGHT].indexOf(crossing),
      0,
    ]);
    expect(cellOf(cars, paths, 0)).toBe(cellOf(cars, paths, 1));
    expect(markCollisions(cars)).toBe(2);
    expect([...cars.collided]).toEqual([1, 1, 0]);
  });

  it('observe an occupied cell ahead and who has priority', () => {
    const cars = createCars(2, SIZE);
    cars.path.set([SOUTH + RIGHT, SOUTH + LEFT]);
    cars.position.set([3, 4]);
    const blind = observeCar(cars, { ...values, senses: 'place' }, 0);
    expect(observeCar(cars, values, 0)).toBe(blind * 8 + 1);
    cars.position.set([3, 3]);
    cars.age.set([5, 9]);
    expect(observeCar(cars, values, 0) % 8).toBe(2);
    expect(observeCar(cars, values, 1) % 8).toBe(6);
    expect(observeCar(cars, values, 1)).toBeLessThan(countStates(SIZE, values));
  });

  it('get the same observation from every arm', () => {
    const observations = [0, 1, 2, 3].map((arm) => {
      const cars = createCars(2, SIZE);
      cars.path.set([arm * 3 + LEFT, arm * 3 + STRAIGHT]);
      cars.position.set([2, 3]);
      return observeCar(cars, values, 0);
    });
    expect(new Set(observations).size).toBe(1);
  });
});

describe('the junction', () => {
  const runJunction = (environment: object, learner: object, seconds: number) => {
    const world = openWorld({
      version: 1,
      seed: 3,
      agents: 10,
      topology: { id: 'complete' },
      network: { id: 'constant' },
      protocol: { id: 'broadcast' },
      environment: { id: 'traffic-junction', ...environment },
      learner,
    } as Scenario);
    world.advance(seconds);
    return world;
  };
  const summarize = (world: World): { failureRate: number; travelTime: number } => {
    const { finished, failed, trips, travelSteps } = layerState<JunctionState>(world, 'environment');
    return { failureRate: failed / finished, travelTime: travelSteps / trips };
  };

  it('rewards time and collisions as the paper does', () => {
    expect.hasAssertions();
    const world = runJunction({ arrival: 1, steps: 1000 }, { id: 'q-learning', epsilon: 1 }, 0.5);
    for (let t = 1; t < 60; t++) {
      world.advance(t + 0.5);
      const { cars } = layerState<JunctionState>(world, 'environment');
      const { actions, rewards } = rlState(world);
      for (let agent = 0; agent < 10; agent++)
        if (actions[agent] >= 0 && cars.path[agent] >= 0 && cars.age[agent] > 0)
          expect(rewards[agent]).toBeCloseTo(-0.01 * cars.age[agent] - 10 * cars.collided[agent], 9);
    }
  });

  it('is crossed faster, and still rarely with a collision, by learners that observe traffic', () => {
    const learner = { id: 'q-learning', alpha: 0.2, epsilon: 0.02, tables: 'common' };
    const [seeing, blind] = ['ahead', 'place'].map((senses) =>
      summarize(runJunction({ senses }, learner, 20_000)),
    );
    expect(seeing.travelTime).toBeLessThan(0.75 * blind.travelTime);
    // Learners that do not observe traffic avoid collisions about as well, but by waiting.
    expect(seeing.failureRate).toBeLessThan(0.1);
  });
});
