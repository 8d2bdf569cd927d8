/** Draws a plot's lines: strokes, arrows, ribbons, outlines and filled areas. */
import type { PlotLine, PlotScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { locateLine, type Shifts } from './live/plotMotion.ts';
import { outlineRibbon } from './plotRibbon.ts';
import { measureRadius, type PlotLayout } from './plotSizes.ts';

/** Thin lines come in hundreds, and a canvas paints those of one pixel three times as fast as wider ones. */
const LINE_WIDTHS = { thin: 1, thick: 6, dashed: 2.25, ground: 2.25, solid: 2.25 };
/** An arrow is no wider than this share of the plot's shorter side. */
const ARROW_SHARE = 0.015;
/** The same for a line with a weight. */
const WEIGHTED_SHARE = 0.06;
/** A ribbon's width as a share of the radius of the node at its end. */
const RIBBON_SHARE = 0.4;
const FILL_OPACITIES = { area: 0.2, band: 0.45, filled: 1 };
const DASH = [5, 4];

/** Draws a head at the end of a line, and returns the line up to that head. */
function drawArrowhead(surface: Surface, pixels: number[][], fill: string, lineWidth: number): number[][] {
  if (pixels.length < 2) return pixels;
  const [[x0, y0], [x1, y1]] = pixels.slice(-2);
  const size = 5 + 2.5 * lineWidth;
  surface.path({ fill }, (path) => arrow(path, x0, y0, x1, y1, size));
  const headShare = Math.min(1, (size - 1) / Math.hypot(x1 - x0, y1 - y0));
  return [...pixels.slice(0, -1), [x1 - headShare * (x1 - x0), y1 - headShare * (y1 - y0)]];
}

function drawCapsule(surface: Surface, corners: number[][], stroke: string): void {
  if (corners.length < 2) return;
  const [[x, y], [right, bottom]] = corners;
  const box = { x, y, width: right - x, height: bottom - y };
  surface.path({ stroke, width: clamp(Math.min(box.width, box.height) / 12, 1.5, 4) }, (path) =>
    roundedRect(path, box, 0.499 * Math.min(box.width, box.height)),
  );
}

/** A ribbon's outline, fitted to the node at its end, or else to one of the default size. */
function fitRibbon(
  { points }: PlotScene,
  { positions, isArrow }: PlotLine,
  layout: PlotLayout,
  pixels: number[][],
): number[][] {
  const end = positions.at(-1);
  const node = points.find(({ at, size }) => size === 'node' && at[0] === end?.[0] && at[1] === end[1]);
  const radius = measureRadius(node ?? {}, 'node', layout);
  const tipGap = node ? radius : 0;
  return outlineRibbon(pixels, RIBBON_SHARE * radius, isArrow ? tipGap : undefined);
}

const weighLine = (plain: number, weight: number, { width, height }: Size): number =>
  clamp(WEIGHTED_SHARE * Math.min(width, height), plain, weight * plain);

export function drawLine(
  surface: Surface,
  palette: Palette,
  scene: PlotScene,
  line: PlotLine,
  layout: PlotLayout,
  shifts: Shifts,
): LegendItem {
  const { plot } = layout;
  const { style, look, isArrow, weight = 1 } = line;
  const pixels = locateLine(line, layout, shifts);
  const full = resolveColour(palette, hueColours[style.colour]);
  const colour = style.pale ? mix(palette.paper, full, 0.5) : full;
  if (look === 'ribbon') {
    surface.path({ fill: colour }, (path) => {
      for (const [index, [left, top]] of fitRibbon(scene, line, layout, pixels).entries())
        path[index === 0 ? 'moveTo' : 'lineTo'](left, top);
    });
    return { label: style.label, mark: isArrow ? 'arrow' : 'line', colour };
  }
  if (look === 'capsule') {
    drawCapsule(surface, pixels, colour);
    return { label: style.label, mark: 'outline', colour };
  }
  if (look === 'ground')
    surface.path({ fill: palette.grid }, (path) => {
      path.moveTo(plot.x, plot.y + plot.height);
      for (const [left, top] of pixels) path.lineTo(left, top);
      path.lineTo(plot.x + plot.width, plot.y + plot.height);
    });
  const dash = look === 'dashed' ? DASH : undefined;
  const maxWidth = isArrow
    ? Math.max(LINE_WIDTHS.solid, ARROW_SHARE * Math.min(plot.width, plot.height))
    : Infinity;
  const isFilled = look === 'area' || look === 'band' || look === 'filled';
  const width = isFilled ? 0 : Math.min(weighLine(LINE_WIDTHS[look ?? 'solid'], weight, plot), maxWidth);
  const paint = isFilled ? { fill: colour, opacity: FILL_OPACITIES[look] } : { stroke: colour, width, dash };
  const shaft = isArrow ? drawArrowhead(surface, pixels, colour, width) : pixels;
  surface.path(paint, (path) => {
    for (const [index, [left, top]] of shaft.entries()) path[index === 0 ? 'moveTo' : 'lineTo'](left, top);
  });
  return { label: style.label, mark: look === 'filled' ? 'box' : 'line', colour, dash };
}
