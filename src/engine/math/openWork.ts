/**
 * When work that is still open counts as not served. Some work is under way in every healthy run, so it counts only
 * once it has waited far longer than served work did, or has piled up.
 */
import { percent } from './ratio.ts';

/**
 * How long open work may wait, given the longest time that any of the `served` pieces took. The longest of a few says
 * little, so the margin starts wide and narrows to a factor of 3. It is infinite until something is served.
 */
export const patienceSeconds = (longestSeconds: number, served: number): number =>
  served === 0 ? Infinity : longestSeconds * (3 + 15 / served);

/**
 * The pieces that have waited longer than `patience`, of those in `open`, which is in the order of arrival. In a closed
 * loop, a piece that is stuck keeps back those that would have followed it, one every `cycleSeconds`. They count too.
 */
export function countStuck(
  open: Iterable<{ arrivedAt: number }>,
  now: number,
  patience: number,
  cycleSeconds = Infinity,
): number {
  let count = 0;
  for (const { arrivedAt } of open) {
    if (now - arrivedAt <= patience) break;
    count += cycleSeconds > 0 ? Math.max(1, Math.floor((now - arrivedAt) / cycleSeconds)) : 1;
  }
  return count;
}

/** A queue that keeps up is rarely longer than twice the square root of its arrivals, while a backlog grows with them. */
export const isBacklog = (open: number, arrived: number): boolean => open * open > 4 * arrived;

interface Work {
  served: number;
  failed?: number;
  /** Open work that could be a backlog. A closed loop has none, since its users wait their turn. */
  open?: number;
  /** Those of the open pieces that have waited too long. */
  overdue?: number;
  /** Open work whose time cannot be foreseen. A slow start then looks like a hang, so it counts until some work has ended. */
  unforeseen?: number;
}

/** The percentage of work that has failed, is overdue or has piled up. NaN until any has an outcome. */
export function unservedPercent({ served, failed = 0, open = 0, overdue = 0, unforeseen = 0 }: Work): number {
  if (served + failed === 0 && unforeseen > 0) return 100;
  const unserved = failed + (isBacklog(open, served + failed + open) ? open : overdue);
  return percent(unserved, served + unserved);
}
