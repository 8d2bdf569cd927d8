/**
 * Decides what explains a curve: parts that add up to it, or a mechanism that the runs bear out.
 * `causeSentences.ts` puts that into words.
 */
import type {
  Breakdown,
  Limits,
  Mechanism,
  Quantity,
  ScalingMeasure,
} from '../../../engine/contract/scaling.ts';
import { meanOf } from '../../statistics/interval.ts';
import type { Shape } from '../../statistics/scaling/shape.ts';
import type { CurveShape } from './curveShape.ts';
import { type MeasuredSample, meanOfQuantity, recordedName } from './quantity.ts';
import { soundSamples } from './shortfalls.ts';

export const MESSAGES_BY_TYPE = 'messages';
export const MESSAGES_BY_OUTCOME = 'message-outcomes';
/** The busiest agent's fraction of all messages. */
const BUSIEST_SHARE = 'world.busiest/world.sent';

/** Parts add up to a total if they miss it by no more than this fraction. */
const SUM_TOLERANCE = 0.03;
/** Parts that stay below this fraction of the total are merged, if there are more than two. */
const MINOR_SHARE = 0.04;
/** A part below this fraction of the largest total is left out. */
const NEGLIGIBLE = 1e-4;
/** An amount below this fraction of the largest total is a rounding error. */
const ROUNDING = 1e-9;
/** A share of capacity, or a loss, must come to this many percentage points to be named. */
const MIN_POINTS = 5;
/** A mechanism's quantity changes if it moves by more than this fraction of its largest value. */
const MIN_CHANGE = 0.1;
/** A quantity is steady if it varies by no more than this fraction of its largest value. */
const MAX_STEADY = 0.5;
/** A step against a trend may undo this fraction of the whole change. */
const MAX_REVERSAL = 0.35;

/** A total and its parts at each axis value. */
export interface Parts {
  id: string;
  label: string;
  /** For use within a sentence: "team time". */
  total: string;
  /** What the parts add up to: the measure, what it lacks to 100%, or the agents' capacity in percent. */
  sum: 'measure' | 'complement' | 'capacity';
  sizes: number[];
  /** `index` is the part's position among all declared parts, including those that are left out. */
  parts: { label: string; index: number; amounts: number[]; isSpare?: boolean }[];
  /** For messages: the amount that the busiest agent sends. */
  busiest?: number[];
}

/** The part of a breakdown that leads a curve's change. */
export interface PartCause {
  kind: 'part';
  breakdown: Parts;
  label: string;
  from: number;
  to: number;
  /** The change of the total over the same stretch. */
  change: number;
  /** The stretch starts at the curve's peak or dip. */
  isAfterTurn: boolean;
  /** For a loss that shrinks: another part that is the largest at the end. */
  largestLoss?: { label: string; amount: number };
}

export interface MechanismCause {
  kind: 'mechanism';
  mechanism: Mechanism;
  /** Its quantity at each point of the curve, and what that does. */
  values: number[];
  course: 'moves' | 'turnsBack' | 'fallsToFloor' | 'ranges' | 'stays';
}

export type Cause = PartCause | MechanismCause;

const sumOf = (values: readonly number[]): number => values.reduce((all, value) => all + (value || 0), 0);

export const totalsOf = ({ sizes, parts }: Pick<Parts, 'sizes' | 'parts'>): number[] =>
  sizes.map((_, i) => sumOf(parts.map(({ amounts }) => amounts[i])));

/** `rows` has each part's amount at each axis value. Parts that never occur are left out. */
export function collectParts(
  labels: readonly string[],
  rows: readonly { n: number; values: readonly number[] }[],
): Pick<Parts, 'sizes' | 'parts'> {
  const largest = Math.max(...rows.map(({ values }) => sumOf(values)));
  const amountOf = (value: number): number => (Math.abs(value) > ROUNDING * largest ? value : 0);
  const occurring = labels
    .map((label, index) => ({ label, index, amounts: rows.map(({ values }) => amountOf(values[index])) }))
    .filter(({ amounts }) => amounts.some((amount) => amount > NEGLIGIBLE * largest));
  const sizes = rows.map(({ n }) => n);
  const totals = totalsOf({ sizes, parts: occurring });
  const minor = occurring.filter(({ amounts }) => amounts.every((one, i) => one <= MINOR_SHARE * totals[i]));
  if (minor.length <= 2) return { sizes, parts: occurring };
  const other = { label: 'Other', index: labels.length, amounts: totalsOf({ sizes, parts: minor }) };
  return { sizes, parts: [...occurring.filter((part) => !minor.includes(part)), other] };
}

