/** Chooses an axis's limits and display unit from its data (`fitAxis`), and then its ticks (`layOutTicks`). */
import { nice, scaleLinear, scaleLog, ticks } from 'd3';
import { AXIS_FONT, clamp, type Scale } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import {
  displayUnit,
  formatCompact,
  isInThousands,
  formatQuantity,
  labelWithUnit,
} from '../../../common/format.ts';
import type { ChartAxis, ChartSeries } from './types.ts';

/** An axis whose limits and display unit have been chosen for its data. */
export interface FittedAxis extends ChartAxis {
  domain: readonly [number, number];
  /** The label with the unit in which ticks are written. */
  title: string;
  /** Base units per display unit, such as 0.001 for ms. */
  factor: number;
  /** Every value is whole, so fractional ticks would be meaningless. */
  integer: boolean;
}

export interface Ticks {
  scale: Scale;
  values: number[];
  labels: string[];
}

/** Diverging runs reach magnitudes at which scale arithmetic overflows. */
const MAX_MAGNITUDE = 1e300;

/** An axis aims for one tick per `spacing` pixels, and for between `min` and `max` ticks in all. */
const X_TICKS = { spacing: 65, min: 3, max: 10 };
const Y_TICKS = { spacing: 40, min: 2, max: 4 };
/** A y-axis from zero needs few ticks, since heights on it are read as ratios. */
const MAX_TICKS_FROM_ZERO = 4;
const TICK_LABEL_HEIGHT = 13;
const TICK_LABEL_GAP = 7;
/** A logarithmic axis that spans fewer decades gets linear ticks. */
const MIN_LOG_DECADES = 0.8;

export const isPlottable = (value: number, log?: boolean): boolean =>
  Math.abs(value) < MAX_MAGNITUDE && (!log || value > 1 / MAX_MAGNITUDE);

export const formatOnAxis = (axis: ChartAxis, value: number): string =>
  axis.format?.(value) ?? formatQuantity(value, axis.unit);

/** The range of the plottable values, and whether all are whole. Without any, `min` exceeds `max`. */
function measureValues(columns: readonly ArrayLike<number>[], log?: boolean) {
  let min = Infinity;
  let max = -Infinity;
  let integer = true;
  for (const column of columns) {
    for (let i = 0; i < column.length; i++) {
      const value = column[i];
      if (!isPlottable(value, log)) continue;
      if (value < min) min = value;
      if (value > max) max = value;
      integer &&= Number.isInteger(value);
    }
  }
  return { min, max, integer };
}

export const columnsOf = (series: readonly ChartSeries[], axis: 'x' | 'y'): ArrayLike<number>[] =>
  series.flatMap((one) =>
    axis === 'x' ? [one.x, one.intervalX ?? []] : [one.y, one.low ?? [], one.high ?? []],
  );

/** The range of the series of several charts. Pass it as `include` to give the charts one scale. */
export function sharedExtent(series: readonly ChartSeries[], axis: 'x' | 'y' = 'y', log = false): number[] {
  const { min, max } = measureValues(columnsOf(series, axis), log);
  return min <= max ? [min, max] : [];
}

/** Rounds to 1, 2 or 5 times a power of ten. */
function roundLog(value: number, direction: 'up' | 'down'): number {
  const power = 10 ** Math.floor(Math.log10(value));
  const steps = [1, 2, 5, 10].map((step) => step * power);
  return (
    (direction === 'up' ? steps.find((step) => step >= value) : steps.findLast((step) => step <= value)) ??
    value
  );
}

type Limits = readonly [min: number, max: number];

/** Replaces limits that are missing or equal, from which no scale can be made. */
function ensureNonEmpty([min, max]: Limits, { log, unit }: ChartAxis): Limits {
  if (!Number.isFinite(min)) return log ? [1, 10] : [0, 1];
  if (min !== max) return [min, max];
  if (log) return [min / 2, max * 2];
  return [min, min + (unit === '%' ? 100 : 1)];
}

/** Widens the limits to round numbers of the display unit. A logarithmic x-axis keeps its limits. */
function roundLimits(limits: Limits, { log, unit }: ChartAxis, factor: number, side: 'x' | 'y'): Limits {
  let [min, max] = limits;
  // `low` and `high` are in the display unit, and `min` and `max` in the base unit.
  const [low, high] = [min / factor, max / factor];
  if (!log)
    [min, max] = nice(low, high, side === 'y' ? Y_TICKS.max : X_TICKS.max).map((limit) => limit * factor);
  else if (side === 'y') [min, max] = [roundLog(low, 'down') * factor, roundLog(high, 'up') * factor];
  // Rounding must not take a share beyond 100%. The tolerance is for parts whose sum exceeds that by a rounding error.
  const isShare = unit === '%' && min < 100 && high < 100 + 1e-6;
  if (isShare) max = Math.min(max, 100);
  return [min, max];
}

