import type { Challenge } from '../../../teaching/lessons/lesson.ts';
import { isObject } from '../../../engine/contract/values.ts';
import type { ChallengeResult } from './challenge.ts';

/** More points would hide each other in the plot. */
export const MAX_ATTEMPTS = 20;

/** One press of Check, as it is stored and plotted. */
export interface CheckedAttempt {
  /** Counted from 1. */
  number: number;
  /** How the settings differed from the step's. */
  settings: string;
  /** In the order of the goals. Null for a metric without a value. */
  values: readonly (number | null)[];
  isSolved: boolean;
}

/** Appends a result, unless it repeats an earlier attempt. */
export function withAttempt(
  attempts: readonly CheckedAttempt[],
  settings: string,
  { goals, isSolved }: ChallengeResult,
): readonly CheckedAttempt[] {
  const values = goals.map(({ value }) => (Number.isFinite(value) ? value : null));
  if (attempts.some((old) => old.settings === settings && old.values.join() === values.join()))
    return attempts;
  const number = (attempts.at(-1)?.number ?? 0) + 1;
  return [...attempts, { number, settings, values, isSolved }].slice(-MAX_ATTEMPTS);
}

/** The stored attempts that fit a challenge. Storage may be damaged, or older than the challenge's goals. */
export function readAttempts(stored: unknown, { goals }: Challenge): CheckedAttempt[] {
  const fits = (attempt: unknown): attempt is CheckedAttempt =>
    isObject(attempt) &&
    Number.isInteger(attempt.number) &&
    typeof attempt.settings === 'string' &&
    Array.isArray(attempt.values) &&
    attempt.values.length === goals.length &&
    attempt.values.every((value) => value === null || Number.isFinite(value));
  return Array.isArray(stored) ? stored.filter(fits) : [];
}
