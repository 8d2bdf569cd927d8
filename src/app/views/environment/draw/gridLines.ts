/**
 * The routes and arrows that a grid scene draws over its cells. A route is the list of cells along a learned path, and
 * `boxes` holds each cell's rectangle.
 */
import { groups, pairs } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';

const findCentre = ({ x, y, width, height }: Rect): [number, number] => [x + width / 2, y + height / 2];

/** In smaller cells, a band would have no room for arrows, and a route is a plain line. */
const MIN_BAND_CELL = 16;
/** The width of a step that every route takes, as a share of a cell. */
const BAND_SHARE = 0.34;
/** A route starts and ends this far along its first and last step, so that "Start" and "Goal" stay legible. */
const ROUTE_START = 0.53;
const ROUTE_END = 0.5;
/** How far an arrow stops before its target's centre, in cells. A grid with titles has large discs there. */
const ARROW_CLEARANCE = { glyph: 0.3, largeDisc: 0.45 };

/** Each distinct move between two cells, with the share of the routes that make it. */
function listSteps(routes: NonNullable<GridScene['routes']>): { from: number; to: number; share: number }[] {
  const moves = routes.flatMap((route) => pairs(route));
  return groups(moves, String).map(([, alike]) => {
    const [from, to] = alike[0];
    return { from, to, share: alike.length / routes.length };
  });
}

/**
 * Routes are blue bands, and the width of each step shows the share of the routes that take it. Returns the cells
 * from which at least half of the routes take one step, since the policy's arrow there lies on a wide band.
 */
export function drawRoutes(
  surface: Surface,
  { series }: Palette,
  { routes = [] }: GridScene,
  boxes: readonly Rect[],
): Set<number> {
  const size = boxes[0].width;
  const isBand = size >= MIN_BAND_CELL;
  const starts = new Set(routes.map((route) => route[0]));
  const ends = new Set(routes.map((route) => route.at(-1)));
  const steps = listSteps(routes);
  for (const { from, to, share } of steps) {
    const [[x0, y0], [x1, y1]] = [from, to].map((cell) => findCentre(boxes[cell]));
    const width = Math.max(0.75, share * (isBand ? BAND_SHARE * size : 2));
    // `t` runs from 0 to 1 between the two centres. A step overshoots by half its width to fill the corner with the next.
    const pointAt = (t: number): [number, number] => [x0 + t * (x1 - x0), y0 + t * (y1 - y0)];
    const overhang = width / 2 / (Math.hypot(x1 - x0, y1 - y0) || 1);
    const start = pointAt(starts.has(from) ? ROUTE_START : -overhang);
    const end = pointAt(ends.has(to) ? ROUTE_END : 1 + overhang);
    surface.path({ stroke: series[BLUE], width }, (path) => segment(path, ...start, ...end));
  }
  const wideSteps = isBand ? steps.filter(({ share }) => share >= 0.5) : [];
  return new Set(wideSteps.map(({ from }) => from));
}

export function drawArrows(
  surface: Surface,
  palette: Palette,
  { arrows = [], titles }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const size = boxes[0].width;
  const legend = new Map<string, LegendItem>();
  for (const { from, to, style } of arrows) {
    if (from === to) continue;
    const [[x0, y0], [x1, y1]] = [from, to].map((cell) => findCentre(boxes[cell]));
    const clearance = titles ? ARROW_CLEARANCE.largeDisc : ARROW_CLEARANCE.glyph;
    const reach = 1 - (clearance * size) / Math.hypot(x1 - x0, y1 - y0);
    const colour = resolveColour(palette, hueColours[style.colour]);
    surface.path({ stroke: colour, fill: colour, width: clamp(size / 12, 1, 3) }, (path) =>
      arrow(path, x0, y0, x0 + reach * (x1 - x0), y0 + reach * (y1 - y0), clamp(size / 4, 4, 12)),
    );
    if (style.label) legend.set(style.label, { label: style.label, mark: 'arrow', colour });
  }
  return [...legend.values()];
}
