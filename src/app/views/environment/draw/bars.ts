/**
 * A horizontal bar chart with a row per bar. A bar's track is the rectangle that the largest value would fill.
 * `counterparts` gives the same scene in every compared run, so that all share one scale.
 */
import { max, nice } from 'd3';
import type { Bar, BarsScene } from '../../../../engine/contract/scene.ts';
import { hueColours, resolveColour } from '../../drawing/draw/palette.ts';
import { roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatQuantity } from '../../../common/format.ts';
import type { DrawnPanel, Panel, PanelContext } from './panel.ts';
import { counterparts } from './scenePainter.ts';

const MIN_ROW_HEIGHT = 20;
const MAX_ROW_HEIGHT = 56;
const MAX_NARROW_ROW_HEIGHT = 76;
const LABEL_HEIGHT = 18;
const VALUE_WIDTH = 76;
/** Between a bar and the text beside it. */
const TEXT_GAP = 8;
const MIN_BAR_HEIGHT = 10;
/** The share of the panel's width that labels may take. */
const MAX_LABEL_SHARE = 0.4;
/** In narrower panels, the label and the value go above the bar. */
const MIN_INLINE_WIDTH = 300;
/** Of bars that stand in one line: its height, that of a bar under its text, and the width that such a text needs. */
const LINE = { height: 16, barHeight: 3, minBarWidth: 90 };
const LABEL_FONT = { size: 13 };
const VALUE_FONT = { size: 14, bold: true };

const limitRowHeight = (width: number): number =>
  width < MIN_INLINE_WIDTH ? MAX_NARROW_ROW_HEIGHT : MAX_ROW_HEIGHT;

const formatValue = ({ value, unit }: Bar): string =>
  Number.isNaN(value) ? '–' : formatQuantity(value, unit);

function describeBar(bar: Bar): string[] {
  const interval = bar.interval?.map((end) => formatQuantity(end, bar.unit)).join(' to ');
  return [bar.label, formatValue(bar), ...(interval ? [`interval ${interval}`] : [])];
}

const describeBars = (bars: readonly Bar[]): string =>
  bars.map((bar) => `${describeBar(bar).join(', ')}.`).join(' ');

/** The value at the end of the track, for all bars with this unit. */
function scaleEnd(bars: readonly Bar[], unit?: string): number {
  const alike = bars.filter((bar) => bar.unit === unit);
  const values = alike.flatMap(({ value, interval = [] }) => [value, ...interval]);
  const most = max(values.filter(Number.isFinite)) ?? 0;
  if (unit === '%' && most <= 100) return 100;
  const [, roundedUp] = nice(0, most, 2);
  return roundedUp || 1;
}

interface BarLayout {
  row: Rect;
  track: Rect;
  /** The label and the value go above the bar. */
  hasTextAbove: boolean;
  labelWidth: number;
  /** The value that fills the track. */
  fullValue: number;
}

function placeTrack(row: Rect, hasTextAbove: boolean, labelWidth: number): Rect {
  if (hasTextAbove) return { ...row, y: row.y + LABEL_HEIGHT, height: 0.7 * (row.height - LABEL_HEIGHT) };
  return {
    x: row.x + labelWidth + TEXT_GAP,
    y: row.y + 0.15 * row.height,
    width: Math.max(1, row.width - labelWidth - TEXT_GAP - VALUE_WIDTH),
    height: 0.7 * row.height,
  };
}

/** A value that is NaN has no length. */
const lengthOf = (value: number, { track, fullValue }: BarLayout): number =>
  track.width * (clamp(value / fullValue, 0, 1) || 0);

/** The track is drawn for a percentage, where it shows 100%, and under text, where it separates the rows. */
const showsTrack = (bar: Bar, { hasTextAbove }: BarLayout): boolean => bar.unit === '%' || hasTextAbove;

/** Draws the track, the bar and the whiskers of its interval. */
function drawBar(surface: Surface, { palette }: PanelContext, bar: Bar, layout: BarLayout): void {
  const { track } = layout;
  const fill = resolveColour(palette, hueColours[bar.colour ?? 'blue']);
  if (showsTrack(bar, layout)) surface.path({ fill: palette.grid }, (path) => roundedRect(path, track, 3));
  surface.path({ fill }, (path) => roundedRect(path, { ...track, width: lengthOf(bar.value, layout) }, 3));
  if (!bar.interval) return;
  const middle = track.y + track.height / 2;
  const ends = bar.interval.map((value) => track.x + lengthOf(value, layout));
  surface.path({ stroke: palette.ink, width: 1.5 }, (path) => {
    segment(path, ends[0], middle, ends[1], middle);
    for (const x of ends) segment(path, x, middle - 4, x, middle + 4);
  });
}

