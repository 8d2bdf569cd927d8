import { format } from 'd3';
import {
  type DisplayUnit,
  displayUnit,
  formatMoney,
  formatNumber,
  formatQuantity,
  singularOf,
} from '../../engine/contract/format.ts';

export { displayUnit, formatMoney, formatNumber, formatQuantity, singularOf };

export const isInThousands = (value: number): boolean => Math.abs(value) >= 1e4 && Math.abs(value) < 1e6;

/** A short number for axis ticks: 1,500, 20k, 3M. */
export function formatCompact(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e6 && size < 1e12) return `${formatNumber(value / 1e6, 5)}M`;
  if (isInThousands(value)) return `${formatNumber(value / 1e3, 5)}k`;
  return formatNumber(value, 6);
}

/** A measured value for a headline. A percentage is whole from 10%, and reads 100% only if it is complete. */
export function formatReading(value: number, unit = ''): string {
  if (unit !== '%' || !(value >= 10)) return formatQuantity(value, unit, 2);
  const isBelow100 = value < 100 - 1e-6;
  const rounded = Math.round(value);
  return formatQuantity(isBelow100 ? Math.min(99, rounded) : rounded, unit);
}

/** To two digits, as it would be said aloud: "29,000", "4.6 s". A percentage just below 100 is not rounded up to it. */
export function formatRoughly(value: number, unit = ''): string {
  const { factor } = displayUnit(value, unit);
  const rounded = Number((value / factor).toPrecision(2)) * factor;
  return formatQuantity(unit === '%' && rounded === 100 ? value : rounded, unit);
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** An axis title or column header: "Time (s)". */
export const labelWithUnit = (label: string, unit = ''): string => (unit ? `${label} (${unit})` : label);

/** "1 agent", "1,200 agents". */
export const formatCount = (count: number, noun: string): string =>
  `${formatNumber(count)} ${noun}${count === 1 ? '' : 's'}`;

/** A relative change given in %, with its sign. */
export const formatChange = (value: number): string =>
  Number.isFinite(value) ? `${format('+.0f')(value)}%` : '–';

/** The unit of all times on a timeline of `span` seconds. It is that of a chart's time axis, but at least a second. */
const timelineUnit = (span: number): DisplayUnit => displayUnit(Math.max(1, span), 's');

/** A moment or a duration in the unit of a timeline of `span` seconds. */
export function formatTime(seconds: number, span: number, digits = 3): string {
  const { unit, factor } = timelineUnit(span);
  return `${formatNumber(seconds / factor, digits)} ${unit}`;
}

/** A clock reading, with the unit and the number of decimals that suit a timeline of `span` seconds. */
export function formatClock(seconds: number, span: number): string {
  const { unit, factor } = timelineUnit(span);
  let decimals = 3;
  if (span > 20) decimals = 2;
  if (span / factor >= 100) decimals = 1;
  return `${(seconds / factor).toFixed(decimals)} ${unit}`;
}
