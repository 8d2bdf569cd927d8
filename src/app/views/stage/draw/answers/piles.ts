/**
 * Answers that pile up: as tiles while they fit, and otherwise as a bar with a count. A `Draft` holds the script,
 * the list of timed marks, while it is being built (see ../script.ts).
 */
import { max } from 'd3';
import type { Point } from '../../../drawing/draw/surface.ts';
import { type Route, shift } from '../routes.ts';
import { type Draft, MIXED, ONLY_STEP, since, type Span, type TileLook } from '../script.ts';

/** Room for the number after a bar. */
const COUNT_WIDTH = 30;
/** The pitch is the distance between the centres of neighbouring tiles. Below this, piles become bars. */
const MIN_PITCH = 14;
const TILE_GAP = 2;
/** After a pile's last tile. */
const END_GAP = 3;

/** One answer on its way to a pile. */
export interface Delivery extends Span {
  look: TileLook;
  /** The way to the pile's left edge. */
  route: Route;
  /** It travels in a message, and so has a trail. */
  isSent: boolean;
}

export interface Pile {
  /** The middle of its left edge. */
  at: Point;
  /** The look of a bar's first tile. */
  look: TileLook;
  deliveries: readonly Delivery[];
}

export interface PileRoom {
  width: number;
  tileSize: number;
  /** The most answers that one pile could get, which sets the scale of the bars. */
  capacity: number;
  asBars: boolean;
}

/** Returns the right edge of each pile. */
export function addPiles(draft: Draft, piles: readonly Pile[], room: PileRoom): Point[] {
  const longest = max(piles, ({ deliveries }) => deliveries.length) ?? 1;
  const pitch = Math.min(room.tileSize + TILE_GAP, room.width / longest);
  const asBars = room.asBars || pitch < MIN_PITCH;
  return piles.map((pile) => (asBars ? addBar(draft, pile, room) : addTileRow(draft, pile, pitch)));
}

/** Each answer moves to a place of its own, and rests there. */
function addTileRow({ script }: Draft, { at, deliveries }: Pile, pitch: number): Point {
  const size = pitch - TILE_GAP;
  const firstPlace = shift(at, size / 2);
  for (const [i, delivery] of deliveries.entries()) {
    const place = shift(firstPlace, i * pitch);
    const tile = { size, step: ONLY_STEP, look: delivery.look };
    script.tiles.push({ ...delivery, ...tile, route: [...delivery.route, place] });
    script.tiles.push({ ...tile, ...since(delivery.to), route: [place] });
  }
  return shift(at, size + (deliveries.length - 1) * pitch + END_GAP);
}

/** All answers move to one tile, and the bar beside it grows with each. */
function addBar({ script }: Draft, { at, look, deliveries }: Pile, room: PileRoom): Point {
  const size = room.tileSize;
  const place = shift(at, size / 2);
  const tile = { size, step: ONLY_STEP, look };
  for (const [i, delivery] of deliveries.entries()) {
    // Answers that leave together travel as one tile.
    if (i > 0 && delivery.from === deliveries[i - 1].from) continue;
    script.tiles.push({ ...delivery, ...tile, route: [...delivery.route, place] });
    if (i === 0) script.tiles.push({ ...tile, ...since(delivery.to), route: [place] });
  }
  const lengthPerTile = Math.max(8, room.width - size - COUNT_WIDTH) / room.capacity;
  const arrivals = deliveries.map(({ to }) => to);
  script.bars.push({ ...shift(at, size + END_GAP), look, lengthPerTile, arrivals });
  // A pile of different answers has a text such as "12 others" in place of the bar.
  const length = look.text === MIXED ? COUNT_WIDTH : deliveries.length * lengthPerTile;
  return shift(at, size + length + COUNT_WIDTH + END_GAP);
}
