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
const MAX_STACKED_ROW_HEIGHT = 76;
const LABEL_HEIGHT = 18;
const VALUE_WIDTH = 76;
/** In narrower panels, the label and the value go above the bar. */
const MIN_INLINE_WIDTH = 300;
const LABEL_FONT = { size: 13 };
const VALUE_FONT = { size: 14, bold: true };

const limitRowHeight = (width: number): number =>
  width < MIN_INLINE_WIDTH ? MAX_STACKED_ROW_HEIGHT : MAX_ROW_HEIGHT;

const formatValue = ({ value, unit }: Bar): string =>
  Number.isNaN(value) ? '–' : formatQuantity(value, unit);

function describeBar(bar: Bar): string[] {
  const interval = bar.interval?.map((end) => formatQuantity(end, bar.unit)).join(' to ');
  return [bar.label, formatValue(bar), ...(interval ? [`interval ${interval}`] : [])];
}

/** The value at the end of the track, for all bars with this unit. */
function scaleEnd(bars: readonly Bar[], unit?: string): number {
  const alike = bars.filter((bar) => bar.unit === unit);
  const values = alike.flatMap(({ value, interval = [] }) => [value, ...interval]);
  const most = max(values.filter(Number.isFinite)) ?? 0;
  return unit === '%' && most <= 100 ? 100 : nice(0, most, 2)[1] || 1;
}

function drawBars(surface: Surface, rect: Rect, context: PanelContext, scene: BarsScene): DrawnPanel {
  const { palette } = context;
  const everyBar = counterparts(context, scene).flatMap((one) => one.bars);
  const bars = scene.bars.slice(0, Math.max(1, Math.round(rect.height / MIN_ROW_HEIGHT)));
  const rowHeight = Math.min(limitRowHeight(rect.width), rect.height / bars.length);
  const isStacked = rect.width < MIN_INLINE_WIDTH && rowHeight >= LABEL_HEIGHT + 10;
  const labelWidth = Math.min(0.4 * rect.width, max(bars, ({ label }) => textWidth(label, LABEL_FONT)) ?? 0);
  const areas = bars.map((bar, index) => {
    const row = { ...rect, y: rect.y + index * rowHeight, height: rowHeight };
    const track = isStacked
      ? { ...row, y: row.y + LABEL_HEIGHT, height: 0.7 * (rowHeight - LABEL_HEIGHT) }
      : {
          x: row.x + labelWidth + 8,
          y: row.y + 0.15 * rowHeight,
          width: Math.max(1, row.width - labelWidth - 8 - VALUE_WIDTH),
          height: 0.7 * rowHeight,
        };
    const end = scaleEnd(everyBar, bar.unit);
    const lengthOf = (value: number): number => track.width * (clamp(value / end, 0, 1) || 0);
    const fill = resolveColour(palette, hueColours[bar.colour ?? 'blue']);
    // Only a percentage has a whole for its track to stand for.
    const hasTrack = bar.unit === '%' || isStacked;
    if (hasTrack) surface.path({ fill: palette.grid }, (path) => roundedRect(path, track, 3));
    surface.path({ fill }, (path) => roundedRect(path, { ...track, width: lengthOf(bar.value) }, 3));
    const middle = track.y + track.height / 2;
    if (bar.interval) {
      const ends = bar.interval.map((value) => track.x + lengthOf(value));
      surface.path({ stroke: palette.ink, width: 1.5 }, (path) => {
        segment(path, ends[0], middle, ends[1], middle);
        for (const x of ends) segment(path, x, middle - 4, x, middle + 4);
      });
    }
    const y = isStacked ? row.y + LABEL_HEIGHT / 2 - 1 : middle;
    const value = formatValue(bar);
    const room = isStacked ? row.width - textWidth(value, VALUE_FONT) - 6 : labelWidth;
    writeWithin(surface, room, bar.label, row.x, y, { ...LABEL_FONT, fill: palette.ink });
    const reach = track.x + Math.max(...[bar.value, ...(bar.interval ?? [])].map(lengthOf));
    const right = Math.min(row.x + row.width, hasTrack ? Infinity : reach + 8 + textWidth(value, VALUE_FONT));
    surface.text(value, right, y, { ...VALUE_FONT, fill: palette.ink, anchor: 'end' });
    return { rect: row, agent: bar.agent, describe: () => describeBar(bar) };
  });
  return {
    areas,
    legend: [],
    description: bars.map((bar) => `${describeBar(bar).join(', ')}.`).join(' '),
    note:
      bars.length < scene.bars.length
        ? `Showing ${bars.length} of ${formatCount(scene.bars.length, 'bar')}.`
        : '',
  };
}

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
