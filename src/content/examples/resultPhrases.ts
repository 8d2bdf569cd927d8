/** The phrases that the examples' answers share. */
import { formatNumber } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';

/** A failed run ends early, so from this percentage on, a time alone would mislead. */
export const NOTABLE_FAILURES = 5;

export const listOf = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

export const numberOf = (run: Pick<Reading, 'setting'>, path: string): number => Number(run.setting(path));

/** From the lowest value of a setting to the highest. */
export const sortBySetting = (path: string, runs: readonly Reading[]): Reading[] =>
  runs.toSorted((a, b) => numberOf(a, path) - numberOf(b, path));

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const asSentence = (clause: string): string => `${capitalize(clause)}.`;

const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const SHARES: Readonly<Partial<Record<number, string>>> = { 0.1: 'a tenth', 0.2: 'a fifth', 0.5: 'half' };

/** "seven", and from 10 on in digits. */
export const spellNumber = (value: number): string => NUMBERS[value - 1] ?? formatNumber(value);

/** "half", "a fifth" or "70%". */
export const spellShare = (share: number): string => SHARES[share] ?? `${formatNumber(100 * share)}%`;

/** A noisy mean to two digits: 28,808 is 29,000. */
export const roughly = (value: number): number => Number(value.toPrecision(2));

/** "no commands", "1 command". A mean over seeds is rounded, unless that would hide a rare event. */
export function count(value: number, noun: string): string {
  const rounded = value < 1 ? value : Math.round(value);
  return `${value === 0 ? 'no' : formatNumber(rounded, value < 1 ? 1 : 3)} ${noun}${rounded === 1 ? '' : 's'}`;
}
