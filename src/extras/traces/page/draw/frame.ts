/** The geometry of a trace's timeline, and lookups of its bars. A bar is an index into the columns of `replay.bars`. */
import { scaleLinear } from 'd3';
import { traceActivities } from '../../../../engine/contract/recording.ts';
import { formatDuration } from '../../display.ts';
import { barKinds } from '../../replay/bars.ts';
import { toTraceTime } from '../../replay/folding.ts';
import type { Replay } from '../../replay/replay.ts';
import { X_AXIS_HEIGHT } from '../../../../app/views/charts/draw/layout.ts';
import {
  clamp,
  contains,
  type Point,
  type Rect,
  type Scale,
  type Size,
} from '../../../../app/views/drawing/draw/surface.ts';
import { textWidth } from '../../../../app/views/drawing/draw/text.ts';
import type { DataTable } from '../../../../app/views/export/draw/figure.ts';
import type { TimeRange } from '../../../../app/views/timeline/window.ts';

export const MIN_ROW_HEIGHT = 20;
const MAX_ROW_HEIGHT = 40;
/** Room for the labels of folds, which are long idle periods that the time axis shortens. */
const FOLD_LABEL_HEIGHT = 15;
/** Only the first names are measured to choose the width of their column. */
const MEASURED_NAMES = 100;
/** The names take at most this share of the width, plus their padding. */
const MAX_NAME_SHARE = 0.22;
const NAME_PADDING = 16;
const MARGIN = { top: 2, right: 4 };
/** A pointer picks bars up to this far to its left and right. */
const PICK_DISTANCE = 5;

export interface TimelineFrame {
  replay: Replay;
  range: TimeRange;
  plot: Rect;
  scale: Scale;
  rowHeight: number;
  /** The y of the top of row 0. */
  top: number;
  /** The visible rows are those from `firstRow` up to `endRow`. */
  firstRow: number;
  endRow: number;
}

export const widestName = ({ participants }: Replay): number =>
  Math.max(0, ...participants.slice(0, MEASURED_NAMES).map(({ name }) => textWidth(name, { bold: true })));

export function timelineFrame(
  replay: Replay,
  size: Size,
  range: TimeRange,
  nameWidth: number,
  scroll = 0,
): TimelineFrame {
  const { rows, folds } = replay;
  const x = Math.ceil(Math.min(nameWidth, MAX_NAME_SHARE * size.width)) + NAME_PADDING;
  const y = folds.length > 0 ? FOLD_LABEL_HEIGHT : MARGIN.top;
  const plot = {
    x,
    y,
    width: Math.max(1, size.width - x - MARGIN.right),
    height: Math.max(1, size.height - y - X_AXIS_HEIGHT),
  };
  const rowHeight = clamp(plot.height / rows.length, MIN_ROW_HEIGHT, MAX_ROW_HEIGHT);
  const offset = clamp(scroll, 0, rows.length * rowHeight - plot.height);
  return {
    replay,
    range,
    plot,
    scale: scaleLinear([range.from, range.to], [x, x + plot.width]),
    rowHeight,
    top: y - offset,
    firstRow: Math.floor(offset / rowHeight),
    endRow: Math.min(rows.length, Math.ceil((offset + plot.height) / rowHeight)),
  };
}

export const rowAt = (
  { replay, top, rowHeight }: TimelineFrame,
  y: number,
): Replay['rows'][number] | undefined => replay.rows[Math.floor((y - top) / rowHeight)];

/** The shortest bar near a point, so that instant calls can be picked beside long ones. -1 if there is none. */
export function pickBar(frame: TimelineFrame, point: Point): number {
  const row = rowAt(frame, point.y);
  if (!row || !contains(frame.plot, point)) return -1;
  const { from, to } = frame.replay.bars;
  const left = frame.scale.invert(point.x - PICK_DISTANCE);
  const right = frame.scale.invert(point.x + PICK_DISTANCE);
  let best = -1;
  for (let bar = row.first; bar < row.end && from[bar] <= right; bar++) {
    const isShortest = best < 0 || to[bar] - from[bar] < to[best] - from[best];
    if (to[bar] >= left && isShortest) best = bar;
  }
  return best;
}

export const rowOfBar = ({ rows }: Replay, bar: number): number =>
  rows.findIndex(({ first, end }) => first <= bar && bar < end);

/** The bar that an arrow key moves to, or undefined for other keys. Waits are skipped: they are not spans. */
export function barByKey(replay: Replay, current: number, key: string): number | undefined {
  if (!key.startsWith('Arrow')) return undefined;
  const { bars, rows } = replay;
  const step = key === 'ArrowLeft' ? -1 : 1;
  let bar = current + step;
  if (key === 'ArrowUp' || key === 'ArrowDown') {
    const row = rowOfBar(replay, current) + (key === 'ArrowUp' ? -1 : 1);
    bar = rows[clamp(row, 0, rows.length - 1)].first;
  }
  while (barKinds[bars.kind[bar]] === 'waiting') bar += step;
  return clamp(bar, 0, bars.count - 1);
}

/** The lines of a bar's tooltip. A trace without timestamps counts steps. */
export function describeBar({ bars, folds, recording, totals }: Replay, bar: number): string[] {
  // Bars are in playback time, in which the folds are shortened.
  const start = toTraceTime(folds, bars.from[bar]);
  const end = toTraceTime(folds, bars.to[bar]);
  return [
    recording.activityLabels?.[bar] ?? '',
    traceActivities[bars.kind[bar]] + (bars.critical[bar] ? ', on the critical path' : ''),
    totals.startedAt === null
      ? `Step ${end}`
      : `${formatDuration(end - start)}, starting at ${formatDuration(start)}`,
  ];
}

export function barTable({ bars, folds, recording, participants, totals }: Replay): DataTable {
  const unit = totals.startedAt === null ? 'step' : 's';
  return {
    headers: ['Agent', 'Activity', 'Name', `Start (${unit})`, `End (${unit})`, 'Critical path'],
    rows: Array.from(bars.kind, (kind, bar) => [
      participants[recording.activities.agent[bar]].name,
      traceActivities[kind],
      recording.activityLabels?.[bar] ?? '',
      Number(toTraceTime(folds, bars.from[bar]).toFixed(6)),
      Number(toTraceTime(folds, bars.to[bar]).toFixed(6)),
      bars.critical[bar] ? 'yes' : 'no',
    ]),
  };
}
