import type { Interval } from '../intervals.ts';
import type { Step } from '../model.ts';

/** Seconds by which consecutive spans may overlap, because many clocks round to milliseconds. */
export const CLOCK_TOLERANCE = 0.002;
/** Bounds the links between two consecutive groups of parallel items. */
export const MAX_SHARED_PREDECESSORS = 16;

export const isWait = ({ kind }: Pick<Step, 'kind'>): boolean => kind === 'human' || kind === 'waiting';

/** The time by which a step's needs were met. */
export const dueTime = (step: Omit<Step, 'needs'>): number => (isWait(step) ? step.end : step.start);

/**
 * For items in order of their start, finds those that each one follows: the items that ended since the previous
 * start. If none did, it runs in parallel with the previous item and shares its predecessors.
 */
export function findPredecessors<T extends Interval>(
  items: readonly T[],
  endOf = (item: T): number => item.end,
): T[][] {
  const ends = items.map((item) => endOf(item));
  const byEnd = [...items.keys()].toSorted((a, b) => ends[a] - ends[b]);
  // The position in `byEnd` of the first item that is not yet anyone's predecessor.
  let next = 0;
  let shared: T[] = [];
  return items.map(({ start }, index) => {
    const ended: T[] = [];
    for (; next < items.length; next++) {
      const candidate = byEnd[next];
      const precedes = candidate < index && ends[candidate] <= start + CLOCK_TOLERANCE;
      if (!precedes) break;
      ended.push(items[candidate]);
    }
    if (ended.length === 0) return shared;
    shared = ended.slice(-MAX_SHARED_PREDECESSORS);
    return ended;
  });
}
