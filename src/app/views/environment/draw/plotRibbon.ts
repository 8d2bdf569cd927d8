/** The shape of a plot's ribbon: a band along a line, which widens towards its end. */
import { cumsum, range, scaleLinear } from 'd3';

const STEPS = 64;
/** As shares of the greatest width. */
const START_WIDTH = 0.3;
const HEAD_WIDTH = 2.3;
const HEAD_LENGTH = 1.9;

/** The outline in pixels. With a `tipGap`, it ends in an arrowhead that far before the line's end. */
export function outlineRibbon(pixels: readonly number[][], width: number, tipGap?: number): number[][] {
  const distances = cumsum(
    pixels.map(([x, y], i) => (i === 0 ? 0 : Math.hypot(x - pixels[i - 1][0], y - pixels[i - 1][1]))),
  );
  const length = (distances.at(-1) ?? 0) - (tipGap ?? 0);
  if (length <= 0) return [];
  const [toX, toY] = [0, 1].map((axis) =>
    scaleLinear(
      distances,
      pixels.map((pixel) => pixel[axis]),
    ),
  );
  const offset = (along: number, across: number): number[] => {
    const angle = Math.atan2(toY(along + 2) - toY(along - 2), toX(along + 2) - toX(along - 2));
    return [toX(along) - across * Math.sin(angle), toY(along) + across * Math.cos(angle)];
  };
  const shaft = tipGap === undefined ? length : Math.max(0, length - HEAD_LENGTH * width);
  const [left, right] = [-width / 2, width / 2].map((half) => {
    const edge = range(STEPS + 1).map((step) =>
      offset((shaft * step) / STEPS, half * (START_WIDTH + ((1 - START_WIDTH) * step) / STEPS)),
    );
    return tipGap === undefined ? edge : [...edge, offset(shaft, HEAD_WIDTH * half)];
  });
  return [...left, offset(length, 0), ...right.toReversed()];
}
