/**
 * Draws a trace as bars over time. An agent, or participant, has one or more rows. `replay.bars` holds parallel arrays
 * that are indexed by bar, in which each row is a range in time order. `TRACE_STYLES` is indexed by a bar's kind.
 */
import { formatDuration } from '../../display.ts';
import { barKinds } from '../../replay/bars.ts';
import type { Replay } from '../../replay/replay.ts';
import type { LegendItem } from '../../../../app/views/drawing/draw/legend.ts';
import { truncateName } from '../../../../app/views/drawing/draw/names.ts';
import { GREEN, ORANGE, type Palette } from '../../../../app/views/drawing/draw/palette.ts';
import { cross, segment } from '../../../../app/views/drawing/draw/shapes.ts';
import type { PathStyle, Surface } from '../../../../app/views/drawing/draw/surface.ts';
import { textWidth, truncate } from '../../../../app/views/drawing/draw/text.ts';
import { tileLegendItem } from '../../../../app/views/timeline/activities.ts';
import { TRACE_STYLES } from '../../../../app/views/timeline/traceStyles.ts';
import { drawTimeAxis } from './axis.ts';
import type { TimelineFrame } from './frame.ts';

const MIN_BAR_WIDTH = 2;
const MIN_LABELLED_WIDTH = 32;
/** The share of a row's height that its bars take. */
const BAR_HEIGHT_SHARE = 0.66;
const LABEL_PADDING = { left: 4, right: 2 };
/** The room that labels leave on each side of an error's cross. */
const CROSS_CLEARANCE = 6;
const MIN_CROSS_DISTANCE = 10;
/** The line under the bars of the critical path. */
const UNDERLINE = { gap: 2, height: 2 };
/** Between the agents' names and the plot. */
const NAME_GAP = 12;
const DIMMED_OPACITY = 0.25;
/** Indices of bar kinds, from back to front. Tool calls are often instant, so they go on top. */
const DRAWING_ORDER = (['other', 'human', 'waiting', 'llm', 'tool'] as const).map((kind) =>
  barKinds.indexOf(kind),
);

export interface TimelineMarks {
  palette: Palette;
  time: number;
  /** The selected span and agent, or -1. */
  span: number;
  agent: number;
  /** By bar: 1 if it belongs to the chosen finding. The others are dimmed. */
  highlighted: Uint8Array | null;
  /** If the timeline shows a what-if replay: when the original trace ended, and the seconds that the replay saves. */
  recorded?: { end: number; saved: number };
}

/** Horizontal extents in one style. Those that touch are merged, so drawing cost is bounded by the width. */
class Strip {
  /** Left, right, left, right, … in ascending order. */
  private readonly edges: number[] = [];

  add(left: number, right: number): void {
    const last = this.edges.length - 1;
    if (last > 0 && left <= this.edges[last]) this.edges[last] = Math.max(this.edges[last], right);
    else this.edges.push(left, right);
  }

  draw(surface: Surface, style: PathStyle, y: number, height: number): void {
    const { edges } = this;
    if (edges.length === 0) return;
    surface.path(style, (path) => {
      for (let i = 0; i < edges.length; i += 2) path.rect(edges[i], y, edges[i + 1] - edges[i], height);
    });
  }
}

interface Extent {
  left: number;
  right: number;
}

/** The widest part of a bar that no error cross covers. `crosses` is in ascending order. */
function widestGap({ left, right }: Extent, crosses: readonly number[]): Extent {
  const inside = crosses.filter((x) => x > left - CROSS_CLEARANCE && x < right + CROSS_CLEARANCE);
  // A gap starts at the bar's left end or after a cross, and ends before the next cross or at the bar's right end.
  return [left, ...inside.map((x) => x + CROSS_CLEARANCE)]
    .map((start, index) => ({
      left: start,
      right: index < inside.length ? inside[index] - CROSS_CLEARANCE : right,
    }))
    .reduce((a, b) => (b.right - b.left > a.right - a.left ? b : a));
}

