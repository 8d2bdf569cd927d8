/**
 * Fits the possible scaling laws to measurements against size and ranks them. A law may have several forms, and each
 * form that was fitted is a `Candidate`, with a score that is lower for a better fit. A `View` converts the values to
 * the throughput that some laws describe.
 */
import { least } from 'd3';
import { meanOf } from '../interval.ts';
import type { Bounded } from '../regression.ts';
import { type Candidate, fitLaw, type LawFit, type Method, PENALTY, type View, views } from './candidate.ts';
import { fitExponent } from './exponent.ts';
import { forecast, type Prediction } from './forecast.ts';
import {
  allLaws,
  allowsAnySign,
  contradictsExponent,
  growthLaws,
  type LawId,
  lawIds,
  plateauLaws,
} from './laws.ts';
import { changesWithEachDoubling, type Shape, shapeOfSizes } from './shape.ts';
import { type Bounds, logLogSlope, type Measurement, poolSizes, type Size } from './sizes.ts';

/**
 * What the values are: a throughput or speed-up ("rate"), the time that a job takes ("time"), the response
 * time seen by each of n users ("latency"), a count such as messages ("cost"), or a quality ("score").
 */
export type ValueKind = (typeof valueKinds)[number];
export const valueKinds = ['rate', 'time', 'latency', 'cost', 'score'] as const;

export interface FitOptions {
  /** Default: "rate". */
  kind?: ValueKind;
  /** Fits only this law, however badly it suits the data. */
  law?: LawId;
  /** The possible laws. Default: those that suit the kind and the bounds. */
  laws?: readonly LawId[];
  /** The range that values can take. The minimum is 0 by default, unless a value is negative. */
  bounds?: Bounds;
}

export interface ScalingFit {
  /** Best first. */
  fits: LawFit[];
  /** "ambiguous": `rivals` fit as well but predict otherwise, or fit far better. "none": no law fits. */
  verdict: 'clear' | 'ambiguous' | 'none';
  rivals: LawId[];
  /** The slope of log value against log n, if all values are positive. */
  exponent?: Bounded;
  shape: Shape;
  /** The prediction for a larger size, or null if it would be doubtful. */
  forecast(n: number): Prediction | null;
}

export type { LawFit, Prediction };

export const MIN_SIZES = 3;
/** A law misses the data if its error exceeds this fraction and twice the noise. */
const MAX_ERROR = 0.1;
/** Laws whose predictions at four times the largest size differ by less than this fraction agree. */
const SAME_PREDICTION = 0.15;
/** A law that is not genuine still rivals the best if its error, taken as at least `floor`, is `factor` times less. */
const FAR_BETTER = { factor: 4, floor: 0.01 };
/** A law fits exactly if it misses by less than this fraction, as values that are rounded to three digits do. */
const MAX_EXACT_ERROR = 0.001;
/** A law describes one step and a level stretch if it misses by less than this fraction. */
const MAX_STEP_ERROR = 0.02;
/** The logarithm casts doubt on the limit of a score that still gains, unless its error is this many times as large. */
const LOG_CLEARLY_WORSE = 2;
/** Values that grow faster than this power of n are no throughput, whatever they are called. */
const MAX_RATE_EXPONENT = 1.25;
/** A latency that starts by falling faster than this power of n is read as a run time. */
const FALLING_LATENCY = -0.15;
/** A cost may be 0 up to this size and still follow a law beyond it, as one agent sends no messages. */
const MAX_TRIVIAL_SIZE = 3;

const throughputLaws: readonly LawId[] = ['amdahl', 'usl', 'plateau'];
const slowLaws: readonly LawId[] = ['constant', 'log', 'linear', 'power'];
const approachLaws: readonly LawId[] = ['saturating', 'diminishing'];

