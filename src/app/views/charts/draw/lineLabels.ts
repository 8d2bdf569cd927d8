/**
 * Gives each line one label, in place of a legend. If the line has a dot with a readout, the label has the name and the
 * value, and stands at the dot. Otherwise it has the name, and stands at the line's end or along the line.
 */
import { group, max, range, sort, sum } from 'd3';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { clamp, contains, padRect, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { baselineOffset, textWidth } from '../../drawing/draw/text.ts';
import { findEnds } from './directLabels.ts';
import {
  type ChartLayout,
  countDataSeries,
  hasSeveralDots,
  DIRECT_LABEL_FONT,
  lastDefined,
  positionOf,
  wrapName,
} from './layout.ts';
import { sampleLine } from './lineTest.ts';
import {
  type Anchor,
  type LabelPlace,
  type LabelRequest,
  type LabelShape,
  placeLabels,
} from './placeLabels.ts';
import type { SeriesStyle } from './series.ts';

/** A value's font grows with the plot's height. */
const VALUE_FONT = { min: 13, max: 20, perHeight: 0.09 };
/** Among more lines than this, it stays at its least. */
const MAX_LINES_FOR_LARGE_VALUES = 3;
const WORD_GAP = 5;
/** Drawn text can be this share wider than measured, since a browser rounds each letter's width. */
const WIDTH_ERROR = 0.08;
const DOT_RADIUS = 5.5;
/** What a shape costs, in pixels of further distance from the line. */
const SHAPE_COST = { stacked: 1, wrapped: 7, plain: 20 };
/** What a name costs for standing along its line, and for each pixel back from the end. */
const ALONG_COST = { base: 6, perPixel: 0.08 };
/** The room that later labels keep from these, or they would read as part of them. */
const CLEARANCE = 5;
/** From a label to the chart's right edge, which may be the window's. A margin is only as wide as its names need. */
const EDGE_GAP = { inPlot: 11, inMargin: 3 };
const MIN_NAME_MARGIN = 30;
/** Two lines of one look that stay within this many pixels cannot be told apart. */
const TWIN_DISTANCE = 8;
const NAME_LIST = new Intl.ListFormat('en-GB');

interface Word {
  text: string;
  size: number;
}

interface Shape extends LabelShape {
  rows: Word[][];
}

export interface LineLabel extends LabelRequest {
  shapes: Shape[];
  /** The series whose colour it takes. */
  series: number;
}

const widthOf = ({ text, size }: Word): number => textWidth(text, { size, bold: true });
const rowWidth = (row: readonly Word[]): number => sum(row, widthOf) + WORD_GAP * (row.length - 1);
const rowHeight = (row: readonly Word[]): number => (max(row, ({ size }) => size) ?? 0) + 1;

const toShape = (rows: Word[][], cost: number): Shape => ({
  rows,
  cost,
  width: max(rows, rowWidth) ?? 0,
  height: sum(rows, rowHeight),
});

/** The ways to set a name and a value, either of which may be missing. */
function listShapes(name: string | undefined, value: string | undefined, valueSize: number): Shape[] {
  const { size } = DIRECT_LABEL_FONT;
  function shapesAt(lastSize: number, cost: number): Shape[] {
    const last = value ? [{ text: value, size: lastSize }] : [];
    if (!name) return [toShape([last], cost)];
    // A number in the name would run into the value.
    const lead = value && /\d/.test(name) ? `${name}:` : name;
    const [whole, ...parts] = [lead, ...wrapName(lead)].map((text) => ({ text, size }));
    const shapes = [toShape([[whole, ...last]], cost)];
    if (value) shapes.push(toShape([[whole], last], cost + SHAPE_COST.stacked));
    if (parts.length > 1) shapes.push(toShape([[parts[0]], [parts[1], ...last]], cost + SHAPE_COST.wrapped));
    return shapes;
  }
  return [...shapesAt(valueSize, 0), ...(value && valueSize > size ? shapesAt(size, SHAPE_COST.plain) : [])];
}

/** The dots that have a readout. One beyond the axis is taken to its edge, and always shows its value, with an arrow. */
function listReadouts(layout: ChartLayout): { series: number; anchor: Anchor; value?: string }[] {
  const { plot } = layout;
  return layout.series.flatMap(({ readout, hidesReadout }, series) => {
    const at = readout && positionOf(layout, { series, index: 0 });
    if (!at) return [];
    const y = clamp(at.y, plot.y, plot.y + plot.height);
    const arrow = Math.abs(y - at.y) < 1 ? '' : `${at.y < y ? '↑' : '↓'} `;
    return {
      series,
      anchor: { x: at.x, y, cost: 0 },
      value: hidesReadout && !arrow ? undefined : arrow + readout,
    };
  });
}

/** The points of a line that are in sight, from its end backwards. */
function listAnchorsAlong(layout: ChartLayout, series: number): Anchor[] {
  const points = sampleLine(layout, series).filter((point) => contains(padRect(layout.plot, 1), point));
  return points.map(({ x, y }, i) => ({
    x,
    y,
    cost: i === 0 ? 0 : ALONG_COST.base + ALONG_COST.perPixel * (points[0].x - x),
  }));
}

function areTwins(layout: ChartLayout, styles: readonly SeriesStyle[], a: number, b: number): boolean {
  const [one, other] = [a, b].map((series) => layout.series[series]);
  const { length } = one.x;
  if (styles[a].colour !== styles[b].colour || String(styles[a].dash) !== String(styles[b].dash))
    return false;
  if (one.symbol || other.symbol || other.x.length !== length) return false;
  return range(length).every((index) => {
    const [p, q] = [a, b].map((series) => positionOf(layout, { series, index }));
    return p && q ? Math.hypot(p.x - q.x, p.y - q.y) <= TWIN_DISTANCE : !p && !q;
  });
}

function listLineLabels(layout: ChartLayout, styles: readonly SeriesStyle[]): LineLabel[] {
  const { series: all, names, plot, spec } = layout;
  const lineCount = all.filter(({ decoration, symbol }) => !decoration && !symbol).length;
  const largest = lineCount > MAX_LINES_FOR_LARGE_VALUES ? VALUE_FONT.min : VALUE_FONT.max;
  const valueSize = Math.round(clamp(VALUE_FONT.perHeight * plot.height, VALUE_FONT.min, largest));
  const namesLines = layout.hasDirectLabels && spec.labels === 'ends';
  // A margin holds the notes on the lines, such as their laws. A value is still named where it stands.
  const namesDots = namesLines || (spec.labels === 'direct' && countDataSeries(spec) > 1);
  const dots = listReadouts(layout).flatMap(({ series, anchor, value }): LineLabel | [] => {
    const line = all.findIndex(
      ({ label, decoration }, i) =>
        !decoration && label === all[series].label && styles[i].colour === styles[series].colour,
    );
    // A kept run can have a dot without a line of its own.
    const hasOwnName = line < 0 && (namesLines || (spec.labels === 'direct' && hasSeveralDots(all)));
    const ofLine = namesDots ? names[line] : undefined;
    const name = hasOwnName ? all[series].label : ofLine;
    if (!name && !value) return [];
    return { series, own: [series, line], anchors: [anchor], shapes: listShapes(name, value, valueSize) };
  });
  const ends = (namesLines ? findEnds(layout) : []).filter(
    ({ series }) => !dots.some(({ own }) => own.includes(series)),
  );
  // Twins share a label, since the lower one's would have to stand far from its line.
  const bundles = group(ends, (end) =>
    ends.find((first) => first === end || areTwins(layout, styles, first.series, end.series)),
  );
  const lines = [...bundles.values()].map((bundle): LineLabel => {
    const [{ series, x, y }] = bundle;
    const members = bundle.map((end) => end.series);
    const anchors = listAnchorsAlong(layout, series);
    const isOwn = (i: number): boolean =>
      members.some((line) => i === line || (all[i].decoration && all[i].label === all[line].label));
    return {
      series,
      own: [...all.keys()].filter(isOwn),
      anchors: anchors.length > 0 ? anchors : [{ x, y, cost: 0 }],
      shapes: listShapes(NAME_LIST.format(members.map((line) => names[line])), undefined, valueSize),
    };
  });
  // Of two lines that meet, `findEnds` has put the one that was higher first.
  return sort([...dots, ...lines], ({ anchors }) => Math.round(anchors[0].y));
}

/** The room that the intervals of prominent points take. */
function listWhiskers({ series, x, y }: ChartLayout): Rect[] {
  return series.flatMap(({ symbol, low, high, x: xs }) => {
    if (!symbol || !low || !high) return [];
    return Array.from(xs, (at, i) => ({
      x: x.scale(at) - DOT_RADIUS,
      y: y.scale(high[i]),
      width: 2 * DOT_RADIUS,
      height: y.scale(low[i]) - y.scale(high[i]),
    })).filter(({ height }) => height > 0);
  });
}

/** Each label with its place, if it has one. Labels may reach into the margins above and beside the plot. */
export function layOutLineLabels(
  layout: ChartLayout,
  styles: readonly SeriesStyle[],
  taken: readonly Rect[] = [],
): { label: LineLabel; place?: LabelPlace }[] {
  const { plot, spec } = layout;
  const top = spec.title ? plot.y - 8 : 0;
  const hasMargin = layout.width - plot.x - plot.width > MIN_NAME_MARGIN;
  const edge = hasMargin ? EDGE_GAP.inMargin : EDGE_GAP.inPlot;
  const right =
    spec.labels === 'direct' && layout.hasDirectLabels ? plot.x + plot.width : layout.width - edge;
  const room = { x: plot.x + 4, y: top, width: right - plot.x - 4, height: plot.y + plot.height - 1 - top };
  const dots = layout.series.flatMap((one, series): Rect[] => {
    const ends = one.live ? [lastDefined(layout, one)] : [];
    return (one.symbol ? range(one.x.length) : ends)
      .flatMap((index) => positionOf(layout, { series, index }) ?? [])
      .map((at) => padRect({ ...at, width: 0, height: 0 }, DOT_RADIUS + 1));
  });
  const labels = listLineLabels(layout, styles);
  const marks = taken.map((box) => padRect(box, CLEARANCE));
  const places = placeLabels(layout, labels, room, [...dots, ...marks, ...listWhiskers(layout)]);
  return labels.map((label, i) => ({ label, place: places[i] }));
}

function writeLabel(
  surface: Surface,
  rows: readonly Word[][],
  place: LabelPlace,
  look: { fill: string; halo: string },
  chartWidth: number,
): void {
  const { box, anchor } = place;
  // The rows line up on the side of the anchor.
  const isLeft = box.x + box.width / 2 < anchor.x;
  const isAtEdge = box.x + (1 + WIDTH_ERROR) * box.width > chartWidth;
  let top = box.y;
  for (const row of rows) {
    const left = isLeft ? box.x + box.width - rowWidth(row) : box.x;
    const height = rowHeight(row);
    for (const [i, word] of row.entries()) {
      // Two words are set from the space between them, which then stays even if the text is wider than measured.
      // A lone word at the chart's edge is set from its end, for the same reason.
      const isSetFromEnd = i < row.length - 1 || (isAtEdge && row.length === 1);
      const x = isSetFromEnd ? left + widthOf(word) : left + rowWidth(row) - widthOf(word);
      // Words of two sizes share a baseline.
      const y = top + height / 2 + baselineOffset({ size: height - 1 }) - baselineOffset(word);
      surface.text(word.text, x, y, {
        ...look,
        size: word.size,
        bold: true,
        anchor: isSetFromEnd ? 'end' : 'start',
      });
    }
    top += height;
  }
}

/** Writes the labels, and reserves their room in `placer` against later ones. */
export function drawLineLabels(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: readonly SeriesStyle[],
  labels: ReturnType<typeof layOutLineLabels>,
  placer: LabelPlacer,
): void {
  for (const { label, place } of labels) {
    const { rows } = label.shapes[place?.shape ?? 0];
    if (!place) {
      surface.omit?.(rows[0][0].text);
      continue;
    }
    const { colour } = styles[label.series];
    // The grey of a line is too faint for text.
    const fill = colour === palette.muted ? palette.soft : colour;
    const { anchor, leader } = place;
    if (leader)
      surface.path({ stroke: fill, opacity: 0.7 }, (path) =>
        segment(path, anchor.x, anchor.y, leader.x, leader.y),
      );
    writeLabel(surface, rows, place, { fill, halo: palette.paper }, layout.width);
    placer.reserve(padRect(place.box, CLEARANCE));
    placer.reserveDisc(anchor.x, anchor.y, DOT_RADIUS);
  }
}
