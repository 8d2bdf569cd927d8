/** The learned values of a grid scene: the shading of its cells, the numbers along a route, and their caption. */
import { extent, nice, range } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { formatNumber, formatRangeEnd } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, GREEN, mix, type Palette } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Font, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { TITLES_HEIGHT } from './gridPaths.ts';
import { drawFittedText } from './scenePainter.ts';

const RAMP_STEPS = 32;
/** The colour of the highest value, and its share in the cell. It stays pale, so that the agents stand out. */
const PALE_RAMP = { hue: BLUE, strength: 0.38, ticks: 5 };
/** Values under titles are the subject of the picture, and deepen towards the colour of the goal. */
const STRONG_RAMP = { hue: GREEN, strength: 0.6, ticks: 10 };
/** In smaller cells, a number would not be legible. */
const MIN_NUMBERED_CELL = 32;
/** The size of a number's tag, as shares of the cell. */
const [TAG_WIDTH, TAG_HEIGHT] = [0.8, 0.44];

/** The colour scale of the `shaded` values, which may include those of compared runs. */
export function createValueScale(
  palette: Palette,
  scene: GridScene,
  shaded: readonly number[],
): { shadeOf(cell: number): string; legend: LegendItem[] } {
  const { hue, strength, ticks } = scene.titles ? STRONG_RAMP : PALE_RAMP;
  const [least = 0, most = 0] = extent(shaded);
  // The ends are rounded to a tick, so that the scale seldom changes.
  const [min, max] = nice(Number(least.toPrecision(3)), Number(most.toPrecision(3)), ticks);
  const ramp = range(RAMP_STEPS + 1).map((step) =>
    mix(palette.grid, palette.series[hue], (strength * step) / RAMP_STEPS),
  );
  const quantity = scene.valueLabel ?? 'Value';
  const label = `${quantity}: ${formatRangeEnd(min, 2)} to ${formatRangeEnd(max, 2)}`;
  return {
    shadeOf(cell) {
      const share = ((scene.values?.[cell] ?? min) - min) / (max - min) || 0;
      return ramp[clamp(Math.round(share * RAMP_STEPS), 0, RAMP_STEPS)];
    },
    legend:
      min < max ? [{ label, quantity, mark: 'ramp', colour: ramp[RAMP_STEPS], secondColour: ramp[0] }] : [],
  };
}

/** Whether the cells of a route show their values in place of their greedy actions. */
export const hasNumberedRoute = ({ valueCaption, routes }: GridScene, cellSize: number): boolean =>
  valueCaption !== undefined && routes !== undefined && cellSize >= MIN_NUMBERED_CELL;

/** Writes a cell's value on a tag, which lies on the route. */
export function drawValueTag(surface: Surface, palette: Palette, box: Rect, value: number): void {
  const [width, height] = [TAG_WIDTH * box.width, TAG_HEIGHT * box.height];
  const tag = { x: box.x + (box.width - width) / 2, y: box.y + (box.height - height) / 2, width, height };
  const look = { fill: palette.paper, stroke: palette.series[BLUE], width: 2 };
  surface.path(look, (path) => roundedRect(path, tag, height / 2));
  drawFittedText(surface, formatNumber(value, 2), tag, palette.ink);
}

export function drawValueCaption(
  surface: Surface,
  palette: Palette,
  { valueCaption }: GridScene,
  grid: Rect,
  font: Font,
): void {
  if (!valueCaption) return;
  const [x, y] = [grid.x + grid.width / 2, grid.y + grid.height + TITLES_HEIGHT / 2];
  const style = { ...font, fill: palette.series[STRONG_RAMP.hue], anchor: 'middle' } as const;
  writeWithin(surface, grid.width, valueCaption, x, y, style);
}