/** `hasLevelledOff` says that the values are level at the end, and no longer change with each doubling. */
function defaultLaws(
  kind: ValueKind,
  bounds: Bounds,
  exponent?: Bounded,
  hasLevelledOff = false,
): readonly LawId[] {
  const growth = growthLaws.map(({ id }) => id);
  // A value with a maximum cannot follow a law that grows without a limit.
  const ifUnbounded = (laws: readonly LawId[]): readonly LawId[] =>
    bounds.max === undefined ? laws : ['constant'];
  if (kind === 'cost') return [...ifUnbounded(growth), ...approachLaws, 'inverse', 'turning'];
  // Any slow law is close to values that change little, and would carry them past the level that they have reached.
  const slow: readonly LawId[] = hasLevelledOff ? ['constant'] : slowLaws;
  if (kind === 'score') return [...ifUnbounded(slow), ...approachLaws];
  const isThroughput = kind === 'rate' && !(exponent && exponent.low > MAX_RATE_EXPONENT);
  return [...(isThroughput ? slow : growth), ...throughputLaws];
}

/** How throughput laws see the values. Undefined for a time that rises from the start, which hides no throughput. */
function throughputView(sizes: readonly Size[], kind: ValueKind): View | undefined {
  if (kind === 'rate' || kind === 'score') return views.same;
  const { slope } = logLogSlope(sizes.slice(0, 3));
  if (kind !== 'latency') return slope < 0 ? views.runTime : undefined;
  const falls = slope < FALLING_LATENCY || sizes[sizes.length - 1].mean < sizes[0].mean;
  return falls ? views.runTime : views.latency;
}

/** A law that the user names is fitted to the values that it can take, in the form in which it is published. */
function fitNamed(sizes: readonly Size[], id: LawId, kind: ValueKind, bounds: Bounds): Candidate[] {
  const isThroughput = throughputLaws.includes(id);
  const forms = id === 'plateau' ? plateauLaws.slice(0, 1) : allLaws.filter((law) => law.id === id);
  const usable = allowsAnySign(id) ? sizes : sizes.filter(({ mean }) => mean > 0);
  const needed = Math.max(MIN_SIZES, forms[0].parameters.length + 1);
  requireSizes(usable, needed, usable.length < sizes.length ? ' with a value above 0' : '');
  const view = isThroughput ? (throughputView(usable, kind) ?? views.latency) : undefined;
  return forms
    .filter((law) => law.allowsAnySign || usable.every(({ mean }) => mean > 0))
    .flatMap((law) => fitLaw(usable, { law, view, bounds, isUnweighted: isThroughput }) ?? []);
}

/** Fits every form of the laws `ids` that can take these values. */
function fitPossible(
  sizes: readonly Size[],
  ids: readonly LawId[],
  kind: ValueKind,
  bounds: Bounds,
): Candidate[] {
  const isPositive = sizes.every(({ mean }) => mean > 0);
  const view = isPositive ? throughputView(sizes, kind) : undefined;
  return allLaws
    .filter((law) => ids.includes(law.id) && (isPositive || law.allowsAnySign))
    .flatMap((law): Method[] => {
      if (!throughputLaws.includes(law.id)) return [{ law, bounds }];
      return view ? [{ law, view, bounds }] : [];
    })
    .flatMap((method) => fitLaw(sizes, method) ?? []);
}

/** The shape of what a law describes: the values, or the throughput behind them. */
function shapeSeenBy({ method: { view } }: Candidate, sizes: readonly Size[], shape: Shape): Shape {
  if (!view || view === views.same) return shape;
  return shapeOfSizes(
    sizes.map(({ n, mean, values }) => {
      const converted = view.convert(n, mean);
      return { n, mean: converted, values: values.map((value) => (converted * value) / mean) };
    }),
  );
}

/** Whether the law says what the measurements show: no trend without one, and no plateau unless they are level. */
function suitsShape(candidate: Candidate, sizes: readonly Size[], shape: Shape): boolean {
  const { law } = candidate.fit;
  if (shape.trend === 'flat' || shape.trend === 'unclear') return law === 'constant';
  if (law === 'plateau') return shapeSeenBy(candidate, sizes, shape).levelFrom !== undefined;
  if (law === 'turning') return shape.trend === 'dips';
  // Of the remaining laws, only the Universal Scalability Law can change direction.
  if (law === 'usl') return true;
  return law !== 'constant' && !shape.turn;
}

/** Whether the law has a peak of throughput after which no measurement falls. */
function hasUnseenPeak(candidate: Candidate, sizes: readonly Size[], shape: Shape): boolean {
  if (candidate.fit.law !== 'usl') return false;
  const { trend } = shapeSeenBy(candidate, sizes, shape);
  return trend !== 'peaks' && trend !== 'falls';
}

