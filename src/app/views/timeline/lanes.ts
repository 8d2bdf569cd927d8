import type { RunData } from '../../session/runData.ts';
import { fitAxis, layOutTicks, type Ticks } from '../charts/draw/axis.ts';
import { drawXAxis } from '../charts/draw/draw.ts';
import { X_AXIS_HEIGHT } from '../charts/draw/layout.ts';
import { truncateName } from '../drawing/draw/names.ts';
import type { Palette } from '../drawing/draw/palette.ts';
import { segment } from '../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../drawing/draw/surface.ts';
import { textWidth } from '../drawing/draw/text.ts';
import type { TimeRange } from './window.ts';

const MIN_NAME_HEIGHT = 13;

/** One horizontal lane per agent over a time axis. */
export interface Lanes extends TimeRange, Ticks {
  title: string;
  /** The whole area, and the part of it that the names and the time axis leave. */
  rect: Rect;
  plot: Rect;
  laneHeight: number;
  /** The y of the centre of each shown agent's lane. */
  rows: Map<number, number>;
}

export interface Interval extends TimeRange {
  agent: number;
}

export function timeTicks(
  { from, to }: TimeRange,
  plot: Rect,
  name = { label: 'Time', unit: 's' },
): Ticks & { title: string } {
  const axis = fitAxis({ ...name, domain: [from, to] }, [], 'x');
  return { ...layOutTicks(axis, [plot.x, plot.x + plot.width], 'x'), title: axis.title };
}

export function layOutLanes(data: RunData, agents: readonly number[], range: TimeRange, rect: Rect): Lanes {
  const widest = Math.max(...agents.map((agent) => textWidth(data.agentName(agent), { bold: true })));
  const left = Math.ceil(Math.min(widest, 0.25 * rect.width)) + 12;
  const plot = {
    x: rect.x + left,
    y: rect.y + 4,
    width: Math.max(1, rect.width - left - 14),
    height: Math.max(1, rect.height - X_AXIS_HEIGHT - 4),
  };
  const laneHeight = plot.height / agents.length;
  const rows = new Map(agents.map((agent, lane) => [agent, Math.round(plot.y + (lane + 0.5) * laneHeight)]));
  return { ...range, ...timeTicks(range, plot, data.recording.timeAxis), rect, plot, laneHeight, rows };
}

/** Grid lines, time axis, playhead and agent names. */
export function drawLanes(
  surface: Surface,
  lanes: Lanes,
  { data, palette, time, agent: selected }: { data: RunData; palette: Palette; time: number; agent: number },
): void {
  const { plot, rect, scale } = lanes;
  const rule = (at: number, stroke: string, opacity?: number): void =>
    surface.path({ stroke, opacity }, (path) =>
      segment(path, scale(at), plot.y, scale(at), plot.y + plot.height),
    );
  for (const value of lanes.values) rule(value, palette.grid);
  if (time >= lanes.from && time <= lanes.to) rule(time, palette.ink, 0.45);
  drawXAxis(surface, palette, plot, lanes, lanes.title);
  const names = Array.from(lanes.rows.keys(), (agent) => data.agentName(agent));
  // If the lanes are lower than a name, only one in this many is named.
  const stride = Math.ceil(MIN_NAME_HEIGHT / lanes.laneHeight);
  [...lanes.rows].forEach(([agent, y], lane) => {
    const style = { fill: palette.ink, bold: agent === selected };
    if (lane % stride === 0)
      surface.text(truncateName(names[lane], names, plot.x - rect.x - 8, style), rect.x, y, style);
  });
}

/** The part of an interval inside the plot, as a bar centred on its lane. */
export function barOf(lanes: Lanes, { agent, from, to }: Interval, height: number): Rect {
  const x = lanes.scale(Math.max(from, lanes.from));
  const width = Math.max(1, lanes.scale(Math.min(to, lanes.to)) - x);
  return { x, y: (lanes.rows.get(agent) ?? 0) - height / 2, width, height };
}

/** When the shown agents were crashed, up to `until`. */
export function outages(data: RunData, lanes: Lanes, until: number): Interval[] {
  // A row says that an agent crashed (`up` is 0) or restarted.
  const { agent, up, at, count } = data.recording.alive;
  const intervals: Interval[] = [];
  const open = new Map<number, Interval>();
  for (let row = 0; row < count && at[row] <= until; row++) {
    const current = open.get(agent[row]);
    if (current && up[row]) {
      current.to = at[row];
      open.delete(agent[row]);
    } else if (!current && !up[row] && lanes.rows.has(agent[row])) {
      const outage = { agent: agent[row], from: at[row], to: until };
      open.set(agent[row], outage);
      intervals.push(outage);
    }
  }
  return intervals.filter(({ from, to }) => from <= lanes.to && to >= lanes.from);
}
