import { median, range } from 'd3';
import { clamp, type Size } from '../../../drawing/draw/surface.ts';
import type { Placement } from '../../layout/layouts.ts';

/** The factor by which a layout's aspect ratio may change to fill the view, and a view over twice as wide as high. */
const MAX_STRETCH = { usual: 1.55, strip: 3.2 };
/** Tiles that a layout crowds keep this share of the distance that they would have if spread evenly. */
const MIN_EVEN_PITCH = 0.68;
const MAX_RADIUS = 72;
/** Room for the selection's outline, and under the last row for a label. */
const PADDING = { width: 6, height: 11 };
const SAMPLED_TILES = 24;
const FITTING_PASSES = 6;

/** The median distance between nearest tiles. They are squares, so it is measured along the axes. */
function measurePitch(positions: Float32Array, { width, height }: Size): number {
  const n = positions.length / 2;
  const distance = (a: number, b: number): number =>
    Math.max(
      width * Math.abs(positions[2 * a] - positions[2 * b]),
      height * Math.abs(positions[2 * a + 1] - positions[2 * b + 1]),
    );
  const nearest = (a: number): number =>
    Math.min(...range(n).map((b) => (a === b ? Infinity : distance(a, b))));
  return median(range(0, n, Math.ceil(n / SAMPLED_TILES)), nearest) ?? 0;
}

/** The extent of the tiles' centres, and half a tile's side, with which a layout fills the view. */
export function fitTiles(
  { positions, aspect, stretch }: Placement,
  size: Size,
  keepsShape = false,
): Size & { radius: number } {
  const maxRadius = Math.min(MAX_RADIUS, size.width / 4, size.height / 4);
  const freedom = Math.max(stretch, MAX_STRETCH[size.width > 2 * size.height ? 'strip' : 'usual']);
  let fit = { width: 1, height: 1, radius: maxRadius / Math.sqrt(positions.length / 2 || 1) };
  if (positions.length <= 2) return fit;
  // The margin depends on the tiles' size, which depends on the margin. Half steps make that converge.
  for (let pass = 0; pass < FITTING_PASSES; pass++) {
    const across = Math.max(1, size.width - 2 * (fit.radius + PADDING.width));
    const down = Math.max(1, size.height - 2 * (fit.radius + PADDING.height));
    const width = Math.min(across, down * aspect * freedom);
    const height = Math.min(down, (across / aspect) * freedom);
    const evenPitch = keepsShape ? 0 : Math.sqrt((width * height) / (positions.length / 2));
    const pitch = Math.max(measurePitch(positions, { width, height }), MIN_EVEN_PITCH * evenPitch);
    // Small tiles leave less of the pitch to the links, and the largest ones move together.
    const wanted = pitch * clamp(0.42 - pitch / 900, 0.33, 0.4);
    const shrink = Math.min(1, (1.15 * maxRadius) / wanted);
    fit = {
      width: width * shrink,
      height: height * shrink,
      radius: (fit.radius + clamp(wanted, 4, maxRadius)) / 2,
    };
  }
  return fit;
}
