import type { ScaleContinuousNumeric } from 'd3';

export interface Point {
  x: number;
  y: number;
}

export interface Size {
  width: number;
  height: number;
}

export interface Rect extends Point, Size {}

export type Scale = ScaleContinuousNumeric<number, number>;

export type PathBuilder = Pick<
  CanvasPath,
  'moveTo' | 'lineTo' | 'quadraticCurveTo' | 'arc' | 'arcTo' | 'rect' | 'closePath'
>;

export interface PathStyle {
  fill?: string;
  stroke?: string;
  width?: number;
  dash?: readonly number[];
  opacity?: number;
}

export interface Font {
  size?: number;
  bold?: boolean;
  /** The headlines' typeface. */
  serif?: boolean;
  /** The ticks of an axis are the only type that may be smaller than `FONT_SIZE`. */
  isAxis?: boolean;
}

export interface TextStyle extends Font {
  fill: string;
  anchor?: 'start' | 'middle' | 'end';
  /** Colour of an outline that keeps the text legible over lines. */
  halo?: string;
}

export interface AxisTicks {
  side: 'bottom' | 'left';
  scale: Scale;
  values: readonly number[];
  labels: readonly string[];
  /** The y of a bottom axis or the x of a left one. */
  position: number;
  colour: string;
}

/** The usual size of type, and also the smallest. */
export const FONT_SIZE = 13;
export const AXIS_FONT = { size: 12, isAxis: true };
export const TICK_PADDING = 7;

/** What views draw on. The same drawing code serves the screen, SVG files, PNG files and video. */
export interface Surface {
  /** Device pixels per drawing unit, on a canvas. */
  readonly ratio?: number;
  path(style: PathStyle, build: (path: PathBuilder) => void): void;
  /** Draws one line of text, vertically centred on `y`. */
  text(text: string, x: number, y: number, style: TextStyle): void;
  /** Hears of a label that was left out for lack of room. */
  omit?(text: string): void;
  axis(ticks: AxisTicks): void;
  image(source: HTMLCanvasElement, rect: Rect): void;
  /** Clips `draw` to `rect`, whose top left corner has the coordinates `origin` inside (default: unchanged). */
  clip(rect: Rect, draw: () => void, origin?: Point): void;
}

/** Draws nothing, for learning what a drawing would contain. */
export const blankSurface: Surface = {
  path: () => undefined,
  text: () => undefined,
  axis: () => undefined,
  image: () => undefined,
  clip: (_, draw) => draw(),
};

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

export const contains = (rect: Rect, { x, y }: Point): boolean =>
  x >= rect.x && x <= rect.x + rect.width && y >= rect.y && y <= rect.y + rect.height;

/** The point of a rectangle that is nearest to `point`. */
export const nearestIn = ({ x, y, width, height }: Rect, point: Point): Point => ({
  x: clamp(point.x, x, x + width),
  y: clamp(point.y, y, y + height),
});

export const padRect = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

export const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export function distanceToSegment(point: Point, x0: number, y0: number, x1: number, y1: number): number {
  const dx = x1 - x0;
  const dy = y1 - y0;
  const along = clamp(((point.x - x0) * dx + (point.y - y0) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(point.x - x0 - along * dx, point.y - y0 - along * dy);
}
