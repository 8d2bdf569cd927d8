/** Draws Each agent, on screen and in exports. `drawBars`, at the end, is the entry point. */
import { area, curveStepAfter, descending, range } from 'd3';
import { formatCount } from '../../../common/format.ts';
import { drawYAxis } from '../../charts/draw/draw.ts';
import { LabelPlacer, listShorterForms, numberIfCut, writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { circle, segment, symbol } from '../../drawing/draw/shapes.ts';
import {
  clamp,
  padRect,
  type PathBuilder,
  type Surface,
  type TextStyle,
} from '../../drawing/draw/surface.ts';
import { textWidth, truncate } from '../../drawing/draw/text.ts';
import { formatValue, isLevel, nameBar, nameExtreme } from './describe.ts';
import {
  type Bar,
  type BarsLayout,
  heightOf,
  LABEL_ROW,
  NAME_FONT,
  NAME_LINE,
  type Panel,
  tipOf,
} from './layout.ts';

/** The share of a bar's room that it fills. */
const BAR_SHARE = 0.78;
const MIN_BAR_WIDTH = 2;
/** Even a value of 0 has this much of a bar, so that every agent can be seen. */
const MIN_BAR_HEIGHT = 1;
const AREA_TINT = 0.4;
const DOT_RADIUS = 3;
const RING_RADIUS = 3.5;
/** A larger graph has too many hubs to ring. */
const MAX_AGENTS_WITH_RINGS = 600;
/** From the plot's lower edge to the middle of the labels under it. */
const FOOT_ROW = 16;

export interface MarkedBars {
  selected?: Bar;
  /** Under the pointer or the keyboard's cursor. */
  hovered?: Bar;
}

function traceBar(path: PathBuilder, layout: BarsLayout, bar: Bar): void {
  const { x, y } = tipOf(layout, bar);
  const zero = heightOf(layout, 0);
  const width = Math.max(MIN_BAR_WIDTH, BAR_SHARE * bar.panel.pitch);
  const height = Math.max(MIN_BAR_HEIGHT, Math.abs(zero - y));
  path.rect(x - width / 2, y > zero ? zero : zero - height, width, height);
}

/** Each column of pixels shows its value furthest from 0, so that one hub among 100,000 agents still stands out. */
function drawArea(surface: Surface, palette: Palette, layout: BarsLayout, panel: Panel): void {
  const { box, ranking } = panel;
  const { sorted } = ranking;
  const colour = resolveColour(palette, panel.colour);
  const columns = Math.min(sorted.length, Math.ceil(box.width));
  const firstRank = (column: number): number => Math.floor((column * sorted.length) / columns);
  function valueIn(column: number): number {
    const [high, low] = [sorted[firstRank(column)], sorted[firstRank(column + 1) - 1]];
    return high >= -low ? high : low;
  }
  const shape = area<number>(
    (edge) => box.x + (edge * box.width) / columns,
    heightOf(layout, 0),
    (edge) => heightOf(layout, valueIn(Math.min(edge, columns - 1))),
  ).curve(curveStepAfter);
  const edges = range(columns + 1);
  surface.path({ fill: mix(palette.paper, colour, AREA_TINT) }, (path) =>
    shape.context(path as CanvasRenderingContext2D)(edges),
  );
  surface.path({ stroke: colour, width: 2 }, (path) =>
    shape.lineY1().context(path as CanvasRenderingContext2D)(edges),
  );
  const top = tipOf(layout, { panel, rank: 0 });
  if (ranking.countTied(0) === 1)
    surface.path({ fill: colour }, (path) => circle(path, top.x, top.y, DOT_RADIUS));
}

/** The longest text that fits: the name with the value, the name, its number, or else the name cut short. */
function fitName(name: string, value: string, width: number, style: TextStyle): string {
  const forms = [`${name}: ${value}`, ...listShorterForms(name), numberIfCut(name, width)];
  return forms.find((form) => textWidth(form, style) <= width) ?? truncate(name, width, style);
}

/** Names the selected agent and the extremes. Labels that are placed earlier take precedence. */
function drawLabels(
  labels: LabelPlacer,
  palette: Palette,
  layout: BarsLayout,
  panel: Panel,
  selected?: Bar,
): void {
  const { box, ranking } = panel;
  const foot = box.y + box.height + FOOT_ROW;
  function write(bar: Bar, name: string, y: number, bold = false): void {
    const style = { fill: palette.ink, bold };
    const text = fitName(name, formatValue(layout, bar), box.width, style);
    const width = textWidth(text, style);
    labels.place(text, clamp(tipOf(layout, bar).x - width / 2, box.x, box.x + box.width - width), y, style);
  }
  const highest = { panel, rank: 0 };
  const lowest = { panel, rank: ranking.sorted.length - 1 };
  const highestName = nameExtreme(layout, highest);
  const isSelectedAbove = selected !== undefined && nameBar(selected) === highestName;
  const aboveBars = Math.min(tipOf(layout, highest).y, heightOf(layout, 0)) - LABEL_ROW / 2 - 4;
  write(highest, highestName, aboveBars, isSelectedAbove);
  if (selected && !isSelectedAbove) write(selected, nameBar(selected), foot, true);
  if (!isLevel(layout, panel)) write(lowest, nameExtreme(layout, lowest), foot);
  if (layout.panels.length === 1)
    labels.place(`${formatCount(ranking.sorted.length, 'agent')}, sorted`, box.x, foot, {
      fill: palette.soft,
    });
}

const listRinged = (panel: Panel): number[] =>
  panel.ranking.values.length > MAX_AGENTS_WITH_RINGS
    ? []
    : range(panel.ranking.values.length).filter((agent) => panel.isHub(agent));

/** For exports. On screen, a hub's label and tooltip explain its ring. */
export const barsLegend = ({ panels }: BarsLayout, palette: Palette): LegendItem[] =>
  panels.flatMap(listRinged).length > 0 ? [{ label: 'Hub', mark: 'outline', colour: palette.ink }] : [];

/** Hubs have a ring, as in the network. */
function ringHubs(surface: Surface, palette: Palette, layout: BarsLayout, panel: Panel): void {
  const ranks = listRinged(panel).map((agent) => panel.ranking.rankOf(agent));
  // Where rings overlap, the higher one lies on top.
  for (const rank of ranks.filter((one) => one >= 0).toSorted(descending)) {
    const { x, y } = tipOf(layout, { panel, rank });
    surface.path({ fill: palette.paper, stroke: palette.ink, width: 1.5 }, (path) =>
      circle(path, x, y, RING_RADIUS),
    );
  }
}

/** The selected bar has a pointer under the axis too, because it may be too low to see, or in a run that is black. */
function markSelected(surface: Surface, palette: Palette, layout: BarsLayout, bar: Bar): void {
  const { x, y } = tipOf(layout, bar);
  surface.path({ fill: palette.ink }, (path) => {
    traceBar(path, layout, bar);
    symbol(path, 'triangle', x, layout.plot.y + layout.plot.height + 6, 3.5);
  });
  if (bar.panel.isArea) surface.path({ fill: palette.ink }, (path) => circle(path, x, y, DOT_RADIUS));
}

export function drawBars(surface: Surface, palette: Palette, layout: BarsLayout, marked: MarkedBars): void {
  const { plot, panels } = layout;
  const { selected, hovered } = marked;
  drawYAxis(surface, palette, plot, layout.ticks);
  if (hovered) {
    const width = Math.max(MIN_BAR_WIDTH, hovered.panel.pitch);
    surface.path({ fill: palette.soft, opacity: 0.25 }, (path) =>
      path.rect(tipOf(layout, hovered).x - width / 2, plot.y, width, plot.height),
    );
  }
  const labels = new LabelPlacer(surface, padRect(plot, 2 * LABEL_ROW), palette.paper);
  for (const panel of panels) {
    const { box, ranking } = panel;
    const fill = resolveColour(palette, panel.colour);
    const zero = heightOf(layout, 0);
    surface.path({ stroke: palette.muted }, (path) => segment(path, box.x, zero, box.x + box.width, zero));
    for (const [i, line] of panel.nameLines.entries())
      writeWithin(surface, box.width, line, box.x, (i + 0.8) * NAME_LINE, { ...NAME_FONT, fill });
    if (ranking.sorted.length === 0) {
      writeWithin(surface, box.width, 'No values', box.x, zero - LABEL_ROW, { fill: palette.soft });
      continue;
    }
    if (panel.isArea) drawArea(surface, palette, layout, panel);
    else
      surface.path({ fill }, (path) => {
        for (const rank of ranking.sorted.keys()) traceBar(path, layout, { panel, rank });
      });
    ringHubs(surface, palette, layout, panel);
    drawLabels(labels, palette, layout, panel, selected?.panel === panel ? selected : undefined);
  }
  if (selected) markSelected(surface, palette, layout, selected);
}
