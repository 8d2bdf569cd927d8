/** Moves apart the nodes that a layout has put on top of each other, since a layout knows nothing of their size. */
import { clamp, type Rect } from '../../drawing/draw/surface.ts';

/** The work grows with the square of the number of nodes. */
const MAX_NODES = 300;
const PASSES = 40;
/** A row that is still too full after this many passes is staggered. */
const LEVEL_PASSES = 20;
/** In pixels. */
const TOLERANCE = 0.25;
/** Nodes keep this many times the distance at which they would touch. */
const CLEARANCE = 1.12;
const MIN_SHRINK = 0.6;

interface Nodes {
  x: Float32Array;
  y: Float32Array;
  radiusOf(node: number): number;
  areSquares?: boolean;
}

/**
 * Changes `x` and `y`, and keeps them within `bounds`. Returns the factor by which the nodes must shrink if that was
 * not enough, or else 1.
 */
export function separateNodes({ x, y, radiusOf, areSquares }: Nodes, bounds: Rect): number {
  if (x.length > MAX_NODES) return 1;
  const radii = x.map((_, node) => radiusOf(node));
  function move(node: number, dx: number, dy: number): void {
    x[node] = clamp(x[node] + dx, bounds.x, bounds.x + bounds.width);
    y[node] = clamp(y[node] + dy, bounds.y, bounds.y + bounds.height);
  }
  let shrink = 0;
  for (let pass = 0, hasMoved = true; pass < PASSES && hasMoved; pass++) {
    [shrink, hasMoved] = [1, false];
    for (let a = 0; a < x.length; a++)
      for (let b = a + 1; b < x.length; b++) {
        const needed = CLEARANCE * (radii[a] + radii[b]);
        // A picture's first frame waits for this loop, which is too brief to be optimized, so it creates no arrays.
        let dx = x[b] - x[a];
        if (dx >= needed || dx <= -needed) continue;
        let dy = y[b] - y[a];
        const side = Math.max(Math.abs(dx), Math.abs(dy));
        if (side >= needed) continue;
        const distance = areSquares ? side : Math.hypot(dx, dy);
        if (distance >= needed - TOLERANCE) continue;
        shrink = Math.min(shrink, distance / needed);
        hasMoved = true;
        if (side === 0) dx = 1;
        if (dy === 0 && pass >= LEVEL_PASSES && distance < radii[a] + radii[b]) dy = b % 2 === 0 ? dx : -dx;
        const push = (needed - distance) / 2 / Math.hypot(dx, dy);
        move(a, -push * dx, -push * dy);
        move(b, push * dx, push * dy);
      }
  }
  return Math.max(MIN_SHRINK, shrink);
}
