/**
 * The memory budget grows with the run, between these bounds. It is full after five minutes of playback or
 * after half a minute of computing, whichever comes first.
 */
const MIN_BYTES = 10e6;
const FULL_BYTES = 64e6;
const FULL_PLAYBACK_SECONDS = 300;
const FULL_COST_MS = 30_000;
const MAX_PAIR_BYTES = 128e6;
const MAX_COUNT = 100;

export interface Checkpoint<T> {
  time: number;
  /** Milliseconds that simulating from time 0 to here took. */
  cost: number;
  bytes: number;
  state: T;
}

/**
 * The saved states from which a live run rewinds, in time order. They are thinned to stay within a memory budget,
 * and the first one is always kept.
 */
export class Checkpoints<T> {
  /** Simulated seconds per second of playback. */
  pace = 1;
  private list: Checkpoint<T>[] = [];

  get bytes(): number {
    return this.list.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  add(checkpoint: Checkpoint<T>): void {
    const { list } = this;
    const position = list.findLastIndex(({ time }) => time <= checkpoint.time) + 1;
    list.splice(position, 0, checkpoint);
    while (this.isOverBudget) list.splice(this.leastUseful(checkpoint), 1);
  }

  /** The last checkpoint at or before a time. */
  at(time: number): Checkpoint<T> {
    return this.list.findLast((checkpoint) => checkpoint.time <= time) ?? this.list[0];
  }

  discardAfter(time: number): void {
    this.list = this.list.filter((checkpoint) => checkpoint.time <= time);
  }

  private get isOverBudget(): boolean {
    const { list, bytes } = this;
    // A second checkpoint keeps short rewinds quick, so it has a higher bound of its own.
    if (list.length <= 2) return list.length === 2 && bytes > MAX_PAIR_BYTES;
    const { time, cost } = list[list.length - 1];
    const playbackSeconds = time / this.pace;
    const share = Math.min(1, Math.max(playbackSeconds / FULL_PLAYBACK_SECONDS, cost / FULL_COST_MS));
    const budgetBytes = Math.max(MIN_BYTES, share * FULL_BYTES);
    return list.length > MAX_COUNT || bytes > budgetBytes;
  }

  /**
   * The index of the checkpoint whose removal leaves the smallest gap in computing time. Gaps near the newest
   * count more, because most rewinds are short.
   */
  private leastUseful(newest: Checkpoint<T>): number {
    const { list } = this;
    let index = list.length - 1;
    let smallest = Infinity;
    for (let i = 1; i < list.length - 1; i++) {
      const gap = list[i + 1].cost - list[i - 1].cost;
      const distanceFromNewest = Math.abs(newest.cost - list[i].cost);
      const weightedGap = gap / Math.sqrt(distanceFromNewest);
      if (weightedGap < smallest) {
        smallest = weightedGap;
        index = i;
      }
    }
    return index;
  }
}

/** Rough sizes in bytes. */
const VALUE_BYTES = 8;
const OBJECT_BYTES = 32;
const CONTAINER_BYTES = 100;
const KEYED_ENTRY_BYTES = 24;

/** Approximate memory held by plain data. */
export function estimateBytes(value: unknown, seen = new Set<object>()): number {
  if (typeof value !== 'object' || value === null || seen.has(value)) return VALUE_BYTES;
  seen.add(value);
  if (ArrayBuffer.isView(value)) return CONTAINER_BYTES + value.byteLength;
  const isKeyed = value instanceof Map || value instanceof Set;
  let bytes = isKeyed ? CONTAINER_BYTES + KEYED_ENTRY_BYTES * value.size : OBJECT_BYTES;
  const entries = isKeyed || Array.isArray(value) ? value.values() : Object.values(value);
  for (const entry of entries) bytes += estimateBytes(entry, seen);
  return bytes;
}
