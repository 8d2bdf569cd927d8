/**
 * Helpers for the code that runs evidence cases: statistics over replicates (runs with different seeds), and
 * readers for the numbers in a case's free text.
 */
import { quantile } from 'd3';
import type { Case, Effort, Outcome, Tolerance } from './types.ts';

/** Mean, standard deviation (n - 1) and standard error of replicates, as an outcome. */
export function meanOf(values: ArrayLike<number>): Outcome & { value: number; sd: number; se: number } {
  const reps = values.length;
  let sum = 0;
  for (let i = 0; i < reps; i++) sum += values[i];
  const value = sum / reps;
  let squares = 0;
  for (let i = 0; i < reps; i++) squares += (values[i] - value) * (values[i] - value);
  const sd = reps > 1 ? Math.sqrt(squares / (reps - 1)) : 0;
  return { value, reps, sd, se: sd / Math.sqrt(reps) };
}

/** A proportion observed in `reps` trials, with its binomial standard error. */
export const proportionOf = (value: number, reps: number): { value: number; reps: number; se: number } => ({
  value,
  reps,
  se: Math.sqrt((value * (1 - value)) / reps),
});

/** Four standard errors of a mean of `reps` replicates, each with the deviation `sd`, plus `bias`. */
export function meanTolerance(sd: number, reps: number, bias = 0): Tolerance {
  return { type: 'stat', sd, se_ref: 0, z: 4, bias, min_reps: reps };
}

/** The same for a proportion p. */
export const proportionTolerance = (p: number, reps: number, bias = 0): Tolerance =>
  meanTolerance(Math.sqrt(p * (1 - p)), reps, bias);

/** The p-quantile of replicates by linear interpolation (Hyndman & Fan 1996, type 7). */
export const quantileOf = (values: Iterable<number>, p: number): number => quantile(values, p) ?? Number.NaN;

/** The results of `run` for the seeds `seed`, `seed` + 1, … */
export function replicate(reps: number, seed: number, run: (seed: number) => number): Float64Array {
  const values = new Float64Array(reps);
  for (let r = 0; r < reps; r++) values[r] = run(seed + r);
  return values;
}

/** There are enough replicates when the tolerance is this many standard errors. */
const STANDARD_ERRORS_PER_TOLERANCE = 3;
const MAX_REPLICATES = 60_000;

/**
 * Adds replicates, starting with `reps`, until the standard error of their mean is a third of the tolerance.
 * For cases that state a tolerance but no standard deviation.
 */
export function replicateWithin(
  { tol, expected }: Case,
  { reps, seed }: Effort,
  run: (seed: number) => number,
): Float64Array {
  const relative = tol.type === 'rel' ? Math.abs(Number(expected)) : 1;
  const margin = tol.type === 'rel' || tol.type === 'abs' ? tol.value * relative : Infinity;
  const values: number[] = [];
  let wanted = reps;
  while (values.length < wanted) {
    while (values.length < wanted) values.push(run(seed + values.length));
    const { sd } = meanOf(values);
    const enough = Math.ceil(((STANDARD_ERRORS_PER_TOLERANCE * sd) / margin) ** 2);
    wanted = Math.min(MAX_REPLICATES, Math.max(wanted, enough));
  }
  return Float64Array.from(values);
}

/** The first number in a short text such as "ring n=16" after `name` and an optional equals sign; NaN if there is none. */
export function numberIn(text: string, name = ''): number {
  const found = new RegExp(`${name}\\s*=?\\s*(-?\\d+(?:\\.\\d+)?(?:e-?\\d+)?)`, 'i').exec(text);
  return found ? Number(found[1]) : Number.NaN;
}

/** Like `numberIn`, but `fallback` if there is no such number. */
export function numberInOr(text: string, name: string, fallback: number): number {
  const found = numberIn(text, name);
  return Number.isNaN(found) ? fallback : found;
}

/**
 * The named groups of a pattern as numbers: /(?<servers>\d+) servers/ gives { servers: 5 } for "5 servers". The
 * result is empty if the pattern does not match.
 */
export function captureNumbers(pattern: RegExp, text: string): Partial<Record<string, number>> {
  const groups = Object.entries(pattern.exec(text)?.groups ?? {});
  return Object.fromEntries(groups.map(([name, digits]) => [name, Number(digits)]));
}

/** A scenario's value as text, or '' unless it is a string or a number. */
export const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';
