import { expect, it } from 'vitest';
import { distanceToSegment } from '../../../src/app/views/drawing/draw/surface.ts';

it.each([
  { place: 'beside it', point: { x: 15, y: 22 }, distance: 2 },
  { place: 'before its start', point: { x: 7, y: 24 }, distance: 5 },
  { place: 'in line beyond its end', point: { x: 36, y: 20 }, distance: 6 },
])('measures from a segment to a point $place', ({ point, distance }) => {
  expect(distanceToSegment(point, 10, 20, 30, 20)).toBeCloseTo(distance);
});

it('measures from a segment without length as from a point', () => {
  expect(distanceToSegment({ x: 4, y: 5 }, 1, 1, 1, 1)).toBe(5);
});
