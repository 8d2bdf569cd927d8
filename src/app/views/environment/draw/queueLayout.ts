/**
 * Lays out the picture of a queue for review, which reviewLine.ts draws. Waiting items are discs in a horizontal lane.
 * Each server (a reviewer) has a desk: a cell of a grid, which it shares with the item that it is working on.
 */
import { range, sort } from 'd3';
import type { QueueItem } from '../../../../engine/contract/scene.ts';
import { clamp, type Point, type Rect } from '../../drawing/draw/surface.ts';

const DISC_GAP = 1.5;
/** The search for a free place moves up and down in steps of this many pixels. */
const Y_STEP = 2;
/** Where the lane is full, it moves towards the front in these steps, and at most this far. */
const [X_STEP, MAX_SHIFT] = [12, 96];
const MAX_SERVER_RADIUS = 16;
/** A desk is about this many times as wide as high. */
const DESK_ASPECT = 1.5;

export interface Circle extends Point {
  radius: number;
}

export interface Disc extends Circle {
  item: QueueItem;
}

export type RadiusOf = (item: QueueItem) => number;

function overlaps(a: Circle, b: Circle): boolean {
  const [dx, dy] = [a.x - b.x, a.y - b.y];
  const minDistance = a.radius + b.radius + DISC_GAP;
  return dx * dx + dy * dy < minDistance * minDistance;
}

/** The free y nearest to the middle of the lane, if there is one. */
function findFreeY(x: number, radius: number, placed: readonly Disc[], lane: Rect): number | undefined {
  const middle = lane.y + lane.height / 2;
  const maxOffset = Math.max(0, lane.height / 2 - radius);
  const near = placed.filter((other) => Math.abs(other.x - x) < other.radius + radius + DISC_GAP);
  const isFree = (y: number): boolean => !near.some((other) => overlaps({ x, y, radius }, other));
  for (let offset = 0; offset <= maxOffset; offset += Y_STEP) {
    if (isFree(middle + offset)) return middle + offset;
    if (isFree(middle - offset)) return middle - offset;
  }
  return undefined;
}

/** The first free place from `x` towards the front. In a full lane, the disc lies over others at its edge. */
function findPlace(x: number, radius: number, placed: readonly Disc[], lane: Rect): Point {
  const last = Math.min(x + MAX_SHIFT, lane.x + lane.width - radius);
  for (let shifted = x; shifted <= last; shifted += X_STEP) {
    const y = findFreeY(shifted, radius, placed, lane);
    if (y !== undefined) return { x: shifted, y };
  }
  return { x, y: lane.y + Math.max(lane.height / 2, lane.height - radius) };
}

/**
 * A beeswarm with the front of the queue on the right and `pitch` pixels between places. `item.at` is the place in
 * line, from 0. The largest discs are placed first, so that they move steadily along the middle.
 */
export function placeWaiting(
  items: readonly QueueItem[],
  radiusOf: RadiusOf,
  pitch: number,
  lane: Rect,
): Disc[] {
  const right = lane.x + lane.width;
  const placed: Disc[] = [];
  for (const item of sort(items, (one) => -radiusOf(one))) {
    const radius = radiusOf(item);
    const x = clamp(right - (item.at + 0.5) * pitch, lane.x + radius, right - radius);
    placed.push({ item, ...findPlace(x, radius, placed, lane), radius });
  }
  return placed;
}

/** A grid with a desk for each server. */
export function listDesks(count: number, area: Rect): Rect[] {
  // Solves desk width = DESK_ASPECT × desk height, with count / columns rows.
  const columns = Math.max(1, Math.round(Math.sqrt((count * area.width) / (DESK_ASPECT * area.height))));
  const [width, height] = [area.width / columns, area.height / Math.ceil(count / columns)];
  return range(count).map((desk) => ({
    x: area.x + (desk % columns) * width,
    y: area.y + Math.floor(desk / columns) * height,
    width,
    height,
  }));
}

/** A server sits at the right end of its desk. */
export function placeServer({ x, y, width, height }: Rect, radiusShare = 0.15): Circle {
  const radius = Math.min(MAX_SERVER_RADIUS, 0.4 * height, radiusShare * width);
  return { x: x + width - radius - DISC_GAP, y: y + height / 2, radius };
}

/** The item that a server holds touches it, and fits in the rest of the desk. */
export function placeHeld(item: QueueItem, radiusOf: RadiusOf, desk: Rect, server: Circle): Disc {
  const right = server.x - server.radius - DISC_GAP;
  const fittingRadius = Math.min(right - desk.x, desk.height) / 2;
  const radius = clamp(fittingRadius, 0, radiusOf(item));
  return { item, x: right - radius, y: server.y, radius };
}
