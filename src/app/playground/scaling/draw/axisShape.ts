/** Rules by which the axes of a scaling curve keep its shape. */
import { greatestIndex, max, pairs, scaleLinear, scaleLog } from 'd3';

interface Line {
  x: readonly number[];
  y: readonly number[];
}

/** A line that grows by a smaller factor looks nearly flat on any axis. */
const MIN_GROWTH = 2;
/** A line has a peak if it ends below this share of its highest value. */
const PAST_PEAK_SHARE = 0.85;
/** A peak gets at least the inverse of this as its share of the y-axis. */
const MAX_PEAK_RATIO = 2.5;

/** Whether a line grows more like x than like log x. Over a logarithmic x-axis alone, it would look exponential. */
export function growsLinearly({ x, y }: Line): boolean {
  const [middle, last] = [Math.floor((x.length - 1) / 2), x.length - 1];
  if (middle < 1 || !(y[last] > MIN_GROWTH * y[0] && y[0] >= 0)) return false;
  const shareAtMiddle = (values: readonly number[]): number =>
    (values[middle] - values[0]) / (values[last] - values[0]);
  return shareAtMiddle(y) < (shareAtMiddle(x) + shareAtMiddle(x.map(Math.log))) / 2;
}

/**
 * Where a linear y-axis ends, if other lines would flatten the peak of the first. They then leave at the top.
 * The axis does not shrink below that of the `earlier` lines.
 */
export function limitForPeak(
  lines: readonly Pick<Line, 'y'>[],
  earlier: readonly { y: ArrayLike<number> }[] = [],
): number | undefined {
  const y = lines.at(0)?.y ?? [];
  const top = greatestIndex(y) ?? 0;
  const hasPeak = top > 0 && y[y.length - 1] < PAST_PEAK_SHARE * y[top];
  const limit = MAX_PEAK_RATIO * Math.max(y[top], ...Array.from(earlier.at(0)?.y ?? []));
  return hasPeak && (max(lines, (line) => max(line.y)) ?? 0) > limit ? limit : undefined;
}

/** A line's value between its points, as it is drawn on these axes. NaN beyond its ends. */
export function interpolate({ x, y }: Line, at: number, logX: boolean, logY = false): number {
  if (!(at >= x[0] && at <= x[x.length - 1])) return NaN;
  if (x.length === 1) return y[0];
  const value = (logX ? scaleLog : scaleLinear)(x, logY ? y.map(Math.log) : y)(at);
  return logY ? Math.exp(value) : value;
}

/** Evenly spaced ticks among a slider's stops, and both ends. */
export function ticksAmong(stops: readonly number[], isLog: boolean): number[] {
  const places = isLog ? stops.map(Math.log2) : stops;
  const widest = max(pairs(places, (a, b) => b - a)) ?? 1;
  const isEven = (place: number): boolean => Number.isInteger(Number((place / widest).toFixed(6)));
  return stops.filter((_, i) => i === 0 || i === stops.length - 1 || isEven(places[i]));
}
