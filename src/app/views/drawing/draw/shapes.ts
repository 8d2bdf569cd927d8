/** Shapes that are added to a path, for the caller to fill or stroke. Only `drawComet` paints by itself. */
import type { PathBuilder, Point, Rect, Surface } from './surface.ts';

export const symbols = ['circle', 'square', 'triangle', 'diamond', 'wedge', 'hexagon', 'pentagon'] as const;
export type SymbolName = (typeof symbols)[number];

/** Regular polygons, each with the circumradius that makes it look as large as a unit circle. */
const polygons = {
  square: { corners: 4, rotation: Math.PI / 4, radius: 1.27 },
  triangle: { corners: 3, rotation: 0, radius: 1.4 },
  diamond: { corners: 4, rotation: 0, radius: 1.27 },
  wedge: { corners: 3, rotation: Math.PI, radius: 1.4 },
  hexagon: { corners: 6, rotation: 0, radius: 1.12 },
  pentagon: { corners: 5, rotation: 0, radius: 1.17 },
};

/** A layout in a box that is too small can give a negative radius, which a canvas refuses. */
export function circle(path: PathBuilder, x: number, y: number, radius: number): void {
  if (radius < 0) return;
  path.moveTo(x + radius, y);
  path.arc(x, y, radius, 0, 2 * Math.PI);
}

export function symbol(path: PathBuilder, name: SymbolName, x: number, y: number, size: number): void {
  if (name === 'circle') return circle(path, x, y, size);
  const { corners, rotation, radius } = polygons[name];
  for (let i = 0; i < corners; i++) {
    const angle = rotation + (2 * Math.PI * i) / corners;
    path[i === 0 ? 'moveTo' : 'lineTo'](
      x + size * radius * Math.sin(angle),
      y - size * radius * Math.cos(angle),
    );
  }
  path.closePath();
}

export function segment(path: PathBuilder, x0: number, y0: number, x1: number, y1: number): void {
  path.moveTo(x0, y0);
  path.lineTo(x1, y1);
}

export function cross(path: PathBuilder, x: number, y: number, size: number): void {
  segment(path, x - size, y - size, x + size, y + size);
  segment(path, x - size, y + size, x + size, y - size);
}

export function roundedRect(path: PathBuilder, { x, y, width, height }: Rect, radius: number): void {
  if (width < 2 * radius || height < 2 * radius) return path.rect(x, y, width, height);
  path.moveTo(x + radius, y);
  path.arcTo(x + width, y, x + width, y + height, radius);
  path.arcTo(x + width, y + height, x, y + height, radius);
  path.arcTo(x, y + height, x, y, radius);
  path.arcTo(x, y, x + width, y, radius);
  path.closePath();
}

export type ArrowHead = 'solid' | 'open' | 'dot' | 'kite' | 'block' | 'burst';

/** Outlines as [distance behind the tip, distance to the side], in units of the head's size. */
const HEAD_OUTLINES = {
  solid: [
    [0, 0],
    [1, 0.5],
    [1, -0.5],
  ],
  kite: [
    [0, 0],
    [0.65, 0.45],
    [1.3, 0],
    [0.65, -0.45],
  ],
  block: [
    [0, 0],
    [0.3, 0.38],
    [1, 0.38],
    [1, -0.38],
    [0.3, -0.38],
  ],
  // A star with seven points, whose corners alternate between an outer and an inner radius.
  burst: Array.from({ length: 14 }, (_, corner) => {
    const radius = corner % 2 === 0 ? 0.8 : 0.38;
    return [0.8 - radius * Math.cos((corner * Math.PI) / 7), radius * Math.sin((corner * Math.PI) / 7)];
  }),
};
/** Where the shaft meets each head, so that it does not show inside a hollow one. */
const HEAD_LENGTHS = { solid: 1, open: 0, dot: 0.88, kite: 1.3, block: 1, burst: 1.18 };