/** For each part, the quantities that it is the sum of, scaled like the measure unless the breakdown has its own scale. */
function termsOf(breakdown: Breakdown, measure: ScalingMeasure): Omit<Quantity, 'label' | 'unit'>[][] {
  const hasOwnScale = breakdown.isCapacity || breakdown.per !== undefined || breakdown.factor !== undefined;
  const { per, factor, isPerAgent } = hasOwnScale ? { ...breakdown, isPerAgent: false } : measure;
  return breakdown.parts.map(({ metric, plus = [] }) =>
    [metric, ...plus].map((term) => ({ metric: term, per, factor, isPerAgent })),
  );
}

const filterApplicable = (breakdowns: readonly Breakdown[], measure: ScalingMeasure): Breakdown[] =>
  breakdowns.filter(({ id, isCapacity }) => !isCapacity || id === measure.breakdown);

/** What a study must record besides the measure, so that failures and a cause can be found. */
export const causeMetrics = (breakdowns: readonly Breakdown[], measure: ScalingMeasure): string[] => [
  ...new Set([
    ...filterApplicable(breakdowns, measure).flatMap((one) => termsOf(one, measure).flat().map(recordedName)),
    ...(measure.mechanisms ?? []).flatMap((one) => [one, one.when ?? one].map(recordedName)),
    ...(measure.failures ? [recordedName(measure.failures)] : []),
    BUSIEST_SHARE,
  ]),
];

function identifySum(totals: readonly number[], means: readonly number[], unit: string): Parts['sum'] | null {
  const matches = (wanted: readonly number[]): boolean =>
    wanted.every((value, i) => Math.abs(totals[i] - value) <= SUM_TOLERANCE * Math.abs(value) + 1e-6);
  if (matches(means)) return 'measure';
  return unit === '%' && matches(means.map((mean) => 100 - mean)) ? 'complement' : null;
}

/** The breakdowns that have several parts and add up in these runs. The measure's own comes first. */
export function countBreakdowns(
  breakdowns: readonly Breakdown[],
  measure: ScalingMeasure,
  samples: readonly MeasuredSample[],
): Parts[] {
  const finished = soundSamples(measure, samples);
  const means = finished.map(({ outcomes }) => meanOf(outcomes.map(Number)));
  const counted = filterApplicable(breakdowns, measure).flatMap((breakdown): Parts[] => {
    const { id, label, total, isCapacity } = breakdown;
    const terms = termsOf(breakdown, measure);
    const rows = finished.map((sample) => {
      const values = terms.map((part) => sumOf(part.map((term) => meanOfQuantity(term, sample))));
      const scale = isCapacity ? 100 / sumOf(values) : 1;
      return { n: sample.at ?? 0, values: values.map((value) => scale * value) };
    });
    const labels = breakdown.parts.map((part) => part.label);
    const collected = collectParts(labels, rows);
    const totals = totalsOf(collected);
    const sum = isCapacity ? 'capacity' : identifySum(totals, means, measure.unit);
    if (sum === null || collected.parts.length < 2) return [];
    const busiest =
      id === MESSAGES_BY_TYPE || id === MESSAGES_BY_OUTCOME
        ? finished.map((sample, i) => totals[i] * sample.means[BUSIEST_SHARE])
        : undefined;
    const parts = collected.parts.map((part) => ({ ...part, isSpare: breakdown.parts[part.index]?.isSpare }));
    return [{ id, label, total, sum, sizes: collected.sizes, parts, busiest }];
  });
  return counted.toSorted((a, b) => Number(b.id === measure.breakdown) - Number(a.id === measure.breakdown));
}

/** Whether values rise from first to last, apart from small steps back. */
function risesSteadily(values: readonly number[]): boolean {
  const change = values[values.length - 1] - values[0];
  return values.slice(1).every((value, i) => values[i] - value <= MAX_REVERSAL * change);
}

/** Whether the curve ends by moving in the wrong direction. */
const getsWorse = ({ trend }: Shape, better: 'more' | 'less'): boolean =>
  (better === 'more' ? ['falls', 'peaks'] : ['rises', 'dips']).includes(trend);

