/**
 * Horizontal stacked bars of a run's metrics, under a scene. Each part of a bar is a metric, or else the remainder to
 * 100%. The values come from `RunFigures`, so that they match the numbers that the page shows above the picture.
 */
import { max, range, sum } from 'd3';
import type { SceneTotals, TotalPart } from '../../../../engine/contract/sceneTotals.ts';
import { formatReading } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { hueColours, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, FONT_SIZE, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { textColourOn } from '../../drawing/draw/encoding.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext, RunFigures } from './panel.ts';

const NO_RESULT = 'No result yet';
const TITLE_HEIGHT = 26;
const MIN_BAR_HEIGHT = 20;
const MAX_BAR_HEIGHT = 76;
/** A bar of one part needs only one line of text. */
const MAX_PLAIN_BAR_HEIGHT = 24;
/** The share of a panel's height that the title and the bars take. */
const HEIGHT_SHARE = 0.38;
const GAP = 3;
const PADDING = 5;
const STALE_OPACITY = 0.4;
const FONT_SIZES = [18, 16, 14, FONT_SIZE];
const TITLE_FONT = { size: 13, bold: true };
/** A part below this share of its bar is left from rounding. */
const NEGLIGIBLE_SHARE = 1e-6;

interface Reading extends TotalPart {
  value: number;
  text: string;
  isStale: boolean;
}

/** Where the view has no result above it, each metric is read since the start. */
function figuresSinceStart({ data, peers = [], time }: PanelContext): RunFigures {
  const runs = [...new Set([data, ...peers])];
  return {
    run: 0,
    runCount: runs.length,
    read: (run, metric) => ({ value: runs[run].metricAt(metric, time), isStale: false }),
  };
}

/** Bars under a header of means are means of the same runs, or else say that they are not. */
function chooseFigures(
  context: PanelContext,
  { label, bars }: SceneTotals,
): { figures: RunFigures; title: string } {
  const { figures } = context;
  if (!figures) return { figures: figuresSinceStart(context), title: `${label}, since the start` };
  const { readMean, run } = figures;
  if (!readMean) return { figures, title: label };
  if (bars.flat().some(({ metric }) => metric && !readMean(run, metric)))
    return { figures, title: `${label} in this run` };
  const read: RunFigures['read'] = (...args) => readMean(...args) ?? { value: NaN, isStale: false };
  return { figures: { ...figures, read }, title: `${label}, on average` };
}

function readBars(
  context: PanelContext,
  { bars }: SceneTotals,
  figures: RunFigures,
  run: number,
): Reading[][] {
  const { metrics } = context.data.recording;
  return bars.map((parts) => {
    const measured = parts.flatMap(({ metric }) => (metric ? figures.read(run, metric) : []));
    const rest = measured.reduce((left, { value }) => left - value, 100);
    const isStale = measured.some((figure) => figure.isStale);
    const unit = metrics.find(({ id }) => parts.some(({ metric }) => metric === id))?.unit;
    return parts.map((part) => {
      const value = part.metric ? figures.read(run, part.metric).value : rest;
      // A remainder rounds a half down, so that the texts add up to 100%.
      const text = formatReading(part.metric ? value : value * (1 - 1e-12), unit);
      return { ...part, value, isStale, text };
    });
  });
}

const totalOf = (parts: readonly Reading[]): number => sum(parts, ({ value }) => value);

/** Writes the first of some forms of a text that fits a box, as large as it can. Returns whether one fits. */
function writeInside(surface: Surface, forms: string[][], box: Rect, fill: string): boolean {
  for (const size of FONT_SIZES)
    for (const lines of forms) {
      const font = { size, bold: true };
      const width = max(lines, (line) => textWidth(line, font)) ?? 0;
      const lineHeight = size + 3;
      const margin = size > FONT_SIZE ? 3 * PADDING : GAP;
      if (width + margin > box.width || lines.length * lineHeight + GAP > box.height) continue;
      for (const [index, line] of lines.entries()) {
        const y = box.y + box.height / 2 + (index - (lines.length - 1) / 2) * lineHeight;
        surface.text(line, box.x + box.width / 2, y, { ...font, fill, anchor: 'middle' });
      }
      return true;
    }
  return false;
}

const colourOf = (palette: Palette, { colour }: Reading): string =>
  resolveColour(palette, hueColours[colour]);

/** Labels one of a bar's several parts. Returns false if there was no room for its name. */
function labelPart(surface: Surface, palette: Palette, part: Reading, box: Rect): boolean {
  const { label, text } = part;
  const fill = textColourOn(colourOf(palette, part), palette);
  const isNamed = writeInside(surface, [[label, text], [`${label} ${text}`]], box, fill);
  if (!isNamed) writeInside(surface, [[text]], box, fill);
  return isNamed;
}

/** Labels a bar of one part, inside or beside it, wherever its row has more room. */
function labelPlainBar(surface: Surface, palette: Palette, part: Reading, row: Rect, length: number): void {
  const inside = { left: row.x, room: length, fill: textColourOn(colourOf(palette, part), palette) };
  const beside = { left: row.x + length, room: row.width - length, fill: palette.ink };
  const { left, room, fill } = length > row.width / 2 ? inside : beside;
  const size = clamp(Math.floor(row.height) - 2 * GAP, FONT_SIZE, FONT_SIZES[0]);
  const [x, y] = [left + 2 * PADDING, row.y + row.height / 2];
  writeWithin(surface, room - 3 * PADDING, `${part.label} ${part.text}`, x, y, { size, bold: true, fill });
}

/** Draws one bar, of which a total of `fullValue` would fill the row. Stale parts are faded and have no text. */
function drawBar(
  surface: Surface,
  palette: Palette,
  parts: readonly Reading[],
  row: Rect,
  fullValue: number,
): Pick<DrawnPanel, 'areas' | 'legend'> {
  const areas: HitArea[] = [];
  const legend: DrawnPanel['legend'] = [];
  const shown = parts.filter(({ value }) => value > NEGLIGIBLE_SHARE * totalOf(parts));
  if (shown.length === 0) {
    const text = parts.length === 1 ? `${parts[0].label} ${parts[0].text}` : NO_RESULT;
    writeWithin(surface, row.width, text, row.x, row.y + row.height / 2, { size: 14, fill: palette.soft });
  }
  let { x } = row;
  for (const part of shown) {
    const { label, value, text, isStale } = part;
    const length = (row.width * value) / fullValue;
    const box = { ...row, x, width: Math.max(1, length - GAP) };
    const fill = colourOf(palette, part);
    x += length;
    surface.path({ fill, opacity: isStale ? STALE_OPACITY : 1 }, (path) =>
      roundedRect(path, box, Math.min(6, box.width / 2)),
    );
    areas.push({ rect: box, describe: () => [label, text] });
    if (isStale) continue;
    if (parts.length === 1) labelPlainBar(surface, palette, part, row, length);
    else if (!labelPart(surface, palette, part, box)) legend.push({ label, mark: 'box', colour: fill });
  }
  return { areas, legend };
}

function drawTotals(surface: Surface, rect: Rect, context: PanelContext, totals: SceneTotals): DrawnPanel {
  const { palette } = context;
  const { figures, title } = chooseFigures(context, totals);
  // Compared runs share one scale.
  const comparedBars = range(figures.runCount).flatMap((run) => readBars(context, totals, figures, run));
  const bars = readBars(context, totals, figures, figures.run);
  const longest = Math.max(totals.minScale ?? 0, max([...bars, ...comparedBars], totalOf) ?? 0) || 1;
  writeWithin(surface, rect.width, title, rect.x, rect.y + TITLE_HEIGHT - 11, {
    ...TITLE_FONT,
    fill: palette.ink,
  });
  const pitch = (rect.height - TITLE_HEIGHT) / bars.length;
  const drawn = bars.map((parts, index) => {
    const row = { ...rect, y: rect.y + TITLE_HEIGHT + index * pitch, height: Math.max(1, pitch - GAP) };
    return drawBar(surface, palette, parts, row, longest);
  });
  const areas = drawn.flatMap((bar) => bar.areas);
  const isMissing = bars.flat().every(({ value }) => Number.isNaN(value));
  return {
    areas,
    legend: drawn.flatMap((bar) => bar.legend),
    description: `${title}: ${isMissing ? NO_RESULT : areas.map((area) => area.describe().join(' ')).join(', ')}.`,
  };
}

/** The panel with its scene's totals under it, if the run has their metrics. */
export function addTotals(context: PanelContext, panel: Panel, totals?: SceneTotals): Panel {
  const { metrics } = context.data.recording;
  const isMeasured = ({ metric }: TotalPart): boolean => !metric || metrics.some(({ id }) => id === metric);
  if (!totals?.bars.flat().every(isMeasured)) return panel;
  const isStacked = totals.bars.some((parts) => parts.length > 1);
  const [minTotalsHeight, maxTotalsHeight] = [
    MIN_BAR_HEIGHT,
    isStacked && !totals.isLow ? MAX_BAR_HEIGHT : MAX_PLAIN_BAR_HEIGHT,
  ].map((bar) => TITLE_HEIGHT + bar * totals.bars.length);
  return {
    ...panel,
    minHeight: panel.minHeight + minTotalsHeight,
    maxHeight: panel.maxHeight + maxTotalsHeight,
    fill: undefined,
    draw(surface, rect) {
      const wanted = Math.min(HEIGHT_SHARE * rect.height, maxTotalsHeight);
      const height = Math.max(minTotalsHeight, Math.min(wanted, rect.height - panel.minHeight));
      const upper = panel.draw(surface, { ...rect, height: Math.max(1, rect.height - height) });
      const lower = drawTotals(
        surface,
        { ...rect, y: rect.y + rect.height - height, height },
        context,
        totals,
      );
      const isNew = ({ colour }: { colour: string }): boolean =>
        upper.legend.every((item) => item.colour !== colour);
      return {
        ...upper,
        areas: [...upper.areas, ...lower.areas],
        legend: [...upper.legend, ...lower.legend.filter(isNew)],
        description: `${upper.description} ${lower.description}`,
      };
    },
  };
}
