/**
 * The time axis of a trace's timeline. A fold is a long idle period that is drawn shortened, so there are two clocks:
 * positions are in playback time (`from`, `to`), and labels in the trace's own time (`start`, `end`).
 */
import { formatClock, formatDuration } from '../../display.ts';
import { subtract } from '../../intervals.ts';
import { toPlaybackTime, toTraceTime } from '../../replay/folding.ts';
import { drawXAxis } from '../../../../app/views/charts/draw/draw.ts';
import type { Palette } from '../../../../app/views/drawing/draw/palette.ts';
import { segment } from '../../../../app/views/drawing/draw/shapes.ts';
import type { Surface } from '../../../../app/views/drawing/draw/surface.ts';
import { LabelPlacer } from '../../../../app/views/drawing/draw/labels.ts';
import { formatNumber } from '../../../../app/common/format.ts';
import { timeTicks } from '../../../../app/views/timeline/lanes.ts';
import type { TimelineFrame } from './frame.ts';

/** In pixels. */
const MIN_TICK_GAP = 50;
const LABEL_DIGITS = 10;
const SECONDS_PER_HOUR = 3600;

/** Ticks at round values of the trace's own time, in the stretches between folds. */
function foldedTicks(
  { replay: { folds }, range, scale }: TimelineFrame,
  step: number,
): { values: number[]; labels: string[]; title: string } {
  const values: number[] = [];
  const labels: string[] = [];
  const visible = { start: toTraceTime(folds, range.from), end: toTraceTime(folds, range.to) };
  const showsHours = step >= 1 && visible.end >= SECONDS_PER_HOUR;
  for (const { start, end } of subtract([visible], folds))
    for (let index = Math.ceil(start / step); index * step <= end; index++) {
      const traceTime = index * step;
      const playbackTime = toPlaybackTime(folds, traceTime);
      const previous = values.at(-1);
      if (previous !== undefined && scale(playbackTime) - scale(previous) < MIN_TICK_GAP) continue;
      // A label with hours is wide, and would be cut off at the right edge.
      if (showsHours && scale(range.to) - scale(playbackTime) < MIN_TICK_GAP / 2) continue;
      values.push(playbackTime);
      labels.push(showsHours ? formatClock(traceTime) : formatNumber(traceTime, LABEL_DIGITS));
    }
  return { values, labels, title: showsHours ? 'Time (h:min:s)' : 'Time (s)' };
}

/** Draws each visible fold as a dashed box, with its real duration in the margin above the plot. */
function drawFolds(surface: Surface, { replay, plot, scale, range }: TimelineFrame, palette: Palette): void {
  const placer = new LabelPlacer(surface, { ...plot, y: 0 });
  for (const { start, end, from, to } of replay.folds) {
    if (to < range.from || from > range.to) continue;
    const left = scale(Math.max(from, range.from));
    const width = scale(Math.min(to, range.to)) - left;
    if (width < 1) continue;
    surface.path({ fill: palette.grid, stroke: palette.muted, dash: [2, 3] }, (path) =>
      path.rect(left, plot.y, width, plot.height),
    );
    placer.place(formatDuration(end - start), left + width / 2, plot.y / 2, {
      fill: palette.soft,
      anchor: 'middle',
    });
  }
}

export function drawTimeAxis(surface: Surface, frame: TimelineFrame, palette: Palette): void {
  const { replay, plot, scale, range } = frame;
  const linear = timeTicks(range, plot, replay.recording.timeAxis);
  const step = linear.values[1] - linear.values[0];
  const ticks = replay.folds.length > 0 ? { ...linear, ...foldedTicks(frame, step) } : linear;
  surface.path({ stroke: palette.grid }, (path) => {
    for (const time of ticks.values) segment(path, scale(time), plot.y, scale(time), plot.y + plot.height);
  });
  drawXAxis(surface, palette, plot, ticks, ticks.title);
  drawFolds(surface, frame, palette);
}
