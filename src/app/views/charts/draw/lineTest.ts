/**
 * Finds where a chart's lines run, so that labels can avoid them and stay near their own. For speed, the chart is cut
 * into narrow columns, and each line is reduced to its vertical extent in each column.
 */
import type { Point, Rect } from '../../drawing/draw/surface.ts';
import { type ChartLayout, positionOf } from './layout.ts';

const COLUMN_WIDTH = 4;
const CLEARANCE = 1;
/** The horizontal distance between two samples of a line. */
const SAMPLE_STEP = 12;

/** The highest and lowest point of a line in each column of the chart. */
interface Trace {
  top: Float32Array;
  bottom: Float32Array;
}

function traceLine(layout: ChartLayout, series: number): Trace {
  const count = Math.max(0, Math.ceil(layout.width / COLUMN_WIDTH));
  const top = new Float32Array(count).fill(Infinity);
  const bottom = new Float32Array(count).fill(-Infinity);
  let previous = null;
  for (let index = 0; index < layout.series[series].y.length; index++) {
    const point = positionOf(layout, { series, index });
    const from = previous ?? point;
    previous = point;
    if (!point || !from) continue;
    // Linear interpolation along the segment from the previous point to this one.
    const yAt = (x: number): number => from.y + ((point.y - from.y) * (x - from.x)) / (point.x - from.x || 1);
    const last = Math.min(count - 1, Math.floor(point.x / COLUMN_WIDTH));
    for (let column = Math.max(0, Math.floor(from.x / COLUMN_WIDTH)); column <= last; column++) {
      const entry = yAt(Math.max(from.x, column * COLUMN_WIDTH));
      const exit = yAt(Math.min(point.x, (column + 1) * COLUMN_WIDTH));
      top[column] = Math.min(top[column], entry, exit);
      bottom[column] = Math.max(bottom[column], entry, exit);
    }
  }
  return { top, bottom };
}

const tracesByLayout = new WeakMap<ChartLayout, Trace[]>();

/** The lines are traced on first use. */
function tracesOf(layout: ChartLayout): Trace[] {
  const known = tracesByLayout.get(layout);
  if (known) return known;
  const traces = layout.series.map((_, series) => traceLine(layout, series));
  tracesByLayout.set(layout, traces);
  return traces;
}

export const crossesMarker = ({ spec: { markers = [] }, x: { scale } }: ChartLayout, area: Rect): boolean =>
  markers.some(({ x }) => Math.abs(scale(x) - area.x - area.width / 2) < area.width / 2);

/** Whether any line, other than the series `except`, crosses an area. */
export type LineTest = (area: Rect, except?: number) => boolean;

export const createLineTest =
  (layout: ChartLayout): LineTest =>
  ({ x, y, width, height }, except) =>
    tracesOf(layout).some(({ top, bottom }, series) => {
      if (series === except) return false;
      for (let column = Math.floor(x / COLUMN_WIDTH); column * COLUMN_WIDTH < x + width; column++)
        if (top[column] < y + height + CLEARANCE && bottom[column] > y - CLEARANCE) return true;
      return false;
    });

/** A vertical stretch. */
export type Span = [top: number, bottom: number];

/** What each line that enters a vertical strip takes of it, with a `gap` on all sides. */
export function listSpans(layout: ChartLayout, { x, width }: Pick<Rect, 'x' | 'width'>, gap: number): Span[] {
  const spans: Span[] = [];
  for (const { top, bottom } of tracesOf(layout)) {
    let [from, to] = [Infinity, -Infinity];
    const last = Math.min(top.length - 1, Math.floor((x + width + gap) / COLUMN_WIDTH));
    for (let column = Math.max(0, Math.floor((x - gap) / COLUMN_WIDTH)); column <= last; column++) {
      from = Math.min(from, top[column]);
      to = Math.max(to, bottom[column]);
    }
    if (from <= to) spans.push([from - gap, to + gap]);
  }
  return spans;
}

/** The distance from an area to a series' line. Beyond `reach`, it is `reach`. */
export function distanceToLine(layout: ChartLayout, series: number, area: Rect, reach: number): number {
  const { x, y, width, height } = area;
  const { top, bottom } = tracesOf(layout)[series];
  let nearest = reach;
  const last = Math.min(top.length - 1, Math.floor((x + width + reach) / COLUMN_WIDTH));
  for (let column = Math.max(0, Math.floor((x - reach) / COLUMN_WIDTH)); column <= last; column++) {
    const dy = Math.max(0, top[column] - y - height, y - bottom[column]);
    if (dy >= nearest) continue;
    const dx = Math.max(0, x - (column + 1) * COLUMN_WIDTH, column * COLUMN_WIDTH - x - width);
    nearest = Math.min(nearest, Math.sqrt(dx * dx + dy * dy));
  }
  return nearest;
}

/** The share of an area's width along which another line runs between it and the nearest of the series `own`. */
export function measureScreening(layout: ChartLayout, own: readonly number[], area: Rect): number {
  const traces = tracesOf(layout);
  const middle = area.y + area.height / 2;
  const first = Math.floor(area.x / COLUMN_WIDTH);
  const count = Math.ceil(area.width / COLUMN_WIDTH);
  let screened = 0;
  // NaN where a line does not enter the column.
  const offsetOf = ({ top, bottom }: Trace, column: number): number =>
    (top[column] + bottom[column]) / 2 - middle;
  for (let column = first; column < first + count; column++) {
    let toOwn = Infinity;
    for (const series of own) {
      const offset = series < 0 ? NaN : offsetOf(traces[series], column);
      if (Math.abs(offset) < Math.abs(toOwn)) toOwn = offset;
    }
    if (toOwn === Infinity) continue;
    for (const trace of traces) {
      const offset = offsetOf(trace, column);
      if (!(offset * toOwn > 0 && Math.abs(offset) < Math.abs(toOwn) - CLEARANCE)) continue;
      screened += 1;
      break;
    }
  }
  return screened / count;
}

/** Points on a line, `SAMPLE_STEP` apart, from its end backwards. A curve has few points, so some lie between them. */
export function sampleLine(layout: ChartLayout, series: number): Point[] {
  const points: Point[] = [];
  let previous: Point | undefined;
  for (let index = layout.series[series].y.length - 1; index >= 0; index--) {
    const to = positionOf(layout, { series, index });
    if (!to || (previous && to.x > previous.x - SAMPLE_STEP)) continue;
    const from = previous ?? to;
    const steps = Math.max(1, Math.floor((from.x - to.x) / SAMPLE_STEP));
    for (let step = 1; step <= steps; step++) {
      const share = step / steps;
      points.push({ x: from.x * (1 - share) + to.x * share, y: from.y * (1 - share) + to.y * share });
    }
    previous = to;
  }
  return points;
}
