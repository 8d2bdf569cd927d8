/** Fitted laws in words. */
import { extent } from 'd3';
import { formatFixed, formatNumber, formatQuantity } from '../../../engine/contract/format.ts';
import { SECONDS_PER_HOUR } from '../../../engine/contract/processSteps.ts';
import type { Bounded } from '../regression.ts';
import type { LawFit } from './candidate.ts';
import type { ScalingFit } from './fit.ts';
import { contradictsExponent } from './laws.ts';

export const RANKING_NOTE =
  'Error is the root mean square miss. Each parameter costs a penalty, and a law that only imitates another or contradicts the data comes last.';

/** Writes a value in the unit that suits those `among` which it is quoted. */
type ValueFormat = (value: number, among?: readonly number[]) => string;

const formatPlain: ValueFormat = (value) => formatNumber(value);

/** "0.0277 (0.0024 to 0.0531)". */
export const formatBounded = ({ value, low, high }: Bounded, format: ValueFormat = formatPlain): string =>
  `${format(value)} (${format(low, [value])} to ${format(high, [value])})`;

/**
 * Writes values of the column `name` in one unit, which suits its measured `values`. A slow rate per second is given as
 * people count it, such as "30 an hour".
 */
export function createValueFormat(
  name: string,
  values: readonly number[],
  unit = '',
): (value: number) => string {
  const [smallest = 1, largest = 1] = extent(values, (value) => Math.abs(value) || undefined);
  if (/(?: per second|\/s)$/.test(name) && largest < 1)
    return (value) => `${formatNumber(SECONDS_PER_HOUR * value)} an hour`;
  return (value) => formatQuantity(value, unit, 3, Math.sqrt(smallest * largest));
}

const formatExponent = (value: number): string => formatFixed(value);

const NAMED_POWERS = Object.entries({ '1/n²': -2, '1/n': -1, '1/√n': -0.5, '√n': 0.5, 'n√n': 1.5 });
/** A power is named only if the whole interval of its exponent is this close to the name's. */
const NEAR_POWER = 0.1;

/** The usual name of a power law, such as "√n", if its exponent is known well enough to have one. */
export function namePower({ parameters: { b } }: LawFit): string | undefined {
  // The named exponent must also lie within the interval, which is widened if the fit is almost exact.
  const isNear = (exponent: number): boolean =>
    Math.max(exponent - b.low, b.high - exponent) <= NEAR_POWER &&
    Math.abs(b.value - exponent) <= Math.max(b.high - b.value, NEAR_POWER / 10);
  return NAMED_POWERS.find(([, exponent]) => isNear(exponent))?.[0];
}

function nameLaw(fit: LawFit): string {
  const usualName = fit.law === 'power' ? namePower(fit) : undefined;
  return usualName ?? fit.label;
}

/** The name of the best law, or why there is none. */
export function describeVerdict({ fits, verdict, rivals }: ScalingFit): string {
  if (verdict === 'none') return 'No simple law fits';
  if (verdict === 'clear') return nameLaw(fits[0]);
  const names = [fits[0], ...fits.filter(({ law }) => rivals.includes(law))].map(nameLaw);
  return `Cannot tell these apart: ${names.slice(0, 3).join(', ')}`;
}

/**
 * What the best law's parameters say, in short phrases with 95% intervals. `formatValue` adds the unit. With
 * `formatSize`, a knee or a peak is given in words, at a whole size.
 */
export function describeParameters(
  { fits: [best], verdict, exponent }: ScalingFit,
  formatValue: ValueFormat = formatPlain,
  formatSize?: (n: number) => string,
): string[] {
  if (verdict === 'none') return [];
  const { law, formula, parameters } = best;
  const limit = describeLimit(best, formatValue);
  switch (law) {
    case 'constant':
      return [];
    case 'turning':
      return describeTurn(best, 'least', formatSize) ?? limit;
    case 'amdahl':
      return [
        `serial share α ${formatBounded(parameters.alpha, (share) => formatQuantity(100 * share, '%', 2))}`,
        ...limit,
      ];
    case 'plateau':
      return [...limit, `${formatSize ? 'levels off' : 'knee'} ${locate(parameters.knee, formatSize)}`];
    case 'exponential':
      return [`${formatBounded(parameters.b, (b) => formatNumber(Math.exp(b)))} times per agent`];
    case 'log': {
      const { value, low, high } = parameters.a;
      const [step, least, most] = [value, low, high].map((a) =>
        formatValue(a * Math.LN2, [value * Math.LN2]),
      );
      return [`${step} per doubling of n (${least} to ${most})`];
    }
    case 'usl': {
      // A law for times describes the throughput behind them, and its formula starts by converting that.
      const peakName = formula.startsWith('γ') ? 'peak' : 'most throughput';
      return [
        `contention α ${formatBounded(parameters.alpha)}`,
        `coherency β ${formatBounded(parameters.beta)}`,
        ...(describeTurn(best, peakName, formatSize) ?? limit),
      ];
    }
    case 'power':
    case 'linear':
      return exponent ? describeExponent(best, exponent) : limit;
    default:
      return exponent && limit.length === 0 ? describeExponent(best, exponent) : limit;
  }
}

/** A phrase for the level that a law approaches, or none if it has no such level. */
function describeLimit({ plateau, plateauInterval }: LawFit, formatValue: ValueFormat): string[] {
  if (plateau === undefined || !plateauInterval) return [];
  return [`limit ${formatBounded({ value: plateau, ...plateauInterval }, formatValue)}`];
}

/** "at n = 10.1 (9.4 to 10.8)", or "near 10 servers (9 to 11)". */
function locate(size: Bounded, formatSize?: (n: number) => string): string {
  if (!formatSize) return `at n = ${formatBounded(size)}`;
  const interval = `${formatNumber(Math.floor(size.low))} to ${formatNumber(Math.ceil(size.high))}`;
  return `near ${formatSize(Math.round(size.value))} (${interval})`;
}

const describeTurn = (
  { peak }: LawFit,
  name: string,
  formatSize?: (n: number) => string,
): string[] | undefined => peak && [`${name} ${locate({ ...peak, value: peak.n }, formatSize)}`];

/** `slope` is the measured slope on logarithmic axes. */
function describeExponent({ law, parameters }: LawFit, slope: Bounded): string[] {
  if (law === 'power') {
    // The wider interval of the slope allows for an exponent that is still changing.
    const { value } = parameters.b;
    const half = (slope.high - slope.low) / 2;
    return [`exponent ${formatBounded({ value, low: value - half, high: value + half }, formatExponent)}`];
  }
  // A large constant flattens a curve on logarithmic axes, and its exponent would then seem to contradict the law.
  if (law === 'linear' && Math.abs(slope.value - 1) > NEAR_POWER) return [];
  if (contradictsExponent(law, slope)) return [];
  return [`exponent ${formatBounded(slope, formatExponent)}`];
}
