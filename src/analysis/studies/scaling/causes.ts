/** Explains a curve in its own unit: by parts that add up to it, or by a mechanism that the runs bear out. */
import type { Breakdown, Mechanism, Quantity, ScalingMeasure } from '../../../engine/contract/scaling.ts';
import { meanOf } from '../../statistics/interval.ts';
import type { Shape } from '../../statistics/scaling/shape.ts';
import { inSentence } from '../sweep/format.ts';
import { finishedSamples } from './curve.ts';
import { conjugate, type Subject } from './findings.ts';
import { type MeasuredSample, meanOfQuantity, recordedName } from './quantity.ts';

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
  parts: { label: string; index: number; amounts: number[] }[];
  /** For messages: the amount that the busiest agent sends. */
  busiest?: number[];
}

const sumOf = (values: readonly number[]): number => values.reduce((all, value) => all + (value || 0), 0);

export const totalsOf = ({ sizes, parts }: Pick<Parts, 'sizes' | 'parts'>): number[] =>
  sizes.map((_, i) => sumOf(parts.map(({ amounts }) => amounts[i])));

/** `rows` has each part's amount at each axis value. Parts that never occur are left out. */
export function collectParts(
  labels: readonly string[],
  rows: readonly { n: number; values: readonly number[] }[],
): Pick<Parts, 'sizes' | 'parts'> {
  const largest = Math.max(...rows.map(({ values }) => sumOf(values)));
  const occurring = labels
    .map((label, index) => ({ label, index, amounts: rows.map(({ values }) => values[index] || 0) }))
    .filter(({ amounts }) => amounts.some((amount) => amount > NEGLIGIBLE * largest));
  const sizes = rows.map(({ n }) => n);
  const totals = totalsOf({ sizes, parts: occurring });
  const minor = occurring.filter(({ amounts }) => amounts.every((one, i) => one <= MINOR_SHARE * totals[i]));
  if (minor.length <= 2) return { sizes, parts: occurring };
  const other = { label: 'Other', index: labels.length, amounts: totalsOf({ sizes, parts: minor }) };
  return { sizes, parts: [...occurring.filter((part) => !minor.includes(part)), other] };
}

/** For each part, the quantities that it is the sum of. */
function termsOf(breakdown: Breakdown, measure: ScalingMeasure): Omit<Quantity, 'label' | 'unit'>[][] {
  const hasOwnScale = breakdown.isCapacity || breakdown.per !== undefined || breakdown.factor !== undefined;
  const { per, factor, isPerAgent } = hasOwnScale ? { ...breakdown, isPerAgent: false } : measure;
  return breakdown.parts.map(({ metric, plus = [] }) =>
    [metric, ...plus].map((term) => ({ metric: term, per, factor, isPerAgent })),
  );
}

const applicable = (breakdowns: readonly Breakdown[], measure: ScalingMeasure): Breakdown[] =>
  breakdowns.filter(({ id, isCapacity }) => !isCapacity || id === measure.breakdown);

