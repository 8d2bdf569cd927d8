import { cross, min, range } from 'd3';
import { expect, it } from 'vitest';
import { FITTED, project } from '../../../src/app/views/network/draw/projection.ts';
import { separateNodes } from '../../../src/app/views/network/draw/separate.ts';
import { discLayout, normalizePlacement } from '../../../src/app/views/network/layout/layouts.ts';

const bounds = { x: 0, y: 0, width: 200, height: 100 };
const tiled = { tiled: true, curved: false, labelled: false };

/** The least distance between two nodes, along the axis on which they differ more. */
const findLeastGap = ({ x, y }: { x: Float32Array; y: Float32Array }): number =>
  min(cross(range(x.length), range(x.length)), ([a, b]) =>
    a < b ? Math.max(Math.abs(x[a] - x[b]), Math.abs(y[a] - y[b])) : undefined,
  ) ?? 0;

const inRow = (xs: number[]) => ({
  x: Float32Array.from(xs),
  y: new Float32Array(xs.length).fill(50),
  radiusOf: () => 10,
  areSquares: true,
});

it('leaves nodes that are apart where they are', () => {
  const nodes = inRow([0, 30, 200]);
  expect(separateNodes(nodes, bounds)).toBe(1);
  expect([...nodes.x]).toEqual([0, 30, 200]);
});

it('spreads a crowded row along itself, within the bounds', () => {
  const nodes = inRow([0, 0, 10, 15]);
  separateNodes(nodes, bounds);
  expect(findLeastGap(nodes)).toBeGreaterThan(20);
  expect([...nodes.y]).toEqual([50, 50, 50, 50]);
  expect(min(nodes.x)).toBeGreaterThanOrEqual(0);
});

it('staggers a row that is too full', () => {
  const nodes = inRow(range(0, 201, 12.5));
  const shrink = separateNodes(nodes, bounds);
  expect(shrink).toBeGreaterThan(0.9);
  expect(findLeastGap(nodes)).toBeGreaterThan(20 * shrink);
});

it('keeps the tiles of a lopsided tree apart', () => {
  const levels = [[8], [2, 6, 10, 14], [0.5, 1.5, 2.5, 3.5]];
  const positions = Float32Array.from(levels.flatMap((xs, depth) => xs.flatMap((x) => [x, 4 * depth])));
  const projection = project(normalizePlacement(positions), { width: 630, height: 430 }, FITTED, tiled);
  expect(projection.radius).toBeGreaterThan(25);
  expect(findLeastGap(projection)).toBeGreaterThan(2 * projection.radius);
});

it('spreads tiles over most of a low pane’s width', () => {
  const { extent } = project(normalizePlacement(discLayout(48)), { width: 630, height: 200 }, FITTED, tiled);
  expect(extent.width).toBeGreaterThan(450);
});