function requireSizes(sizes: readonly Size[], needed: number, qualifier = ''): void {
  if (sizes.length >= needed) return;
  const found = `${sizes.length} different ${sizes.length === 1 ? 'size' : 'sizes'}`;
  throw new RangeError(`too few points to fit a law: ${found}${qualifier}; expected at least ${needed}`);
}

/** The measurements pooled by size, without a first size at which a cost is trivially 0. */
function sizesToFit(measurements: readonly Measurement[], { kind, bounds }: FitOptions): Size[] {
  const sizes = poolSizes(measurements.filter(([n]) => n > 0));
  const [first, ...rest] = sizes;
  const isTrivial = first?.mean === 0 && first.n <= MAX_TRIVIAL_SIZE && rest.every(({ mean }) => mean > 0);
  return isTrivial && kind !== 'score' && bounds?.max === undefined ? rest : sizes;
}

/** The bounds, without any that the measurements themselves cross. */
function boundsOf(sizes: readonly Size[], { min = 0, max = Infinity }: Bounds = {}): Bounds {
  return {
    ...(sizes.every(({ mean }) => mean >= min) && { min }),
    ...(max < Infinity && sizes.every(({ mean }) => mean <= max) && { max }),
  };
}

/** `PENALTY` is what one more parameter adds to a score. */
const isCloseTo = (best: Candidate, other: Candidate): boolean =>
  other.isGenuine && other.score - best.score < PENALTY / 2;

/** The laws that make the first one doubtful. */
function findRivals(
  [best, ...others]: readonly Candidate[],
  sizes: readonly Size[],
  kind: ValueKind,
): Candidate[] {
  const beyond = 4 * sizes[sizes.length - 1].n;
  const disagrees = ({ predict }: LawFit): boolean =>
    Math.abs(predict(beyond) / best.fit.predict(beyond) - 1) > SAME_PREDICTION;
  // With the fewest sizes, a single residual separates the laws, and it may be small by chance.
  const fitsAsWell = (other: Candidate): boolean =>
    isCloseTo(best, other) ||
    (sizes.length === MIN_SIZES && !other.isImitation && other.fit.error <= MAX_ERROR);
  const fitsFarBetter = ({ fit, score }: Candidate): boolean =>
    best.score - score > PENALTY &&
    best.fit.error > FAR_BETTER.factor * Math.max(fit.error, best.noise, FAR_BETTER.floor);
  // A few doublings add little to a score, so a logarithm and a limit predict alike and yet say opposite things.
  const hasDoubtfulLimit =
    kind === 'score' && best.fit.plateau !== undefined && changesWithEachDoubling(sizes);
  const deniesLimit = ({ fit, isGenuine }: Candidate): boolean =>
    hasDoubtfulLimit && isGenuine && fit.law === 'log' && fit.error < LOG_CLEARLY_WORSE * best.fit.error;
  const deniesLogarithm = ({ fit, isGenuine }: Candidate): boolean =>
    kind === 'score' &&
    best.fit.law === 'log' &&
    isGenuine &&
    fit.plateau !== undefined &&
    fit.error < best.fit.error;
  // A plateau is discarded for a peak in the measurements, which a single run can cause.
  const deniesPeak = ({ fit, score, isGenuine }: Candidate): boolean =>
    best.fit.peak !== undefined &&
    sizes[sizes.length - 1].values.length === 1 &&
    fit.law === 'plateau' &&
    !isGenuine &&
    score - best.score < PENALTY / 2;
  return others.filter(
    (other) =>
      fitsFarBetter(other) ||
      deniesPeak(other) ||
      deniesLimit(other) ||
      deniesLogarithm(other) ||
      (fitsAsWell(other) && disagrees(other.fit)),
  );
}

/** A candidate is genuine unless it only imitates another law, or claims what the measurements do not show. */
function markImitations(
  candidates: readonly Candidate[],
  sizes: readonly Size[],
  shape: Shape,
  { isAtMostLinear }: { isAtMostLinear: boolean },
): Candidate[] {
  return candidates.map((candidate) => {
    const { law, parameters } = candidate.fit;
    const growsTooFast = isAtMostLinear && law === 'power' && parameters.b.value > 1;
    return {
      ...candidate,
      isGenuine: candidate.isGenuine && suitsShape(candidate, sizes, shape) && !growsTooFast,
    };
  });
}

