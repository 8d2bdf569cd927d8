import { max, median } from 'd3';
import type { ChartSeries } from './types.ts';

/** Early values are cut off if they are this many times as large as the settled ones. */
const DWARFING_FACTOR = 8;
/** The range that is kept, as a multiple of the settled values. */
const HEADROOM = 4;
const MIN_POINTS = 12;

type Line = Pick<ChartSeries, 'y'>;

const sliceByShare = (values: number[], from: number, to: number): number[] =>
  values.slice(from * values.length, to * values.length);

/**
 * The largest magnitude worth showing if the lines start far away and then settle, as a learning curve does.
 * Undefined if the whole range is readable, or if a line is still falling, since its fall is then the subject.
 * `shown` are the lines up to the playhead, whose ends must stay in view.
 */
export function settledLimit(lines: readonly Line[], shown: readonly Line[] = lines): number | undefined {
  const all = lines.map(({ y }) => Array.from(y, Math.abs).filter(Number.isFinite));
  // A line that has only just started says nothing about where it will settle.
  const minLength = Math.max(MIN_POINTS, ...all.map(({ length }) => length / 2));
  const magnitudes = all.filter(({ length }) => length >= minLength);
  let earlyPeak = 0;
  let settled = 0;
  for (const values of magnitudes) {
    const thirdQuarter = median(sliceByShare(values, 0.5, 0.75)) ?? 0;
    const lastQuarter = median(sliceByShare(values, 0.75, 1)) ?? 0;
    const isStillFalling = lastQuarter < thirdQuarter / 2;
    if (isStillFalling) return undefined;
    earlyPeak = Math.max(earlyPeak, max(sliceByShare(values, 0, 0.25)) ?? 0);
    // The limit must not cut off anything in the second half.
    const latePeak = max(sliceByShare(values, 0.5, 1)) ?? 0;
    settled = Math.max(settled, thirdQuarter, lastQuarter, latePeak / HEADROOM);
  }
  const startsFarAway = settled > 0 && earlyPeak > DWARFING_FACTOR * settled;
  const limit = HEADROOM * settled;
  const hidesEnd = shown.some(({ y }) => Math.abs(y[y.length - 1]) > limit);
  return startsFarAway && !hidesEnd ? limit : undefined;
}
