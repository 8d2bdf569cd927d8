/** Draws and names a chart's ghosts: its lines as they were before a change. */
import { cross, line, range, sort } from 'd3';
import { formatReading } from '../../../common/format.ts';
import { type LabelPlacer, writeWithin } from '../../drawing/draw/labels.ts';
import { type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { circle, segment } from '../../drawing/draw/shapes.ts';
import type { PathStyle, Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { isPlottable } from './axis.ts';
import { type ChartLayout, isDefined, NOTE_FONT } from './layout.ts';
import { createLineTest } from './lineTest.ts';
import type { GhostLine } from './types.ts';

const RING_RADIUS = 3.5;
const SWATCH = { width: 16, gap: 6, pitch: 4, maxLines: 3 };
const COLUMN_STEP = 18;
const ROW_HEIGHT = 14;

const styleOf = (palette: Palette, { colour = 'soft' }: GhostLine): PathStyle => ({
  stroke: resolveColour(palette, colour),
  width: 2,
  opacity: 0.35,
});

/** Pale lines, each with a ring at the setting. */
export function drawGhosts(surface: Surface, palette: Palette, layout: ChartLayout): void {
  for (const ghost of layout.ghosts) {
    const style = styleOf(palette, ghost);
    const pixelX = (i: number): number => layout.x.scale(ghost.x[i]);
    const pixelY = (i: number): number => layout.y.scale(ghost.y[i]);
    const curve = line<number>(pixelX, pixelY).defined((i) => isDefined(layout, ghost, i));
    surface.path(style, (path) => curve.context(path as CanvasRenderingContext2D)(range(ghost.y.length)));
    const at = Array.from(ghost.x).indexOf(layout.spec.setting ?? NaN);
    if (!isDefined(layout, ghost, at)) continue;
    for (const look of [{ fill: palette.paper }, { ...style, width: 1.5, opacity: 0.6 }])
      surface.path(look, (path) => circle(path, pixelX(at), pixelY(at), RING_RADIUS));
  }
}

export const ghostKeyWidth = ({ spec, ghosts }: ChartLayout): number =>
  spec.ghost && ghosts.length > 0 ? SWATCH.width + SWATCH.gap + textWidth(spec.ghost.label, NOTE_FONT) : 0;

/** Says what the ghosts are, in a row that starts at the chart's left edge. */
export function drawGhostKey(
  surface: Surface,
  palette: Palette,
  { spec, ghosts }: ChartLayout,
  y: number,
  width: number,
): void {
  if (!spec.ghost || ghosts.length === 0) return;
  const shown = ghosts.slice(0, SWATCH.maxLines);
  for (const [i, ghost] of shown.entries()) {
    const row = y + SWATCH.pitch * (i - (shown.length - 1) / 2);
    surface.path(styleOf(palette, ghost), (path) => segment(path, 0, row, SWATCH.width, row));
  }
  const left = SWATCH.width + SWATCH.gap;
  writeWithin(surface, width - left, spec.ghost.label, left, y, { ...NOTE_FONT, fill: palette.soft });
}

/** Gives the value of a ghost that lies beyond the axis, at that edge of the plot. */
export function pointToGhost(
  palette: Palette,
  layout: ChartLayout,
  ghost: GhostLine,
  placer: LabelPlacer,
): void {
  const { plot, spec, x, y } = layout;
  const value = ghost.y[Array.from(ghost.x).indexOf(spec.setting ?? NaN)];
  if (!isPlottable(value, y.log) || (value >= y.domain[0] && value <= y.domain[1])) return;
  const isAbove = value > y.domain[1];
  const text = `${isAbove ? '↑' : '↓'} before: ${formatReading(value, y.unit)}`;
  const style = {
    ...NOTE_FONT,
    fill: resolveColour(palette, ghost.colour ?? 'soft'),
    anchor: 'middle',
  } as const;
  const rows = range(0, 3).map((row) =>
    isAbove ? plot.y + row * ROW_HEIGHT : plot.y + plot.height - (row + 1) * ROW_HEIGHT,
  );
  const columns = sort(range(plot.x, plot.x + plot.width, COLUMN_STEP), (at) =>
    Math.abs(at - x.scale(spec.setting ?? NaN)),
  );
  const crossesLine = createLineTest(layout);
  const place = cross(rows, columns).find(([row, at]) => placer.fits(text, at, row, style, crossesLine));
  if (place) placer.write(text, place[1], place[0], style);
}
