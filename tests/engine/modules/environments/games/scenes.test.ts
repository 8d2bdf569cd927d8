import { expect, it } from 'vitest';
import { type Demo, demoScenario } from '../../../../../src/engine/contract/demo.ts';
import type { BarsScene, GridScene, MatrixScene } from '../../../../../src/engine/contract/scene.ts';
import { createField } from '../../../../../src/engine/modules/environments/games/foraging/field.ts';
import {
  type Attempt,
  attemptsScene,
  fieldScene,
  recordAttempts,
} from '../../../../../src/engine/modules/environments/games/foraging/scenes.ts';
import { soccer } from '../../../../../src/engine/modules/environments/games/soccer/index.ts';
import { trafficJunction } from '../../../../../src/engine/modules/environments/games/trafficJunction/index.ts';
import { drive } from '../../../../app/session/helpers.ts';

function openDemo({ id, demo }: { id: string; demo?: Demo }, changes = {}) {
  const { data, seek } = drive({ ...demoScenario('environment', id, demo as Demo), ...changes });
  return (time: number) => {
    seek(time);
    return data.scenesAt(time);
  };
}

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

it('tells an agent that tries to load out of reach from one next to the food', () => {
  const field = createField(2, 1);
  field.cell.set([3, 0]);
  field.food[0] = 4;
  const { agentStyles = [] } = fieldScene(field, Uint8Array.of(1, 1), 3);
  expect(agentStyles.map((style) => style?.label)).toEqual(['Tried to load', 'Tried out of reach']);
});

it('gives each soccer player chances that add up to 100%', () => {
  const { rows } = openDemo(soccer)(50)[1] as MatrixScene;
  const totals = rows.map(({ cells }) => cells.reduce((sum, cell) => sum + (cell?.value ?? 0), 0));
  expect(totals.map(Math.round)).toEqual([100, 100]);
});

it('shows that trained cars give way to one that arrived first', () => {
  const { start = 0, pace = 1 } = trafficJunction.demo?.view ?? {};
  const { bars } = openDemo(trafficJunction)(start + 5 * pace)[1] as BarsScene;
  const [free, , first, later] = bars.map(({ value }) => value);
  expect(later).toBeGreaterThan(2 * Math.max(free, first));
});

it('keeps the site of a collision marked after the cars have left', () => {
  const scenesAt = openDemo(trafficJunction, {
    environment: { id: 'traffic-junction', arrival: 0.5 },
    learner: { id: 'q-learning', epsilon: 1 },
  });
  const collisions = new Set<number>();
  let sites: number[] = [];
  for (let step = 0; step < 20; step++) {
    const [{ cells, cellKinds, places, agentStyles = [] }] = scenesAt(step + 0.5) as GridScene[];
    for (const [agent, style] of agentStyles.entries())
      if (style?.label === 'Collision') collisions.add(places[agent]);
    sites = [...cells.keys()].filter((cell) => cellKinds[cells[cell]] === 'collision site');
  }
  expect(sites.length).toBeGreaterThan(1);
  expect(new Set(sites)).toEqual(collisions);
});
