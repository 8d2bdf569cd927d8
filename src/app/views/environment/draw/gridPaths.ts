/** Extras of a grid scene: titles above it, the agents' trails on it, and under it a disc for each fall off a cliff. */
import { range, sum } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { ScenePainter } from './scenePainter.ts';

export const TITLES_HEIGHT = 26;
const TITLE_GAP = 16;
/** The height of the piles of falls, in cells. */
export const FALL_ROWS = 3;
/** A curved trail misses a cell's centre by up to this share of the cell, so that repeated visits stay apart. */
const SCATTER = 0.3;
/** A longer trail has a thinner line. */
const MAX_BOLD_STEPS = 100;
/** The width of a straight trail, as a share of a cell. */
const BAND_SHARE = 0.2;

export function drawTitles(surface: Surface, palette: Palette, { titles = [] }: GridScene, grid: Rect): void {
  const font = { size: grid.width < 400 ? 14 : 17, bold: true };
  const widths = titles.map(({ text }) => textWidth(text, font) + TITLE_GAP);
  for (const [index, { text, colour }] of titles.entries()) {
    const room = (grid.width * widths[index]) / sum(widths);
    const x = grid.x + (grid.width * sum(widths.slice(0, index))) / sum(widths) + room / 2;
    const fill = colour === 'grey' ? palette.soft : resolveColour(palette, hueColours[colour]);
    writeWithin(surface, room, text, x, grid.y - TITLES_HEIGHT / 2, { ...font, fill, anchor: 'middle' });
  }
}

/** An offset from −1 to 1 that differs from step to step, but not from frame to frame. */
const scatter = (step: number, ratio: number): number => 2 * ((step * ratio) % 1) - 1;

const halfway = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });

export function drawTrails(
  surface: Surface,
  palette: Palette,
  { trails = [], cellKinds, cells: kinds }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const size = boxes[0].width;
  const legend = new Map<string, LegendItem>();
  for (const [trail, { cells, styles, isStraight }] of trails.entries()) {
    const points = cells.map((cell, step): Point => {
      const reach = isStraight || step === 0 || step === cells.length - 1 ? 0 : SCATTER * size;
      const phase = step * step + 17 * trail;
      return {
        x: boxes[cell].x + size / 2 + reach * scatter(phase, Math.SQRT2),
        y: boxes[cell].y + size / 2 + reach * scatter(phase, Math.PI),
      };
    });
    // Where the pieces of two steps join. After a fall, or across the border of a torus, the line breaks off.
    const findJoint = (step: number, other: number): Point => {
      const [own, next] = [boxes[cells[step]], boxes[cells[other] ?? cells[step]]];
      const isAdjacent = Math.hypot(own.x - next.x, own.y - next.y) < 2 * size;
      return isAdjacent ? halfway(points[step], points[other] ?? points[step]) : points[step];
    };
    const curveWidth = cells.length > MAX_BOLD_STEPS ? 1.25 : clamp(size / 11, 1.25, 5);
    const width = isStraight ? BAND_SHARE * size : curveWidth;
    for (const [hue, label] of new Map(styles.map((style) => [style.colour, style.label]))) {
      const colour = resolveColour(palette, hueColours[hue]);
      surface.path({ stroke: colour, width }, (path) => {
        for (const [step, { x, y }] of points.entries()) {
          const kind = cellKinds[kinds[cells[step]]];
          const isLast = step === cells.length - 1;
          const wouldCoverLabel = kind === 'prey' || ((isStraight || isLast) && kind !== 'floor');
          if (styles[step].colour !== hue || wouldCoverLabel) continue;
          const [from, to] = [findJoint(step, step - 1), findJoint(step, step + 1)];
          path.moveTo(from.x, from.y);
          if (isStraight) {
            path.lineTo(x, y);
            path.lineTo(to.x, to.y);
          } else path.quadraticCurveTo(x, y, to.x, to.y);
        }
      });
      if (label) legend.set(label, { label, mark: 'line', colour });
    }
  }
  return [...legend.values()];
}

/** A disc for each fall, hanging from the grid's lower edge. They shrink if a pile would not fit. */
export function drawFalls(surface: Surface, palette: Palette, scene: GridScene, grid: Rect): LegendItem[] {
  if (!scene.falls) return [];
  const { label, byColumn } = scene.falls;
  const painter = new ScenePainter(surface, palette);
  const columnWidth = grid.width / scene.width;
  const perRow = Math.max(2, Math.ceil(Math.sqrt(Math.max(...byColumn) / FALL_ROWS)));
  const pitch = columnWidth / perRow;
  for (const [column, count] of byColumn.entries())
    for (const fall of range(count)) {
      const row = Math.floor(fall / perRow);
      const across = (fall % perRow) - (Math.min(perRow, count - row * perRow) - 1) / 2;
      const centre = {
        x: grid.x + (column + 0.5) * columnWidth + 0.92 * across * pitch,
        y: grid.y + grid.height + (row + 0.5) * pitch,
      };
      painter.drawDisc(centre, 0.46 * pitch, { label, colour: 'wrong', glyph: '×' });
    }
  return painter.discLegend;
}