/** The part with the largest absolute change, over the stretch in which the curve changes. */
export function findLeadingPart(
  breakdown: Parts,
  shape: CurveShape,
  better: 'more' | 'less',
): PartCause | undefined {
  const { sum, sizes } = breakdown;
  const isCapacity = sum === 'capacity';
  if (sizes.length < 2 || shape.trend === 'unclear' || shape.rebound) return undefined;
  if (shape.trend === 'flat' && !isCapacity) return undefined;
  const turnIndex = shape.turn ? sizes.indexOf(shape.turn.n) : 0;
  const start = isCapacity ? 0 : Math.max(0, turnIndex);
  const end = sizes.length - 1;
  const changeOf = (amounts: readonly number[]): number => amounts[end] - amounts[start];
  // The first part of a capacity is the measure itself. Spare agents gain nothing, but do no harm either.
  const worsens = getsWorse(shape, better);
  const isLoss = ({ index, isSpare }: Parts['parts'][number]): boolean => index > 0 && !(isSpare && worsens);
  const parts = isCapacity ? breakdown.parts.filter(isLoss) : breakdown.parts;
  const change = changeOf(totalsOf({ sizes, parts }));
  if (change === 0) return undefined;
  const gain = ({ amounts }: Parts['parts'][number]): number => Math.sign(change) * changeOf(amounts);
  const leading = parts.reduce((a, b) => (gain(b) > gain(a) ? b : a));
  const { label, index, amounts } = leading;
  // That more useful messages are sent only restates the measure.
  if (breakdown.id === MESSAGES_BY_OUTCOME && index === 0) return undefined;
  if (sum !== 'measure' && gain(leading) < MIN_POINTS) return undefined;
  if (isCapacity && worsens && change < 0) return undefined;
  if (isCapacity && !risesSteadily(amounts.map((amount) => Math.sign(change) * amount))) return undefined;
  const largest = parts.reduce((a, b) => (b.amounts[end] > a.amounts[end] ? b : a));
  const isOtherLossLargest =
    sum === 'complement' && change < 0 && largest !== leading && largest.amounts[end] >= MIN_POINTS;
  return {
    kind: 'part',
    breakdown,
    label,
    from: amounts[start],
    to: amounts[end],
    change,
    isAfterTurn: start > 0,
    largestLoss: isOtherLossLargest ? { label: largest.label, amount: largest.amounts[end] } : undefined,
  };
}

const isWithin = (value: number, { atLeast = -Infinity, atMost = Infinity }: Limits): boolean =>
  value >= atLeast && value <= atMost;

/** What a mechanism's quantity does, or undefined if that is not what the mechanism declares. */
function findCourse({ shows }: Mechanism, values: readonly number[]): MechanismCause['course'] | undefined {
  if (values.length < 2 || !values.every(Number.isFinite)) return undefined;
  const [first, last] = [values[0], values[values.length - 1]];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (typeof shows === 'object') {
    if (!values.every((value) => isWithin(value, shows))) return undefined;
    if (high - low <= MAX_STEADY * Math.abs(high)) return 'stays';
    return first === high && last === low && shows.atMost === undefined ? 'fallsToFloor' : 'ranges';
  }
  const margin = MIN_CHANGE * Math.max(Math.abs(low), Math.abs(high));
  if (shows === 'flat') return high - low <= 2 * margin ? 'stays' : undefined;
  const [sign, furthest] = shows === 'rises' ? [1, high] : [-1, low];
  if (sign * (last - first) <= margin || !risesSteadily(values.map((value) => sign * value)))
    return undefined;
  return Math.abs(furthest - last) > MIN_CHANGE * Math.abs(furthest - first) ? 'turnsBack' : 'moves';
}

const EXPLAINED: Record<Shape['trend'], Mechanism['explains'] | null> = {
  rises: 'rises',
  falls: 'falls',
  flat: 'flat',
  unclear: null,
  peaks: 'turns',
  dips: 'turns',
};

/** One design's runs along an axis. */
export interface DesignRuns {
  measure: ScalingMeasure;
  shape: CurveShape;
  samples: readonly MeasuredSample[];
}

/** The declared mechanisms that are at work in these runs along the axis `path`. */
function mechanismsAtWork({ measure, shape, samples }: DesignRuns, path: string): MechanismCause[] {
  const sound = soundSamples(measure, samples);
  const applies = ({ against = 'agents', explains, when }: Mechanism): boolean =>
    against === path &&
    explains === EXPLAINED[shape.trend] &&
    (!when || sound.slice(-1).every((last) => isWithin(meanOfQuantity(when, last), when)));
  return (measure.mechanisms ?? []).filter(applies).flatMap((mechanism): MechanismCause[] => {
    const values = sound.map((sample) => meanOfQuantity(mechanism, sample));
    const course = findCourse(mechanism, values);
    return course ? [{ kind: 'mechanism', mechanism, values, course }] : [];
  });
}

/** The first mechanism at work, unless one of the designs that behave `alike` does so without it. */
export function findMechanism(
  runs: DesignRuns,
  path: string,
  alike: readonly DesignRuns[] = [],
): MechanismCause | undefined {
  if (runs.shape.rebound) return undefined;
  return mechanismsAtWork(runs, path).find(({ mechanism: { text } }) =>
    alike.every((other) => mechanismsAtWork(other, path).some(({ mechanism }) => mechanism.text === text)),
  );
}
