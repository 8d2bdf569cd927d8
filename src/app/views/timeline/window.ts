import { clamp } from '../drawing/draw/surface.ts';

/** The share of the window left free to the right of the playhead. */
const LEAD = 0.05;
const MIN_SPAN = 1e-5;

export interface TimeRange {
  from: number;
  to: number;
}

/** The user's zoom and pan on a time axis. */
export interface TimeWindow {
  /** Seconds shown. Infinity shows the whole run; absent means the view's default. */
  span?: number;
  /** The right edge. If absent, the window follows the playhead. */
  end?: number;
}

/** `latest` is the last time that can be shown. */
export function visibleRange(
  window: TimeWindow,
  defaultSpan: number,
  time: number,
  latest: number,
): TimeRange {
  const span = window.span ?? defaultSpan;
  if (span === Infinity) return { from: 0, to: latest > 0 ? latest / (1 - LEAD) : 1 };
  // A fixed window that starts after the latest time would be empty, so it follows the playhead instead.
  const fixedEnd = window.end;
  const isFixed = fixedEnd !== undefined && fixedEnd - span < latest;
  const end = isFixed ? fixedEnd : time + LEAD * span;
  const to = Math.max(span, end);
  return { from: to - span, to };
}

/** Zooms about a point of the range, from 0 (left) to 1 (right). Without an anchor it keeps following the playhead. */
export function zoomWindow(
  { from, to }: TimeRange,
  factor: number,
  latest: number,
  anchor?: number,
): TimeWindow {
  const span = clamp((to - from) / factor, MIN_SPAN, Math.max(to - from, 4 * latest));
  if (anchor === undefined) return { span };
  return { span, end: from + anchor * (to - from) + (1 - anchor) * span };
}

/** Pans by a share of the range, no further than the latest time. */
export function panWindow({ from, to }: TimeRange, share: number, latest: number): TimeWindow {
  const span = to - from;
  return { span, end: Math.min(to + share * span, latest + LEAD * span) };
}
