import { expect, it } from 'vitest';
import { layOutDots } from '../../../src/app/views/environment/draw/plotStacks.ts';

const COLUMN = { width: 120, height: 60 };

it.each([1, 5, 30, 200, 1000, 100_000])('fits a pile of %i agents into one column', (agents) => {
  const { pitch, perRow, agentsPerDot } = layOutDots(agents, COLUMN);
  expect(pitch).toBeGreaterThanOrEqual(5);
  expect(perRow * pitch).toBeLessThanOrEqual(COLUMN.width);
  expect(Math.ceil(Math.ceil(agents / agentsPerDot) / perRow) * pitch).toBeLessThanOrEqual(COLUMN.height);
  expect(agentsPerDot === 1).toBe(agents <= 200);
});
