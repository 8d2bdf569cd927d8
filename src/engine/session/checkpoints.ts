/**
 * The memory budget grows with the run, between these bounds. It is full after ten minutes of playback or
 * after a minute of computing, whichever comes first.
 */
const MIN_BYTES = 10e6;
const MAX_BYTES = 128e6;
const FULL_PLAYBACK_SECONDS = 600;
const FULL_COST_MS = 60_000;
const MAX_COUNT = 100;

export interface Checkpoint<T> {
  time: number;
  /** Milliseconds that simulating from time 0 to here took. */
  cost: number;
  bytes: number;
  state: T;
}

/** Saved states in time order, thinned to stay within a memory budget. The first one is always kept. */
export class Checkpoints<T> {
  /** Simulated seconds per second of playback. */
  pace = 1;
  private list: Checkpoint<T>[] = [];

  get bytes(): number {
    return this.list.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  add(checkpoint: Checkpoint<T>): void {
    const { list } = this;
    list.splice(list.findLastIndex(({ time }) => time <= checkpoint.time) + 1, 0, checkpoint);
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
    // A second checkpoint keeps short rewinds quick, so only the upper bound applies to it.
    if (list.length <= 2) return list.length === 2 && bytes > MAX_BYTES;
    const { time, cost } = list[list.length - 1];
    const share = Math.min(1, Math.max(time / this.pace / FULL_PLAYBACK_SECONDS, cost / FULL_COST_MS));
    return list.length > MAX_COUNT || bytes > Math.max(MIN_BYTES, share * MAX_BYTES);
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
      const gap = (list[i + 1].cost - list[i - 1].cost) / Math.sqrt(Math.abs(newest.cost - list[i].cost));
      if (gap < smallest) [index, smallest] = [i, gap];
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
  for (const entry of isKeyed || Array.isArray(value) ? value.values() : Object.values(value))
    bytes += estimateBytes(entry, seen);
  return bytes;
}
