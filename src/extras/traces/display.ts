/** Number formats that the page and the command line share. Null is always shown as unknown, never as zero. */
import { formatMoney, formatNumber, formatQuantity, formatShare } from '../../engine/contract/format.ts';
import type { Cost } from './analysis/cost.ts';

export const UNKNOWN = 'unknown';

export const formatInteger = (value: number | null): string =>
  value === null ? UNKNOWN : formatNumber(Math.round(value));

export const formatKnownShare = (fraction: number | null): string =>
  fraction === null ? UNKNOWN : formatShare(fraction);

export const formatCost = (dollars: number | null): string =>
  dollars === null ? UNKNOWN : formatMoney(dollars);

/** A cost of which only a part is known is a lower bound. */
export const formatKnownCost = ({ dollars, knownDollars }: Cost, isLowerBound = false): string =>
  atLeast(formatCost(knownDollars), isLowerBound || dollars === null);

export const formatScore = (score: number, isShare: boolean): string =>
  isShare ? formatKnownShare(score) : formatNumber(score);

/** A recorded time. Less than a microsecond is rounding noise from subtracting timestamps. */
export const formatDuration = (seconds: number | null): string =>
  seconds === null ? UNKNOWN : formatQuantity(Math.round(seconds * 1e6) / 1e6, 's');

/** Whole seconds as "1:33:05". */
export function formatClock(seconds: number): string {
  const parts = [seconds / 60, seconds].map((count) => String(Math.floor(count) % 60).padStart(2, '0'));
  return [Math.floor(seconds / 3600), ...parts].join(':');
}

/** The change from `a` to `b` in percent, or a factor from double on. Empty if it is not defined. */
export function formatChange(a: number | null, b: number | null): string {
  if (a === null || b === null || a === 0) return '';
  if (b >= 2 * a) return `${Number((b / a).toPrecision(2))}×`;
  const percent = Math.round(100 * (b / a - 1));
  return percent === 0 ? '0%' : `${percent > 0 ? '+' : '−'}${Math.abs(percent)}%`;
}

/** Marks a known value as a lower bound. */
export const atLeast = (text: string, isLowerBound: boolean): string =>
  isLowerBound && text !== UNKNOWN ? `≥ ${text}` : text;
