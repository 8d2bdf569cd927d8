/** Puts into words what has been decided about curves: their shortfalls, trends, standings and predictions. */
import { describeVerdict, formatExponent, namePower } from '../../statistics/scaling/describe.ts';
import type { LawFit, Prediction, ScalingFit } from '../../statistics/scaling/fit.ts';
import type { CurvePoint, ScalingCurve } from './curve.ts';
import { findDoubt, MIN_LAW_SIZES } from './lawEvidence.ts';
import { isPredicted } from './prediction.ts';
import type { Shortfalls } from './shortfalls.ts';
import { compareDesigns, type Standings } from './standings.ts';
import { decideTrend } from './trend.ts';

/** What is plotted, and against what. */
export interface Subject {
  label: string;
  better: 'more' | 'less';
  format(value: number): string;
  /** "8 agents", or "fanout 3". */
  formatSize(n: number): string;
  /** Absent against the number of agents: the parameter's name in a sentence, and its values with their unit. */
  parameter?: { name: string; format(at: number): string };
}

/** An exponent whose interval is wider than this is stated with a caution. */
const ROUGH_EXPONENT = 0.5;

const list = new Intl.ListFormat('en-GB');
const isWhole = ({ points }: ScalingCurve): boolean => points.every(({ n }) => Number.isInteger(n));

