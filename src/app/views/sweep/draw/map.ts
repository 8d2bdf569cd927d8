/** Lays out and draws the Map: a grid with a column per value of the swept parameter and a row per value of a second. */
import type { Column, Comparison } from '../../../../findings/sweep/comparison.ts';
import { formatTick } from '../../../../analysis/studies/sweep/format.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import type { Rect, Size, Surface } from '../../drawing/draw/surface.ts';
import { textWidth, truncate, wrapText } from '../../drawing/draw/text.ts';
import type { CellContent, CellScheme } from './cells.ts';

/** Room for the rows' title above the grid, and for the ticks and the axis title below it, in pixels. */
const TOP_MARGIN = 22;
const BOTTOM_MARGIN = 36;
const GAP = 3;
const LINE_HEIGHT = 14;
const DETAIL_FONT = { size: 13 };

export interface MapRow {
  label: string;
  comparison: Comparison;
}

export interface MapSpec {
  /** The title of the second parameter. */
  rowLabel: string;
  rows: readonly MapRow[];
}

export interface MapCell {
  row: number;
  column: Column;
  rect: Rect;
}

export function layOutMap({ rows }: MapSpec, size: Size): MapCell[] {
  const left = Math.max(...rows.map(({ label }) => textWidth(label))) + 12;
  const height = (size.height - TOP_MARGIN - BOTTOM_MARGIN) / rows.length;
  return rows.flatMap(({ comparison }, row) => {
    const columns = comparison.columns.filter(({ at }) => at !== comparison.sweep.axis.baselineAt);
    const width = (size.width - left) / columns.length;
    return columns.map((column, index) => ({
      row,
      column,
      rect: {
        x: left + index * width,
        y: TOP_MARGIN + row * height,
        width: width - GAP,
        height: height - GAP,
      },
    }));
  });
}

function drawCell(
  surface: Surface,
  palette: Palette,
  rect: Rect,
  { title, detail = '', fill }: CellContent,
): void {
  surface.path({ fill, stroke: palette.grid }, (path) => roundedRect(path, rect, 4));
  const width = rect.width - 6;
  // A cell without a result has the paper's colour, and plain text.
  const font = { bold: fill !== palette.paper };
  const titles = wrapText(title, width, font);
  const spareLines = Math.floor(rect.height / LINE_HEIGHT) - titles.length;
  const details = wrapText(detail, width, DETAIL_FONT);
  const shownTitles = spareLines < 0 ? [truncate(title, width, font)] : titles;
  // The detail is shown only if it fits with no word cut.
  const shownDetails = details.length <= spareLines && details.join(' ') === detail ? details : [];
  const lines = [
    ...shownTitles.map((text) => ({ text, font })),
    ...shownDetails.map((text) => ({ text, font: DETAIL_FONT })),
  ];
  lines.forEach((line, index) => {
    const y = rect.y + rect.height / 2 + (index - (lines.length - 1) / 2) * LINE_HEIGHT;
    surface.text(line.text, rect.x + rect.width / 2, y, {
      ...line.font,
      fill: palette.ink,
      anchor: 'middle',
    });
  });
}

export function drawMap(
  surface: Surface,
  palette: Palette,
  spec: MapSpec,
  scheme: CellScheme,
  size: Size,
): void {
  const { axis } = spec.rows[0].comparison.sweep;
  const cells = layOutMap(spec, size);
  const fill = palette.soft;
  surface.text(spec.rowLabel, 0, 9, { fill });
  surface.text(axis.label, size.width - GAP, size.height - 9, { fill, anchor: 'end' });
  for (const { row, column, rect } of cells) {
    drawCell(surface, palette, rect, scheme.content(column));
    const startsRow = column.at === cells[0].column.at;
    if (startsRow)
      surface.text(spec.rows[row].label, rect.x - 8, rect.y + rect.height / 2, { fill, anchor: 'end' });
    if (row === 0)
      surface.text(formatTick(axis, column.at), rect.x + rect.width / 2, size.height - BOTTOM_MARGIN + 9, {
        fill,
        anchor: 'middle',
      });
  }
}
