/** Shapes for plot scenes that are diagrams, in the units of their axes. */
import type { PlotPoint, PlotPosition } from './scene.ts';

const CURVE_STEPS = 12;
/** The share of its cell that a disc fills. */
const DISC_SHARE = 0.9;

/** An S-shaped curve that is vertical at both ends. */
export const curveBetween = ([fromX, fromY]: PlotPosition, [toX, toY]: PlotPosition): PlotPosition[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    return [fromX + (toX - fromX) * t * t * (3 - 2 * t), fromY + (toY - fromY) * t];
  });

/** The outline of a band of constant width along `curveBetween`. */
export const ribbonBetween = (
  [fromX, fromY]: PlotPosition,
  [toX, toY]: PlotPosition,
  width: number,
): PlotPosition[] => [
  ...curveBetween([fromX - width / 2, fromY], [toX - width / 2, toY]),
  ...curveBetween([toX + width / 2, toY], [fromX + width / 2, fromY]),
];

/** The disc at `place` in a grid that fills row by row, downwards from the middle of its upper edge. */
export const placeInGrid = (
  place: number,
  columns: number,
  [x, top]: PlotPosition,
  [cellWidth, cellHeight]: PlotPosition,
): Pick<PlotPoint, 'at' | 'size' | 'room'> => ({
  at: [
    x + cellWidth * ((place % columns) - (columns - 1) / 2),
    top - cellHeight * (Math.floor(place / columns) + 0.5),
  ],
  size: 'node',
  room: [DISC_SHARE * cellWidth, DISC_SHARE * cellHeight],
});
