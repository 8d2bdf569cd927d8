import { expect, it } from 'vitest';
import type { GridScene } from '../../../../../src/engine/contract/scene.ts';
import { createField } from '../../../../../src/engine/modules/environments/games/foraging/field.ts';
import {
  type Attempt,
  attemptsScene,
  recordAttempts,
} from '../../../../../src/engine/modules/environments/games/foraging/scenes.ts';
import { readScenes } from '../../../../../src/engine/session/inspect.ts';
import { train } from '../../learners/helpers.ts';

it('lists attempts to load food, without repeated failures or distant agents', () => {
  const field = createField(3, 1);
  field.cell.set([3, 5, 0]);
  field.level.set([1, 2, 2]);
  field.food[0] = 4;
  field.foodLevel[0] = 3;
  const attempts: Attempt[] = [];
  for (const loads of [
    [0, 0, 1],
    [1, 0, 1],
    [1, 0, 0],
    [1, 1, 1],
  ])
    recordAttempts(attempts, field, 3, Uint8Array.from(loads));
  expect(attemptsScene(attempts).rows[0].cells.map((cell) => cell?.text)).toEqual(['1 < 3', '1+2 ≥ 3']);
});

it('keeps the site of a collision marked after the cars have left', () => {
  const world = train({ id: 'traffic-junction', arrival: 0.5 }, { id: 'q-learning', epsilon: 1 }, 8, 0);
  const collisions = new Set<number>();
  let sites: number[] = [];
  for (let step = 0; step < 30; step++) {
    world.advance(step + 0.5);
    const [{ cells, cellKinds, places, agentStyles = [] }] = readScenes(world, 0) as GridScene[];
    for (const [agent, style] of agentStyles.entries())
      if (style?.label === 'Collision') collisions.add(places[agent]);
    sites = [...cells.keys()].filter((cell) => cellKinds[cells[cell]] === 'collision site');
  }
  expect(sites.length).toBeGreaterThan(1);
  expect(new Set(sites)).toEqual(collisions);
});
