/**
 * The measures of the round table. A belt runs round a ring of seats, from the entrance on the left to the exit on the
 * right. A `turn` is a share of the way round, clockwise from the entrance, so the exit is at 0.5.
 */
import { range } from 'd3';
import type { Place } from '../../../../drawing/draw/glide.ts';
import { clamp, type Point, type Rect } from '../../../../drawing/draw/surface.ts';
import type { FlowOf } from '../shared.ts';

export type Team = FlowOf<'team'>;

/** It depends only on the room, so that it stays in place under every design. */
export interface Table {
  room: Rect;
  centre: Point;
  /** The belt is two half circles of this radius, whose centres lie `straight` to either side of the table's. */
  radius: number;
  straight: number;
  /** The size of marks, relative to that on a laptop. */
  unit: number;
  beltWidth: number;
  /** The distance between two waiting tasks. */
  pitch: number;
  trayDepth: number;
  /** The radius of the curves by which the belt leaves the entrance and joins the exit. */
  flare: number;
  entrance: Point;
  exit: Point;
}

/** What decides where the agents sit. `lead` and `hub` are -1 if there is none. */
export interface Seating {
  hasTrays: boolean;
  lead: number;
  hub: number;
  isStrong: readonly boolean[];
}

export interface Seat extends Place {
  turn: number;
}

/** A point of the ring, with the unit vector that points outwards there. */
export interface RingPoint extends Point {
  outward: Point;
}

const LAPTOP_RADIUS = 186;
/** The shares of the width before the ring and behind it. */
const [QUEUE_SHARE, RESULTS_SHARE] = [0.19, 0.235];
/** The longest straight, in radii. */
const MAX_FLATNESS = 1.7;
/** Turns are evenly spaced at this share of the radius, which is about where the agents sit. */
const EVEN_ORBIT = 0.75;
/** The most of a turn that stays free on either side of the lead. */
const MAX_GATE = 0.1;
const MAX_IN_ONE_ROW = 40;
/** The distance between the two rows, in radii of a seat. */
const ROW_GAP = 1.55;
const [STRONG_SIZE, CHEAP_SIZE] = [1.17, 0.9];

export const between = (from: Point, to: Point, share: number): Point => ({
  x: from.x + share * (to.x - from.x),
  y: from.y + share * (to.y - from.y),
});

export const moveBy = (from: Point, direction: Point, distance: number): Point => ({
  x: from.x + distance * direction.x,
  y: from.y + distance * direction.y,
});

export function planTable(room: Rect): Table {
  const widest = (room.width * (1 - QUEUE_SHARE - RESULTS_SHARE)) / 2;
  const radius = Math.max(1, Math.min(widest, 0.475 * room.height));
  const straight = clamp(widest - radius, 0, MAX_FLATNESS * radius);
  const unit = clamp((radius + 0.45 * straight) / LAPTOP_RADIUS, 0.3, 1.25);
  const centre = { x: room.x + QUEUE_SHARE * room.width + widest, y: room.y + room.height / 2 };
  const flare = 26 * unit;
  const reach = straight + Math.sqrt((radius + flare) ** 2 - flare ** 2);
  return {
    room,
    centre,
    radius,
    straight,
    unit,
    flare,
    beltWidth: 15 * unit,
    pitch: Math.max(4.5, 8.4 * unit),
    trayDepth: Math.min(36 * unit, 0.24 * radius),
    entrance: { x: centre.x - reach, y: centre.y },
    exit: { x: centre.x + reach, y: centre.y },
  };
}

/** The length of the way round, `inset` inside the middle of the belt. */
export const measureRing = ({ radius, straight }: Table, inset: number): number =>
  2 * Math.PI * Math.max(0, radius - inset) + 4 * straight;

/** The point at a turn, `inset` inside the middle of the belt. */
export function pointOnRing({ centre, radius, straight }: Table, turn: number, inset = 0): RingPoint {
  const orbit = EVEN_ORBIT * radius;
  const quarter = (Math.PI * orbit) / 2;
  // The lower half mirrors the upper one.
  const distance = 4 * (quarter + straight) * Math.min(turn, 1 - turn);
  const alongStraight = clamp(distance - quarter, 0, 2 * straight);
  const angle = (distance - alongStraight) / orbit;
  const outward = { x: -Math.cos(angle), y: (turn <= 0.5 ? -1 : 1) * Math.sin(angle) };
  const pivot = { x: centre.x - straight + alongStraight, y: centre.y };
  return { ...moveBy(pivot, outward, Math.max(0, radius - inset)), outward };
}

/** As `pointOnRing`, but it follows the belt's curves at the entrance and the exit. */
export function pointOnBelt(table: Table, turn: number): Point {
  const { centre, radius, flare, entrance, exit } = table;
  const point = pointOnRing(table, turn);
  const height = Math.abs(point.y - centre.y);
  if (height >= (flare * radius) / (radius + flare)) return point;
  const run = Math.sqrt(flare ** 2 - (flare - height) ** 2);
  return { x: point.x < centre.x ? entrance.x + run : exit.x - run, y: point.y };
}

/** By agent. The lead sits in the entrance, a hub in the middle, and a lone agent on a straight belt. */
export function planSeats(table: Table, count: number, { hasTrays, lead, hub, isStrong }: Seating): Seat[] {
  const { centre, unit, beltWidth, trayDepth } = table;
  const sizeOf = (agent: number): number => (isStrong[agent] ? STRONG_SIZE : CHEAP_SIZE);
  if (count === 1) return [{ ...centre, radius: 38 * unit * sizeOf(0), turn: 0.25 }];

  // A specialist that becomes the hub leaves its seat empty, so that the others stay by their trays.
  const seated = range(count).filter((agent) => agent !== lead && (hasTrays || agent !== hub));
  const hasTwoRows = seated.length > MAX_IN_ONE_ROW;
  // Two rows need an even number of places, or the first seat and the last would be neighbours in one row.
  const placeCount = hasTwoRows ? 2 * Math.ceil(seated.length / 2) : seated.length;
  const margin = beltWidth / 2 + (hasTrays ? trayDepth + 7 * unit : 3 * unit);
  const gate = lead < 0 ? 0 : Math.min(MAX_GATE, (27 * unit) / measureRing(table, margin));
  const spacing = ((1 - 2 * gate) * measureRing(table, margin + 14 * unit)) / placeCount;
  const size = Math.min(22 * unit, spacing * (hasTwoRows ? 0.62 : 0.45));
  const places = new Map(seated.map((agent, place) => [agent, place]));
  return range(count).map((agent) => {
    const place = places.get(agent) ?? 0;
    const turn = gate + ((place + 0.5) / placeCount) * (1 - 2 * gate);
    if (agent === lead) return { ...pointOnRing(table, 0, 3 * unit), radius: 26 * unit, turn: 0 };
    if (agent === hub)
      return { ...centre, radius: Math.max(size, 19 * unit) * sizeOf(agent), turn: hasTrays ? turn : 0 };
    const inset = margin + size * (1 + (hasTwoRows && place % 2 === 1 ? ROW_GAP : 0));
    return { ...pointOnRing(table, turn, inset), radius: size * sizeOf(agent), turn };
  });
}

export const blendSeats = (before: readonly Seat[], after: readonly Seat[], share: number): Seat[] =>
  after.map((seat, agent) => ({
    ...between(before[agent], seat, share),
    radius: before[agent].radius + share * (seat.radius - before[agent].radius),
    turn: before[agent].turn + share * (seat.turn - before[agent].turn),
  }));