/**
 * A law that fits exactly, where no genuine one does, imitates none. That takes two sizes more than it has parameters.
 * A limit or a turn must still show in the measurements, and flat values stay a constant.
 */
function admitExactLaw(candidates: Candidate[], sizes: readonly Size[], shape: Shape): Candidate[] {
  const isExact = ({ fit, method }: Candidate): boolean =>
    fit.error < MAX_EXACT_ERROR &&
    sizes.length >= method.law.parameters.length + 2 &&
    fit.plateau === undefined &&
    fit.peak === undefined;
  const exact = least(candidates.filter(isExact), ({ score }) => score);
  if (!exact || shape.trend === 'flat') return candidates;
  const isMatched = candidates.some(({ isGenuine, score }) => isGenuine && score - exact.score <= PENALTY);
  return isMatched ? candidates : candidates.with(candidates.indexOf(exact), { ...exact, isGenuine: true });
}

/**
 * One step does not show how values approach their limit. But if no law is genuine, and all later sizes are level, the
 * laws that end at that level are as good as each other.
 */
function findLawsOfStep(
  ranked: readonly Candidate[],
  sizes: readonly Size[],
  { levelFrom }: Shape,
): Candidate[] {
  if (ranked[0].isGenuine || levelFrom !== sizes[1].n) return [];
  return ranked.filter(({ fit }) => approachLaws.includes(fit.law) && fit.error < MAX_STEP_ERROR);
}

/**
 * Relative errors let the smallest values decide a constant. If that takes it away from the mean of the measurements,
 * it is fitted again with each of them counting equally.
 */
function centreConstant(candidate: Candidate, sizes: readonly Size[]): Candidate {
  if (candidate.fit.law !== 'constant') return candidate;
  const mean = meanOf(sizes.flatMap(({ values }) => values));
  const { value, low, high } = candidate.fit.parameters.a;
  const isNearMean = low <= mean && mean <= high && Math.abs(value - mean) <= MAX_ERROR * Math.abs(mean);
  return isNearMean ? candidate : (fitLaw(sizes, { ...candidate.method, isUnweighted: true }) ?? candidate);
}

/** The best form of each law: the genuine ones first, and then by score, where lower is better. */
function rankCandidates(candidates: readonly Candidate[]): Candidate[] {
  return candidates
    .toSorted((a, b) => Number(b.isGenuine) - Number(a.isGenuine) || a.score - b.score)
    .filter(({ fit }, i, all) => all.findIndex((other) => other.fit.law === fit.law) === i);
}

/** Whether the first of the `ranked` laws can be stated. `namedLaw` is set if the user asked for that law. */
function judgeBest(
  ranked: readonly Candidate[],
  sizes: readonly Size[],
  { shape, exponent }: Pick<ScalingFit, 'shape' | 'exponent'>,
  { kind = 'rate', law: namedLaw }: FitOptions,
): { verdict: ScalingFit['verdict']; rivals: Candidate[] } {
  const [best, ...others] = ranked;
  const missesData = best.fit.error > Math.max(MAX_ERROR, 2 * best.noise);
  const [lawOfStep, ...alike] = findLawsOfStep(ranked, sizes, shape);
  if (lawOfStep === best && alike.length > 0) return { verdict: 'ambiguous', rivals: alike };
  if (missesData || (!namedLaw && !best.isGenuine)) return { verdict: 'none', rivals: [] };
  const rivals = findRivals(ranked, sizes, kind);
  if (rivals.length > 0) return { verdict: 'ambiguous', rivals };
  // A constant flattens the slope of any law, but only an exact fit shows that a constant is the reason.
  if (contradictsExponent(best.fit.law, exponent) && best.fit.error > MAX_EXACT_ERROR)
    return { verdict: 'none', rivals: [] };
  // Noise that hides a trend does not show that there is none.
  if (!namedLaw && shape.trend === 'unclear' && best.fit.error > MAX_ERROR)
    return { verdict: others.length > 0 ? 'ambiguous' : 'none', rivals: others.slice(0, 1) };
  if (namedLaw || !hasUnseenPeak(best, sizes, shape)) return { verdict: 'clear', rivals: [] };
  // A peak that was not measured is only offered beside another law.
  const runnerUp = others.find(({ isGenuine }) => isGenuine);
  return runnerUp ? { verdict: 'ambiguous', rivals: [runnerUp] } : { verdict: 'none', rivals: [] };
}

