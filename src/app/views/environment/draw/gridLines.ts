/** The routes and arrows that a grid scene draws over its cells. */
import { pairs, rollups } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';

const findCentre = ({ x, y, width, height }: Rect): [number, number] => [x + width / 2, y + height / 2];

/** A narrower band would have no room for arrows, and is drawn as a line. */
const MIN_BAND_WIDTH = 4;

/**
 * Routes are light bands, on which the cells' arrows stay visible. The width of each step shows the share of the
 * routes that take it. Returns the cells whose middle a band covers.
 */
export function drawRoutes(
  surface: Surface,
  palette: Palette,
  { routes = [], places }: GridScene,
  boxes: readonly Rect[],
): { covered: Set<number>; legend: LegendItem[] } {
  const fullWidth = boxes[0].width / 4;
  const ends = new Set(routes.map((route) => route.at(-1)));
  const steps = rollups(
    routes.flatMap((route) => pairs(route)),
    (alike) => ({ cells: alike[0], width: fullWidth * (alike.length / routes.length) ** 0.75 }),
    String,
  ).map(([, step]) => step);
  const drawStep = ({ cells, width }: (typeof steps)[number], stroke: string, edge: number): void => {
    const [[x0, y0], [x1, y1]] = cells.map((cell) => findCentre(boxes[cell]));
    // A step fills the corner that it makes with the next. The last stops short of the glyph in its cell.
    const overhang = (width / 2 + edge) / (Math.hypot(x1 - x0, y1 - y0) || 1);
    const [from, to] = [-overhang, (ends.has(cells[1]) ? 0.5 : 1) + overhang];
    surface.path({ stroke, width: Math.max(0.75, width + 2 * edge) }, (path) =>
      segment(path, x0 + from * (x1 - x0), y0 + from * (y1 - y0), x0 + to * (x1 - x0), y0 + to * (y1 - y0)),
    );
  };
  const bands = steps.filter(({ width }) => width >= MIN_BAND_WIDTH);
  for (const step of steps) {
    if (step.width >= MIN_BAND_WIDTH) drawStep(step, palette.soft, 1);
    else drawStep({ ...step, width: 0.6 * step.width }, palette.ink, 0);
  }
  for (const step of bands) drawStep(step, palette.paper, 0);
  const label = places.length > 1 ? 'Learned routes' : 'Learned route';
  const item: LegendItem =
    fullWidth >= MIN_BAND_WIDTH
      ? { label, mark: 'band', colour: palette.soft, secondColour: palette.paper }
      : { label, mark: 'line', colour: palette.ink };
  return {
    covered: new Set(bands.flatMap(({ cells }) => cells)),
    legend: routes.length > 0 ? [item] : [],
  };
}

export function drawArrows(
  surface: Surface,
  palette: Palette,
  { arrows = [] }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const size = boxes[0].width;
  const legend = new Map<string, LegendItem>();
  for (const { from, to, style } of arrows) {
    if (from === to) continue;
    const [[x0, y0], [x1, y1]] = [from, to].map((cell) => findCentre(boxes[cell]));
    // The arrow stops short of the centre, where the cell has its glyph.
    const share = 1 - (0.3 * size) / Math.hypot(x1 - x0, y1 - y0);
    const colour = resolveColour(palette, hueColours[style.colour]);
    surface.path({ stroke: colour, fill: colour, width: clamp(size / 12, 1, 3) }, (path) =>
      arrow(path, x0, y0, x0 + share * (x1 - x0), y0 + share * (y1 - y0), clamp(size / 4, 4, 12)),
    );
    if (style.label) legend.set(style.label, { label: style.label, mark: 'arrow', colour });
  }
  return [...legend.values()];
}
