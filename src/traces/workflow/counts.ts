/** What the numbers of copies in recorded runs say about the settings of those runs. */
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
  const starts = [...counts.keys()].filter((index) => counts[index] !== counts[index - 1]);
  const isLong = (start: number, block: number): boolean =>
    (starts[block + 1] ?? counts.length) - start >= MIN_RUNS_PER_WIDTH;
  return starts.length > 1 && starts.length === new Set(counts).size && starts.every(isLong);
}

/** The limit that held copies back, if at every number of copies as many ran at once as it allows. */
export function findLimit(counts: readonly CopyCount[]): number | undefined {
  const peaks = rollup(
    counts,
    (own) => max(own, ({ concurrent }) => concurrent) ?? 0,
    ({ copies }) => copies,
  );
  const limit = max(peaks.values()) ?? 0;
  const isReached = [...peaks].every(([copies, peak]) => peak === Math.min(copies, limit));
  return isReached && [...peaks.keys()].some((copies) => copies > limit) ? limit : undefined;
}
