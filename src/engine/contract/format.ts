/** Numbers, durations and money as modules, the page and the command line write them, in any locale. */

const withMinusSign = (text: string): string => text.replace(/^-/, '−');

/** The power of ten of a number's first digit. */
const exponentOf = (value: number): number => Number(value.toExponential().split('e')[1]);

/** "1,234.50", for numbers that line up or change in place. NaN is a dash. */
export function formatFixed(value: number, decimals = 2): string {
  if (Number.isNaN(value)) return '–';
  if (!Number.isFinite(value)) return value > 0 ? '∞' : '−∞';
  // Rounding first keeps a tiny negative value from showing as “−0.00”.
  const text = Number(value.toFixed(decimals)).toFixed(decimals);
  return withMinusSign(text.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3}){1,7}$)/g, ',')));
}

/** At most so many decimals: "1,234.5". */
export const formatRounded = (value: number, decimals = 2): string =>
  formatFixed(value, decimals).replace(/\.0+$|(\.\d*[1-9])0+$/, '$1');

/** A share from 0 to 1 as a percentage, such as "42%". NaN is a dash. */
export const formatShare = (share: number, decimals = 0): string =>
  Number.isNaN(share) ? '–' : `${formatRounded(100 * share, decimals)}%`;

/** The decimals that show `digits` significant digits, up to the 100 that `toFixed` allows. */
const decimalsFor = (size: number, digits: number): number =>
  Number.isFinite(size) ? Math.min(100, Math.max(0, digits - 1 - exponentOf(size))) : 0;

/** A number for reading: three significant digits by default, whole numbers in full, a dash for NaN. */
export function formatNumber(value: number, digits = 3): string {
  const size = Math.abs(value);
  const isExtreme = (size >= 1e12 && size < Infinity) || (size > 0 && size < 1e-5);
  if (isExtreme) return withMinusSign(Number(value.toPrecision(3)).toExponential());
  return formatRounded(value, decimalsFor(size, digits));
}

const isCurrency = (unit: string): boolean => unit === '$' || unit === '€';

function formatAmount(size: number, digits: number): string {
  const decimals = decimalsFor(size, digits);
  if (size === 0 || decimals === 0) return formatNumber(size, digits);
  const rounded = formatRounded(size, decimals);
  const hasPartOfCent = size < 1 && /\.\d{3}/.test(rounded);
  return hasPartOfCent ? rounded : formatFixed(size);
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

/** Changes regular plurals only: "steps" and "entries", but not "batches". */
export const singularOf = (unit: string): string =>
  /^[a-z]{3,}(?<![hi]e)s$/.test(unit) ? unit.slice(0, -1) : unit.replace(/^([a-z]{3,})ies$/, '$1y');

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
