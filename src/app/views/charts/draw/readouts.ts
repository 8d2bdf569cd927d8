/** Writes the large values on a curve's dots. They are placed before all other labels. */
import { cross, least } from 'd3';
import { type LabelPlacer, textBox } from '../../drawing/draw/labels.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { clamp, type Point, type Surface } from '../../drawing/draw/surface.ts';
import { type ChartLayout, ghostLayout, positionOf } from './layout.ts';
import { createLineTest } from './lineTest.ts';
import type { SeriesStyle } from './series.ts';

/** The font grows with the plot's height. */
const FONT = { min: 13, max: 20, perHeight: 0.11 };
const DOT_RADIUS = 5.5;
/** Vertical offsets from the dot, in font sizes. */
const OFFSETS = [0, -0.4, 0.4, -0.75, 0.75, -1.1, 1.1, -1.5, 1.5, -2, 2];
/** Horizontal distances from the dot. A steep line needs the larger. */
const DISTANCES = [9, -9, 16, -16, 24, -24];
/** What a flaw of a place costs, in pixels of further distance from the dot. */
const COST = { line: 60, ghost: 12, pastDot: 35, left: 2 };

interface Readout extends Point {
  text: string;
  fill: string;
}

/** From top to bottom. A dot beyond the axis is taken to its edge, and its text gets an arrow. */
function listReadouts(layout: ChartLayout, styles: SeriesStyle[]): Readout[] {
  const { plot } = layout;
  return layout.series
    .flatMap(({ readout }, series) => {
      const at = readout && positionOf(layout, { series, index: 0 });
      return at ? { ...at, text: readout, fill: styles[series].colour } : [];
    })
    .sort((a, b) => a.y - b.y)
    .map((dot) => {
      const y = clamp(dot.y, plot.y, plot.y + plot.height);
      if (Math.abs(y - dot.y) < 1) return dot;
      return { ...dot, y, text: `${dot.y < y ? '↑' : '↓'} ${dot.text}` };
    });
}

export function drawReadouts(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
  placer: LabelPlacer,
): void {
  const dots = listReadouts(layout, styles);
  const size = Math.round(clamp(FONT.perHeight * layout.plot.height, FONT.min, FONT.max));
  const [crossesLine, crossesGhost] = [createLineTest(layout), createLineTest(ghostLayout(layout))];
  for (const { x, y } of dots) placer.reserveDisc(x, y, DOT_RADIUS);
  for (const dot of dots) {
    const { text } = dot;
    // Dots that coincide share one value, in no line's colour.
    const alike = dots.filter((other) => other.text === text && other.x === dot.x);
    if (alike[0] !== dot) continue;
    const look = { fill: alike.length > 1 ? palette.soft : dot.fill, halo: palette.paper, size, bold: true };
    const places = cross(OFFSETS, DISTANCES, (offset, dx) => ({
      x: dot.x + dx,
      y: dot.y + offset * size,
      style: { ...look, anchor: dx > 0 ? 'start' : 'end' } as const,
    })).filter(({ x, y, style }) => placer.fits(text, x, y, style));
    const best = least(places, ({ x, y, style }) => {
      const area = textBox(text, x, y, style);
      let cost = Math.hypot(x - dot.x, y - dot.y);
      if (x < dot.x) cost += COST.left;
      if (crossesLine(area)) cost += COST.line;
      if (crossesGhost(area)) cost += COST.ghost;
      if (dots.some((other) => !alike.includes(other) && Math.abs(other.y - y) < Math.abs(dot.y - y)))
        cost += COST.pastDot;
      return cost;
    });
    if (best) placer.write(text, best.x, best.y, best.style);
    else surface.omit?.(text);
  }
}
