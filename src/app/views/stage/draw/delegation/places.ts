/**
 * Where tiles rest on the stage: beside the worker that has them (its desk), or above the agent that received them
 * (its inbox). A `Draft` holds the script, the list of timed marks, while it is being built (see ../script.ts). A
 * `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { group, max, range } from 'd3';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import { shift } from '../routes.ts';
import type { Draft, Span } from '../script.ts';
import { isDispatching, type Tree } from './tree.ts';

const [MIN_TILE, MAX_TILE] = [15, 26];
/** Leaves room for the rings of two rejected tiles. */
const GAP = 7;
/** Between a worker and its first tile. */
const DESK_MARGIN = 6;
const DESK_PLACES = 5;
/** The places of an inbox in the order in which they fill, in tiles to the right of its agent. */
const INBOX_COLUMNS = [0, -1, 1, -2, 2, -3];

/** Each call takes the first place that no other tile has during the span, or else the very first. */
export interface Places {
  tileSize: number;
  /** Whether every result also stays beside its worker, to show whose skill it had. */
  keepsResults: boolean;
  atDesk(agent: number, span: Span): Point;
  inInbox(agent: number, span: Span): Point;
}

export function createPlaces({ area, replay }: Draft, { workers, castOf, deskWidth }: Tree): Places {
  const byAgent = group([...replay.attempts, ...replay.aborted], ({ agent }) => agent);
  const mostAttempts = max(byAgent.values(), ({ length }) => length) ?? 1;
  const fittingSize = (deskWidth - DESK_MARGIN) / mostAttempts - GAP;
  const keepsResults = isDispatching(replay) && !workers.isCrowd && fittingSize >= MIN_TILE;
  const size = clamp(Math.min(workers.tileSize, keepsResults ? fittingSize : Infinity), MIN_TILE, MAX_TILE);
  const taken: (Point & Span)[] = [];
  const take = (candidates: readonly Point[], span: Span): Point => {
    const busy = taken.filter(({ from, to }) => from < span.to && span.from < to);
    const isFree = (at: Point): boolean =>
      busy.every(({ x, y }) => Math.max(Math.abs(x - at.x), Math.abs(y - at.y)) >= size - 2);
    const place = candidates.find(isFree) ?? candidates[0];
    taken.push({ x: place.x, y: place.y, ...span });
    return place;
  };
  const deskOf = (agent: number): Point[] =>
    range(Math.max(DESK_PLACES, keepsResults ? mostAttempts : 0)).map((i) =>
      shift(workers.exit(agent), size / 2 + DESK_MARGIN + i * (size + GAP)),
    );
  return {
    tileSize: size,
    keepsResults,
    atDesk: (agent, span) => take(deskOf(agent), span),
    inInbox(agent, span) {
      const cast = castOf(agent);
      // A worker's inbox is its desk, except for the first place.
      if (cast === workers) return take(deskOf(agent).slice(1), span);
      const { x, y } = cast.centre(agent);
      const radius = x - cast.entry(agent).x;
      const above = Math.max(area.y + size / 2, y - radius - size / 2 - 5);
      return take(
        INBOX_COLUMNS.map((i) => ({ x: x + i * (size + 4), y: above })),
        span,
      );
    },
  };
}
