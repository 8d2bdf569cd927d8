/** Draws a map: its cells, the gaps between its regions, their labels, the two axes and the dot. */
import { range } from 'd3';
import type { CellPlace } from '../../../../findings/map/map.ts';
import { mix } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import { AXIS_FONT, clamp, overlaps, padRect, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth, truncate } from '../../drawing/draw/text.ts';
import type { CellLook } from './cells.ts';
import {
  BOLD_TICK,
  centreOf,
  DOT_RADIUS,
  INDENT,
  LINE_HEIGHT,
  MARGIN,
  type MapLayout,
  TICK_GAP,
} from './layout.ts';

const GAP = 3;
/** The distance between two lines of hatching, along the map's edge. */
const HATCH_STEP = 7;
const HATCH_INK = 0.16;
const SWATCH = 10;
/** The least distance between the centres of two rows' names, and between two columns' ticks. */
const TICK_ROOM = { rows: 11.5, columns: 7 };

export interface MapMarks {
  /** Absent if the present settings are not on the map. */
  dot?: CellPlace;
  /** Stands in the bottom left corner, unless a key needs that. Absent: the corner stays free of both. */
  hint?: string;
  /** On the page, a menu has the place of the rows' title. */
  hasRowTitle?: boolean;
}

interface PlacedCell extends CellLook, CellPlace {
  rect: Rect;
}

const listCells = ({ look, findRect }: MapLayout): PlacedCell[] =>
  look.cells.flatMap((cells, row) =>
    cells.map((cell, column) => ({ ...cell, row, column, rect: findRect({ row, column }) })),
  );

function fillRects(surface: Surface, fill: string, rects: readonly Rect[]): void {
  surface.path({ fill }, (path) => {
    for (const { x, y, width, height } of rects) path.rect(x, y, width, height);
  });
}

/** The sides of a cell that pass a test of the neighbour there, which is undefined at the map's edge. */
function listSides(
  { look }: MapLayout,
  { row, column, rect }: PlacedCell,
  isParted: (other?: CellLook) => boolean,
): Rect[] {
  const sides: [row: number, column: number, side: Rect][] = [
    [row - 1, column, { ...rect, height: 0 }],
    [row + 1, column, { ...rect, y: rect.y + rect.height, height: 0 }],
    [row, column - 1, { ...rect, width: 0 }],
    [row, column + 1, { ...rect, x: rect.x + rect.width, width: 0 }],
  ];
  return sides.flatMap(([r, c, side]) =>
    isParted(r < 0 || c < 0 ? undefined : look.cells.at(r)?.at(c)) ? side : [],
  );
}

function drawCells(surface: Surface, layout: MapLayout, cells: readonly PlacedCell[]): void {
  const { palette, grid, map, findRect } = layout;
  // Each reaches under the next, so that no seam shows on a scaled screen.
  const fill = ({ fill: colour, rect }: PlacedCell): void =>
    fillRects(surface, colour, [{ ...rect, width: rect.width + 0.5, height: rect.height + 0.5 }]);
  const borders = cells.flatMap((cell) =>
    listSides(layout, cell, (other) => Boolean(cell.region && other?.region && other.region !== cell.region)),
  );
  const { ticks, isList } = map.rows;
  const groups = range(1, isList ? ticks.length : 0).filter((row) => !ticks[row].isVariation);
  const dividers = groups.map((row) => ({ ...grid, y: findRect({ row, column: 0 }).y, height: 0 }));
  surface.clip(grid, () => {
    // The other cells cover the hatching.
    if (cells.some(({ isHatched }) => isHatched))
      surface.path({ stroke: mix(palette.paper, palette.ink, HATCH_INK), width: 1 }, (path) => {
        for (const x of range(grid.x, grid.x + grid.width + grid.height, HATCH_STEP)) {
          path.moveTo(x, grid.y);
          path.lineTo(x - grid.height, grid.y + grid.height);
        }
      });
    for (const cell of cells) if (!cell.isHatched) fill(cell);
    fillRects(
      surface,
      palette.paper,
      [...borders, ...dividers].map((side) => padRect(side, GAP / 2)),
    );
  });
}

/** The labels of the regions, and around them the dashes and the figures. */
function drawTexts(surface: Surface, layout: MapLayout, cells: readonly PlacedCell[], dot?: CellPlace): void {
  const { palette, labels, figures } = layout;
  for (const { row, column, rect, figure, hasNoResult } of cells) {
    const text = hasNoResult ? '–' : figures === 'cells' && figure;
    if (!text) continue;
    const { x, y } = centreOf(rect);
    const width = textWidth(text);
    const own = { x: x - width / 2, y: y - LINE_HEIGHT / 2, width, height: LINE_HEIGHT };
    if (labels.some(({ box }) => overlaps(padRect(box, 2), own))) continue;
    const fill = hasNoResult ? palette.soft : palette.ink;
    if (row !== dot?.row || column !== dot.column) surface.text(text, x, y, { fill, anchor: 'middle' });
    else if (!hasNoResult) surface.text(text, x + DOT_RADIUS + 4, y, { fill, bold: true });
  }
  for (const { lines, box, colour } of labels) {
    let top = box.y;
    for (const { text, height, ...font } of lines) {
      surface.text(text, centreOf(box).x, top + height / 2, { ...font, fill: colour, anchor: 'middle' });
      top += height;
    }
  }
}