/** The visible bars of one row, in pixels, grouped by how they are drawn. */
interface RowLayout {
  /** By bar kind. */
  strips: { full: Strip; dimmed: Strip }[];
  criticalPath: Strip;
  selected: Strip;
  /** The bars that are wide enough for a label. They do not overlap. */
  labelled: (Extent & { bar: number })[];
}

/** Converts a time to a whole pixel. */
function pixelScale({ range, plot }: TimelineFrame): (time: number) => number {
  const pixelsPerSecond = plot.width / (range.to - range.from);
  return (time) => Math.round(plot.x + (time - range.from) * pixelsPerSecond);
}

function layOutRow(frame: TimelineFrame, marks: TimelineMarks, row: number): RowLayout {
  const { replay, range } = frame;
  const { from, to, kind, span, critical } = replay.bars;
  const xOf = pixelScale(frame);
  const strips = TRACE_STYLES.map(() => ({ full: new Strip(), dimmed: new Strip() }));
  const criticalPath = new Strip();
  const selected = new Strip();
  const labelled: RowLayout['labelled'] = [];
  for (let bar = replay.rows[row].first; bar < replay.rows[row].end && from[bar] <= range.to; bar++) {
    if (to[bar] < range.from) continue;
    const left = xOf(Math.max(from[bar], range.from));
    // A bar ends one pixel early, which separates it from the next. The critical path's line closes that gap.
    const right = Math.max(left + MIN_BAR_WIDTH, xOf(Math.min(to[bar], range.to)) - 1);
    const isDimmed = marks.highlighted?.[bar] === 0;
    (isDimmed ? strips[kind[bar]].dimmed : strips[kind[bar]].full).add(left, right);
    if (critical[bar]) criticalPath.add(left, right + 1);
    if (span[bar] === marks.span) selected.add(left - 1, right + 1);
    if (!isDimmed && right - left >= MIN_LABELLED_WIDTH && left >= (labelled.at(-1)?.right ?? 0))
      labelled.push({ bar, left, right });
  }
  return { strips, criticalPath, selected, labelled };
}

function drawRow(
  surface: Surface,
  frame: TimelineFrame,
  marks: TimelineMarks,
  row: number,
  styles: readonly LegendItem[],
): void {
  const { replay, rowHeight } = frame;
  const { strips, criticalPath, selected, labelled } = layOutRow(frame, marks, row);
  const height = Math.round(BAR_HEIGHT_SHARE * rowHeight);
  const y = Math.round(frame.top + (row + 0.5) * rowHeight - height / 2) - 1;
  for (const index of DRAWING_ORDER) {
    strips[index].dimmed.draw(surface, { fill: styles[index].colour, opacity: DIMMED_OPACITY }, y, height);
    strips[index].full.draw(surface, { fill: styles[index].colour }, y, height);
  }
  criticalPath.draw(surface, { fill: marks.palette.ink }, y + height + UNDERLINE.gap, UNDERLINE.height);
  selected.draw(surface, { stroke: marks.palette.live, width: 2 }, y - 1, height + 2);

  if (labelled.length === 0) return;
  const xOf = pixelScale(frame);
  const crosses = replay.errors
    .filter(({ participant }) => participant === replay.rows[row].participant)
    .map(({ time }) => xOf(time));
  for (const { bar, ...extent } of labelled) {
    const { left, right } = widestGap(extent, crosses);
    if (right - left < MIN_LABELLED_WIDTH) continue;
    const style = { fill: styles[replay.bars.kind[bar]].secondColour ?? marks.palette.ink, size: 13 };
    const label = replay.recording.activityLabels?.[bar] ?? '';
    const room = right - left - LABEL_PADDING.left - LABEL_PADDING.right;
    surface.text(truncate(label, room, style), left + LABEL_PADDING.left, y + height / 2, style);
  }
}

