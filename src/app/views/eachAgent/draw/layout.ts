/** Places the bars of Each agent, and finds the one that the pointer or a key chooses. */
import { max, scaleBand } from 'd3';
import { type FittedAxis, layOutTicks, type Ticks } from '../../charts/draw/axis.ts';
import type { Colour } from '../../drawing/draw/palette.ts';
import {
  AXIS_FONT,
  clamp,
  type Point,
  type Rect,
  type Size,
  TICK_PADDING,
} from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import type { Ranking } from './ranking.ts';

/** The height of a line of labels. */
export const LABEL_ROW = 17;
const MIN_TICK_WIDTH = 20;
const RIGHT_MARGIN = 6;
const PANEL_GAP = 12;
/** In a lower chart, a second line of the runs' names would take too much from the bars. */
const MIN_HEIGHT_FOR_TWO_LINES = 150;
export const NAME_LINE = 14;
export const NAME_FONT = { bold: true };
/** From one bar to the next. With less room, the values are drawn as an area. */
const MIN_PITCH = 3;
const MAX_PITCH = 64;
/** In an area, the pointer takes the first or last agent within this many pixels of the end. */
const END_REACH = 4;

/** The bars of one run. */
export interface AgentGroup {
  run: number;
  label: string;
  colour: Colour;
  ranking: Ranking;
  nameAgent(agent: number): string;
  /** Whether an agent has many more links than most, which often explains its place. */
  isHub(agent: number): boolean;
}

export interface RunAgent {
  run: number;
  agent: number;
}

export interface Panel extends AgentGroup {
  /** The room of the run's labels. */
  box: Rect;
  /** The run's name above its bars. A lone run needs none. */
  nameLines: string[];
  /** Where the first bar's room begins, and the room of each. */
  left: number;
  pitch: number;
  isArea: boolean;
}

export interface Bar {
  panel: Panel;
  rank: number;
}

export interface BarsLayout {
  axis: FittedAxis;
  ticks: Ticks;
  plot: Rect;
  panels: Panel[];
}

function wrapName(name: string, width: number, height: number): string[] {
  if (height < MIN_HEIGHT_FOR_TWO_LINES) return [name];
  const [first = '', ...rest] = wrapText(name, width, NAME_FONT);
  return [first, rest.join(' ')].filter(Boolean);
}

/** Compared runs stand side by side on one axis, each under its name. */
export function layOutBars(groups: readonly AgentGroup[], axis: FittedAxis, size: Size): BarsLayout {
  // The ticks depend on the height that the names leave, so the names allow for ticks of the least width.
  const nameWidth = (size.width - MIN_TICK_WIDTH - TICK_PADDING) / groups.length - PANEL_GAP;
  const names = groups.map(({ label }) => (groups.length > 1 ? wrapName(label, nameWidth, size.height) : []));
  const top = NAME_LINE * (max(names, (lines) => lines.length) ?? 0) + LABEL_ROW + 6;
  const bottom = Math.max(top + 1, size.height - LABEL_ROW - 7);
  const ticks = layOutTicks(axis, [bottom, top], 'y');
  const tickWidth = max(ticks.labels, (label) => textWidth(label, AXIS_FONT)) ?? 0;
  const left = Math.max(MIN_TICK_WIDTH, tickWidth) + TICK_PADDING + 2;
  const width = Math.max(1, size.width - left - RIGHT_MARGIN);
  const plot = { x: left, y: top, width, height: bottom - top };
  const bands = scaleBand(groups.keys(), [left, left + width + PANEL_GAP]);
  const panels = groups.map((group, i): Panel => {
    const box = { ...plot, x: bands(i) ?? left, width: Math.max(1, bands.bandwidth() - PANEL_GAP) };
    const count = Math.max(1, group.ranking.sorted.length);
    const pitch = Math.min(MAX_PITCH, box.width / count);
    const start = box.x + (box.width - pitch * count) / 2;
    return { ...group, box, nameLines: names[i], left: start, pitch, isArea: pitch < MIN_PITCH };
  });
  return { axis, ticks, plot, panels };
}

/** The height of a value on the plot. While the axis glides to new limits, a value may lie beyond them. */
export const heightOf = ({ ticks, plot }: BarsLayout, value: number): number =>
  clamp(ticks.scale(value), plot.y, plot.y + plot.height);

/** The middle of a bar's end. */
export const tipOf = (layout: BarsLayout, { panel, rank }: Bar): Point => ({
  x: panel.left + (rank + 0.5) * panel.pitch,
  y: heightOf(layout, panel.ranking.sorted[rank]),
});

export const agentOf = ({ panel, rank }: Bar): RunAgent => ({
  run: panel.run,
  agent: panel.ranking.agentAt(rank),
});

export function findBar({ panels }: BarsLayout, wanted: RunAgent | undefined): Bar | undefined {
  const panel = panels.find(({ run }) => run === wanted?.run);
  const rank = panel && wanted ? panel.ranking.rankOf(wanted.agent) : -1;
  return panel && rank >= 0 ? { panel, rank } : undefined;
}

function nearestBar(panel: Panel | undefined, rank: number): Bar | undefined {
  const count = panel?.ranking.sorted.length ?? 0;
  return panel && count > 0 ? { panel, rank: clamp(rank, 0, count - 1) } : undefined;
}

export function barAt({ panels }: BarsLayout, { x }: Point): Bar | undefined {
  const panel = panels.findLast(({ box }) => box.x - PANEL_GAP / 2 <= x) ?? panels.at(0);
  if (!panel) return undefined;
  const { box, left, pitch, isArea } = panel;
  if (isArea && x < box.x + END_REACH) return nearestBar(panel, 0);
  if (isArea && x > box.x + box.width - END_REACH) return nearestBar(panel, Infinity);
  return nearestBar(panel, Math.floor((x - left) / pitch));
}

/** Where a key moves the cursor. Undefined for any other key. The first press takes the highest bar. */
export function moveBar({ panels }: BarsLayout, from: Bar | undefined, key: string): Bar | undefined {
  const filled = panels.filter(({ ranking }) => ranking.sorted.length > 0);
  const { panel, rank } = from ?? { panel: filled.at(0), rank: 0 };
  if (!panel) return undefined;
  const steps = from ? 1 : 0;
  const tenth = steps * Math.ceil(panel.ranking.sorted.length / 10);
  const neighbour = (by: number): Panel | undefined =>
    filled.at((filled.indexOf(panel) + by) % filled.length);
  const targets: Partial<Record<string, [Panel | undefined, number]>> = {
    ArrowLeft: [panel, rank - steps],
    ArrowRight: [panel, rank + steps],
    PageUp: [panel, rank - tenth],
    PageDown: [panel, rank + tenth],
    Home: [panel, 0],
    End: [panel, Infinity],
    ArrowUp: [neighbour(-steps), rank],
    ArrowDown: [neighbour(steps), rank],
  };
  const target = targets[key];
  return target && nearestBar(...target);
}
