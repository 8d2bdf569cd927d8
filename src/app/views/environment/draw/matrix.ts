/**
 * Draws a matrix scene: a table of coloured cells, each with a style of its own or shaded by its value. Rows have a
 * label on the left and may have a note on the right. A summary row, such as a total, is set apart and always shown.
 */
import { extent, max, mean, nice } from 'd3';
import { hasDefaultForm } from '../../../../engine/contract/agentNames.ts';
import type { MatrixCell, MatrixRow, MatrixScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, mix, type Palette } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber, formatRangeEnd } from '../../../common/format.ts';
import { textColourOn } from '../../drawing/draw/encoding.ts';
import {
  agentArea,
  type DrawnPanel,
  type HitArea,
  isCompared,
  type Panel,
  type PanelContext,
} from './panel.ts';
import {
  counterparts,
  countStyles,
  drawFittedText,
  findCommonTextSize,
  relatedScenes,
  ScenePainter,
} from './scenePainter.ts';

const MIN_ROW_HEIGHT = 2;
const MIN_SUMMARY_HEIGHT = 20;
const TEXT_ROW_HEIGHT = 19;
/** With more rows or columns, a matrix is read by its colours if there is no room for its text. */
const SMALL_MATRIX = 8;
const MAX_ROW_HEIGHT = 88;
const MAX_CELL_WIDTH = 120;
/** What the row labels are assumed to take, so that the layout does not change with their text. */
const LABEL_WIDTH = 60;
const SUMMARY_GAP = 5;
const GROUP_GAP = 10;
const HEADER_LINE = 18;
const MIN_LABEL_HEIGHT = 13;
const LABEL_GAP = 8;
const NOTE_GAP = 5;
const COLUMN_NAME_GAP = 3;
/** Columns that are wider than this are named even if their names must be shortened. */
const NAMED_COLUMN_WIDTH = 48;
/** The shares of the width that row labels and notes may take. */
const MAX_LABEL_SHARE = 0.36;
const MAX_NOTE_SHARE = 0.25;
/** With less room, a note would be cut to a few letters, so none is drawn. */
const MIN_NOTE_ROOM = 50;
const MIN_CELL_WIDTH = { dense: 6, plain: 36 };
/** The height per row that a large matrix asks for: enough for a label, or only for a stripe of colour. */
const LABELLED_ROW_HEIGHT = 16;
const STRIPE_HEIGHT = 4;
/** The share of blue in the cell with the highest value. */
const MAX_SHADE = 0.85;
const FONT = { size: 13, bold: true };

interface MatrixLayout {
  /** The rows that fit, each with the box around its cells. */
  rows: { row: MatrixRow; box: Rect }[];
  left: number;
  cellWidth: number;
  labelWidth: number;
  noteWidth: number;
  showsColumns: boolean;
  cellsTop: number;
}

const widest = (texts: readonly (string | undefined)[]): number =>
  max(texts, (text) => (text ? textWidth(text, FONT) + LABEL_GAP : 0)) ?? 0;

const hasColumnNames = ({ columns, hidesColumns }: MatrixScene): boolean =>
  !hidesColumns && columns.some(Boolean);

const measureGroupGaps = ({ rows }: MatrixScene): number =>
  GROUP_GAP * rows.slice(1).filter(({ startsGroup }) => startsGroup).length;

const nameRow = ({ data }: PanelContext, { label, agent }: MatrixRow): string =>
  label ?? (agent === undefined ? '' : data.agentName(agent));

const isNumbered = (context: PanelContext, row: MatrixRow): boolean =>
  row.note === undefined && row.agent !== undefined && hasDefaultForm(nameRow(context, row));

/** The greatest height of a row. It is only a little more than the width of a cell, so that cells stay about square. */
const limitRowHeight = ({ columns, isDense }: MatrixScene, width: number): number =>
  clamp(30 + (width - LABEL_WIDTH) / columns.length, 36, isDense ? MAX_ROW_HEIGHT / 2 : MAX_ROW_HEIGHT);

/** The height above the cells. The title and the names of the columns take a line each, and the rows' title shares one. */
function measureHeader(scene: MatrixScene, showsColumns = hasColumnNames(scene)): number {
  const columnLines = (scene.columnTitle ? 1 : 0) + (showsColumns ? 1 : 0);
  return HEADER_LINE * Math.max(columnLines, scene.rowTitle ? 1 : 0);
}

