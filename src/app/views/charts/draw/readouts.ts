/** Writes the large values on a curve's dots. They are placed before all other labels. */
import { cross, least, range, sum } from 'd3';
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
const OFFSETS = range(-3, 3.1, 0.25);
/** Horizontal distances from the dot. A steep line needs the larger. */
const DISTANCES = [9, -9, 16, -16, 24, -24, 32];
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

/** Gathers dots that overlap, so that their values can stand above one another. Equal values are written once, in grey. */
function stackReadouts(dots: readonly Readout[], palette: Palette): Readout[][] {
  const stacks: Readout[][] = [];
  for (const dot of dots) {
    const stack = stacks.at(-1) ?? [];
    const above = stack.at(-1);
    if (above?.x !== dot.x || dot.y - above.y > DOT_RADIUS) stacks.push([dot]);
    else if (above.text === dot.text) stack[stack.length - 1] = { ...above, fill: palette.soft };
    else stack.push(dot);
  }
  return stacks;
}

export function drawReadouts(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
  placer: LabelPlacer,
): void {
  const stacks = stackReadouts(listReadouts(layout, styles), palette);
  const size = Math.round(clamp(FONT.perHeight * layout.plot.height, FONT.min, FONT.max));
  const [crossesLine, crossesGhost] = [createLineTest(layout), createLineTest(ghostLayout(layout))];
  for (const { x, y } of stacks.flat()) placer.reserveDisc(x, y, DOT_RADIUS);
  for (const stack of stacks) {
    const [dot] = stack;
    const others = stacks.filter((other) => other !== stack).flat();
    const places = cross(OFFSETS, DISTANCES, (offset, dx) =>
      stack.map(({ text, fill }, row) => ({
        text,
        x: dot.x + dx,
        y: Math.round(dot.y + offset * size) + (row - (stack.length - 1) / 2) * (size + 1),
        style: { fill, halo: palette.paper, size, bold: true, anchor: dx > 0 ? 'start' : 'end' } as const,
      })),
    ).filter((rows) => rows.every(({ text, x, y, style }) => placer.fits(text, x, y, style)));
    const best = least(places, (rows) =>
      sum(rows, ({ text, x, y, style }) => {
        const area = textBox(text, x, y, style);
        const distanceTo = (point: Point): number => Math.hypot(x - point.x, y - point.y);
        let cost = distanceTo(dot);
        if (x < dot.x) cost += COST.left;
        if (crossesLine(area)) cost += COST.line;
        if (crossesGhost(area)) cost += COST.ghost;
        if (others.some((other) => distanceTo(other) < distanceTo(dot))) cost += COST.pastDot;
        return cost;
      }),
    );
    if (!best) surface.omit?.(dot.text);
    for (const { text, x, y, style } of best ?? [])
      placer.write(text, x, y, style, crossesLine(textBox(text, x, y, style)) ? palette.paper : undefined);
  }
}
