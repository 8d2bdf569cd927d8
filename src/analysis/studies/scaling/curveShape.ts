/** The shape that may be stated for a curve. It is stricter than the one that selects laws to fit. */
import { difference, estimate, meanOf } from '../../statistics/interval.ts';
import { type Shape, shapeOfSizes } from '../../statistics/scaling/shape.ts';
import { type Measurement, poolSizes, type Size } from '../../statistics/scaling/sizes.ts';

export interface CurveShape extends Shape {
  /** The size up to which values that later rise or fall do not change: the knee. */
  steadyUntil?: number;
  /** The furthest mean, if the values then go much of the way back, although not beyond their noise. */
  rebound?: { n: number; value: number };
}

/** A level stretch may drift by the smaller of these fractions of its level and of the change before it. */
const MAX_DRIFT = { ofLevel: 0.015, ofChange: 0.1 };
/** Noise excuses a spread in a level stretch of at most this fraction of the change before it. */
const MAX_SPREAD = 0.25;
/** Before a knee, the means stay within the smaller of these fractions of their level and of the later change. */
const MAX_STEADY = { ofLevel: 0.03, ofChange: 0.05 };
const MIN_STEADY_SIZES = 3;
/** After a knee, the slope is at least this many times as steep as before it. */
const MIN_BEND = 3;
/** Values rebound if they go back by this fraction of the way that they came. */
const MIN_REBOUND = 0.25;
/** Ends that differ by this fraction, and beyond their noise, show a trend whatever lies between them. */
const MIN_END_CHANGE = 0.1;

const meansOf = (sizes: readonly Size[]): number[] => sizes.map(({ mean }) => mean);

/** Whether two means differ at the 95% level. Sizes share their seeds, so equally many values are paired. */
function differSignificantly({ values: first }: Size, { values: second }: Size): boolean {
  const { mean, half } =
    first.length === second.length
      ? difference(first, second)
      : {
          mean: meanOf(first) - meanOf(second),
          half: Math.hypot(estimate(first).half, estimate(second).half),
        };
  return Math.abs(mean) > half;
}

function isStill(stretch: readonly Size[], start: number): boolean {
  const means = meansOf(stretch);
  const level = meanOf(means);
  const change = Math.abs(level - start);
  const tolerance = Math.min(MAX_DRIFT.ofLevel * Math.abs(level), MAX_DRIFT.ofChange * change);
  const last = stretch[stretch.length - 1];
  const movesToLast = (size: Size): boolean =>
    Math.abs(last.mean - size.mean) > tolerance && differSignificantly(size, last);
  // Steps that all go the same way need not be significant one by one.
  const keepsGoing =
    means.slice(1).every((mean, i) => (mean - means[i]) * (level - start) > 0) &&
    Math.abs(last.mean - means[0]) > MAX_DRIFT.ofLevel * Math.abs(level);
  return (
    !keepsGoing &&
    Math.max(...means) - Math.min(...means) <= MAX_SPREAD * change &&
    !movesToLast(stretch[0]) &&
    !movesToLast(stretch[stretch.length - 2])
  );
}

/** The first size, from `earliest` on, after which the values do not move. */
function findLevelSize(sizes: readonly Size[], earliest: number): number | undefined {
  return sizes.slice(0, -1).find(({ n }, i) => n >= earliest && isStill(sizes.slice(i), sizes[0].mean))?.n;
}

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

function findTrendOfEnds(sizes: readonly Size[]): Shape['trend'] | undefined {
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const change = last.mean - first.mean;
  const noise = Math.hypot(estimate(first.values).half, estimate(last.values).half);
  const least = MIN_END_CHANGE * Math.max(Math.abs(first.mean), Math.abs(last.mean));
  if (Math.abs(change) <= Math.max(noise, least)) return undefined;
  return change > 0 ? 'rises' : 'falls';
}

export function findCurveShape(measurements: readonly Measurement[]): CurveShape {
  const sizes = poolSizes(measurements);
  const shape = shapeOfSizes(sizes);
  if (sizes.length < 2 || shape.turn) return shape;
  const isSteady = shape.trend === 'flat' || shape.trend === 'unclear';
  const trend = isSteady ? findTrendOfEnds(sizes) : shape.trend;
  if (trend === undefined) return shape;
  const rebound = findRebound(sizes, trend === 'rises' ? 1 : -1);
  if (rebound) return { trend, rebound };
  return {
    trend,
    levelFrom: findLevelSize(sizes, shape.levelFrom ?? Infinity),
    steadyUntil: findKnee(sizes),
  };
}