/** An arrow from (x0, y0) to (x1, y1), to be both filled and stroked. The head's shape tells message types apart. */
export function arrow(
  path: PathBuilder,
  x0: number,
  y0: number,
  x1: number,
  y1: number,
  size: number,
  head: ArrowHead = 'solid',
): void {
  const length = Math.hypot(x1 - x0, y1 - y0) || 1;
  // (dx, dy) points along the arrow and is `size` long. (−dy, dx) is the same turned by a right angle.
  const dx = ((x1 - x0) / length) * size;
  const dy = ((y1 - y0) / length) * size;
  const headLength = HEAD_LENGTHS[head];
  if (length > headLength * size) segment(path, x0, y0, x1 - headLength * dx, y1 - headLength * dy);
  if (head === 'dot') {
    const radius = headLength / 2;
    return circle(path, x1 - radius * dx, y1 - radius * dy, radius * size);
  }
  if (head === 'open') {
    segment(path, x1, y1, x1 - dx - 0.6 * dy, y1 - dy + 0.6 * dx);
    segment(path, x1, y1, x1 - dx + 0.6 * dy, y1 - dy - 0.6 * dx);
    return;
  }
  HEAD_OUTLINES[head].forEach(([back, side], corner) => {
    path[corner === 0 ? 'moveTo' : 'lineTo'](x1 - back * dx - side * dy, y1 - back * dy + side * dx);
  });
  path.closePath();
}

/**
 * A dot with a faint tail. Many of them stay apart where arrowheads would merge. A `core` colour
 * makes it a ring. A wrong or malicious message has a triangle in place of the dot, as a Byzantine agent has.
 */
export function drawComet(
  surface: Surface,
  fill: string,
  tail: Point,
  tip: Point,
  radius: number,
  { opacity = 1, core, isWrong }: { opacity?: number; core?: string; isWrong?: boolean } = {},
): void {
  // (dx, dy) points from the tail to the tip and is `radius` long. The tail is a triangle a little narrower than the dot.
  const scale = radius / (Math.hypot(tip.x - tail.x, tip.y - tail.y) || 1);
  const [dx, dy] = [(tip.x - tail.x) * scale, (tip.y - tail.y) * scale];
  const [x, y] = [tip.x - dx, tip.y - dy];
  surface.path({ fill, opacity: 0.4 * opacity }, (path) => {
    path.moveTo(tail.x, tail.y);
    path.lineTo(x - 0.8 * dy, y + 0.8 * dx);
    path.lineTo(x + 0.8 * dy, y - 0.8 * dx);
  });
  surface.path({ fill, opacity }, (path) =>
    isWrong ? symbol(path, 'triangle', x, y, radius + 1.2) : circle(path, x, y, radius),
  );
  if (core) surface.path({ fill: core }, (path) => circle(path, x, y, 0.6 * radius));
}

/** The canvas angle after a share of a clockwise turn from the top. */
const angleFromTop = (share: number): number => (2 * share - 0.5) * Math.PI;

/** A clockwise arc from the top that covers a share of the circle. */
export function arcFromTop(path: PathBuilder, x: number, y: number, radius: number, share: number): void {
  path.moveTo(x, y - radius);
  path.arc(x, y, radius, angleFromTop(0), angleFromTop(share));
}

/** The part of a disc below a level, from 0 (empty) to 1 (full). */
export function discBelow(path: PathBuilder, x: number, y: number, radius: number, level: number): void {
  // The surface lies (1 − 2 × level) radii below the centre, which gives the angle at which it meets the rim.
  const angle = Math.asin(1 - 2 * level);
  path.moveTo(x + radius * Math.cos(angle), y + radius * Math.sin(angle));
  path.arc(x, y, radius, angle, Math.PI - angle);
  path.closePath();
}

/** A slice of a disc between two shares of a clockwise turn from the top. */
export function slice(
  path: PathBuilder,
  x: number,
  y: number,
  radius: number,
  from: number,
  to: number,
): void {
  path.moveTo(x, y);
  path.arc(x, y, radius, angleFromTop(from), angleFromTop(to));
  path.closePath();
}

export function clockFace(path: PathBuilder, x: number, y: number, radius: number): void {
  circle(path, x, y, radius);
  segment(path, x, y - 0.6 * radius, x, y + 0.1 * radius);
  segment(path, x, y, x + 0.5 * radius, y + 0.2 * radius);
}