/** Divides the width among row labels, cells and notes. */
function layOut(context: PanelContext, scene: MatrixScene, rect: Rect): MatrixLayout {
  const { columns, rowTitle } = scene;
  const labelWidth = Math.min(
    MAX_LABEL_SHARE * rect.width,
    widest([rowTitle, ...scene.rows.map((row) => nameRow(context, row))]),
  );
  // Compared runs leave the same room for notes, so that their cells are equally wide.
  const notes = counterparts(context, scene).flatMap(({ rows }) => rows.map(({ note }) => note));
  const noteRoom = MAX_NOTE_SHARE * rect.width;
  const noteWidth =
    widest(notes) > noteRoom && noteRoom < MIN_NOTE_ROOM ? 0 : Math.min(noteRoom, widest(notes));
  const room = rect.width - labelWidth - noteWidth;
  const cellWidth = Math.min(MAX_CELL_WIDTH, room / Math.max(1, columns.length));
  const left = rect.x + (room - cellWidth * columns.length) / 2 + labelWidth;
  const fitsColumn = (name: string): boolean => textWidth(name) <= cellWidth - COLUMN_NAME_GAP;
  const showsColumns = hasColumnNames(scene) && (cellWidth > NAMED_COLUMN_WIDTH || columns.every(fitsColumn));
  const cellsTop = rect.y + measureHeader(scene, showsColumns);
  const area = {
    x: left,
    y: cellsTop,
    width: cellWidth * columns.length,
    height: rect.y + rect.height - cellsTop,
  };
  const rows = layOutRows(scene, area, limitRowHeight(scene, rect.width));
  return { rows, left, cellWidth, labelWidth, noteWidth, showsColumns, cellsTop };
}

/** Gives the summary rows a legible height, and divides the rest of `area` among as many other rows as fit. */
function layOutRows(scene: MatrixScene, area: Rect, maxRowHeight: number): MatrixLayout['rows'] {
  const summaries = scene.rows.filter(({ isSummary }) => isSummary).length;
  const height = area.height - summaries * SUMMARY_GAP - measureGroupGaps(scene);
  const evenHeight = Math.min(maxRowHeight, height / scene.rows.length);
  const summaryHeight = Math.max(evenHeight, Math.min(MIN_SUMMARY_HEIGHT, height / (summaries + 1)));
  const rest = height - summaries * summaryHeight;
  const ordinary = scene.rows.filter(({ isSummary }) => !isSummary);
  const shown = new Set(ordinary.slice(0, Math.max(1, Math.floor(rest / MIN_ROW_HEIGHT))));
  const rowHeight = Math.min(maxRowHeight, rest / shown.size);
  let { y } = area;
  return scene.rows
    .filter((row) => row.isSummary || shown.has(row))
    .map((row, index, all) => {
      if (index > 0 && (row.isSummary || all[index - 1].isSummary)) y += SUMMARY_GAP;
      if (index > 0 && row.startsGroup) y += GROUP_GAP;
      const box = { ...area, y, height: row.isSummary ? summaryHeight : rowHeight };
      y += box.height;
      return { row, box };
    });
}

function drawLabels(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: MatrixScene,
  { rows, left, cellWidth, labelWidth, noteWidth, showsColumns, cellsTop }: MatrixLayout,
): void {
  const { palette, agent } = context;
  const width = cellWidth * scene.columns.length;
  const heading = { fill: palette.soft, anchor: 'middle' } as const;
  const headerY = cellsTop - HEADER_LINE / 2 - 1;
  if (scene.columnTitle)
    writeWithin(surface, width, scene.columnTitle, left + width / 2, rect.y + 7, heading);
  if (scene.rowTitle)
    writeWithin(surface, labelWidth, scene.rowTitle, left - LABEL_GAP, headerY, {
      ...heading,
      anchor: 'end',
    });
  if (showsColumns) {
    const style = { ...heading, fill: palette.ink };
    for (const [column, name] of scene.columns.entries())
      writeWithin(
        surface,
        cellWidth - COLUMN_NAME_GAP,
        name,
        left + (column + 0.5) * cellWidth,
        headerY,
        style,
      );
  }
  // Beside other runs, rows that are only numbered have one name, which stands in for the picture's title.
  const ordinary = rows.filter(({ row }) => !row.isSummary);
  const hasOneName =
    scene.isLabelled &&
    isCompared(context) &&
    ordinary.length > 1 &&
    ordinary.every(({ row }) => isNumbered(context, row));
  if (hasOneName) {
    const middle = mean(ordinary, ({ box }) => box.y + box.height / 2) ?? 0;
    writeWithin(surface, labelWidth, 'Agents', left - LABEL_GAP, middle, {
      fill: palette.ink,
      anchor: 'end',
    });
  }
  // Where rows are lower than their labels, labels are skipped until there is room for the next.
  let nextFreeY = -Infinity;
  for (const { row, box } of rows) {
    const y = box.y + box.height / 2;
    if (!row.isSummary && (hasOneName || y < nextFreeY)) continue;
    nextFreeY = y + MIN_LABEL_HEIGHT - 0.01;
    const style = {
      fill: palette.ink,
      bold: row.isSummary || row.agent === agent,
    };
    writeWithin(surface, labelWidth - LABEL_GAP + 1, nameRow(context, row), left - LABEL_GAP, y, {
      ...style,
      anchor: 'end',
    });
    if (row.note && noteWidth > 0)
      writeWithin(surface, noteWidth - NOTE_GAP, row.note, left + width + NOTE_GAP, y, style);
  }
}

