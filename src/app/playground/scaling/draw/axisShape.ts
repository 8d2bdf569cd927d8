/** Rules by which the axes of a scaling curve keep its shape. */
import { extent, greatestIndex, max, median, nice, pairs, range } from 'd3';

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
/** Lines that fill less than this share of a declared axis get a shorter one. */
const MIN_FILL = 0.25;
/** An adjusted axis covers other values, such as the earlier curve's, up to this multiple of those that it must. */
const MAX_EXTRA_REACH = 2.5;
/** An adjusted axis of percentages spans at least this many points, or it would make noise look like a difference. */
const MIN_PERCENTAGE_SPAN = { fromZero: 10, belowHundred: 50 };
/** The axis of a percentage starts at 0 unless it can start at this or more. */
const MIN_RAISED_FLOOR = 50;
const PERCENTAGE_MARGIN = 1;
/** Percentages that span fewer points get limits in fives instead of tens. */
const FINE_SPAN = 15;
/** Percentages within `span` points of each other get `margin` points on each side, so that they look level. */
const LEVEL = { span: 5, margin: 8 };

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

type Limits = readonly [min: number, max: number];

/** The values on a curve's y-axis. */
export interface PlottedValues {
  /** At the present setting. */
  results: readonly number[];
  /** At all points of the lines. */
  lines: readonly number[];
  /** At all points of the earlier curve. */
  earlier: readonly number[];
  unit?: string;
  /** The lines are still being revealed, so they say nothing about how much of the axis they will fill. */
  isPartial?: boolean;
}

/**
 * A y-axis keeps the limits that its document declares, unless a result or most points lie beyond them, or the lines fill
 * less than a quarter. A line may leave at the top, away from the setting.
 */
export function adjustLimits(declared: Limits, values: PlottedValues): Limits {
  const [floor, ceiling] = declared;
  const all = [...values.lines, ...values.results];
  if (all.length === 0) return declared;
  const [lowest, highest] = [Math.min(...all), Math.max(...all)];
  const isShare = values.unit === '%';
  function cover(from: number, needed: number): Limits {
    const near = [...values.lines, ...values.earlier].filter((value) => value <= MAX_EXTRA_REACH * needed);
    const [low, high] = nice(from, Math.max(needed, ...near), 5);
    return [low, isShare && highest <= 100 ? Math.min(high, 100) : high];
  }

  const bottom = lowest < floor ? Math.min(0, lowest) : floor;
  const result = max(values.results) ?? ceiling;
  if (result > ceiling) return cover(bottom, result);
  const typical = median(values.lines) ?? floor;
  if (typical > ceiling && !values.isPartial) return cover(bottom, typical);
  if (bottom < floor) return [nice(bottom, ceiling, 5)[0], ceiling];
  if (values.isPartial) return declared;

  const quarter = MIN_FILL * (ceiling - floor);
  if (floor === 0 && highest > 0 && highest < quarter) {
    const [, top] = cover(0, Math.max(highest, isShare ? MIN_PERCENTAGE_SPAN.fromZero : 0));
    return [0, Math.min(top, ceiling)];
  }
  // Only a share may lose its zero, since the ratio of two times or rates is read from their heights.
  const raised = 100 - MIN_PERCENTAGE_SPAN.belowHundred;
  const isInTopHalf = isShare && ceiling === 100 && floor < raised && lowest >= raised;
  const keepsEarlier = values.earlier.every((value) => value >= raised);
  return isInTopHalf && keepsEarlier && highest - lowest < quarter ? [raised, 100] : declared;
}

/** Evenly spaced ticks among a slider's stops, and both ends. If that would leave a gap, all stops. */
export function ticksAmong(stops: readonly number[], isLog: boolean): number[] {
  const places = isLog ? stops.map(Math.log2) : stops;
  const widest = max(pairs(places, (a, b) => b - a)) ?? 1;
  const isEven = (place: number): boolean => Number.isInteger(Number((place / widest).toFixed(6)));
  const even = stops.filter((_, i) => i === 0 || i === stops.length - 1 || isEven(places[i]));
  const hasGap = pairs(even, (a, b) => (isLog ? Math.log2(b / a) : b - a)).some(
    (gap) => gap > 1.001 * widest,
  );
  return hasGap ? [...stops] : even;
}

/** Round limits around some percentages, so that a difference of a few points can be seen. */
export function fitPercentages(values: readonly number[]): { domain: [number, number]; ticks?: number[] } {
  const [lowest = 0, highest = 100] = extent(values);
  const step = highest - lowest < FINE_SPAN ? 5 : 10;
  const isLevel = highest - lowest < LEVEL.span;
  const margin = isLevel ? LEVEL.margin : PERCENTAGE_MARGIN;
  const raised = step * Math.floor((lowest - margin) / step);
  const floor = raised < MIN_RAISED_FLOOR ? 0 : raised;
  const topStep = floor === 0 ? 2 * step : step;
  const ceiling = Math.min(100, topStep * Math.ceil((highest + margin) / topStep));
  // From zero, the chart's height decides on the ticks. A raised floor must have one.
  if (floor === 0) return { domain: [floor, ceiling] };
  const middle = (floor + ceiling) / 2;
  const ticks =
    ceiling - floor <= 4 * step || isLevel ? range(floor, ceiling + 1, step) : [floor, middle, ceiling];
  return { domain: [floor, ceiling], ticks: ticks.filter(Number.isInteger) };
}
