/**
 * Extras of a grid scene: titles above it, an agent's trail on it, beside it a bar of an episode's steps,
 * and under it a disc for each fall off a cliff. A trail is the list of cells that the agent visited. `grid` is the
 * rectangle of all cells, and `boxes` holds that of each cell.
 */
import { max, range, sum } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import {
  clamp,
  type Font,
  type Point,
  type Rect,
  type Size,
  type Surface,
} from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import type { PanelContext } from './panel.ts';
import { counterparts, ScenePainter } from './scenePainter.ts';

export const TITLES_HEIGHT = 26;
const TITLE_GAP = 16;
/** The height of the piles of falls, in cells. */
export const FALL_ROWS = 1;
/** A pile's discs shrink only once it needs more than this many to a row. */
const MIN_FALLS_PER_ROW = 3;
/** The diameter of a fall's disc, as a share of the room that it has. */
const DISC_SHARE = 0.92;
/** A trail misses a cell's centre by up to this share of the cell, so that repeated visits stay apart. */
const SCATTER = 0.3;
const TRAIL_OPACITY = 0.35;
/** A longer trail is one device pixel wide, which a canvas strokes many times faster than any wider line. */
const MAX_BOLD_STEPS = 100;
/** The widths of the column for the steps and of the bar in it, as shares of the grid's. */
export const STEPS_SHARE = 0.56;
const BAR_SHARE = 0.24;
/** The bar is as high as the grid with this many steps, or with those of the longest compared episode. */
const MIN_FULL_STEPS = 12;
/** The tiles of the bar have a gap between them only if each gets this many pixels of height. */
const MIN_GAPPED_PITCH = 4;

export const fitTitles = ({ width }: Size): Font => ({ size: width < 400 ? 14 : 17, bold: true });

/** The titles share the width in proportion to their lengths. */
export function drawTitles(
  surface: Surface,
  palette: Palette,
  { titles = [] }: GridScene,
  grid: Rect,
  font: Font,
): void {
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

/** A point near the centre of each visited cell. The first and the last are exactly at the centre. */
function placeTrail(visited: readonly Rect[]): Point[] {
  return visited.map(({ x, y, width: size }, step) => {
    const isEnd = step === 0 || step === visited.length - 1;
    const reach = isEnd ? 0 : SCATTER * size;
    // Multiples of two irrational numbers give offsets that look random.
    return {
      x: x + size / 2 + reach * scatter(step * step, Math.SQRT2),
      y: y + size / 2 + reach * scatter(step * step, Math.PI),
    };
  });
}

/** A smooth line through the visited cells, made of one curve per step. */
export function drawTrail(
  surface: Surface,
  palette: Palette,
  { trail = [], cellKinds, cells }: GridScene,
  boxes: readonly Rect[],
): void {
  if (trail.length === 0) return;
  const size = boxes[0].width;
  const visited = trail.map((cell) => boxes[cell]);
  const points = placeTrail(visited);
  // Where the curves of two consecutive steps join. At either end and after a jump, the line breaks off.
  const findJoint = (step: number, other: number): Point => {
    if (other < 0 || other >= trail.length) return points[step];
    const distance = Math.hypot(visited[step].x - visited[other].x, visited[step].y - visited[other].y);
    const areAdjacent = distance < 2 * size;
    return areAdjacent ? halfway(points[step], points[other]) : points[step];
  };
  const width = trail.length > MAX_BOLD_STEPS ? 1 / (surface.ratio ?? 1) : clamp(size / 11, 1.25, 5);
  surface.path({ stroke: palette.soft, width, opacity: TRAIL_OPACITY }, (path) => {
    for (const [step, { x, y }] of points.entries()) {
      // The line stays out of the cells that have a label, such as the start and the goal.
      if (cellKinds[cells[trail[step]]] !== 'floor') continue;
      const [from, to] = [findJoint(step, step - 1), findJoint(step, step + 1)];
      path.moveTo(from.x, from.y);
      path.quadraticCurveTo(x, y, to.x, to.y);
    }
  });
}

/** A bar to the right of the grid, with an episode's steps from the bottom up. Compared runs share its scale. */
export function drawSteps(
  surface: Surface,
  context: PanelContext,
  scene: GridScene,
  grid: Rect,
  font: Font,
): LegendItem[] {
  if (!scene.steps) return [];
  const { title, styles } = scene.steps;
  const longest = max(counterparts(context, scene), ({ steps }) => steps?.styles.length) ?? 0;
  const pitch = grid.height / Math.max(MIN_FULL_STEPS, longest);
  const height = pitch < MIN_GAPPED_PITCH ? pitch : pitch - 1;
  const width = BAR_SHARE * grid.width;
  const centre = grid.x + (1 + STEPS_SHARE / 2) * grid.width;
  const topAfter = (count: number): number => grid.y + grid.height - count * pitch;
  const painter = new ScenePainter(surface, context.palette);
  for (const [step, style] of styles.entries())
    painter.drawTile({ x: centre - width / 2, y: topAfter(step + 1), width, height }, style);
  const titleRoom = STEPS_SHARE * grid.width - TITLE_GAP / 2;
  const titleStyle = { ...font, fill: context.palette.ink, anchor: 'middle' } as const;
  writeWithin(surface, titleRoom, title, centre, topAfter(styles.length) - TITLES_HEIGHT / 2, titleStyle);
  return painter.legend;
}

/** A disc for each fall, hanging from the grid's lower edge. They shrink if a pile would not fit. */
export function drawFalls(surface: Surface, palette: Palette, scene: GridScene, grid: Rect): LegendItem[] {
  if (!scene.falls) return [];
  const { label, byColumn } = scene.falls;
  const painter = new ScenePainter(surface, palette);
  const columnWidth = grid.width / scene.width;
  // With k discs to a row, a pile that is one cell wide and `FALL_ROWS` cells high holds k² × `FALL_ROWS` of them.
  const perRow = Math.max(MIN_FALLS_PER_ROW, Math.ceil(Math.sqrt(Math.max(...byColumn) / FALL_ROWS)));
  const pitch = columnWidth / perRow;
  for (const [column, count] of byColumn.entries())
    for (const fall of range(count)) {
      const row = Math.floor(fall / perRow);
      const discsInRow = Math.min(perRow, count - row * perRow);
      const fromMiddle = (fall % perRow) - (discsInRow - 1) / 2;
      const centre = {
        x: grid.x + (column + 0.5) * columnWidth + DISC_SHARE * fromMiddle * pitch,
        y: grid.y + grid.height + (row + 0.5) * pitch,
      };
      painter.drawDisc(centre, (DISC_SHARE / 2) * pitch, { label, colour: 'wrong', glyph: '×' });
    }
  return painter.discLegend;
}
