/** Limits and helpers for the queue pictures of triage, fraud review and moderation. */
import type { Queue, QueueItem } from '../../../../contract/scene.ts';

/** The most items that one row of a scene shows. */
export const MAX_ROW_ITEMS = 200;
/** The most servers that a scene draws. */
export const MAX_SERVERS = 64;

/**
 * Thins a queue to at most `MAX_ROW_ITEMS` items: it is cut into equal runs of consecutive items, and the
 * largest of each run is kept.
 */
export function keepLargest(items: readonly QueueItem[]): QueueItem[] {
  const stride = Math.ceil(items.length / MAX_ROW_ITEMS);
  const kept: QueueItem[] = [];
  for (const [place, item] of items.entries()) {
    const run = Math.floor(place / stride);
    const startsRun = run === kept.length;
    if (startsRun || (item.size ?? 0) > (kept[run].size ?? 0)) kept[run] = item;
  }
  return kept;
}

/** The servers of a queue with the items that they hold. A team does not tell the environment who holds which. */
export const describeServers = (
  { usesArchitecture }: { usesArchitecture: boolean },
  servers: number,
  held: readonly (QueueItem | null)[],
): Pick<Queue, 'servers' | 'agents' | 'serving'> => ({
  servers,
  agents: [...held.keys()],
  serving: usesArchitecture ? [] : held,
});

/** "850", "1.2k", "31k" or "2.5M", for labels with little room. */
export function abbreviate(value: number): string {
  // Each limit is the value that would round up to the next format.
  if (value < 999.5) return value.toFixed(0);
  const [scaled, suffix] = value < 999_500 ? [value / 1e3, 'k'] : [value / 1e6, 'M'];
  return `${scaled.toFixed(scaled < 9.95 ? 1 : 0)}${suffix}`;
}
