import { expect, it } from 'vitest';
import { outlineRibbon } from '../../../src/app/views/environment/draw/plotRibbon.ts';

const line = [
  [0, 0],
  [100, 0],
];

it('a ribbon widens towards its end', () => {
  const outline = outlineRibbon(line, 10);
  expect(outline).toContainEqual([0, 1.5]);
  expect(outline).toContainEqual([100, 5]);
});

it('a ribbon’s arrowhead stops at its node, and is absent if the node covers the line', () => {
  expect(outlineRibbon(line, 10, 20).filter(([x]) => x >= 80)).toEqual([[80, 0]]);
  expect(outlineRibbon(line, 10, 120)).toEqual([]);
});