/** Every so many ticks, counted from the dot's, so that none is nearer to the next than `room`. */
function thinTicks(count: number, step: number, room: number, present = 0): number[] {
  const every = Math.max(1, Math.ceil(room / step));
  return range(count).filter((i) => i === present || (i % every === 0 && Math.abs(i - present) >= every));
}

function drawRows(surface: Surface, layout: MapLayout, dot?: CellPlace): void {
  const { map, look, palette, grid, size, figures, findRect } = layout;
  const { ticks, isList } = map.rows;
  for (const row of thinTicks(ticks.length, grid.height / ticks.length, TICK_ROOM.rows, dot?.row)) {
    const { label, isVariation } = ticks[row];
    const { y } = centreOf(findRect({ row, column: 0 }));
    const style =
      row === dot?.row ? { ...BOLD_TICK, fill: palette.ink } : { ...AXIS_FONT, fill: palette.soft };
    const indent = isVariation ? INDENT : 0;
    const name = truncate(label, grid.x - TICK_GAP - indent + 1, style);
    if (isList) surface.text(name, indent, y, style);
    else surface.text(name, grid.x - TICK_GAP, y, { ...style, anchor: 'end' });
    if (figures !== 'margin' || !dot) continue;
    const { figure, hasNoResult } = look.cells[row][dot.column];
    surface.text(figure ?? (hasNoResult ? '–' : ''), size.width, y, {
      ...style,
      fill: palette.ink,
      anchor: 'end',
    });
  }
}

function drawColumns(surface: Surface, layout: MapLayout, dot?: CellPlace): void {
  const { map, palette, grid, size, figures, findRect } = layout;
  const { ticks, direction } = map.columns;
  const y = grid.y + grid.height + 11;
  const widths = ticks.map(({ label }) => textWidth(label, BOLD_TICK));
  const room = Math.max(...widths.slice(1).map((width, i) => (width + widths[i]) / 2)) + TICK_ROOM.columns;
  for (const column of thinTicks(ticks.length, grid.width / ticks.length, room, dot?.column)) {
    const style =
      column === dot?.column ? { ...BOLD_TICK, fill: palette.ink } : { ...AXIS_FONT, fill: palette.soft };
    const half = widths[column] / 2;
    const x = clamp(centreOf(findRect({ row: 0, column })).x, half, grid.x + grid.width - half);
    surface.text(ticks[column].label, x, y, { ...style, anchor: 'middle' });
  }
  if (figures === 'margin' && dot)
    surface.text(`at ${ticks[dot.column].label}`, size.width, y, {
      ...AXIS_FONT,
      fill: palette.soft,
      anchor: 'end',
    });
  surface.text(`${direction} →`, size.width, size.height - 8, {
    fill: palette.ink,
    bold: true,
    anchor: 'end',
  });
}

/** Names the winners whose regions have no room for that, or else gives the hint. */
function drawKey(surface: Surface, { labels, palette, size, map }: MapLayout, hint: string): void {
  const isNamed = (title: string): boolean => labels.some((one) => one.title === title && !one.isCut);
  const unnamed = new Map(
    labels.flatMap(({ title, swatch }) => (swatch && !isNamed(title) ? [[title, swatch]] : [])),
  );
  const y = size.height - 8;
  const room = size.width - textWidth(`${map.columns.direction} →`, { bold: true }) - TICK_GAP;
  if (unnamed.size === 0 && textWidth(hint) <= room) surface.text(hint, 0, y, { fill: palette.soft });
  let x = 0;
  for (const [title, swatch] of unnamed) {
    const name = truncate(title, room / unnamed.size - SWATCH - TICK_GAP);
    fillRects(surface, swatch, [{ x, y: y - SWATCH / 2, width: SWATCH, height: SWATCH }]);
    surface.text(name, x + SWATCH + 3, y, { fill: palette.ink });
    x += SWATCH + textWidth(name) + 3 + TICK_GAP;
  }
}

export function drawMap(surface: Surface, layout: MapLayout, { dot, hint, hasRowTitle }: MapMarks): void {
  const { palette, map, findRect } = layout;
  const cells = listCells(layout);
  drawCells(surface, layout, cells);
  drawTexts(surface, layout, cells, dot);
  drawRows(surface, layout, dot);
  drawColumns(surface, layout, dot);
  if (hint !== undefined) drawKey(surface, layout, hint);
  if (hasRowTitle) surface.text(map.rows.label, 0, MARGIN.top / 2, { fill: palette.ink, bold: true });
  if (!dot) return;
  const { x, y } = centreOf(findRect(dot));
  surface.path({ fill: palette.paper, stroke: palette.ink, width: 2 }, (path) =>
    circle(path, x, y, DOT_RADIUS),
  );
}