function rankLaws(sizes: readonly Size[], options: FitOptions): ScalingFit | null {
  const { kind = 'rate', law } = options;
  const bounds = boundsOf(sizes, options.bounds);
  const shape = shapeOfSizes(sizes);
  const exponent = sizes.every(({ mean }) => mean > 0) ? fitExponent(sizes) : undefined;
  const hasLevelledOff = shape.levelFrom !== undefined && !changesWithEachDoubling(sizes);
  const possible = options.laws ?? defaultLaws(kind, bounds, exponent, hasLevelledOff);
  // `defaultLaws` offers n log n for a rate only if the values grow too fast to be a throughput.
  const isAtMostLinear = kind === 'rate' && !possible.includes('nlogn');
  const candidates = law
    ? fitNamed(sizes, law, kind, bounds)
    : markImitations(fitPossible(sizes, possible, kind, bounds), sizes, shape, { isAtMostLinear });
  const ranked = rankCandidates(law ? candidates : admitExactLaw(candidates, sizes, shape));
  const [best, ...others] = ranked;
  if (!best) return null;

  const { verdict, rivals } = judgeBest(ranked, sizes, { shape, exponent }, options);
  const close = others.filter((one) => rivals.includes(one) || isCloseTo(best, one));
  const stated = centreConstant(best, sizes);
  // Without an exponent, some values are not positive, and a named law may have left them out.
  const canForecast = verdict !== 'none' && (!law || exponent !== undefined);
  return {
    fits: [stated, ...others].map(({ fit }) => fit),
    verdict,
    rivals: rivals.map(({ fit }) => fit.law),
    ...(exponent && { exponent }),
    shape,
    forecast: (n) => (canForecast ? forecast(sizes, shape, [stated, ...close], n) : null),
  };
}

/** Fits laws to pairs of size and value. Throws a RangeError if there are too few sizes or no law can be fitted. */
export function fitScaling(measurements: readonly Measurement[], options: FitOptions = {}): ScalingFit {
  const named = options.law === undefined ? (options.laws ?? []) : [options.law];
  for (const law of named)
    if (!lawIds.includes(law))
      throw new RangeError(`law: ${JSON.stringify(law)}; expected one of ${lawIds.join(', ')}`);
  const sizes = sizesToFit(measurements, options);
  requireSizes(sizes, MIN_SIZES);
  const fit = rankLaws(sizes, options);
  if (!fit) throw new RangeError(`law: ${named.join(', ') || 'none'} cannot be fitted to these values`);
  return fit;
}

/** Null if there are too few sizes, or no possible law can be fitted. */
export function fitIfPossible(
  measurements: readonly Measurement[],
  kindOrOptions: ValueKind | Omit<FitOptions, 'law'>,
): ScalingFit | null {
  const options = typeof kindOrOptions === 'string' ? { kind: kindOrOptions } : kindOrOptions;
  const sizes = sizesToFit(measurements, options);
  return sizes.length < MIN_SIZES ? null : rankLaws(sizes, options);
}

/**
 * How to fit a user's score whose name says that it is a share. Its bounds are 0 to 1, or else 0 to 100. While it still
 * gains with each doubling, the bound has not begun to matter, and a logarithm is possible too.
 */
export function guessShareOptions(
  name: string,
  measurements: readonly Measurement[],
): Pick<FitOptions, 'bounds' | 'laws'> {
  if (!/success|accura|percent|probab|%/i.test(name)) return {};
  const max = [1, 100].find((top) => measurements.every(([, value]) => value >= 0 && value <= top));
  if (max === undefined) return {};
  const bounds = { min: 0, max };
  const sizes = sizesToFit(measurements, { kind: 'score' });
  return changesWithEachDoubling(sizes)
    ? { bounds, laws: [...defaultLaws('score', bounds), 'log'] }
    : { bounds };
}
