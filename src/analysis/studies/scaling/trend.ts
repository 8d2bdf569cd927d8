/** Decides what a curve does along its axis. `findings.ts` puts that into words. */
import { meanOf } from '../../statistics/interval.ts';
import type { LawFit } from '../../statistics/scaling/fit.ts';
import type { LawId } from '../../statistics/scaling/laws.ts';
import { levelOf, type ScalingCurve } from './curve.ts';
import { valueAt } from './formula.ts';
import { clearLaw } from './lawEvidence.ts';

/** What is said about a curve. Except for the first three kinds, it also rises or falls, as its shape says. */
export type Trend =
  | { kind: 'steady'; level: number }
  | { kind: 'unclear' }
  | { kind: 'turns'; n: number; value: number }
  | { kind: 'law'; law: LawFit }
  /** Steady at `level` up to `n`. */
  | { kind: 'knee'; n: number; level: number; end?: Level }
  /** Slow up to `n`, the last size within a declared threshold, and faster just beyond. */
  | { kind: 'steepens'; n: number }
  | ({ kind: 'levelsOff' } & Level)
  /** A fitted law tends to a limit that the points have not reached. */
  | { kind: 'approaches'; limit: number }
  /** Goes to `value` and partly back. */
  | { kind: 'rebounds'; n: number; value: number }
  /** Nothing is known but the direction. */
  | { kind: 'moves' };

/** The value that a curve keeps from the axis value `from` on. */
interface Level {
  level: number;
  from: number;
}

/** A limit that the points have not reached is stated only if its interval is narrower than this fraction of it. */
const SURE_LIMIT = 0.25;
/** A formula is level while it changes by no more than this fraction of the largest value. */
const MAX_LEVEL_CHANGE = 0.03;
/** Beyond a threshold, the values must change this many times as fast as before it. */
const MIN_STEEPENING = 1.5;
/** These laws have a name in terms of n only. */
const LAWS_OF_SIZE: readonly LawId[] = ['nlogn', 'quadratic', 'cubic', 'power'];

/** The fitted law's highest or lowest value, if that lies among the points. */
function findFittedTurn(curve: ScalingCurve): { n: number; value: number } | undefined {
  const { points } = curve;
  const turn = clearLaw(curve)?.peak;
  const isInside = turn && turn.n > points[0].n && turn.n < points[points.length - 1].n;
  return isInside ? { n: turn.n, value: turn.value } : undefined;
}

/** Whether the fitted law may be named as the curve's trend. */
function isLawOfGrowth({ law }: LawFit, { shape }: ScalingCurve, isAgainstSize: boolean): boolean {
  // A falling line or logarithm must bend before it reaches zero.
  if (law === 'linear' || law === 'log') return shape.trend === 'rises';
  return law === 'exponential' || (isAgainstSize && LAWS_OF_SIZE.includes(law));
}

/** Where the curve levels off. `isBottleneck` means that the fitted law has a hard limit. */
function findLevel(curve: ScalingCurve, isBottleneck: boolean): Level | undefined {
  const { points, formula, shape } = curve;
  const [from, level] = [shape.levelFrom, levelOf(curve)];
  if (from === undefined || level === undefined) return undefined;
  // Without a hard limit, two equal points may be a pause in slow growth.
  if (!isBottleneck && points.filter(({ n }) => n >= from).length <= 2) return undefined;
  // A formula may still change where the points, within their noise, look level.
  const change = formula ? valueAt(formula, points[points.length - 1].n) - valueAt(formula, from) : 0;
  const largest = Math.max(...points.map(({ mean }) => Math.abs(mean)));
  return Math.abs(change) > MAX_LEVEL_CHANGE * largest ? undefined : { level, from };
}

/** The law's limit, if it lies beyond the last point and is known well enough. */
function findLimit({ points }: ScalingCurve, { plateau, plateauInterval }: LawFit): number | undefined {
  if (plateau === undefined || !plateauInterval) return undefined;
  // The first and the last point are on the same side of the limit.
  const isAhead = (plateau - points[points.length - 1].mean) / (plateau - points[0].mean) > 0;
  const isSure = plateauInterval.high - plateauInterval.low <= SURE_LIMIT * Math.abs(plateau);
  return isAhead && isSure ? plateau : undefined;
}

/** The trend "steepens", if the curve changes much faster just beyond its declared threshold. */
function findSteepening({ points, threshold = -Infinity }: ScalingCurve): Trend | undefined {
  const knee = points.findLastIndex(({ n }) => n <= threshold);
  const end = points.length - 1;
  if (knee < 1 || knee === end) return undefined;
  const slopeOf = (from: number, to: number): number =>
    (points[to].mean - points[from].mean) / (points[to].n - points[from].n);
  // The slope beyond the threshold spans two steps, where the curve has them.
  const isSteep = slopeOf(knee, Math.min(end, knee + 2)) / slopeOf(0, knee) >= MIN_STEEPENING;
  return isSteep ? { kind: 'steepens', n: points[knee].n } : undefined;
}

/** A formula that stays exactly level beyond the last steady point has its knee between the points. */
function locateKnee({ formula }: ScalingCurve, measured: number): number {
  if (!formula) return measured;
  const level = valueAt(formula, measured);
  const change = formula.x.findIndex((n, i) => n > measured && formula.y[i] !== level);
  return change > 0 ? formula.x[change - 1] : measured;
}

/**
 * The curve must have at least two points. `isAgainstSize` means that its axis is the number of agents. A turn is at
 * one of the points, unless `fitsTurn` lets the fitted law place it.
 */
export function decideTrend(curve: ScalingCurve, isAgainstSize: boolean, fitsTurn = false): Trend {
  const { points, shape } = curve;
  const meanUpTo = (end: number): number =>
    meanOf(points.filter(({ n }) => n <= end).map(({ mean }) => mean));
  if (shape.trend === 'flat') return { kind: 'steady', level: meanUpTo(Infinity) };
  if (shape.trend === 'unclear') return { kind: 'unclear' };
  if (shape.turn) return { kind: 'turns', ...shape.turn, ...(fitsTurn && findFittedTurn(curve)) };
  if (shape.rebound) return { kind: 'rebounds', ...shape.rebound };
  // A detour is within the noise, so only the ends are stated.
  if (shape.detour) return { kind: 'moves' };

  const law = clearLaw(curve);
  if (law && isLawOfGrowth(law, curve, isAgainstSize)) return { kind: 'law', law };
  // A parameter may end long before a law reaches its limit.
  const lawWithLimit = isAgainstSize && law?.plateau !== undefined ? law : undefined;
  const end = findLevel(curve, lawWithLimit?.law === 'plateau');
  if (shape.steadyUntil !== undefined)
    return { kind: 'knee', n: locateKnee(curve, shape.steadyUntil), level: meanUpTo(shape.steadyUntil), end };
  if (end) return { kind: 'levelsOff', ...end };
  const limit = lawWithLimit && findLimit(curve, lawWithLimit);
  if (limit !== undefined) return { kind: 'approaches', limit };
  return findSteepening(curve) ?? { kind: 'moves' };
}
