/**
 * Shortens the long idle gaps of a trace, so that its playback does not stand still. A shortened gap is a fold.
 * Trace time is as recorded, and playback time is the time after folding.
 */
import { bisector } from 'd3';
import { type Interval, subtract, totalLength } from '../intervals.ts';

/** A gap is folded if it is longer than both this many seconds and this share of the active time. */
const MIN_GAP_SECONDS = 10;
const MIN_GAP_SHARE = 0.1;
/** The width of one fold and of all together, as shares of the active time. */
const FOLD_SHARE = 0.05;
const ALL_FOLDS_SHARE = 0.3;

/** An idle period in trace time, and the shorter period from `from` to `to` that it takes in playback. */
export interface Fold extends Interval {
  from: number;
  to: number;
}

export function findFolds(
  active: readonly Interval[],
  length: number,
  activeTime = totalLength(active),
): Fold[] {
  if (activeTime === 0) return [];
  const threshold = Math.max(MIN_GAP_SECONDS, MIN_GAP_SHARE * activeTime);
  const gaps = subtract([{ start: 0, end: length }], active).filter(
    ({ start, end }) => end - start > threshold,
  );
  const width = activeTime * Math.min(FOLD_SHARE, ALL_FOLDS_SHARE / gaps.length);
  let removed = 0;
  return gaps.map(({ start, end }) => {
    const from = start - removed;
    removed += end - start - width;
    return { start, end, from, to: from + width };
  });
}

const byStart = bisector(({ start }: Fold) => start);
const byFrom = bisector(({ from }: Fold) => from);

export function toPlaybackTime(folds: readonly Fold[], time: number): number {
  const index = byStart.right(folds, time) - 1;
  if (index < 0) return time;
  const { start, end, from, to } = folds[index];
  return time >= end ? to + (time - end) : from + ((time - start) / (end - start)) * (to - from);
}

export function toTraceTime(folds: readonly Fold[], time: number): number {
  const index = byFrom.right(folds, time) - 1;
  if (index < 0) return time;
  const { start, end, from, to } = folds[index];
  return time >= to ? end + (time - to) : start + ((time - from) / (to - from)) * (end - start);
}
