/**
 * Writes the sentences about scaling curves. What they say is decided elsewhere: runs that failed in `shortfalls.ts`,
 * a curve's course in `trend.ts`, and the ranking of designs in `standings.ts`. `n` is a value on the axis.
 */
import { RELATIVE_MARGIN } from '../../statistics/relation.ts';
import { describeVerdict, formatExponent, namePower } from '../../statistics/scaling/describe.ts';
import type { LawFit, Prediction, ScalingFit } from '../../statistics/scaling/fit.ts';
import { formatNumber } from '../../../engine/contract/format.ts';
import type { CurvePoint, ScalingCurve } from './curve.ts';
import { findDoubt, MIN_LAW_SIZES } from './lawEvidence.ts';
import { isPredicted } from './prediction.ts';
import type { Shortfalls } from './shortfalls.ts';
import { areTied, compareDesigns, type Standings } from './standings.ts';
import { decideTrend, type Trend } from './trend.ts';

/** What is plotted, and against what. */
export interface Subject {
  label: string;
  better: 'more' | 'less';
  format(value: number): string;
  /** "8 agents", or "fanout 3". */
  formatSize(n: number): string;
  /** Given if the axis is a parameter, and not the number of agents: its name, and its values with their unit. */
  parameter?: { name: string; format(at: number): string };
}

/** An exponent whose interval is wider than this is stated with a caution. */
const ROUGH_EXPONENT = 0.5;

const list = new Intl.ListFormat('en-GB');
const hasWholeSizes = ({ points }: ScalingCurve): boolean => points.every(({ n }) => Number.isInteger(n));

