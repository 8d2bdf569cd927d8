/**
 * Decides which shape may be stated for a curve of values against size. It starts from `shapeOfSizes`, which
 * selects the laws to fit, and demands more evidence. `sign` is 1 for a rising curve and -1 for a falling one. A size's
 * `values` are in the order of their seeds, and `half` is half the width of a 95% interval.
 */
import { difference, estimate, meanOf } from '../../statistics/interval.ts';
import { type Shape, shapeOfSizes } from '../../statistics/scaling/shape.ts';
import { type Measurement, poolSizes, type Size } from '../../statistics/scaling/sizes.ts';

export interface CurveShape extends Shape {
  /** The size up to which values that later rise or fall do not change: the knee. */
  steadyUntil?: number;
  /** The extreme mean of a curve that then goes much of the way back, but is too noisy for a `turn`. */
  rebound?: { n: number; value: number };
  /** The extreme mean of a curve that first goes far against its trend, but is too noisy for a `turn`. */
  detour?: { n: number; value: number };
}

/** A level stretch may drift by the smaller of these fractions of its level and of the change before it. */
const MAX_DRIFT = { ofLevel: 0.015, ofChange: 0.1 };
/** Noise excuses a spread in a level stretch of at most this fraction of the change before it. */
const MAX_SPREAD = 0.25;
/** Before a knee, the means stay within the smaller of these fractions of their level and of the later change. */
const MAX_STEADY = { ofLevel: 0.03, ofChange: 0.05 };
const MIN_STEADY_SIZES = 3;
const MIN_MONOTONIC_SIZES = 5;
/** After a knee, the slope is at least this many times as steep as before it. */
const MIN_BEND = 3;
/** Values rebound if they go back by this fraction of the way that they came. */
const MIN_REBOUND = 0.25;
/** Ends that differ by this fraction, and beyond their noise, show a trend whatever lies between them. */
const MIN_END_CHANGE = 0.1;
/** Noisy values are still flat if no size can differ from the first, seed by seed, by more than this fraction. */
const MAX_PAIRED_CHANGE = 0.1;
/** From this many seeds on, it is hardly chance if all of them move the same way. */
const MIN_UNANIMOUS = 6;

export function findCurveShape(measurements: readonly Measurement[]): CurveShape {
  const sizes = poolSizes(measurements);
  const shape = shapeOfSizes(sizes);
  if (sizes.length < 2 || shape.turn) return shape;

  const lacksTrend = shape.trend === 'flat' || shape.trend === 'unclear';
  const trend = lacksTrend ? (findTrendOfEnds(sizes) ?? findMonotonicTrend(sizes)) : shape.trend;
  const sign = trend === 'rises' ? 1 : -1;
  const isPaired = shareSeeds(sizes);
  if (trend === undefined || (isPaired && !isConfirmed(sizes, sign))) {
    const isFlat = shape.trend === 'flat' || (isPaired && isFlatBySeed(sizes));
    return { trend: isFlat ? 'flat' : 'unclear' };
  }

  const rebound = findRebound(sizes, sign);
  if (rebound) return { trend, rebound };
  return {
    trend,
    detour: findDetour(sizes, sign),
    levelFrom: shape.levelFrom === undefined ? undefined : findLevelSize(sizes, shape.levelFrom),
    steadyUntil: findKnee(sizes),
  };
}

/** Whether every step from one mean to the next has the sign of `direction`. */
const isMonotonic = (means: readonly number[], direction: number): boolean =>
  means.slice(1).every((mean, i) => (mean - means[i]) * direction > 0);

const meansOf = (sizes: readonly Size[]): number[] => sizes.map(({ mean }) => mean);

/** Half of the 95% interval of the difference between the means of two independent samples. */
const unpairedMargin = (first: readonly number[], second: readonly number[]): number =>
  Math.hypot(estimate(first).half, estimate(second).half);

/** Whether two means differ at the 95% level. Sizes share their seeds, so equally many values are paired. */
function differSignificantly({ values: first }: Size, { values: second }: Size): boolean {
  if (first.length === second.length) {
    const paired = difference(first, second);
    return Math.abs(paired.mean) > paired.half;
  }
  return Math.abs(meanOf(first) - meanOf(second)) > unpairedMargin(first, second);
}

/** Whether the last sizes of a curve have stopped changing. `start` is the curve's first mean. */
function isLevel(stretch: readonly Size[], start: number): boolean {
  const means = meansOf(stretch);
  const level = meanOf(means);
  const change = Math.abs(level - start);
  const tolerance = Math.min(MAX_DRIFT.ofLevel * Math.abs(level), MAX_DRIFT.ofChange * change);
  const last = stretch[stretch.length - 1];
  const movesToLast = (size: Size): boolean =>
    Math.abs(last.mean - size.mean) > tolerance && differSignificantly(size, last);
  // Steps that all go the same way need not be significant one by one.
  const keepsGoing =
    isMonotonic(means, level - start) && Math.abs(last.mean - means[0]) > MAX_DRIFT.ofLevel * Math.abs(level);
  return (
    !keepsGoing &&
    Math.max(...means) - Math.min(...means) <= MAX_SPREAD * change &&
    !movesToLast(stretch[0]) &&
    !movesToLast(stretch[stretch.length - 2])
  );
}

