/** Numbers and money as the page and the command line write them. */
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
