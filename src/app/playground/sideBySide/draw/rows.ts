/**
 * Draws compared runs as a table. Each row has a run's name, a diagram of its traffic, and a bar in each `Column`.
 * Lengths are in pixels, and a text's y is its middle.
 */
import { max, range, sum } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { BLUE, hueColours, type Palette, resolveColour } from '../../../views/drawing/draw/palette.ts';
import { segment } from '../../../views/drawing/draw/shapes.ts';
import {
  clamp,
  type Point,
  type Rect,
  type Size,
  type Surface,
} from '../../../views/drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../../views/drawing/draw/text.ts';
import { guardLabels, writeWithin } from '../../../views/drawing/draw/labels.ts';
import type { DataTable } from '../../../views/export/draw/figure.ts';
import { formatCount, formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { textColourOn } from '../../../views/drawing/draw/encoding.ts';
import type { WeightedEdge } from '../../../views/network/draw/traffic.ts';
import { drawDiagram } from './diagram.ts';
import type { Column, Measurement } from './measures.ts';

/** A narrower picture has each name above its bars, and a small diagram beside both. */
const MIN_WIDE_WIDTH = 640;
const NAME_WIDTH = 150;
const DIAGRAM_WIDTH = 116;
const SMALL_DIAGRAM_WIDTH = 44;
const GAP = 26;
const NARROW_GAP = 10;
/** From the top of a row in a narrow picture: its two lines of text, and the top of its bars. */
const NARROW_ROW = { name: 11, description: 25, bar: 35, marginBelow: 5 };
const MAX_ROW_HEIGHT = 110;
const BAR_HEIGHT = { min: 8, max: 28, shareOfRow: 0.42 };
const KEY_FONT = { size: 13 };
const KEY_LINE_HEIGHT = 16;
/** An item of the key is a square swatch, with its label `indent` from its left edge. */
const KEY_ITEM = { swatch: 10, indent: 14, gap: 10 };
/** A column that is wider than this has larger type. */
const ROOMY_COLUMN = 150;
const NAME_LINE_HEIGHT = 17;
/** Between the end of a bar and its value. */
const VALUE_GAP = 6;

export interface ComparedRun {
  label: string;
  /** Written under the label, such as a change that the run has followed, or an error. */
  remark?: string;
  /** How the design works, in a few words. A remark replaces it. */
  note?: string;
  data?: RunData;
  edges: readonly WeightedEdge[];
}

export interface RunRows {
  runs: readonly ComparedRun[];
  columns: readonly Column[];
}

const formatValue = (value: number, unit: string): string =>
  formatQuantity(unit === '%' ? Math.round(value) : Number(value.toPrecision(3)), unit);

/** Whole numbers that sum to the rounded total, by the largest remainder method. */
export function roundParts(parts: readonly number[]): number[] {
  const rounded = parts.map(Math.floor);
  const byRemainder = range(parts.length).sort((a, b) => (parts[b] % 1) - (parts[a] % 1));
  for (const part of byRemainder.slice(0, Math.round(sum(parts)) - sum(rounded))) rounded[part] += 1;
  return rounded;
}

const formatParts = ({ parts }: Measurement, unit: string): string[] =>
  (unit === '%' ? roundParts(parts) : parts).map((value) => formatValue(value, unit));

/** Draws a column's title, method and key. Returns the height that they take. */
function drawHeading(surface: Surface, palette: Palette, column: Column, x: number, width: number): number {
  const style = { fill: palette.ink, size: width > ROOMY_COLUMN ? 15 : 13, bold: true };
  let y = 10;
  for (const line of wrapText(column.title, width, style)) {
    surface.text(line, x, y, style);
    y += style.size + 3;
  }
  const method = { ...KEY_FONT, fill: palette.soft };
  for (const line of wrapText(column.method, width, method)) {
    surface.text(line, x, y, method);
    y += KEY_LINE_HEIGHT;
  }
  // `drawKey` gives the middle of the next line, so the heading ends a little above it.
  return drawKey(surface, palette, column, { x, y }, width) - 4;
}

/** Draws a swatch and a label for each part, which flow from left to right and wrap. Returns the next line's y. */
function drawKey(surface: Surface, palette: Palette, column: Column, { x, y }: Point, width: number): number {
  const { swatch, indent, gap } = KEY_ITEM;
  let left = x;
  for (const { label, colour } of column.parts) {
    const itemWidth = indent + textWidth(label, KEY_FONT);
    const needsNewLine = left > x && left + itemWidth > x + width;
    if (needsNewLine) {
      left = x;
      y += KEY_LINE_HEIGHT;
    }
    surface.path({ fill: resolveColour(palette, hueColours[colour]) }, (path) =>
      path.rect(left, y - swatch / 2, swatch, swatch),
    );
    for (const [i, line] of wrapText(label, width - indent, KEY_FONT).entries()) {
      if (i > 0) y += KEY_LINE_HEIGHT;
      surface.text(line, left + indent, y, { ...KEY_FONT, fill: palette.ink });
    }
    left += itemWidth + gap;
  }
  return column.parts.length > 0 ? y + KEY_LINE_HEIGHT : y;
}

/** The value at which a bar fills its column. */
function scaleLimit({ unit, parts, measurements }: Column): number {
  const largest = max(measurements, ({ value, interval }) => interval?.[1] ?? value) ?? 0;
  if (unit !== '%') return largest;
  // A plain percentage has a scale up to 100. A stacked one is enlarged, in steps of 25 so that the scale seldom
  // changes.
  return Math.max(parts.length > 0 ? 0 : 100, 25 * Math.ceil(largest / 25));
}

/** A horizontal error bar with end caps, outlined so that it shows on any fill. */
function drawErrorBar(surface: Surface, palette: Palette, low: number, high: number, y: number): void {
  const outline = { stroke: palette.paper, width: 4 };
  const line = { stroke: palette.ink, width: 2 };
  for (const style of [outline, line])
    surface.path(style, (path) => {
      segment(path, low, y, high, y);
      for (const end of [low, high]) segment(path, end, y - 5, end, y + 5);
    });
}

/** Draws one measurement, as a plain or stacked bar with its interval, and its value at the end. */
function drawBar(surface: Surface, palette: Palette, column: Column, bar: Measurement, rect: Rect): void {
  const { unit, parts, measurements } = column;
  const style = { fill: palette.ink, size: rect.width > ROOMY_COLUMN ? 20 : 13, bold: true };
  const valueWidth = max(measurements, ({ value }) => textWidth(formatValue(value, unit), style)) ?? 0;
  const fullLength = rect.width - valueWidth - VALUE_GAP;
  const limit = scaleLimit(column);
  const lengthOf = (value: number): number => (value > 0 ? (value / limit) * fullLength : 0);
  const middle = rect.y + rect.height / 2;
  const fillBar = (x: number, width: number, fill: string): void =>
    surface.path({ fill }, (path) => path.rect(x, rect.y, width, rect.height));

  const isStacked = bar.parts.some((value) => value > 0);
  if (!isStacked) fillBar(rect.x, lengthOf(bar.value), palette.series[BLUE]);
  // `bar.parts` has the values of the parts, and the column's `parts` their colours, in the same order.
  const texts = formatParts(bar, unit);
  let x = rect.x;
  for (const [part, value] of bar.parts.entries()) {
    const fill = resolveColour(palette, hueColours[parts[part].colour]);
    const length = lengthOf(value);
    // One pixel is left between the parts.
    fillBar(x, Math.max(0, length - 1), fill);
    const isOneOfSeveral = value < bar.value;
    const hasRoomForText = textWidth(texts[part]) + 4 < length;
    if (unit === '%' && isOneOfSeveral && hasRoomForText)
      surface.text(texts[part], x + length / 2, middle, {
        fill: textColourOn(fill, palette),
        anchor: 'middle',
      });
    x += length;
  }

  if (bar.interval) {
    const [low, high] = bar.interval;
    drawErrorBar(surface, palette, rect.x + lengthOf(low), rect.x + lengthOf(high), middle);
  }
  const end = rect.x + lengthOf(bar.interval?.[1] ?? bar.value);
  surface.text(formatValue(bar.value, unit), end + VALUE_GAP, middle, style);
}

const describeSize = ({ data }: ComparedRun): string => (data ? formatCount(data.n, 'agent') : 'Starting…');

const describeRun = (run: ComparedRun): string =>
  run.remark ?? [describeSize(run), ...(run.note ? [run.note] : [])].join(': ');

function drawName(surface: Surface, palette: Palette, run: ComparedRun, rect: Rect): void {
  const bold = { fill: palette.ink, size: 16, bold: true };
  const soft = { fill: palette.soft, size: 13 };
  const lines = [
    ...wrapText(run.label, rect.width, bold).map((text) => ({ text, style: bold })),
    ...wrapText(describeRun(run), rect.width, soft).map((text) => ({ text, style: soft })),
  ].slice(0, Math.max(1, Math.floor(rect.height / NAME_LINE_HEIGHT)));
  const middle = rect.y + rect.height / 2;
  for (const [i, { text, style }] of lines.entries())
    surface.text(text, rect.x, middle + NAME_LINE_HEIGHT * (i - (lines.length - 1) / 2), style);
}

/** Writes a run's name and description on one line each, above its bars. */
function drawCompactName(surface: Surface, palette: Palette, run: ComparedRun, { x, y, width }: Rect): void {
  writeWithin(surface, width, run.label, x, y + NARROW_ROW.name, { fill: palette.ink, size: 13, bold: true });
  writeWithin(surface, width, describeRun(run), x, y + NARROW_ROW.description, {
    ...KEY_FONT,
    fill: palette.soft,
  });
}

interface RowLayout {
  diagram: Rect;
  bar: { y: number; height: number };
}

function layOutWideRow(y: number, height: number): RowLayout {
  const barHeight = Math.min(BAR_HEIGHT.max, BAR_HEIGHT.shareOfRow * height);
  return {
    diagram: { x: NAME_WIDTH, y: y + 3, width: DIAGRAM_WIDTH, height: height - 6 },
    bar: { y: y + (height - barHeight) / 2, height: barHeight },
  };
}

const layOutNarrowRow = (y: number, height: number): RowLayout => ({
  diagram: { x: 0, y: y + 6, width: SMALL_DIAGRAM_WIDTH, height: Math.min(56, height - 6) },
  bar: {
    y: y + NARROW_ROW.bar,
    height: clamp(height - (NARROW_ROW.bar + NARROW_ROW.marginBelow), BAR_HEIGHT.min, BAR_HEIGHT.max),
  },
});

/**
 * Draws the whole comparison, and returns the area of each row. The row with index `highlighted`, if any, is
 * shaded.
 */
export function drawRows(
  target: Surface,
  palette: Palette,
  { runs, columns }: RunRows,
  size: Size,
  highlighted = -1,
): Rect[] {
  const surface = guardLabels(target, size);
  const isWide = size.width >= MIN_WIDE_WIDTH;
  const left = isWide ? NAME_WIDTH + DIAGRAM_WIDTH + 1.5 * GAP : SMALL_DIAGRAM_WIDTH + NARROW_GAP;
  const gap = isWide ? GAP : NARROW_GAP;
  const columnStep = (size.width - left + gap) / Math.max(1, columns.length);
  const headingHeights = columns.map((column, i) =>
    drawHeading(surface, palette, column, left + i * columnStep, columnStep - gap),
  );
  const top = Math.max(20, ...headingHeights);
  const height = Math.min(MAX_ROW_HEIGHT, (size.height - top) / runs.length);
  if (isWide) surface.text('Who messages whom', NAME_WIDTH, top - 12, { ...KEY_FONT, fill: palette.soft });
  return runs.map((run, row) => {
    const y = top + row * height;
    if (row === highlighted)
      surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => path.rect(0, y, size.width, height));
    surface.path({ stroke: palette.grid }, (path) => segment(path, 0, y, size.width, y));
    if (isWide) drawName(surface, palette, run, { x: 0, y, width: NAME_WIDTH - 6, height });
    else drawCompactName(surface, palette, run, { x: left, y, width: size.width - left, height });
    const { diagram, bar } = isWide ? layOutWideRow(y, height) : layOutNarrowRow(y, height);
    if (run.data) drawDiagram(surface, palette, diagram, run.data, run.edges);
    for (const [i, column] of columns.entries()) {
      const rect = { ...bar, x: left + i * columnStep, width: columnStep - gap };
      drawBar(surface, palette, column, column.measurements[row], rect);
    }
    return { x: 0, y, width: size.width, height };
  });
}

