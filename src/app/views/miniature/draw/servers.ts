/**
 * Miniatures (small animated pictures of a run) of replicated servers: working independently, queueing for a
 * shared lock, and updating one another.
 */
import { cross as product, range } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { BLUE, type Palette } from '../../drawing/draw/palette.ts';
import { circle, drawComet, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { strokeEdges } from '../../network/draw/drawEdges.ts';
import {
  centreOf,
  createFrame,
  drawAgents,
  drawMessages,
  MAX_RADIUS,
  type Miniature,
  type Placement,
  placeOnRing,
  PRODUCTIVE,
  readChannel,
  WAITING,
} from './miniature.ts';

/** The values of "lock", a channel (per-agent value) that the run records. */
const [WORKS, HOLDS_LOCK, WAITS_FOR_LOCK] = [1, 2, 3];
const LOCK_RADIUS = 15;
const MAX_ROW_HEIGHT = 24;
const COLUMN_GAP = 8;
/** The lanes take one more column beyond each of these numbers of servers. */
const COLUMN_THRESHOLDS = [8, 24, 36];

const readLock = (data: RunData, time: number): number[] => Array.from(readChannel(data, 'lock', time));
const toState = (lock: number): number => (lock === WORKS || lock === HOLDS_LOCK ? PRODUCTIVE : WAITING);
const countWaiting = (locks: readonly number[]): number =>
  locks.filter((lock) => lock === WAITS_FOR_LOCK).length;
const isLocked = (data: RunData, time: number): boolean => readLock(data, time).includes(HOLDS_LOCK);

/** Fills columns of horizontal lanes from the top. Each server stands at the right end of a lane of `length`. */
function layOutLanes(n: number, size: Size): Placement & { length: number } {
  const columns = 1 + COLUMN_THRESHOLDS.filter((limit) => n > limit).length;
  const rows = Math.ceil(n / columns);
  const columnWidth = (size.width + COLUMN_GAP) / columns;
  const rowHeight = Math.min(MAX_ROW_HEIGHT, size.height / rows);
  const radius = Math.min(MAX_RADIUS, 0.36 * rowHeight);
  const length = columnWidth - COLUMN_GAP - 2 * radius;
  const points = range(n).map((agent) => {
    const column = Math.floor(agent / rows);
    const rowsBelowMiddle = (agent % rows) - (rows - 1) / 2;
    return { x: column * columnWidth + length + radius, y: size.height / 2 + rowsBelowMiddle * rowHeight };
  });
  return { points, radius, length };
}

/** Each server has a lane of its own, along which its request moves as the work gets done. */
export const lanes: Miniature = {
  draw(surface, { data, time, palette, size }) {
    const { points, radius, length } = layOutLanes(data.n, size);
    const states = readLock(data, time).map(toState);
    const progress = readChannel(data, 'progress', time);
    surface.path({ stroke: palette.muted, opacity: 0.6 }, (path) => {
      for (const { x, y } of points) segment(path, x - radius - length, y, x, y);
    });
    for (const [agent, { x, y }] of points.entries()) {
      if (states[agent] === WAITING) continue;
      const start = x - radius - length;
      const tip = start + 5 + progress[agent] * (length - 5);
      drawComet(surface, palette.live, { x: Math.max(start, tip - 14), y }, { x: tip, y }, 0.45 * radius);
    }
    drawAgents(surface, palette, { points, radius }, states);
    return `${states.filter((state) => state === PRODUCTIVE).length} of ${data.n} at work`;
  },
};

function drawLock(surface: Surface, { ink, paper }: Palette, { x, y }: Point): void {
  surface.path({ fill: ink }, (path) => circle(path, x, y, LOCK_RADIUS));
  surface.path({ fill: paper }, (path) =>
    roundedRect(path, { x: x - 6, y: y - 2, width: 12, height: 9.5 }, 2),
  );
  surface.path({ stroke: paper, width: 1.8 }, (path) => {
    path.moveTo(x - 3.5, y);
    path.arc(x, y - 4, 3.5, Math.PI, 0);
    path.lineTo(x + 3.5, y);
  });
}

/** The servers surround the lock. One is connected to it, and the requests of those that wait stop short of it. */
export const lock: Miniature = {
  showsMechanism: isLocked,
  draw(surface, { data, time, palette, size }) {
    const { points, radius } = placeOnRing(Math.max(2, data.n), size);
    const placement = { points: points.slice(0, data.n), radius };
    const centre = centreOf(size);
    const locks = readLock(data, time);
    const queueRadius = LOCK_RADIUS + clamp(0.35 * data.n, 6, 16);
    for (const [agent, { x, y }] of placement.points.entries()) {
      const share = queueRadius / Math.hypot(x - centre.x, y - centre.y);
      const stop = { x: centre.x + share * (x - centre.x), y: centre.y + share * (y - centre.y) };
      if (locks[agent] === HOLDS_LOCK)
        surface.path({ stroke: palette.series[BLUE], width: 3 }, (path) =>
          segment(path, x, y, centre.x, centre.y),
        );
      else if (locks[agent] === WAITS_FOR_LOCK) {
        surface.path({ stroke: palette.muted }, (path) => segment(path, x, y, stop.x, stop.y));
        surface.path({ fill: palette.live }, (path) =>
          circle(path, stop.x, stop.y, clamp(0.5 * radius, 1.7, 3)),
        );
      } else
        surface.path({ stroke: palette.muted, opacity: 0.4 }, (path) =>
          segment(path, x, y, centre.x, centre.y),
        );
    }
    drawLock(surface, palette, centre);
    drawAgents(surface, palette, placement, locks.map(toState));
    return `${countWaiting(locks)} of ${data.n} waiting`;
  },
};

/** Every pair of servers is linked, and one server at a time updates all the others. */
export const updates: Miniature = {
  showsMechanism: (data, time) => data.n === 1 || isLocked(data, time),
  drawBackdrop(surface, context) {
    const { data, palette, size } = context;
    const pairs = product(range(data.n), range(data.n)).filter(([a, b]) => a < b);
    // The links fade as their number grows, so that they do not merge into a solid disc.
    const style = { stroke: palette.live, width: 0.6, opacity: Math.min(0.5, 14 / data.n ** 1.45) };
    strokeEdges(surface, createFrame(context, placeOnRing(data.n, size)), pairs, style);
  },
  draw(surface, context) {
    const { data, time, palette, size } = context;
    const placement = placeOnRing(data.n, size);
    drawMessages(surface, context, placement);
    drawAgents(surface, palette, placement, readLock(data, time).map(toState));
    return `${formatCount(data.n - 1, 'update')} per request`;
  },
};