const valueLabelOf = ({ valueLabel = 'Value' }: MatrixScene): string => valueLabel;

const shadedValues = ({ rows }: MatrixScene): number[] =>
  rows
    .flatMap(({ cells }) => cells.map((cell) => (cell?.style ? NaN : (cell?.value ?? NaN))))
    .filter(Number.isFinite);

/** The colour scale that all matrices of the same quantity share. Its ends are rounded, so that it seldom changes. */
function createShading(context: PanelContext, scene: MatrixScene) {
  const { grid, series } = context.palette;
  const label = valueLabelOf(scene);
  const alike = relatedScenes(context, scene).filter((other) => valueLabelOf(other) === label);
  const [least = 0, most = 0] = extent(alike.flatMap(shadedValues));
  const [low, high] = scene.valueRange ?? nice(least, most, 5);
  const shade = (value = NaN): string =>
    mix(grid, series[BLUE], MAX_SHADE * (clamp((value - low) / (high - low), 0, 1) || 0));
  const legendItem: LegendItem = {
    label: `${label}: ${formatRangeEnd(low)} to ${formatRangeEnd(high)}`,
    quantity: label,
    mark: 'ramp',
    colour: shade(high),
    secondColour: shade(low),
  };
  return { shade, legend: shadedValues(scene).length > 0 ? [legendItem] : [] };
}

const cellText = ({ text, value }: MatrixCell): string | undefined =>
  text ?? (value === undefined ? undefined : formatNumber(value));

const describeCell = (cell: MatrixCell | null): string =>
  cell ? [cellText(cell), cell.style?.label, cell.mark].filter(Boolean).join(', ') : '';

/** A cell's number if that is what it shows, and otherwise its description. */
const exportCell = (cell: MatrixCell | null): number | string =>
  cell?.value !== undefined && cell.text === undefined ? cell.value : describeCell(cell);

function describeRow(name: string, { cells, note }: MatrixRow, columns: readonly string[]): string {
  const contents = cells.some((cell) => cell && !cell.style)
    ? cells.flatMap((cell, column) => (cell ? `${columns[column]} ${describeCell(cell)}` : [])).join('; ')
    : countStyles(cells.map((cell) => cell?.style));
  return `${[name, contents, note].filter(Boolean).join('. ')}.`;
}

function outlineTiles(surface: Surface, palette: Palette, tiles: readonly Rect[]): void {
  const outlineAll = (stroke: string, extraWidth: number): void => {
    for (const tile of tiles) {
      const width = clamp(tile.height / 12, 1.5, 2.5) + extraWidth;
      surface.path({ stroke, width }, (path) => roundedRect(path, tile, 3));
    }
  };
  // A wider line in the background colour keeps the outline visible on dark cells.
  outlineAll(palette.paper, 3);
  outlineAll(palette.ink, 0);
}

