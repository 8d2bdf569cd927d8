/** The routes and arrows that a grid scene draws over its cells. */
import { pairs, rollups } from 'd3';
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

/**
 * Routes are blue bands, and the width of each step shows the share of the routes that take it. Returns the cells
 * whose arrows lie on a band.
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
  const steps = rollups(
    routes.flatMap((route) => pairs(route)),
    (alike) => ({ cells: alike[0], share: alike.length / routes.length }),
    String,
  ).map(([, step]) => step);
  for (const { cells, share } of steps) {
    const [[x0, y0], [x1, y1]] = cells.map((cell) => findCentre(boxes[cell]));
    const width = Math.max(0.75, share * (isBand ? BAND_SHARE * size : 2));
    // `from` and `to` are shares of the way between the two centres. A step overshoots by half its width to fill
    // the corner with the next. A route starts and ends near the cell's edge, so that "Start" and "Goal" stay legible.
    const overhang = width / 2 / (Math.hypot(x1 - x0, y1 - y0) || 1);
    const [from, to] = [starts.has(cells[0]) ? 0.45 : -overhang, ends.has(cells[1]) ? 0.55 : 1 + overhang];
    surface.path({ stroke: series[BLUE], width }, (path) =>
      segment(path, x0 + from * (x1 - x0), y0 + from * (y1 - y0), x0 + to * (x1 - x0), y0 + to * (y1 - y0)),
    );
  }
  return new Set(isBand ? steps.flatMap(({ cells, share }) => (share >= 0.5 ? cells[0] : [])) : []);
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
    // The arrow stops short of the centre, where the cell has its glyph or, under titles, a large disc.
    const share = 1 - ((titles ? 0.45 : 0.3) * size) / Math.hypot(x1 - x0, y1 - y0);
    const colour = resolveColour(palette, hueColours[style.colour]);
    surface.path({ stroke: colour, fill: colour, width: clamp(size / 12, 1, 3) }, (path) =>
      arrow(path, x0, y0, x0 + share * (x1 - x0), y0 + share * (y1 - y0), clamp(size / 4, 4, 12)),
    );
    if (style.label) legend.set(style.label, { label: style.label, mark: 'arrow', colour });
  }
  return [...legend.values()];
}