function describeMeasurement({ title, unit, parts }: Column, bar: Measurement): string {
  const details = [
    ...(bar.interval ? [bar.interval.map((end) => formatValue(end, unit)).join(' to ')] : []),
    ...parts.flatMap(({ label }, i) => (bar.parts[i] > 0 ? `${label} ${formatParts(bar, unit)[i]}` : [])),
  ];
  return `${title} ${formatValue(bar.value, unit)}${details.length > 0 ? ` (${details.join(', ')})` : ''}`;
}

export const describeRows = ({ runs, columns }: RunRows): string =>
  runs
    .map((run, row) => {
      const values = columns.map((column) => describeMeasurement(column, column.measurements[row]));
      return `${run.label}, ${describeRun(run)}: ${values.join('; ')}.`;
    })
    .join(' ');

export function rowsTable({ runs, columns }: RunRows): DataTable {
  const toCell = (value = NaN): number | string => (Number.isNaN(value) ? '' : value);
  return {
    headers: ['Run', 'Measure', 'Value', '95% low', '95% high'],
    runs: runs.flatMap((_, row) => columns.flatMap(({ parts }) => [row, ...parts.map(() => row)])),
    rows: runs.flatMap(({ label }, row) =>
      columns.flatMap(({ title, unit, parts, measurements }) => {
        const { value, interval, parts: values } = measurements[row];
        return [
          [label, labelWithUnit(title, unit), toCell(value), toCell(interval?.[0]), toCell(interval?.[1])],
          ...parts.map((part, i) => [
            label,
            labelWithUnit(`${title}: ${part.label}`, unit),
            values[i],
            '',
            '',
          ]),
        ];
      }),
    ),
  };
}