/** The present tense of a regular verb whose subject is `label`. */
export function conjugate(label: string, verb: string): string {
  const [head] = label.split(/ (?:until|per|to|of|in|within|for|at|after|during|on|with|that) /);
  // A column such as "latency_ms" ends in its unit.
  const name = head.replace(/ \(.*\)|_[mun]?s$/, '');
  return /[^su\s(/]s$/.test(name) || /^\w+[^su]s \w+(?:ed|nt|ost)$/.test(head) ? verb : `${verb}s`;
}

/** "8 agents", "8 to 64 agents" or "latency 20 ms to 80 ms". */
function describeRange(from: number, to: number, { formatSize, parameter }: Subject, link = 'to'): string {
  if (from === to) return formatSize(to);
  const format = parameter?.format ?? ((n: number) => n.toLocaleString('en-US'));
  const end = formatSize(to);
  return end.includes(format(to))
    ? end.replace(format(to), () => `${format(from)} ${link} ${format(to)}`)
    : `${formatSize(from)} ${link} ${end}`;
}

/** Some of an axis' values: as a range if no other lies between them, and otherwise one by one. */
function describePlaces(places: readonly number[], axis: readonly number[], subject: Subject): string {
  const [from, to] = [places[0], places[places.length - 1]];
  return axis.filter((n) => n >= from && n <= to).length === places.length
    ? describeRange(from, to, subject)
    : list.format(places.map((n) => subject.formatSize(n)));
}

function describeMissing(missing: Shortfalls['missing']): string {
  const counts = missing.map(({ count }) => count);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const seeds = Math.max(...missing.map((one) => one.seeds));
  // A point whose first run does not finish gets no further seeds.
  if (seeds === 1) return 'the first seed has no result, so no more were run';
  if (missing.some((one) => one.seeds < seeds)) {
    const total = (key: 'count' | 'seeds'): number => missing.reduce((sum, one) => sum + one[key], 0);
    return `${total('count')} of the ${total('seeds')} seeds that were run have no result`;
  }
  if (least === seeds) return `none of the ${seeds} seeds has a result`;
  return `${least === most ? most : `${least} to ${most}`} of ${seeds} seeds ${most === 1 ? 'has' : 'have'} no result`;
}

/** "With 8 to 64 copies, 12% to 100% of runs fail." `failed` names what fails. Empty if nothing falls short. */
export function describeShortfalls(
  { missing, failing }: Shortfalls,
  axis: readonly number[],
  subject: Subject,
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
    missing.length > 0 && says(missing, describeMissing(missing)),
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

/** How a law of growth reads after its verb. */
function describeGrowth({ fit }: ScalingCurve, law: LawFit, { parameter }: Subject): string {
  const against = parameter ? ` with ${parameter.name}` : '';
  if (law.law === 'exponential') return `exponentially${against}`;
  if (law.law === 'linear') return `linearly${against}`;
  if (parameter) return `logarithmically${against}`;
  if (law.law !== 'power') return `as ${law.label}`;
  const isRough = fit?.exponent && fit.exponent.high - fit.exponent.low > ROUGH_EXPONENT;
  return `${isRough ? 'roughly ' : ''}as ${namePower(law) ?? `n to the power ${formatExponent(law.parameters.b.value)}`}`;
}

/** How the value changes along the axis: "Throughput grows from 10/s and levels off at 100/s from 16 agents on". */
export function describeShape(curve: ScalingCurve, subject: Subject): string {
  const { points, shape, formula } = curve;
  const { label, format, formatSize, parameter } = subject;
  const does = (verb: string): string => conjugate(label, verb);
  const [first, last] = [points[0], points[points.length - 1]];
  const span = parameter
    ? `as ${parameter.name} ${conjugate(parameter.name, 'rise')} from ${parameter.format(first.n)} to ${parameter.format(last.n)}`
    : `between ${first.n.toLocaleString('en-US')} and ${formatSize(last.n)}`;
  const stays = (level: number, end: number): string => {
    const isExact = points.every(({ n, mean }) => n > end || format(mean) === format(level));
    return `${label} ${does('stay')} ${isExact ? 'at' : 'near'} ${format(level)}`;
  };
  const moves = does(shape.trend === 'rises' ? 'grow' : 'fall');
  const starts = `${label} ${moves} from ${format(first.mean)}`;
  const settled = points[points.findLastIndex(({ mean }) => mean !== last.mean) + 1];
  const ends = `to ${format(last.mean)} ${settled === last ? `with ${formatSize(last.n)}` : `from ${formatSize(settled.n)} on`}`;
  const endsAt = `${does('end')} at ${format(last.mean)} with ${formatSize(last.n)}`;
  const following = formula ? `, following ${formula.label}` : '';
  const trend = decideTrend(curve, !parameter);
  switch (trend.kind) {
    case 'steady':
      return `${stays(trend.level, last.n)} ${span}`;
    case 'unclear': {
      const means = points.map(({ mean }) => mean);
      const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
      return `${label} ${does('show')} no clear trend ${span}, ${low === high ? `at about ${low}` : `with means from ${low} to ${high}`}`;
    }
    case 'turns': {
      const turns = shape.trend === 'peaks' ? does('peak') : `${does('bottom')} out`;
      const isMeasured = points.some(({ mean }) => mean === trend.value);
      const source = formula && !isMeasured ? `, according to ${formula.label}` : following;
      return `${label} ${turns} at ${format(trend.value)} near ${formatSize(isWhole(curve) ? Math.round(trend.n) : trend.n)}${source}`;
    }
    case 'law':
      return `${label} ${moves} ${describeGrowth(curve, trend.law, subject)}`;
    case 'knee': {
      const { end } = trend;
      const after = end ? `to ${format(end.level)} from ${formatSize(end.from)} on` : ends;
      // The chart marks a threshold that may lie between the last steady size and the next one simulated.
      const { threshold = -Infinity } = curve;
      const isShort = trend.n < threshold && !points.some(({ n }) => n > trend.n && n <= threshold);
      return `${stays(trend.level, trend.n)} up to ${isShort ? 'at least ' : ''}${formatSize(trend.n)}, then ${moves} ${after}`;
    }
    case 'steepens': {
      const { until } = trend;
      const steep = `to ${format(until.mean)} with ${formatSize(until.n)}`;
      const rest = until === last ? '' : `, and ${does('end')} at ${format(last.mean)}`;
      return `${starts} to ${format(trend.value)} up to ${formatSize(trend.n)}, then faster, ${steep}${rest}`;
    }
    case 'levelsOff':
      return trend.level === 0
        ? `${label} ${moves} to ${format(0)} from ${formatSize(trend.from)} on`
        : `${starts} and ${does('level')} off at ${format(trend.level)} from ${formatSize(trend.from)} on`;
    case 'approaches':
      return `${starts} to ${format(last.mean)}, towards a limit of ${format(trend.limit)}`;
    case 'rebounds':
      return `${starts} to ${format(trend.value)} with ${formatSize(trend.n)}, but ${endsAt}`;
    case 'detours':
      // The turn is within the noise, so it is reported as a mean and not as a course.
      return `${starts} ${ends}, after a noisy mean of ${format(trend.value)} with ${formatSize(trend.n)}`;
    case 'moves':
      return `${starts} to ${format(last.mean)} ${span}${following}`;
  }
}

const nameAll = (designs: readonly { label: string }[]): string =>
  list.format(designs.map(({ label }) => `“${label}”`));

function describeRank(rank: Standings['ranks'][number], { format }: Subject): string {
  const means = rank.map(({ mean }) => mean);
  const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
  if (low === high) return `${low} for ${nameAll(rank)}`;
  return `a tie at ${low} to ${high} for ${nameAll(rank)}`;
}

/** The designs where their difference matters, and how that ends. `current` is the run's own axis value. */
export function describeDesigns(curves: readonly ScalingCurve[], subject: Subject, current?: number): string {
  const standings = compareDesigns(curves, subject.better, current);
  if (!standings) return '';
  const { formatSize } = subject;
  const { n, place, ranks, shared, tiesFrom, crossing } = standings;
  const end = shared[shared.length - 1];
  const tie = (from: number, names: string): string => {
    const isNoisy = curves.some(({ points }) => points.some(({ n, low, high }) => n >= from && high > low));
    return `With ${describeRange(from, end, subject)}, ${names} tie${isNoisy ? ' within the noise' : ''}.`;
  };
  if (place === 'nowhere') return tie(shared[0], nameAll(curves));
  const values = ranks.map((rank) => describeRank(rank, subject));
  const separator = ranks.length < curves.length ? '; ' : ', ';
  const standing = `${place === 'widest' ? 'The gap is widest with' : 'With'} ${formatSize(n)}: ${values.join(separator)}.`;
  if (crossing) {
    const between = describeRange(crossing.from, crossing.to, subject, 'and');
    return `${standing} “${crossing.ahead}” overtakes “${crossing.behind}” between ${between}.`;
  }
  return tiesFrom === undefined ? standing : `${standing} ${tie(tiesFrom, 'they')}`;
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