/** The first size, from `earliest` on, after which the values do not move. */
function findLevelSize(sizes: readonly Size[], earliest: number): number | undefined {
  return sizes.slice(0, -1).find(({ n }, i) => n >= earliest && isLevel(sizes.slice(i), sizes[0].mean))?.n;
}

/** The last size up to which the means are steady, if they change much faster after it. */
function findKnee(sizes: readonly Size[]): number | undefined {
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const slopeOf = (from: Size, to: Size): number => Math.abs(to.mean - from.mean) / (to.n - from.n);
  const isKnee = (knee: Size, index: number): boolean => {
    const means = meansOf(sizes.slice(0, index + 1));
    const level = meanOf(means);
    const tolerance = Math.min(
      MAX_STEADY.ofLevel * Math.abs(level),
      MAX_STEADY.ofChange * Math.abs(last.mean - level),
    );
    return (
      means.length >= MIN_STEADY_SIZES &&
      means.every((mean) => Math.abs(mean - level) <= tolerance) &&
      // A straight line also changes little between its first sizes, if they are close.
      slopeOf(knee, last) >= MIN_BEND * slopeOf(first, knee)
    );
  };
  return sizes.slice(0, -1).findLast(isKnee)?.n;
}

function findRebound(sizes: readonly Size[], sign: number): CurveShape['rebound'] {
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const furthest = sizes.reduce((a, b) => (sign * b.mean > sign * a.mean ? b : a));
  return Math.abs(furthest.mean - last.mean) > MIN_REBOUND * Math.abs(furthest.mean - first.mean)
    ? { n: furthest.n, value: furthest.mean }
    : undefined;
}

function findDetour(sizes: readonly Size[], sign: number): CurveShape['detour'] {
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const furthest = sizes.reduce((a, b) => (sign * b.mean < sign * a.mean ? b : a));
  return Math.abs(furthest.mean - first.mean) > MIN_REBOUND * Math.abs(last.mean - first.mean)
    ? { n: furthest.n, value: furthest.mean }
    : undefined;
}

/** Whether every size has the same seeds, and enough of them to compare sizes seed by seed. */
const shareSeeds = (sizes: readonly Size[]): boolean =>
  sizes.every(({ values }) => values.length > 2 && values.length === sizes[0].values.length);

/**
 * Whether paired seeds bear out a trend: one of the last two sizes has moved significantly from the first, or
 * every seed has moved. The line that found the trend assumes independent, equal noise, which may not hold.
 */
function isConfirmed(sizes: readonly Size[], sign: number): boolean {
  const [first] = sizes;
  const movesTo = (size: Size): boolean =>
    sign * (size.mean - first.mean) >
    Math.min(difference(size.values, first.values).half, unpairedMargin(size.values, first.values));
  const { values } = sizes[sizes.length - 1];
  const isUnanimous = values.every((value, seed) => sign * (value - first.values[seed]) > 0);
  return sizes.slice(-2).some(movesTo) || (isUnanimous && values.length >= MIN_UNANIMOUS);
}

function isFlatBySeed([first, ...others]: readonly Size[]): boolean {
  return others.every(({ values }) => {
    const { mean, half } = difference(values, first.values);
    return Math.abs(mean) + half <= MAX_PAIRED_CHANGE * Math.abs(first.mean);
  });
}

/** The trend from the first size to the last, if they differ both clearly and significantly. */
function findTrendOfEnds(sizes: readonly Size[]): Shape['trend'] | undefined {
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const change = last.mean - first.mean;
  const noise = unpairedMargin(first.values, last.values);
  const least = MIN_END_CHANGE * Math.max(Math.abs(first.mean), Math.abs(last.mean));
  if (Math.abs(change) <= Math.max(noise, least)) return undefined;
  return change > 0 ? 'rises' : 'falls';
}

/** A small change is still a trend if every one of many steps goes the same way. The seeds must then confirm it. */
function findMonotonicTrend(sizes: readonly Size[]): Shape['trend'] | undefined {
  const means = meansOf(sizes);
  const change = means[means.length - 1] - means[0];
  const keepsMoving =
    means.length >= MIN_MONOTONIC_SIZES &&
    isMonotonic(means, change) &&
    Math.abs(change) > MAX_DRIFT.ofLevel * Math.abs(means[0]);
  if (!keepsMoving || !shareSeeds(sizes)) return undefined;
  return change > 0 ? 'rises' : 'falls';
}
