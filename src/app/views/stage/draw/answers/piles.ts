/**
 * Answers that pile up: as tiles while they fit, and otherwise as a bar with a count. A `Draft` holds the script,
 * the list of timed marks, while it is being built (see ../script.ts).
 */
import { max } from 'd3';
import type { Point } from '../../../drawing/draw/surface.ts';
import { type Route, shift } from '../routes.ts';
import { type Draft, MIXED, since, type Span, type TileLook } from '../script.ts';

const COUNT_WIDTH = 30;
const MIN_PITCH = 14;

/** One answer on its way to a pile. */
export interface Delivery extends Span {
  look: TileLook;
  /** The way to the pile's left edge. */
  route: Route;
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
export function addPiles({ script }: Draft, piles: readonly Pile[], room: PileRoom): Point[] {
  const { width, tileSize, capacity } = room;
  const longest = max(piles, ({ deliveries }) => deliveries.length) ?? 1;
  const pitch = Math.min(tileSize + 2, width / longest);
  const asBars = room.asBars || pitch < MIN_PITCH;
  const size = asBars ? tileSize : pitch - 2;
  const lengthPerTile = Math.max(8, width - size - COUNT_WIDTH) / capacity;
  return piles.map(({ at, look, deliveries }) => {
    const head = shift(at, size / 2);
    for (const [i, { route, ...delivery }] of deliveries.entries()) {
      const place = shift(head, asBars ? 0 : i * pitch);
      // The answers of a crowd that leave together travel as one tile.
      if (asBars && i > 0 && delivery.from === deliveries[i - 1].from) continue;
      const tile = { size, step: 0, look: asBars ? look : delivery.look };
      script.tiles.push({ ...delivery, ...tile, route: [...route, place] });
      if (!asBars || i === 0) script.tiles.push({ ...tile, ...since(delivery.to), route: [place] });
    }
    if (!asBars) return shift(at, size + (deliveries.length - 1) * pitch + 3);
    script.bars.push({
      ...shift(at, size + 3),
      look,
      lengthPerTile,
      arrivals: deliveries.map(({ to }) => to),
    });
    const length = look.text === MIXED ? COUNT_WIDTH : deliveries.length * lengthPerTile;
    return shift(at, size + length + COUNT_WIDTH + 3);
  });
}
