/**
 * Infers how recorded runs were configured from the numbers of copies of a step that they ran, such as parallel
 * workers: whether the user set that number, and whether a concurrency limit applied.
 */
import { max, rollup } from 'd3';
import { MIN_RUNS_PER_WIDTH } from './runs.ts';

/** How many copies there were, and the most that ran at once. */
export interface CopyCount {
  copies: number;
  concurrent: number;
}

/**
 * Whether a count, in the order of the runs, is a setting: it changes, but holds for several runs in a row and never
 * returns to an earlier value. One that a model chooses, such as the rounds of a loop, changes from run to run.
 */
export function isSetting(counts: readonly number[]): boolean {
  const streaks: { count: number; length: number }[] = [];
  for (const count of counts) {
    const current = streaks.at(-1);
    if (current?.count === count) current.length += 1;
    else streaks.push({ count, length: 1 });
  }
  const neverReturns = streaks.length === new Set(counts).size;
  return streaks.length > 1 && neverReturns && streaks.every(({ length }) => length >= MIN_RUNS_PER_WIDTH);
}

/** The limit that held copies back, if at every number of copies as many ran at once as it allows. */
export function findLimit(counts: readonly CopyCount[]): number | undefined {
  // By number of copies, the most that ever ran at once.
  const peaks = rollup(
    counts,
    (own) => max(own, ({ concurrent }) => concurrent) ?? 0,
    ({ copies }) => copies,
  );
  const limit = max(peaks.values()) ?? 0;
  const isReached = [...peaks].every(([copies, peak]) => peak === Math.min(copies, limit));
  return isReached && [...peaks.keys()].some((copies) => copies > limit) ? limit : undefined;
}
