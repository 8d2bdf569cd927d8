/** Stacked bars of a run's metrics under a scene. They read the same figures as the result above it. */
import { max, range, sum } from 'd3';
import type { SceneTotals, TotalPart } from '../../../../engine/contract/sceneTotals.ts';
import { formatReading } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { hueColours, resolveColour } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext, RunFigures } from './panel.ts';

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
const SMALL_SIZE = 12;
const FONT_SIZES = [18, 16, 14, SMALL_SIZE];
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
      return { ...part, value, isStale, text: formatReading(value, unit) };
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
      if (
        width + (size > SMALL_SIZE ? 3 * PADDING : GAP) > box.width ||
        lines.length * lineHeight + GAP > box.height
      )
        continue;
      for (const [index, line] of lines.entries()) {
        const y = box.y + box.height / 2 + (index - (lines.length - 1) / 2) * lineHeight;
        surface.text(line, box.x + box.width / 2, y, { ...font, fill, anchor: 'middle' });
      }
      return true;
    }
  return false;
}

function drawTotals(surface: Surface, rect: Rect, context: PanelContext, totals: SceneTotals): DrawnPanel {
  const { palette } = context;
  const figures = context.figures ?? figuresSinceStart(context);
  const runs = range(figures.runCount).map((run) => readBars(context, totals, figures, run));
  const bars = readBars(context, totals, figures, figures.run);
  const longest = Math.max(totals.minScale ?? 0, max([...bars, ...runs.flat()], totalOf) ?? 0) || 1;
  const title = context.figures ? totals.label : `${totals.label}, since the start`;
  writeWithin(surface, rect.width, title, rect.x, rect.y + TITLE_HEIGHT - 11, {
    ...TITLE_FONT,
    fill: palette.ink,
  });
  const pitch = (rect.height - TITLE_HEIGHT) / bars.length;
  const areas: HitArea[] = [];
  const legend: DrawnPanel['legend'] = [];
  for (const [row, parts] of bars.entries()) {
    const [y, height] = [rect.y + TITLE_HEIGHT + row * pitch, Math.max(1, pitch - GAP)];
    const shown = parts.filter(({ value }) => value > NEGLIGIBLE_SHARE * totalOf(parts));
    let x = rect.x;
    for (const part of shown) {
      const { label, value, text, isStale } = part;
      const length = (rect.width * value) / longest;
      const box = { x, y, width: Math.max(1, length - GAP), height };
      const fill = resolveColour(palette, hueColours[part.colour]);
      x += length;
      surface.path({ fill, opacity: isStale ? STALE_OPACITY : 1 }, (path) =>
        roundedRect(path, box, Math.min(6, box.width / 2)),
      );
      areas.push({ rect: box, describe: () => [label, text] });
      if (isStale) continue;
      const line = `${label} ${text}`;
      const contrast = textColourOn(fill, palette);
      if (parts.length > 1) {
        if (writeInside(surface, [[label, text], [line]], box, contrast)) continue;
        writeInside(surface, [[text]], box, contrast);
        legend.push({ label, mark: 'box', colour: fill });
        continue;
      }
      // A bar of one part has its text inside or beside it, wherever there is more room.
      const font = { size: clamp(Math.floor(height) - 2 * GAP, SMALL_SIZE, FONT_SIZES[0]), bold: true };
      const [left, room, colour] =
        length > rect.width / 2 ? [box.x, length, contrast] : [x, rect.width - length, palette.ink];
      writeWithin(surface, room - 3 * PADDING, line, left + 2 * PADDING, y + height / 2, {
        ...font,
        fill: colour,
      });
    }
    if (shown.length > 0) continue;
    const none = parts.length === 1 ? `${parts[0].label} ${parts[0].text}` : 'No result yet';
    writeWithin(surface, rect.width, none, rect.x, y + height / 2, { size: 14, fill: palette.soft });
  }
  return {
    areas,
    legend,
    description: `${title}: ${areas.map((area) => area.describe().join(' ')).join(', ')}.`,
  };
}

/** The panel with its scene's totals under it, if the run has their metrics. */
export function addTotals(context: PanelContext, panel: Panel, totals?: SceneTotals): Panel {
  const { metrics } = context.data.recording;
  const isMeasured = ({ metric }: TotalPart): boolean => !metric || metrics.some(({ id }) => id === metric);
  if (!totals?.bars.flat().every(isMeasured)) return panel;
  const isStacked = totals.bars.some((parts) => parts.length > 1);
  const [least, most] = [MIN_BAR_HEIGHT, isStacked ? MAX_BAR_HEIGHT : MAX_PLAIN_BAR_HEIGHT].map(
    (bar) => TITLE_HEIGHT + bar * totals.bars.length,
  );
  return {
    ...panel,
    minHeight: panel.minHeight + least,
    maxHeight: panel.maxHeight + most,
    fill: undefined,
    draw(surface, rect) {
      const wanted = Math.min(HEIGHT_SHARE * rect.height, most);
      const height = Math.max(least, Math.min(wanted, rect.height - panel.minHeight));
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