/** The present tense of a regular verb whose subject is `label`. */
export function conjugate(label: string, verb: string): string {
  // The subject is the part before a preposition: "Messages" in "Messages per agent".
  const [subject] = label.split(/ (?:until|per|to|of|in|within|for|at|after|during|on|with|that) /);
  // A unit, as in "Time (s)" or "latency_ms", is no plural.
  const withoutUnit = subject.replace(/ \(.*\)|_[mun]?s$/, '');
  // Not "Success", "Consensus" or "Bytes/s".
  const endsInPlural = /[^su\s(/]s$/.test(withoutUnit);
  // As in "Messages sent" or "Tasks completed".
  const isPluralWithParticiple = /^\w+[^su]s \w+(?:ed|nt|ost)$/.test(subject);
  return endsInPlural || isPluralWithParticiple ? verb : `${verb}s`;
}

/** "8 agents", "8 to 64 agents" or "latency 20 ms to 80 ms". */
function describeRange(from: number, to: number, { formatSize, parameter }: Subject, link = 'to'): string {
  if (from === to) return formatSize(to);
  const format = parameter?.format ?? formatNumber;
  const end = formatSize(to);
  // The range replaces the number, so that the noun or name around it appears once.
  return end.includes(format(to))
    ? end.replace(format(to), () => `${format(from)} ${link} ${format(to)}`)
    : `${formatSize(from)} ${link} ${end}`;
}

/** Some of an axis' values: as a range if no other lies between them, and otherwise one by one. */
function describePlaces(places: readonly number[], axis: readonly number[], subject: Subject): string {
  const [from, to] = [places[0], places[places.length - 1]];
  const areAdjacent = axis.filter((n) => n >= from && n <= to).length === places.length;
  return areAdjacent
    ? describeRange(from, to, subject)
    : list.format(places.map((n) => subject.formatSize(n)));
}

/** Each entry of `missing` is a point at which `count` of the `seeds` that were run have no result. */
function countMissing(missing: Shortfalls['missing']): string {
  const counts = missing.map(({ count }) => count);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const seeds = Math.max(...missing.map((one) => one.seeds));
  // A point whose first run does not finish gets no further seeds.
  if (seeds === 1) return 'first run; no more were tried';
  if (missing.some((one) => one.seeds < seeds)) {
    const total = (key: 'count' | 'seeds'): number => missing.reduce((sum, one) => sum + one[key], 0);
    return `${total('count')} of ${total('seeds')} runs`;
  }
  if (least === seeds) return `all ${seeds} runs`;
  return `${least === most ? most : `${least} to ${most}`} of ${seeds} runs`;
}

/**
 * "With 8 to 64 copies, 12% to 100% of runs fail." `failed` names what fails, and `reason` says why
 * runs have no result. Empty if nothing falls short.
 */
export function describeShortfalls(
  { missing, failing }: Shortfalls,
  axis: readonly number[],
  subject: Subject,
  reason: string,
  failed = 'runs',
): string {
  const says = (points: readonly { n: number }[], what: string): string => {
    const places = points.map(({ n }) => n);
    return `With ${describePlaces(places, axis, subject)}, ${what}.`;
  };
  const percents = failing.map(({ percent }) => Math.round(percent));
  const [least, most] = [Math.min(...percents), Math.max(...percents)];
  return [
    failing.length > 0 && says(failing, `${least < most ? `${least}% to ` : ''}${most}% of ${failed} fail`),
    missing.length > 0 && says(missing, `${reason} (${countMissing(missing)})`),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The name of a curve's law, or why it has none. */
export function describeFit(curve: ScalingCurve, fit: ScalingFit): string {
  const doubt = fit.verdict === 'clear' ? findDoubt(curve, fit.fits[0]) : undefined;
  if (doubt === 'few sizes') return `A law needs ${MIN_LAW_SIZES} sizes`;
  return describeVerdict(doubt ? { ...fit, verdict: 'none' } : fit);
}

/** "linearly" or "as n²". Against a parameter, `decideTrend` names only exponential, linear and logarithmic laws. */
function describeGrowth({ fit }: ScalingCurve, law: LawFit, { parameter }: Subject): string {
  const against = parameter ? ` with ${parameter.name}` : '';
  if (law.law === 'exponential') return `exponentially${against}`;
  if (law.law === 'linear') return `linearly${against}`;
  if (parameter) return `logarithmically${against}`;
  if (law.law !== 'power') return `as ${law.label}`;
  const isRough = fit?.exponent && fit.exponent.high - fit.exponent.low > ROUGH_EXPONENT;
  const power = namePower(law) ?? `n to the power ${formatExponent(law.parameters.b.value)}`;
  return `${isRough ? 'roughly ' : ''}as ${power}`;
}

type TrendOf<Kind extends Trend['kind']> = Extract<Trend, { kind: Kind }>;

const lastPointOf = ({ points }: ScalingCurve): CurvePoint => points[points.length - 1];

/** "grows" or "falls". */
const directionOf = ({ shape }: ScalingCurve, { label }: Subject): string =>
  conjugate(label, shape.trend === 'rises' ? 'grow' : 'fall');

/** "between 2 and 64 agents", or "as latency rises from 20 ms to 80 ms". */
function describeAxis(curve: ScalingCurve, { formatSize, parameter }: Subject): string {
  const [from, to] = [curve.points[0].n, lastPointOf(curve).n];
  if (!parameter) return `between ${formatNumber(from)} and ${formatSize(to)}`;
  const { name, format } = parameter;
  return `as ${name} ${conjugate(name, 'rise')} from ${format(from)} to ${format(to)}`;
}

/** "Throughput stays near 10/s", for the points up to the axis value `end`. */
function describeLevel(
  { points }: ScalingCurve,
  { label, format }: Subject,
  level: number,
  end: number,
): string {
  const isExact = points.every(({ n, mean }) => n > end || format(mean) === format(level));
  return `${label} ${conjugate(label, 'stay')} ${isExact ? 'at' : 'near'} ${format(level)}`;
}

/** "to 100/s with 64 agents", or "to 100/s from 16 agents on" if the last points are equal. */
function describeEnd(curve: ScalingCurve, { format, formatSize }: Subject): string {
  const { points } = curve;
  const last = lastPointOf(curve);
  const firstEqual = points[points.findLastIndex(({ mean }) => mean !== last.mean) + 1];
  const where = firstEqual === last ? `with ${formatSize(last.n)}` : `from ${formatSize(firstEqual.n)} on`;
  return `to ${format(last.mean)} ${where}`;
}

const citeFormula = ({ formula }: ScalingCurve): string => (formula ? `, following ${formula.label}` : '');

function describeUnclear(curve: ScalingCurve, subject: Subject): string {
  const { label, format } = subject;
  const means = curve.points.map(({ mean }) => mean);
  const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
  const range = low === high ? `at about ${low}` : `with means from ${low} to ${high}`;
  return `${label} ${conjugate(label, 'show')} no clear trend ${describeAxis(curve, subject)}, ${range}`;
}

function describeTurn(curve: ScalingCurve, subject: Subject, { n, value }: TrendOf<'turns'>): string {
  const { points, shape, formula } = curve;
  const { label, format, formatSize } = subject;
  const turns = shape.trend === 'peaks' ? conjugate(label, 'peak') : `${conjugate(label, 'bottom')} out`;
  const size = formatSize(hasWholeSizes(curve) ? Math.round(n) : n);
  const isMeasured = points.some(({ mean }) => mean === value);
  const source = formula && !isMeasured ? `, according to ${formula.label}` : citeFormula(curve);
  return `${label} ${turns} at ${format(value)} near ${size}${source}`;
}

function describeKnee(curve: ScalingCurve, subject: Subject, knee: TrendOf<'knee'>): string {
  const { points, threshold = -Infinity } = curve;
  const { format, formatSize } = subject;
  // The chart marks a threshold that may lie between the last steady size and the next one simulated.
  const mayLastLonger = knee.n < threshold && !points.some(({ n }) => n > knee.n && n <= threshold);
  const steady = describeLevel(curve, subject, knee.level, knee.n);
  const until = `up to ${mayLastLonger ? 'at least ' : ''}${formatSize(knee.n)}`;
  const end = knee.end
    ? `to ${format(knee.end.level)} from ${formatSize(knee.end.from)} on`
    : describeEnd(curve, subject);
  return `${steady} ${until}, then ${directionOf(curve, subject)} ${end}`;
}

/** How the value changes along the axis: "Throughput grows from 10/s and levels off at 100/s from 16 agents on". */
export function describeShape(curve: ScalingCurve, subject: Subject): string {
  const { label, format, formatSize, parameter } = subject;
  const last = lastPointOf(curve);
  const moves = `${label} ${directionOf(curve, subject)}`;
  const movesFromStart = `${moves} from ${format(curve.points[0].mean)}`;
  const endsAt = `${conjugate(label, 'end')} at ${format(last.mean)}`;
  const isAgainstSize = !parameter;
  const trend = decideTrend(curve, isAgainstSize);
  switch (trend.kind) {
    case 'steady':
      return `${describeLevel(curve, subject, trend.level, last.n)} ${describeAxis(curve, subject)}`;
    case 'unclear':
      return describeUnclear(curve, subject);
    case 'turns':
      return describeTurn(curve, subject, trend);
    case 'law':
      return `${moves} ${describeGrowth(curve, trend.law, subject)}`;
    case 'knee':
      return describeKnee(curve, subject, trend);
    case 'steepens': {
      const slow = `to ${format(trend.value)} up to ${formatSize(trend.n)}`;
      const steep = `to ${format(trend.until.mean)} with ${formatSize(trend.until.n)}`;
      const rest = trend.until === last ? '' : `, and ${endsAt}`;
      return `${movesFromStart} ${slow}, then faster, ${steep}${rest}`;
    }
    case 'levelsOff': {
      const onwards = `from ${formatSize(trend.from)} on`;
      if (trend.level === 0) return `${moves} to ${format(0)} ${onwards}`;
      return `${movesFromStart} and ${conjugate(label, 'level')} off at ${format(trend.level)} ${onwards}`;
    }
    case 'approaches':
      return `${movesFromStart} to ${format(last.mean)}, towards a limit of ${format(trend.limit)}`;
    case 'rebounds': {
      const furthest = `${format(trend.value)} with ${formatSize(trend.n)}`;
      return `${movesFromStart} to ${furthest}, but ${endsAt} with ${formatSize(last.n)}`;
    }
    case 'detours': {
      // The turn is within the noise, so it is reported as one mean and not as a change of direction.
      const outlier = `${format(trend.value)} with ${formatSize(trend.n)}`;
      return `${movesFromStart} ${describeEnd(curve, subject)}, after a noisy mean of ${outlier}`;
    }
    case 'moves':
      return `${movesFromStart} to ${format(last.mean)} ${describeAxis(curve, subject)}${citeFormula(curve)}`;
  }
}

const nameAll = (designs: readonly { label: string }[]): string =>
  list.format(designs.map(({ label }) => `“${label}”`));

function describeRank(rank: Standings['ranks'][number], { format }: Subject): string {
  const means = rank.map(({ mean }) => mean);
  const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
  if (low === high) return `${low} for ${nameAll(rank)}`;
  const range = `${low} to ${high} for ${nameAll(rank)}`;
  return areTied(rank) ? `a tie at ${range}` : `${range}, too close to call`;
}

/** The designs where their difference matters, and how that ends. `current` is the run's own axis value. */
export function describeDesigns(curves: readonly ScalingCurve[], subject: Subject, current?: number): string {
  const standings = compareDesigns(curves, subject.better, current);
  if (!standings) return '';
  const { formatSize } = subject;
  const { n, place, ranks, shared, closeFrom, endsTied, crossing } = standings;
  const end = shared[shared.length - 1];
  const [{ tieMargin }] = curves;
  const margin = tieMargin === undefined ? `${100 * RELATIVE_MARGIN}%` : `${tieMargin} points`;
  const describeClose = (from: number, names: string): string =>
    `With ${describeRange(from, end, subject)}, ${names} ${endsTied ? `tie within ${margin}` : 'are too close to call'}.`;
  if (place === 'nowhere') return describeClose(shared[0], nameAll(curves));
  const values = ranks.map((rank) => describeRank(rank, subject));
  // With fewer ranks than designs, some rank is a tie, whose list of names may have commas of its own.
  const separator = ranks.length < curves.length ? '; ' : ', ';
  const standing = `${place === 'widest' ? 'The gap is widest with' : 'With'} ${formatSize(n)}: ${values.join(separator)}.`;
  if (crossing) {
    const between = describeRange(crossing.from, crossing.to, subject, 'and');
    return `${standing} “${crossing.ahead}” overtakes “${crossing.behind}” between ${between}.`;
  }
  return closeFrom === undefined ? standing : `${standing} ${describeClose(closeFrom, 'they')}`;
}

function describeInterval({ low, high }: { low: number; high: number }, format: Subject['format']): string {
  return high > low && format(low) !== format(high) ? ` (${format(low)} to ${format(high)})` : '';
}

export const describePrediction = (prediction: Prediction, { format, formatSize }: Subject): string =>
  `Predicted for ${formatSize(prediction.n)}: ${format(prediction.value)}${describeInterval(prediction, format)}.`;

/** Compares a prediction with a simulation at its size, which the law was not fitted to. */
export function describeTest(prediction: Prediction, point: CurvePoint, { format }: Subject): string {
  const simulated = `Simulated: ${format(point.mean)}`;
  if (isPredicted(prediction, point))
    return `${simulated}, within the predicted interval. One more point does not prove a law.`;
  return `${simulated}, ${point.mean > prediction.high ? 'above' : 'below'} the predicted interval.`;
}
