/** Decides whether the measurements are evidence enough to name a fitted law. */
import type { LawFit, ScalingFit } from '../../statistics/scaling/fit.ts';
import type { LawId } from '../../statistics/scaling/laws.ts';
import { levelOf, type ScalingCurve } from './curve.ts';

/** With fewer sizes, nearly any law of two parameters fits. */
export const MIN_LAW_SIZES = 5;
/** Every law is compared with these, because a module's list of possible laws may lack the true one. */
export const REFERENCE_LAWS: readonly LawId[] = ['log', 'linear', 'power'];

/** One law fits clearly worse than another if its error is this many times as large. */
const CLEARLY_WORSE = 2;
/** A law that misses by less than this fraction is not doubted because an impossible one misses by less still. */
const SMALL_ERROR = 0.05;
/** Laws are rivals only if they predict differently at this multiple of the largest size. */
const REACH = 4;
/** Predictions within this fraction of each other agree. */
const SAME_PREDICTION = 0.15;
/** A limit may miss the level that the points have reached by this fraction, besides their noise. */
const LIMIT_TOLERANCE = 0.015;
/** The limit of a curve that still moves lies at least this fraction of its last step ahead. */
const MIN_REMAINDER = 0.2;

/**
 * Makes a clear verdict ambiguous if one of the `references` predicts otherwise and does not fit clearly worse.
 * Where theory leaves only one law of growth, a reference must fit clearly better to cast doubt on it.
 */
export function weighRivals(
  fit: ScalingFit,
  references: readonly LawFit[],
  { points }: ScalingCurve,
  possible?: readonly LawId[],
): ScalingFit {
  const [best] = fit.fits;
  if (fit.verdict !== 'clear' || best.law === 'constant') return fit;
  const hasLimit = best.plateau !== undefined;
  const isKnown = !hasLimit && possible?.filter((law) => law !== 'constant').length === 1;
  const beyond = REACH * points[points.length - 1].n;
  const predicted = best.predict(beyond);
  // Near a limit, what matters is small beside the value, but not beside its change.
  const scale = Math.min(Math.abs(predicted), hasLimit ? Math.abs(predicted - points[0].mean) : Infinity);
  const fitsWell = ({ error }: LawFit): boolean =>
    isKnown ? best.error > Math.max(SMALL_ERROR, CLEARLY_WORSE * error) : error < CLEARLY_WORSE * best.error;
  const rivals = references.filter(
    (other) =>
      other.law !== best.law &&
      fitsWell(other) &&
      Math.abs(other.predict(beyond) - predicted) > SAME_PREDICTION * scale,
  );
  if (rivals.length === 0) return fit;
  const ids = rivals.map(({ law }) => law);
  const others = fit.fits.slice(1).filter(({ law }) => !ids.includes(law));
  return { ...fit, fits: [best, ...rivals, ...others], verdict: 'ambiguous', rivals: ids };
}

/** Why a curve's best law is not named, although the fit found no rival. */
export function findDoubt(curve: ScalingCurve, law: LawFit): 'few sizes' | 'shape' | undefined {
  const { points, shape } = curve;
  if (points.length < MIN_LAW_SIZES) return 'few sizes';
  if (law.law === 'constant')
    return shape.trend === 'flat' && points.some(({ mean }) => mean !== 0) ? undefined : 'shape';
  const hasTrend = shape.trend !== 'flat' && shape.trend !== 'unclear';
  if (!hasTrend || shape.steadyUntil !== undefined || shape.rebound || shape.detour) return 'shape';
  const level = levelOf(curve);
  if (law.plateau === undefined) return undefined;
  const [before, { mean, high }] = points.slice(-2);
  if (level === undefined) {
    const step = mean - before.mean;
    return Math.abs(step) > high - mean && (law.plateau - mean) / step < MIN_REMAINDER ? 'shape' : undefined;
  }
  const tolerance = Math.max(LIMIT_TOLERANCE * Math.abs(level), high - mean || 0);
  return Math.abs(law.plateau - level) <= tolerance ? undefined : 'shape';
}

/** The law that may be stated for a curve, if there is one. */
export function clearLaw(curve: ScalingCurve): LawFit | undefined {
  const law = curve.fit?.verdict === 'clear' ? curve.fit.fits[0] : undefined;
  return law && !findDoubt(curve, law) ? law : undefined;
}
