import type { Point, Surface } from './surface.ts';

/** A pixel with at least this weight is opaque. */
const FULL_WEIGHT = 0.8;
const SHADES = 8;

/** From 0, for a pixel that is not drawn, to `SHADES`. */
const shadeOf = (weight: number): number =>
  weight > 0 ? Math.min(SHADES, Math.round((SHADES * weight) / FULL_WEIGHT)) : 0;

/** Draws a square picture of about `size`, given row by row. A pixel's opacity is its weight. */
export function drawPixels(
  surface: Surface,
  weights: ArrayLike<number>,
  centre: Point,
  size: number,
  fill: string,
): void {
  const side = Math.sqrt(weights.length);
  // Edges between device pixels would show as seams.
  const { ratio = 1 } = surface;
  const snap = (length: number): number => Math.round(length * ratio) / ratio;
  const cell = snap(size / side) || size / side;
  const [left, top] = [snap(centre.x - (cell * side) / 2), snap(centre.y - (cell * side) / 2)];
  const shades = Array.from(weights, shadeOf);
  for (const shade of new Set(shades)) {
    if (shade === 0) continue;
    surface.path({ fill, opacity: shade / SHADES }, (path) => {
      for (let first = 0, end = 1; first < shades.length; first = end++) {
        if (shades[first] !== shade) continue;
        // Equal pixels in a row are one rectangle.
        while (end % side > 0 && shades[end] === shade) end++;
        path.rect(
          left + (first % side) * cell,
          top + Math.floor(first / side) * cell,
          (end - first) * cell,
          cell,
        );
      }
    });
  }
}
