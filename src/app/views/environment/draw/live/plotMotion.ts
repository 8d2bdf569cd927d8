/** Moves a plot's agents to their new places, and with them the links that end on them. */
import { group } from 'd3';
import type { PlotLine, PlotPoint, PlotScene } from '../../../../../engine/contract/scene.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { PlotLayout } from '../plotSizes.ts';
import { distance, type Motion } from './motion.ts';

/** The pixels from a point's place to where it is drawn on its way there. */
interface Shift extends Point {
  point: PlotPoint;
}

/** By the points' first coordinate, so that the end of a line finds its point quickly. */
export type Shifts = ReadonlyMap<number, readonly Shift[]>;

const NO_SHIFT: Point = { x: 0, y: 0 };

/** By a scene's points, which last for several frames. */
const keyedPoints = new WeakMap<object, Map<string, PlotPoint>>();

/** The points that glide, by their key in `Motion`. */
function keyPoints({ label, points }: Pick<PlotScene, 'label' | 'points'>): Map<string, PlotPoint> {
  const keyed = new Map<string, PlotPoint>();
  // The several points of one agent cannot be told apart from frame to frame.
  for (const [agent, [point, second]] of group(points, (one) => one.agent))
    if (agent !== undefined && !second && point.size !== 'tile') keyed.set(`${label} ${agent}`, point);
  keyedPoints.set(points, keyed);
  return keyed;
}

export function measureShifts(
  scene: Pick<PlotScene, 'label' | 'points'>,
  placeOf: (point: PlotPoint) => Point,
  motion?: Motion,
): Shifts {
  if (!motion) return new Map();
  const shifts: Shift[] = [];
  for (const [key, point] of keyedPoints.get(scene.points) ?? keyPoints(scene)) {
    const place = placeOf(point);
    const shown = motion.place(key, place);
    if (distance(place, shown) > 0) shifts.push({ point, x: shown.x - place.x, y: shown.y - place.y });
  }
  return group(shifts, ({ point }) => point.at[0]);
}

export const shiftOf = (shifts: Shifts, point: PlotPoint): Point =>
  shifts.get(point.at[0])?.find((shift) => shift.point === point) ?? NO_SHIFT;

const shiftAt = (shifts: Shifts, [across, up]: PlotPoint['at']): Point =>
  shifts.get(across)?.find(({ point }) => point.at[1] === up) ?? NO_SHIFT;

/** A line in pixels. A link follows the points at its ends, and a curve of data stays where it is. */
export function locateLine(
  { positions, look, isArrow }: PlotLine,
  { x, y }: Pick<PlotLayout, 'x' | 'y'>,
  shifts: Shifts,
): number[][] {
  const pixels = positions.map(([across, up]) => [x.scale(across), y.scale(up)]);
  const last = positions.length - 1;
  const isLink = last === 1 || look === 'ribbon' || isArrow;
  if (!isLink || last < 1 || shifts.size === 0) return pixels;
  const [start, end] = [shiftAt(shifts, positions[0]), shiftAt(shifts, positions[last])];
  return pixels.map(([left, top], index) => [
    left + start.x + ((end.x - start.x) * index) / last,
    top + start.y + ((end.y - start.y) * index) / last,
  ]);
}