/** Draws a cross for each error, except one that would overlap the previous. `lanes` has each agent's y. */
function drawErrors(
  surface: Surface,
  { replay, scale, range }: TimelineFrame,
  palette: Palette,
  lanes: ReadonlyMap<number, number>,
): void {
  const previous = new Map<number, number>();
  for (const { participant, time } of replay.errors) {
    const y = lanes.get(participant);
    if (y === undefined || time < range.from || time > range.to) continue;
    const x = scale(time);
    const previousX = previous.get(participant);
    if (previousX !== undefined && x - previousX < MIN_CROSS_DISTANCE) continue;
    previous.set(participant, x);
    // A wider cross in the background colour sets it off from the bars.
    surface.path({ stroke: palette.paper, width: 5 }, (path) => cross(path, x, y, 5));
    surface.path({ stroke: palette.series[ORANGE], width: 2 }, (path) => cross(path, x, y, 4));
  }
}

/** Shades the time from the end of a what-if replay to that of the original trace, which gets a dashed line. */
function drawSaving(
  surface: Surface,
  { replay, plot, scale }: TimelineFrame,
  { palette, recorded }: TimelineMarks,
): void {
  if (!recorded) return;
  const colour = palette.series[GREEN];
  const [left, right] = [replay.recording.seconds, recorded.end].map((time) => Math.max(plot.x, scale(time)));
  if (right > plot.x)
    surface.path({ stroke: palette.soft, dash: [4, 3] }, (path) =>
      segment(path, right - 0.5, plot.y, right - 0.5, plot.y + plot.height),
    );
  if (recorded.saved <= 0 || right - left < 1) return;
  surface.path({ fill: colour, opacity: 0.14 }, (path) => path.rect(left, plot.y, right - left, plot.height));
  const style = { fill: colour, bold: true, anchor: 'middle' } as const;
  const duration = formatDuration(recorded.saved);
  const label = [`${duration} saved`, `−${duration}`].find(
    (text) => textWidth(text, style) < right - left - 4,
  );
  if (label) surface.text(label, (left + right) / 2, plot.y + plot.height / 2, style);
}

/** Draws a trace's timeline: each agent's rows of bars, its errors, the critical path and the playhead. */
export function drawTimeline(surface: Surface, frame: TimelineFrame, marks: TimelineMarks): void {
  const { replay, plot, scale, range } = frame;
  const { palette, time } = marks;
  const styles = TRACE_STYLES.map((style) => tileLegendItem(style, palette));
  drawTimeAxis(surface, frame, palette);
  surface.clip({ ...plot, x: 0, width: plot.x + plot.width }, () => {
    drawSaving(surface, frame, marks);
    // By agent: the y of its first visible row, where its name and errors go.
    const lanes = new Map<number, number>();
    for (let row = frame.firstRow; row < frame.endRow; row++) {
      const { participant } = replay.rows[row];
      if (!lanes.has(participant)) lanes.set(participant, frame.top + (row + 0.5) * frame.rowHeight - 1);
      drawRow(surface, frame, marks, row, styles);
    }
    const names = Array.from(lanes.keys(), (participant) => replay.participants[participant].name);
    for (const [participant, y] of lanes) {
      const style = { fill: palette.ink, bold: participant === marks.agent };
      surface.text(
        truncateName(replay.participants[participant].name, names, plot.x - NAME_GAP, style),
        0,
        y,
        style,
      );
    }
    drawErrors(surface, frame, palette, lanes);
    if (time >= range.from && time <= range.to)
      surface.path({ stroke: palette.live, width: 1.5 }, (path) =>
        segment(path, scale(time), plot.y, scale(time), plot.y + plot.height),
      );
  });
}

export function timelineLegend({ bars, folds, errors }: Replay, palette: Palette): LegendItem[] {
  const legend = TRACE_STYLES.filter((_, kind) => bars.kind.includes(kind)).map((style) =>
    tileLegendItem(style, palette),
  );
  if (bars.critical.includes(1))
    legend.push({ label: 'Critical path (inferred)', mark: 'line', colour: palette.ink });
  if (errors.length > 0) legend.push({ label: 'Error', mark: 'cross', colour: palette.series[ORANGE] });
  if (folds.length > 0) legend.push({ label: 'Folded gap', mark: 'box', colour: palette.grid });
  return legend;
}
