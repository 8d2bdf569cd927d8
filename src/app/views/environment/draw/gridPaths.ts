/**
 * Extras of a grid scene: titles above it, agents' trails on it,
 * and under it a disc for each fall off a cliff. A trail is the list of cells that the agent visited. `grid` is the
 * rectangle of all cells, and `boxes` holds that of each cell.
 */
import { range, sum } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import {
  clamp,
  type Font,
  type Point,
  type Rect,
  type Size,
  type Surface,
} from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { ScenePainter } from './scenePainter.ts';

export const TITLES_HEIGHT = 26;
const TITLE_GAP = 16;
/** The height of the piles of falls, in cells. */
export const FALL_ROWS = 3;
/** The diameter of a fall's disc, as a share of the room that it has. */
const DISC_SHARE = 0.92;
/** A trail misses a cell's centre by up to this share of the cell, so that repeated visits stay apart. */
const SCATTER = 0.3;
/** As a share of a cell. */
const APPROACH_WIDTH = 0.16;
const WALK_OPACITY = 0.5;
const TRAIL_OPACITY = 0.3;
/** A longer trail has a thinner line. */
const MAX_BOLD_STEPS = 100;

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

/** A point near the centre of each visited cell. The first, and those from `lastStep` on, are exactly at the centre. */
function placeTrail(visited: readonly Rect[], lastStep: number): Point[] {
  return visited.map(({ x, y, width: size }, step) => {
    const isEnd = step === 0 || step >= lastStep;
    const reach = isEnd ? 0 : SCATTER * size;
    // Multiples of two irrational numbers give offsets that look random.
    return {
      x: x + size / 2 + reach * scatter(step * step, Math.SQRT2),
      y: y + size / 2 + reach * scatter(step * step, Math.PI),
    };
  });
}

interface Curve {
  from: Point;
  via: Point;
  to: Point;
}

/** A smooth line through the visited cells, made of one curve per step. */
function listCurves(
  trail: readonly number[],
  boxes: readonly Rect[],
  searchSteps = trail.length - 1,
): Curve[] {
  const size = boxes[0].width;
  const visited = trail.map((cell) => boxes[cell]);
  const points = placeTrail(visited, searchSteps);
  // Where the curves of two consecutive steps join. At either end and after a jump, the line breaks off.
  const findJoint = (step: number, other: number): Point => {
    if (other < 0 || other >= trail.length) return points[step];
    const distance = Math.hypot(visited[step].x - visited[other].x, visited[step].y - visited[other].y);
    const areAdjacent = distance < 2 * size;
    return areAdjacent ? halfway(points[step], points[other]) : points[step];
  };
  return points.map((via, step) => ({ from: findJoint(step, step - 1), via, to: findJoint(step, step + 1) }));
}

export function drawTrails(
  surface: Surface,
  palette: Palette,
  scene: GridScene,
  boxes: readonly Rect[],
): void {
  const { trail = [], walks = [], cellKinds, cells } = scene;
  const size = boxes[0].width;
  const longest = Math.max(trail.length, ...walks.map((walk) => walk.cells.length));
  const width = longest > MAX_BOLD_STEPS ? 1.25 : clamp(size / 11, 1.25, 5);
  const draw = (style: Parameters<Surface['path']>[0], curves: readonly Curve[]): void => {
    if (curves.length === 0) return;
    surface.path(style, (path) => {
      for (const { from, via, to } of curves) {
        path.moveTo(from.x, from.y);
        path.quadraticCurveTo(via.x, via.y, to.x, to.y);
      }
    });
  };
  // A lone trail stops short of a last cell that has a label, such as the goal.
  const endsOnFloor = cellKinds[cells[trail[trail.length - 1]]] === 'floor';
  const lone = listCurves(trail, boxes).slice(0, endsOnFloor ? undefined : -1);
  const [searches, approaches]: Curve[][] = [lone, []];
  for (const walk of walks) {
    for (const [step, curve] of listCurves(walk.cells, boxes, walk.searchSteps).entries()) {
      // Walks pass under the prey, so that its name stays legible.
      if (cellKinds[cells[walk.cells[step]]] === 'prey') continue;
      const { from, via, to } = curve;
      if (step === walk.searchSteps) {
        searches.push({ from, via, to: via });
        approaches.push({ from: via, via, to });
      } else (step < walk.searchSteps ? searches : approaches).push(curve);
    }
  }
  draw({ stroke: palette.soft, width, opacity: walks.length > 0 ? WALK_OPACITY : TRAIL_OPACITY }, searches);
  draw({ stroke: palette.series[BLUE], width: APPROACH_WIDTH * size }, approaches);
}

/** A dot with ripples wherever a message ended a walk's search. */
export function drawReports(
  surface: Surface,
  palette: Palette,
  { walks = [], cells, cellKinds }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const colour = resolveColour(palette, hueColours.pink);
  const places = walks.filter(({ isTold }) => isTold).map((walk) => walk.cells[walk.searchSteps]);
  for (const cell of new Set(places)) {
    const { x, y, width: size } = boxes[cell];
    const draw = (style: Parameters<Surface['path']>[0], share: number): void =>
      surface.path(style, (path) => circle(path, x + size / 2, y + size / 2, share * size));
    draw({ stroke: colour, width: size / 24, opacity: 0.6 }, 0.48);
    if (cellKinds[cells[cell]] === 'prey') continue;
    draw({ stroke: colour, width: size / 18 }, 0.33);
    draw({ fill: colour }, 0.19);
  }
  return places.length > 0 ? [{ label: 'Told of a sighting', mark: 'symbol', colour }] : [];
}

/** A disc for each fall, hanging from the grid's lower edge. They shrink if a pile would not fit. */
export function drawFalls(surface: Surface, palette: Palette, scene: GridScene, grid: Rect): LegendItem[] {
  if (!scene.falls) return [];
  const { label, byColumn } = scene.falls;
  const painter = new ScenePainter(surface, palette);
  const columnWidth = grid.width / scene.width;
  // With k discs to a row, a pile that is one cell wide and `FALL_ROWS` cells high holds k² × `FALL_ROWS` of them.
  const perRow = Math.max(2, Math.ceil(Math.sqrt(Math.max(...byColumn) / FALL_ROWS)));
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
