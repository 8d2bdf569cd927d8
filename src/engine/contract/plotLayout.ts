/** Shapes for plot scenes that are diagrams, in the units of their axes. */
import type { PlotPosition } from './scene.ts';

const CURVE_STEPS = 12;

/** An S-shaped curve that is vertical at both ends. */
export const curveBetween = ([fromX, fromY]: PlotPosition, [toX, toY]: PlotPosition): PlotPosition[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    return [fromX + (toX - fromX) * t * t * (3 - 2 * t), fromY + (toY - fromY) * t];
  });

/** An arch that is level at its `top`. */
export const archBetween = (from: PlotPosition, top: PlotPosition, to: PlotPosition): PlotPosition[] =>
  Array.from({ length: 2 * CURVE_STEPS + 1 }, (_, step) => {
    const [x, y] = step < CURVE_STEPS ? from : to;
    const t = Math.abs(step / CURVE_STEPS - 1);
    return [top[0] + (x - top[0]) * t, top[1] + (y - top[1]) * t * t];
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
