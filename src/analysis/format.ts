/** Numbers, durations and money as the page and the command line write them. */
import { format } from 'd3';

const grouped = format(',.0f');
const exponential = format('.2~e');
const withCents = format(',.2f');

/** A number for reading: three significant digits by default, whole numbers in full, a dash for NaN. */
export function formatNumber(value: number, digits = 3): string {
  if (Number.isNaN(value)) return '–';
  if (!Number.isFinite(value)) return value > 0 ? '∞' : '−∞';
  const size = Math.abs(value);
  if (size >= 1e12 || (size > 0 && size < 1e-5)) return exponential(value);
  if (Number.isInteger(value) || size >= 10 ** (digits - 1)) return grouped(value);
  return format(`,.${digits}~r`)(value);
}

export const isCurrency = (unit: string): boolean => unit === '$' || unit === '€';

function formatAmount(size: number, digits: number): string {
  if (size === 0 || size >= 10 ** (digits - 1)) return formatNumber(size, digits);
  const rounded = format(`.${digits}~r`)(size);
  const hasPartOfCent = size < 1 && /\.\d{3}/.test(rounded);
  return hasPartOfCent ? rounded : withCents(size);
}

/** "$0.0035", "$0.50", "$12.34", "$1,235": at least `digits` significant digits, and cents unless they exceed that. */
export function formatMoney(amount: number, currency = '$', digits = 3): string {
  if (Number.isNaN(amount)) return '–';
  return `${amount < 0 ? '−' : ''}${currency}${formatAmount(Math.abs(amount), digits)}`;
}

export interface DisplayUnit {
  unit: string;
  /** Base units per display unit: 0.001 for milliseconds. */
  factor: number;
}

/** The multiple of a unit that suits a magnitude: ms or min for seconds, kB or MB for bytes. */
export function displayUnit(magnitude: number, unit: string): DisplayUnit {
  const size = Number.isFinite(magnitude) ? Math.abs(magnitude) : 0;
  if (unit === 's' && size > 0) {
    if (size < 1e-3) return { unit: 'µs', factor: 1e-6 };
    if (size < 1) return { unit: 'ms', factor: 1e-3 };
    if (size >= 5 * 3600) return { unit: 'h', factor: 3600 };
    if (size >= 30 * 60) return { unit: 'min', factor: 60 };
  }
  if (unit === 'B' || unit === 'B/s') {
    if (size >= 1e9) return { unit: `G${unit}`, factor: 1e9 };
    if (size >= 1e6) return { unit: `M${unit}`, factor: 1e6 };
    if (size >= 1e3) return { unit: `k${unit}`, factor: 1e3 };
  }
  return { unit, factor: 1 };
}

/** Changes regular plurals only: "steps", but not "entries" or "batches". */
export const singularOf = (unit: string): string =>
  /^[a-z]{3,}(?<![hi]e)s$/.test(unit) ? unit.slice(0, -1) : unit;

/**
 * A number with its unit: "200 ms", "20%", "1.5 MB", "40/s". Percentages are given from 0 to 100. Values that are
 * given the same `magnitude` get the same multiple of the unit.
 */
export function formatQuantity(value: number, baseUnit = '', digits = 3, magnitude = value): string {
  if (isCurrency(baseUnit)) return formatMoney(value, baseUnit, digits);
  const { unit, factor } = displayUnit(magnitude, baseUnit);
  const number = formatNumber(value / factor, digits);
  if (unit === '' || Number.isNaN(value)) return number;
  // A rate in "1/s" is written "40/s".
  if (unit.startsWith('1/')) return number + unit.slice(1);
  const takesNoSpace = /^[%×/]/.test(unit);
  if (takesNoSpace) return number + unit;
  return `${number} ${number === '1' ? singularOf(unit) : unit}`;
}