/** Chooses the limits and the display unit. Unless the axis states its limits or ticks, the limits are rounded. */
export function fitAxis(axis: ChartAxis, columns: readonly ArrayLike<number>[], side: 'x' | 'y'): FittedAxis {
  const { log, unit = '', limit: maxMagnitude = Infinity } = axis;
  // A y-axis includes 0, unless it is logarithmic and cannot plot it.
  const baseline = side === 'y' ? [0] : [];
  const data = measureValues([...columns, axis.include ?? [], axis.ticks ?? [], baseline], log);
  const dataLimits: Limits = [Math.max(data.min, -maxMagnitude), Math.min(data.max, maxMagnitude)];
  const fixedLimits = axis.domain?.every((limit) => isPlottable(limit, log)) ? axis.domain : undefined;
  const limits = ensureNonEmpty(fixedLimits ?? dataLimits, axis);

  const magnitude = axis.magnitude ?? Math.max(...limits.map(Math.abs));
  const { unit: shownUnit, factor } = axis.format ? { unit, factor: 1 } : displayUnit(magnitude, unit);
  const [min, max] = fixedLimits || axis.ticks ? limits : roundLimits(limits, axis, factor, side);
  const integer = data.integer && unit === '' && Math.abs(max - min) >= 1;
  return { ...axis, domain: [min, max], title: labelWithUnit(axis.label, shownUnit), factor, integer };
}

/** About `count` ticks: linear ones within a decade, 1, 2 and 5 over a few decades, and powers of ten over many. */
function logTicks(min: number, max: number, count: number): number[] {
  const decades = Math.log10(max / min);
  if (decades < MIN_LOG_DECADES) return ticks(min, max, count);
  // The number of decades from one labelled power of ten to the next.
  const stride = Math.ceil(decades / (count + 1));
  const fitsThreePerDecade = decades < 2 || 3 * decades <= count + 2;
  const multiples = fitsThreePerDecade ? [1, 2, 5] : [1];
  const values: number[] = [];
  // The factors 1.001 and 0.999 keep a tick that misses a limit by a rounding error.
  for (let power = Math.floor(Math.log10(min) / stride) * stride; 10 ** power <= max * 1.001; power += stride)
    values.push(...multiples.map((multiple) => multiple * 10 ** power));
  return values.filter((value) => value >= min * 0.999 && value <= max * 1.001);
}

/** The ticks that the axis states, or else about `count` round values of the display unit. */
function listTickValues(axis: FittedAxis, count: number): number[] {
  const { domain, factor, log } = axis;
  const [min, max] = [Math.min(...domain), Math.max(...domain)];
  if (axis.ticks) return axis.ticks.filter((value) => value >= min && value <= max);
  const makeTicks = log ? logTicks : ticks;
  return makeTicks(min / factor, max / factor, count)
    .map((value) => value * factor)
    .filter((value) => !axis.integer || Number.isInteger(value));
}

/** A y-axis from zero keeps every other tick if that keeps the highest, and otherwise takes a larger step. */
function listYTickValues(axis: FittedAxis, count: number): number[] {
  const values = listTickValues(axis, count);
  if (axis.ticks || axis.domain[0] !== 0 || values.length <= MAX_TICKS_FROM_ZERO) return values;
  const everyOther = values.filter((_, i) => i % 2 === 0);
  const keepsHighest = values.length % 2 === 1 && everyOther.length <= MAX_TICKS_FROM_ZERO;
  return keepsHighest ? everyOther : listYTickValues(axis, count - 1);
}

/** One format for all the ticks: if any is written like "20k", then 5,000 is written "5k" to match. */
function chooseTickFormat(values: readonly number[]): (value: number) => string {
  const countsThousands = values.some(isInThousands);
  return (value) => {
    const hasFourDigits = Math.abs(value) >= 1e3 && Math.abs(value) < 1e4;
    return countsThousands && hasFourDigits ? `${formatCompact(value / 1e3)}k` : formatCompact(value);
  };
}

/** The scale and as many ticks as fit without their labels touching. */
export function layOutTicks(axis: FittedAxis, range: [number, number], side: 'x' | 'y'): Ticks {
  const { domain, factor, log } = axis;
  const scale: Scale = log ? scaleLog(domain, range) : scaleLinear(domain, range);
  const length = Math.abs(range[1] - range[0]);
  const count =
    side === 'y'
      ? clamp(Math.round(length / Y_TICKS.spacing), Y_TICKS.min, Y_TICKS.max)
      : clamp(length / X_TICKS.spacing, X_TICKS.min, X_TICKS.max);
  const candidates = side === 'y' ? listYTickValues(axis, count) : listTickValues(axis, count);
  const formatTick = chooseTickFormat(candidates.map((value) => value / factor));
  const result: Ticks = { scale, values: [], labels: [] };
  // A tick's extent is the room that its label needs along the axis.
  let previous = { position: -Infinity, extent: 0 };
  for (const value of candidates) {
    const label = axis.format?.(value) ?? formatTick(value / factor);
    const extent = side === 'y' ? TICK_LABEL_HEIGHT : textWidth(label, AXIS_FONT) + TICK_LABEL_GAP;
    const tick = { position: scale(value), extent };
    if (Math.abs(tick.position - previous.position) < (tick.extent + previous.extent) / 2) continue;
    result.values.push(value);
    result.labels.push(label);
    previous = tick;
  }
  return result;
}
