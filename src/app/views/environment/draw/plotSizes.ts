/** The sizes of a plot's points in pixels, to which its lines are fitted too. */
import type { PlotPoint } from '../../../../engine/contract/scene.ts';
import type { Ticks } from '../../charts/draw/axis.ts';
import { clamp, type Rect, type Size } from '../../drawing/draw/surface.ts';

/** Leaves room for a point on the edge. */
export const MARGIN = 12;
/** As shares of the largest radius of a point. */
const RADII = { small: 0.35, medium: 0.7, large: 1 };
/** The least and the greatest radius of a node, in pixels. */
const NODE_RADII = [11, 26] as const;
/** The limit for a node whose `room` gives its size in the axes' units. */
export const MAX_NODE_RADIUS = 36;

export interface PlotLayout {
  plot: Rect;
  x: Ticks;
  y: Ticks;
}

/** The box that a tile fills or a node fits in: the point's `room` in pixels, or else a default square. */
export function measureRoom({ room }: Pick<PlotPoint, 'room'>, { plot, x, y }: PlotLayout): Size {
  if (room) return { width: x.scale(room[0]) - x.scale(0), height: y.scale(0) - y.scale(room[1]) };
  const diameter = 2 * clamp(Math.min(plot.width, plot.height) / 12, ...NODE_RADII);
  return { width: diameter, height: diameter };
}

export function measureRadius(
  point: Pick<PlotPoint, 'room'>,
  size: keyof typeof RADII | 'node',
  layout: PlotLayout,
): number {
  if (size === 'node') {
    const { width, height } = measureRoom(point, layout);
    return Math.min(width / 2, height / 2, MAX_NODE_RADIUS);
  }
  const largestRadius = clamp(Math.min(layout.plot.width, layout.plot.height) / 16, 7, MARGIN);
  return largestRadius * RADII[size];
}