/** What a study must record besides the measure, so that a cause can be found. */
export const causeMetrics = (breakdowns: readonly Breakdown[], measure: ScalingMeasure): string[] => [
  ...new Set([
    ...applicable(breakdowns, measure).flatMap((one) => termsOf(one, measure).flat().map(recordedName)),
    ...(measure.mechanisms ?? []).map(recordedName),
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
  const finished = finishedSamples(samples);
  const means = finished.map(({ outcomes }) => meanOf(outcomes.map(Number)));
  const counted = applicable(breakdowns, measure).flatMap((breakdown): Parts[] => {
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
    return [{ id, label, total, sum, ...collected, busiest }];
  });
  return counted.toSorted((a, b) => Number(b.id === measure.breakdown) - Number(a.id === measure.breakdown));
}

const describeMove = (from: number, to: number, format: Subject['format']): string =>
  `from ${format(from)} to ${format(to)}`;

/** Whether values rise from first to last, apart from small steps back. */
function risesSteadily(values: readonly number[]): boolean {
  const change = values[values.length - 1] - values[0];
  return values.slice(1).every((value, i) => values[i] - value <= MAX_REVERSAL * change);
}

/** Names the part with the largest absolute change, over the stretch in which the curve changes. */
export function describeParts(breakdown: Parts, { trend, turn }: Shape, { format }: Subject): string {
  const { total, sum, sizes } = breakdown;
  if (sizes.length < 2 || (sum !== 'capacity' && (trend === 'flat' || trend === 'unclear'))) return '';
  const start = sum === 'capacity' ? 0 : Math.max(0, sizes.indexOf(turn?.n ?? Number.NaN));
  const end = sizes.length - 1;
  const changeOf = (amounts: readonly number[]): number => amounts[end] - amounts[start];
  // The first part of a capacity is the measure itself, so the cause is among the others.
  const parts = breakdown.parts.filter(({ index }) => sum !== 'capacity' || index > 0);
  const change = changeOf(totalsOf({ sizes, parts }));
  const gain = ({ amounts }: Parts['parts'][number]): number => Math.sign(change) * changeOf(amounts);
  if (change === 0) return '';
  const named = parts.reduce((a, b) => (gain(b) > gain(a) ? b : a));
  // That more useful messages are sent only restates the measure.
  if (breakdown.id === MESSAGES_BY_OUTCOME && named.index === 0) return '';
  const [from, to] = [named.amounts[start], named.amounts[end]];
  const verb = change > 0 ? 'grows' : 'falls';
  const percent = (value: number): string => `${Math.round(value)}%`;
  if (sum === 'capacity')
    return Math.abs(change) < MIN_POINTS ||
      !risesSteadily(named.amounts.map((amount) => Math.sign(change) * amount))
      ? ''
      : `“${named.label}” ${verb} ${describeMove(from, to, percent)} of ${total}.`;
  if (sum === 'complement') {
    const largest = parts.reduce((a, b) => (b.amounts[end] > a.amounts[end] ? b : a));
    const remainder =
      change < 0 && largest !== named && largest.amounts[end] >= MIN_POINTS
        ? `; ${percent(largest.amounts[end])} is still lost to “${largest.label}”`
        : '';
    return `The loss to “${named.label}” ${verb} ${describeMove(from, to, percent)}${remainder}.`;
  }
  const share = (100 * (to - from)) / change;
  const stretch = `${change > 0 ? 'rise' : 'fall'}${start > 0 ? ' after that' : ''}`;
  return share > 100.5
    ? `The largest change${start > 0 ? ' after that' : ''} is in “${named.label}”, ${describeMove(from, to, format)}.`
    : `“${named.label}” makes up ${percent(share)} of the ${stretch}, going ${describeMove(from, to, format)}.`;
}

function isShown({ shows }: Mechanism, values: readonly number[]): boolean {
  if (values.length < 2 || !values.every(Number.isFinite)) return false;
  if (typeof shows === 'object')
    return values.every(
      (value) => value >= (shows.atLeast ?? -Infinity) && value <= (shows.atMost ?? Infinity),
    );
  const margin = MIN_CHANGE * Math.max(...values.map(Math.abs));
  if (shows === 'flat') return Math.max(...values) - Math.min(...values) <= 2 * margin;
  const rising = values.map((value) => (shows === 'rises' ? value : -value));
  return rising[rising.length - 1] - rising[0] > margin && risesSteadily(rising);
}

const EXPLAINED: Record<Shape['trend'], Mechanism['explains'] | null> = {
  rises: 'rises',
  falls: 'falls',
  flat: 'flat',
  unclear: 'flat',
  peaks: 'turns',
  dips: 'turns',
};

/** The first declared mechanism that these runs support along the axis `path`, with its values. */
export function findMechanism(
  { mechanisms = [] }: ScalingMeasure,
  path: string,
  shape: Shape,
  samples: readonly MeasuredSample[],
): { mechanism: Mechanism; values: number[] } | undefined {
  return mechanisms
    .filter(({ against = 'agents', explains }) => against === path && explains === EXPLAINED[shape.trend])
    .map((mechanism) => ({
      mechanism,
      values: finishedSamples(samples).map((sample) => meanOfQuantity(mechanism, sample)),
    }))
    .find(({ mechanism, values }) => isShown(mechanism, values));
}

/** "A round lasts as long as its slowest worker: waiting grows from 10% to 70%." */
export function describeMechanism(
  { text, label, shows }: Mechanism,
  values: readonly number[],
  format: Subject['format'],
): string {
  const says = (verb: string, rest: string): string =>
    `${text}: ${inSentence(label)} ${conjugate(label, verb)} ${rest}.`;
  const [first, last] = [values[0], values[values.length - 1]];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (shows === 'rises' || shows === 'falls') {
    const furthest = shows === 'rises' ? high : low;
    const turnsBack = Math.abs(furthest - last) > MIN_CHANGE * Math.abs(furthest - first);
    return says(
      shows === 'rises' ? 'grow' : 'fall',
      turnsBack
        ? `${describeMove(first, furthest, format)}, and ${conjugate(label, 'end')} at ${format(last)}`
        : describeMove(first, last, format),
    );
  }
  if (format(low) === format(high)) return says('stay', `at ${format(low)}`);
  if (shows !== 'flat' && high - low > MAX_STEADY * Math.abs(high)) {
    if (first === high && last === low && shows.atMost === undefined)
      return says('fall', `from ${format(high)}, but only to ${format(low)}`);
    return says('range', describeMove(low, high, format));
  }
  return says('stay', `between ${format(low)} and ${format(high)}`);
}
