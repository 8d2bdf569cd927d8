/**
 * Miniatures (small animated pictures of a run) of replicated servers: working independently, queueing for
 * shared locks, and updating one another.
 */
import { cross as product, mean, range } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { BLUE, GREEN, mix } from '../../drawing/draw/palette.ts';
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
  readSetting,
  WAITING,
} from './miniature.ts';

/** The values of "lock", a channel (per-agent value) that the run records. */
const [WORKS, HOLDS_LOCK, WAITS_FOR_LOCK] = [1, 2, 3];
const LOCK_RADIUS = 15;
/** Several locks form a ring of this radius, as a share of the picture's shorter side. */
const LOCK_RING = 0.21;
const BUNDLE_RADIUS = 3.5;
/** Simulated seconds after sending at which the Overview draws a bundle clear of both servers. */
const BUNDLE_AGES = { min: 0.003, max: 0.014 };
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

function drawLock(surface: Surface, { x, y }: Point, radius: number, fill: string, paper: string): void {
  const unit = radius / LOCK_RADIUS;
  surface.path({ fill }, (path) => circle(path, x, y, radius));
  surface.path({ fill: paper }, (path) =>
    roundedRect(path, { x: x - 6 * unit, y: y - 2 * unit, width: 12 * unit, height: 9.5 * unit }, 2 * unit),
  );
  surface.path({ stroke: paper, width: 1.8 * unit }, (path) => {
    path.moveTo(x - 3.5 * unit, y);
    path.arc(x, y - 4 * unit, 3.5 * unit, Math.PI, 0);
    path.lineTo(x + 3.5 * unit, y);
  });
}

const countLocks = (data: RunData): number => Number(readSetting(data, 'locks') ?? 1);

function placeLocks(count: number, size: Size): Placement {
  const { x, y } = centreOf(size);
  if (count === 1) return { points: [{ x, y }], radius: LOCK_RADIUS };
  const distance = LOCK_RING * Math.min(size.width, size.height);
  const angle = (2 * Math.PI) / count;
  return {
    points: range(count).map((i) => ({
      x: x + distance * Math.sin(i * angle),
      y: y - distance * Math.cos(i * angle),
    })),
    radius: Math.min(LOCK_RADIUS, 0.44 * distance * angle),
  };
}

/** The servers surround the locks. A holder is connected to its lock, and the requests that wait stop short of it. */
export const lock: Miniature = {
  showsMechanism(data, time) {
    const holders = readLock(data, time).filter((state) => state === HOLDS_LOCK).length;
    return holders >= (countLocks(data) > 1 && data.n > countLocks(data) ? 2 : 1);
  },
  draw(surface, { data, time, palette, size }) {
    const { points, radius } = placeOnRing(Math.max(2, data.n), size);
    const placement = { points: points.slice(0, data.n), radius };
    const locks = placeLocks(countLocks(data), size);
    const isSplit = locks.points.length > 1;
    const states = readLock(data, time);
    // Locks are numbered from 1, and 0 means none.
    const needed = readChannel(data, 'neededLock', time);
    const queueRadius = locks.radius + (isSplit ? 4 : clamp(0.35 * data.n, 6, 16));
    for (const [agent, { x, y }] of placement.points.entries()) {
      const target = locks.points[Math.max(0, needed[agent] - 1)];
      const share = queueRadius / Math.hypot(x - target.x, y - target.y);
      const stop = { x: target.x + share * (x - target.x), y: target.y + share * (y - target.y) };
      if (states[agent] === HOLDS_LOCK)
        surface.path({ stroke: palette.series[BLUE], width: isSplit ? 2 : 3 }, (path) =>
          segment(path, x, y, target.x, target.y),
        );
      else if (states[agent] === WAITS_FOR_LOCK) {
        surface.path({ stroke: palette.muted }, (path) => segment(path, x, y, stop.x, stop.y));
        surface.path({ fill: palette.live }, (path) =>
          circle(path, stop.x, stop.y, clamp(0.5 * radius, 1.7, 3)),
        );
      } else if (!isSplit)
        surface.path({ stroke: palette.muted, opacity: 0.4 }, (path) =>
          segment(path, x, y, target.x, target.y),
        );
    }
    for (const [index, point] of locks.points.entries()) {
      const strength = needed.includes(index + 1) ? 1 : 0.45;
      const fill = isSplit ? mix(palette.paper, palette.series[GREEN], strength) : palette.ink;
      drawLock(surface, point, locks.radius, fill, palette.paper);
    }
    drawAgents(surface, palette, placement, states.map(toState));
    return `${countWaiting(states)} of ${data.n} waiting`;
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

/** A server sends its news to a few others, in one large message each. */
export const bundles: Miniature = {
  showsMechanism: (data, time) =>
    data.n === 1 ||
    data.recording.messages.sentAt.some((at) => time - at > BUNDLE_AGES.min && time - at < BUNDLE_AGES.max),
  draw(surface, context) {
    const { data, time, palette, size } = context;
    const placement = placeOnRing(data.n, size);
    drawMessages(surface, context, placement, undefined, BUNDLE_RADIUS);
    drawAgents(surface, palette, placement, readLock(data, time).map(toState));
    const missing = mean(readChannel(data, 'missingWrites', time)) ?? 0;
    return `Copies lag by ${formatCount(Math.round(missing), 'write')}`;
  },
};
