/** The lines along which tiles and messages move. */
import { cumsum, pairs, range } from 'd3';
import type { Point } from '../../drawing/draw/surface.ts';

/** A polyline. A single point is a place of rest. */
export type Route = readonly Point[];

const SEGMENTS = 20;

function bezier(a: Point, b: Point, c: Point, d: Point): Route {
  return range(SEGMENTS + 1).map((i) => {
    const [t, u] = [i / SEGMENTS, 1 - i / SEGMENTS];
    const blend = (axis: 'x' | 'y'): number =>
      u * u * u * a[axis] + 3 * u * u * t * b[axis] + 3 * u * t * t * c[axis] + t * t * t * d[axis];
    return { x: blend('x'), y: blend('y') };
  });
}

/** A curve that leaves and arrives horizontally. */
export function curve(from: Point, to: Point): Route {
  const x = (from.x + to.x) / 2;
  return bezier(from, { x, y: from.y }, { x, y: to.y }, to);
}

/** The share of its `offset` by which a bow bulges. */
export const BOW_REACH = 0.75;

/** A curve that bulges to one side of the straight line. */
export const bow = (from: Point, to: Point, offset: Point): Route =>
  bezier(from, shift(from, offset.x, offset.y), shift(to, offset.x, offset.y), to);

export const shift = ({ x, y }: Point, dx: number, dy = 0): Point => ({ x: x + dx, y: y + dy });

/** Returns the point at a share of the route's length. */
export function measureRoute(route: Route): { length: number; pointAt(share: number): Point } {
  const ends = cumsum(pairs(route, (a, b) => Math.hypot(b.x - a.x, b.y - a.y)));
  const length = ends.at(-1) ?? 0;
  const pointAt = (share: number): Point => {
    const distance = share * length;
    const i = ends.findIndex((end) => end >= distance && end > 0);
    if (i < 0) return route[route.length - 1];
    const start = i > 0 ? ends[i - 1] : 0;
    const along = (distance - start) / (ends[i] - start);
    return shift(route[i], along * (route[i + 1].x - route[i].x), along * (route[i + 1].y - route[i].y));
  };
  return { length, pointAt };
}