function drawMatrix(surface: Surface, rect: Rect, context: PanelContext, scene: MatrixScene): DrawnPanel {
  const { palette } = context;
  const layout = layOut(context, scene, rect);
  const { rows, cellWidth, left, cellsTop } = layout;
  const painter = new ScenePainter(surface, palette);
  const { shade, legend } = createShading(context, scene);
  const markedTiles: Rect[] = [];
  const markLabels = new Set<string>();
  drawLabels(surface, rect, context, scene, layout);
  const gapIn = ({ height }: Rect): number => clamp(Math.min(cellWidth, height) / 12, 0.5, 3);
  const textSize = findCommonTextSize(
    rows.flatMap(({ row }) => row.cells.map((cell) => (cell ? (cellText(cell) ?? cell.style?.glyph) : ''))),
    { width: cellWidth - (max(rows, ({ box }) => gapIn(box)) ?? 0), height: Infinity },
  );
  const areas = rows.flatMap(({ row, box }) =>
    scene.columns.map((name, column): HitArea => {
      const cell = row.cells.at(column) ?? null;
      const gap = gapIn(box);
      const tile = {
        x: box.x + column * cellWidth,
        y: box.y,
        width: cellWidth - gap,
        height: box.height - gap,
      };
      if (cell?.style) painter.drawTile(tile, cell.style, cellText(cell), textSize);
      else {
        const fill = shade(cell?.value);
        surface.path({ fill, opacity: cell ? 1 : 0.5 }, (path) => roundedRect(path, tile, gap + 1));
        if (cell) drawFittedText(surface, cellText(cell) ?? '', tile, textColourOn(fill, palette), textSize);
      }
      if (cell?.mark) {
        markedTiles.push(tile);
        markLabels.add(cell.mark);
      }
      const describe = (): string[] => [`${nameRow(context, row)}, ${name}`, describeCell(cell) || 'Empty'];
      const editable = cell?.fields && { scene, row: scene.rows.indexOf(row), column };
      return { rect: tile, agent: row.agent ?? scene.columnAgents?.[column], describe, editable };
    }),
  );
  outlineTiles(surface, palette, markedTiles);
  const markLegend = Array.from(
    markLabels,
    (label): LegendItem => ({ label, mark: 'outline', symbol: 'square', colour: palette.ink }),
  );
  const rowAreas = rows.flatMap(({ row, box }) =>
    row.staysClear ? [] : agentArea(context, row.agent, { ...box, width: cellWidth * scene.columns.length }),
  );
  const height = (max(rows, ({ box }) => box.y + box.height) ?? cellsTop) - cellsTop;
  const columnAreas = (scene.columnAgents ?? []).flatMap((agent, column) =>
    agentArea(context, agent, { x: left + column * cellWidth, y: cellsTop, width: cellWidth, height }),
  );
  return {
    areas: [...rowAreas, ...columnAreas, ...areas],
    legend: scene.hidesLegend ? [] : [...painter.legend, ...legend, ...markLegend],
    description: rows.map(({ row }) => describeRow(nameRow(context, row), row, scene.columns)).join(' '),
    note:
      rows.length < scene.rows.length
        ? `Showing ${rows.length} of ${formatCount(scene.rows.length, 'row')}.`
        : '',
  };
}

/** Rows may shrink to a few pixels, unless they are grouped or the matrix is small. */
function measureMinHeight(scene: MatrixScene): number {
  const { rows, columns, isDense } = scene;
  const { length } = rows;
  const gaps = measureGroupGaps(scene);
  if (!isDense && Math.max(length, columns.length) <= SMALL_MATRIX)
    return measureHeader(scene) + gaps + TEXT_ROW_HEIGHT * length;
  const labelledHeight = LABELLED_ROW_HEIGHT * length;
  if (gaps > 0) return MIN_SUMMARY_HEIGHT + gaps + labelledHeight;
  return MIN_SUMMARY_HEIGHT + clamp(STRIPE_HEIGHT * length, Math.min(isDense ? 48 : 60, labelledHeight), 120);
}

function measureFill(scene: MatrixScene, { width, height }: Size): Size {
  const { columns, rows } = scene;
  const gaps = measureGroupGaps(scene) + SUMMARY_GAP * rows.filter(({ isSummary }) => isSummary).length;
  const rowHeight = limitRowHeight(scene, width);
  return {
    width: Math.min(width, LABEL_WIDTH + MAX_CELL_WIDTH * columns.length),
    height: Math.min(height, measureHeader(scene) + gaps + rowHeight * rows.length),
  };
}

export const matrixPanel = (context: PanelContext, scene: MatrixScene): Panel => ({
  title: scene.label,
  minHeight: measureMinHeight(scene),
  maxHeight: 2 * HEADER_LINE + MAX_ROW_HEIGHT * scene.rows.length,
  minWidth:
    scene.minWidth ??
    LABEL_WIDTH + (scene.isDense ? MIN_CELL_WIDTH.dense : MIN_CELL_WIDTH.plain) * scene.columns.length,
  fill: (room) => measureFill(scene, room),
  draw: (surface, rect) => drawMatrix(surface, rect, context, scene),
  table: () => ({
    headers: [scene.rowTitle ?? 'Row', ...scene.columns],
    rows: scene.rows.map((row) => [nameRow(context, row), ...row.cells.map(exportCell)]),
  }),
});