/** The value stands at the end of the row if the track shows, and otherwise just after the bar and its interval. */
function drawLabelAndValue(surface: Surface, { palette }: PanelContext, bar: Bar, layout: BarLayout): void {
  const { row, track, hasTextAbove, labelWidth } = layout;
  const y = hasTextAbove ? row.y + LABEL_HEIGHT / 2 - 1 : track.y + track.height / 2;
  const text = formatValue(bar);
  const valueWidth = textWidth(text, VALUE_FONT);
  const labelRoom = hasTextAbove ? row.width - valueWidth - 6 : labelWidth;
  writeWithin(surface, labelRoom, bar.label, row.x, y, { ...LABEL_FONT, fill: palette.ink });
  const lengths = [bar.value, ...(bar.interval ?? [])].map((value) => lengthOf(value, layout));
  const barEnd = track.x + Math.max(...lengths);
  const rowEnd = row.x + row.width;
  const right = showsTrack(bar, layout) ? rowEnd : Math.min(rowEnd, barEnd + TEXT_GAP + valueWidth);
  surface.text(text, right, y, { ...VALUE_FONT, fill: palette.ink, anchor: 'end' });
}

function drawBars(surface: Surface, rect: Rect, context: PanelContext, scene: BarsScene): DrawnPanel {
  const everyBar = counterparts(context, scene).flatMap((one) => one.bars);
  const bars = scene.bars.slice(0, Math.max(1, Math.round(rect.height / MIN_ROW_HEIGHT)));
  const rowHeight = Math.min(limitRowHeight(rect.width), rect.height / bars.length);
  const hasTextAbove = rect.width < MIN_INLINE_WIDTH && rowHeight >= LABEL_HEIGHT + MIN_BAR_HEIGHT;
  const labelWidth = Math.min(
    MAX_LABEL_SHARE * rect.width,
    max(bars, ({ label }) => textWidth(label, LABEL_FONT)) ?? 0,
  );
  const areas = bars.map((bar, index) => {
    const row = { ...rect, y: rect.y + index * rowHeight, height: rowHeight };
    const track = placeTrack(row, hasTextAbove, labelWidth);
    const layout = { row, track, hasTextAbove, labelWidth, fullValue: scaleEnd(everyBar, bar.unit) };
    drawBar(surface, context, bar, layout);
    drawLabelAndValue(surface, context, bar, layout);
    return { rect: row, agent: bar.agent, shape: 'box' as const, describe: () => describeBar(bar) };
  });
  return {
    areas,
    legend: [],
    description: describeBars(bars),
    note:
      bars.length < scene.bars.length
        ? `Showing ${bars.length} of ${formatCount(scene.bars.length, 'bar')}.`
        : '',
  };
}

/** As many bars as fit side by side after the scene's `lineLabel`, each a stroke under its value and label. */
function drawLine(surface: Surface, rect: Rect, context: PanelContext, scene: BarsScene): DrawnPanel {
  const { lineLabel = '' } = scene;
  const { ink: fill } = context.palette;
  const left = rect.x + textWidth(lineLabel, { ...LABEL_FONT, bold: true });
  const room = rect.x + rect.width - left;
  const bars = scene.bars.slice(0, Math.max(1, Math.floor(room / LINE.minBarWidth)));
  const pitch = room / bars.length;
  const bottom = rect.y + rect.height - LINE.barHeight;
  const y = bottom - LINE.height / 2;
  surface.text(lineLabel, rect.x, y, { ...LABEL_FONT, fill, bold: true });
  const areas = bars.map((bar, index) => {
    const row = { ...rect, x: left + index * pitch + TEXT_GAP, width: pitch - TEXT_GAP };
    const track = { ...row, y: bottom, height: LINE.barHeight };
    const fullValue = scaleEnd(bars, bar.unit);
    drawBar(surface, context, bar, { row, track, hasTextAbove: true, labelWidth: 0, fullValue });
    // A value at the end of its track would be read with the next label.
    writeWithin(surface, row.width, `${formatValue(bar)} ${bar.label}`, row.x, y, { ...LABEL_FONT, fill });
    return { rect: row, describe: () => describeBar(bar) };
  });
  return { areas, legend: [], description: describeBars(bars) };
}

const lineForm = (context: PanelContext, scene: BarsScene): Panel['lowForm'] => ({
  isUntitled: true,
  minHeight: LINE.height,
  maxHeight: LABEL_HEIGHT + LINE.barHeight,
  fill: undefined,
  draw: (surface, rect) => drawLine(surface, rect, context, scene),
});

export const barsPanel = (context: PanelContext, scene: BarsScene): Panel => ({
  title: scene.label,
  minHeight: MIN_ROW_HEIGHT * Math.min(10, scene.bars.length),
  maxHeight: MAX_ROW_HEIGHT * scene.bars.length,
  minWidth: 150,
  fill: ({ width, height }) => ({
    width,
    height: Math.min(height, limitRowHeight(width) * scene.bars.length),
  }),
  draw: (surface, rect) => drawBars(surface, rect, context, scene),
  lowForm: scene.lineLabel ? lineForm(context, scene) : undefined,
  table: () => ({
    headers: ['Label', 'Value', 'Unit', 'Low', 'High'],
    rows: scene.bars.map(({ label, value, unit = '', interval = ['', ''] }) => [
      label,
      value,
      unit,
      ...interval,
    ]),
  }),
});
