import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { keyOf, sortKeys, sortSlots } from './radixSort.ts';
import * as staged from './staged.ts';
import { COMMAND } from './events.ts';
import { NONE, PagedLists } from './pagedLists.ts';
import type { Message } from '../transport/message.ts';
import { CurrentBucket } from './currentBucket.ts';
import type { SavedRecords } from './eventRecords.ts';

/**
 * Indices of the paged lists: the current bucket, the events beyond the last bucket, the FIFO list of
 * `EventQueue`, and from `FIRST_BUCKET_LIST` on the buckets of the future.
 */
const CURRENT_LIST = 0;
const OVERFLOW_LIST = 1;
export const FIFO_LIST = 2;
const FIRST_BUCKET_LIST = 3;
/** Fewer events than this need no buckets. */
const MIN_BUCKETED = 64;
/** The initial and the minimum value of `targetBucketSize`. */
const INITIAL_BUCKET_SIZE = 1024;
const MIN_BUCKET_SIZE = 64;
/** The number of buckets is a power of two, so that a bit mask wraps a position around the ring. */
const MIN_BUCKETS = 8;
/** The buckets span this multiple of the median waiting time. */
const MEDIAN_WAITS_PER_RING = 8;
/** Buckets are rebuilt when the number of events changes by this factor. */
const REBUILD_FACTOR = 32;
/** Sample size for estimating the median waiting time. */
const SAMPLE_SIZE = 64;
/** Events moved between yields. */
const EVENTS_PER_YIELD = 16_384;
/** From this many events on, a rebuild is slow enough that it must be able to yield. */
const LARGE_QUEUE = 100_000;

/**
 * A ladder queue (after Tang, Goh & Thng 2005). Future events wait unsorted in time buckets, and only the
 * current bucket is sorted. This gives constant cost per event and sequential memory access.
 *
 * A time is located by its position, (time - `startTime`) ÷ bucket width, whose whole part numbers its bucket. The
 * buckets form a ring that covers the positions after the current one, and later events wait in an overflow
 * list. A rebuild chooses the width and number of the buckets anew. A slot is the index of an event's record.
 * A `Resumable` is a generator that yields so that its caller can pause, and `atOnce` runs one to its end.
 * messageQueue.ts lists the classes that make up the queue.
 */
export class Ladder extends PagedLists {
  private readonly current = new CurrentBucket(this);
  /** The number of events outside the FIFO list. The buckets are rebuilt when it leaves the two bounds. */
  private eventCount = 0;
  private maxEventCount = MIN_BUCKETED;
  private minEventCount = 0;
  /** The number of events that a rebuild aims to put in one bucket. */
  private targetBucketSize = INITIAL_BUCKET_SIZE;
  /**
   * Measures how many events miss the fast sort because the buckets are too wide. It rises by one for each event
   * added to an already sorted bucket, and falls by one for every four events sorted.
   */
  private lateInserts = 0;
  private bucketCount = MIN_BUCKETS;
  /** The time at position 0, and 1 ÷ the bucket width in seconds. Both are NaN before the first rebuild. */
  private startTime = NaN;
  private inverseWidth = NaN;
  /** The positions of the current bucket and of the earliest overflow event. */
  private currentPosition = 0;
  private overflowPosition = Infinity;

  constructor() {
    super();
    this.ensureLists(FIRST_BUCKET_LIST + this.bucketCount);
  }

  /** Adds an event. The returned slot is valid until the next event is added. */
  protected addToLadder(event: Message, content: number): number {
    this.prepareToAdd(1);
    const position = (event.time - this.startTime) * this.inverseWidth;
    const list = this.listAt(position);
    const slot = this.allocateSlot(list);
    this.writeRecord(slot, event, content);
    if (list === CURRENT_LIST) this.addToCurrent(slot);
    return slot;
  }

  /**
   * `addToLadder` for several messages: the first `count` messages in the buffers of staged.ts, whose contents are already
   * stored. It writes their slots to `staged.slots`.
   */
  putStaged(count: number): void {
    this.prepareToAdd(count);
    const { startTime, inverseWidth } = this;
    for (let i = 0; i < count; i++) {
      const list = this.listAt((staged.times[i] - startTime) * inverseWidth);
      const slot = this.allocateSlot(list);
      this.writeStaged(slot, i);
      if (list === CURRENT_LIST) this.addToCurrent(slot);
      staged.slots[i] = slot;
    }
  }

  private prepareToAdd(count: number): void {
    // A large queue is rebuilt in `nextBucket`, which can yield.
    if (this.eventCount >= this.maxEventCount && this.eventCount < LARGE_QUEUE) atOnce(this.rebuild());
    this.eventCount += count;
  }

  /** Adds an event to the current bucket's heap. If that happens too often, narrower buckets are scheduled. */
  private addToCurrent(slot: number): void {
    this.current.add(slot);
    const usesBuckets = this.minEventCount !== 0;
    if (!usesBuckets || this.targetBucketSize === MIN_BUCKET_SIZE) return;
    this.lateInserts += 1;
    if (this.lateInserts < this.eventCount) return;
    this.targetBucketSize /= 4;
    this.lateInserts = 0;
    // Any number of events exceeds this bound, which forces a rebuild.
    this.maxEventCount = 0;
  }

  /** The slot of the first event, or NONE. */
  protected firstInLadder(): number {
    if (this.eventCount === 0) return NONE;
    const slot = this.current.first();
    return slot >= 0 ? slot : atOnce(this.nextBucket());
  }

  /** True if finding the first event may be slow. A time-sliced caller should run `nextBucket` first. */
  get needsNextBucket(): boolean {
    return this.eventCount >= LARGE_QUEUE && this.current.isEmpty;
  }

  /** Removes the event that `firstInLadder` returned. */
  protected removeFromLadder(): void {
    this.eventCount -= 1;
    this.current.pop();
  }

  /** The list for an event at this position. It also keeps `overflowPosition` up to date. */
  private listAt(position: number): number {
    // The negation sends NaN to the current bucket. Positions are NaN before the first rebuild, and also for the
    // earliest events if half of all events are simultaneous, because the bucket width is then 0.
    if (!(position >= this.currentPosition + 1)) return CURRENT_LIST;
    // The bit mask both drops the position's fraction and wraps it around the ring.
    if (position < this.currentPosition + this.bucketCount)
      return FIRST_BUCKET_LIST + (position & (this.bucketCount - 1));
    if (position < this.overflowPosition) this.overflowPosition = position;
    return OVERFLOW_LIST;
  }

  /** Sorts the next non-empty bucket and returns the slot of its first event. */
  *nextBucket(): Resumable<number> {
    for (let emptyBuckets = 0; ; emptyBuckets++) {
      const isRingEmpty = emptyBuckets > this.bucketCount;
      const isWrongSize = this.eventCount < this.minEventCount || this.eventCount > this.maxEventCount;
      const endOfNextBucket = this.currentPosition + 2;
      if (isRingEmpty || isWrongSize) yield* this.rebuild();
      else if (endOfNextBucket > this.overflowPosition) yield* this.redistributeOverflow();
      this.currentPosition += 1;
      const indexInRing = this.currentPosition & (this.bucketCount - 1);
      const firstUnsorted = this.sortBucket(FIRST_BUCKET_LIST + indexInRing);
      // What did not fit the sort buffer goes into the current bucket's heap.
      if (firstUnsorted >= 0) yield* this.forEachSlot(firstUnsorted, (slot) => this.addToCurrent(slot));
      const first = this.current.first();
      if (first >= 0) return first;
    }
  }

  /** Makes a bucket the current one. Returns its first event that did not fit the sort buffer, or NONE. */
  private sortBucket(bucket: number): number {
    const count = this.copySlots(this.detachList(bucket), sortSlots);
    this.makeKeys(count);
    this.current.begin(count);
    this.lateInserts = Math.max(0, this.lateInserts - (count >> 2));
    return count > 0 ? this.nextInList(sortSlots[count - 1]) : NONE;
  }

  /** Computes the radix sort key of each event in `sortSlots` from how far into the current bucket it lies. */
  private makeKeys(count: number): void {
    const { startTime, inverseWidth, currentPosition } = this;
    for (let i = 0; i < count; i++)
      sortKeys[i] = keyOf((this.time(sortSlots[i]) - startTime) * inverseWidth - currentPosition, i);
  }

  /** Visits a list from a slot on. `each` may move its event. */
  private *forEachSlot(first: number, each: (slot: number) => void): Resumable {
    for (let slot = this.visitChunk(first, each); slot >= 0; slot = this.visitChunk(slot, each)) yield;
  }

  /** Visits up to `EVENTS_PER_YIELD` events, and returns the slot to continue from, or NONE at the end of the list. */
  private visitChunk(first: number, each: (slot: number) => void): number {
    let slot = first;
    for (let left = EVENTS_PER_YIELD; slot >= 0 && left > 0; left--) {
      const next = this.nextInList(slot);
      each(slot);
      slot = next;
    }
    return slot;
  }

  /** Resizes the buckets and redistributes all events. */
  private *rebuild(): Resumable {
    this.current.takeAll((slot) => this.moveToList(slot, OVERFLOW_LIST));
    for (let bucket = 0; bucket < this.bucketCount; bucket++)
      this.joinLists(FIRST_BUCKET_LIST + bucket, OVERFLOW_LIST);
    const { eventCount } = this;
    const usesBuckets = eventCount >= MIN_BUCKETED;
    this.maxEventCount = usesBuckets ? eventCount * REBUILD_FACTOR : MIN_BUCKETED;
    // Rounded, because storing a fraction in an integer field would discard compiled code.
    this.minEventCount = usesBuckets ? Math.ceil(eventCount / REBUILD_FACTOR) : 0;
    this.bucketCount = chooseBucketCount(eventCount, this.targetBucketSize);
    this.ensureLists(FIRST_BUCKET_LIST + this.bucketCount);
    const medianWait = yield* this.measureSpread();
    // Without buckets, every event has position 0.
    // With them, the width is the ring's span, `MEDIAN_WAITS_PER_RING` × `medianWait`, divided by their number.
    this.inverseWidth = usesBuckets ? this.bucketCount / MEDIAN_WAITS_PER_RING / medianWait : 0;
    // The next bucket to be sorted is then the one at position 0.
    this.currentPosition = -1;
    yield* this.redistributeOverflow();
  }

  /** Sets `startTime` to the earliest time in the overflow list, and returns the median waiting time after it. */
  private *measureSpread(): Resumable<number> {
    const stride = Math.max(1, Math.floor(this.eventCount / SAMPLE_SIZE));
    const sample: number[] = [];
    let count = 0;
    this.startTime = Infinity;
    yield* this.forEachSlot(this.firstInList(OVERFLOW_LIST), (slot) => {
      const time = this.time(slot);
      if (time < this.startTime) this.startTime = time;
      if (count++ % stride === 0) sample.push(time);
    });
    const medianTime = sample.sort((a, b) => a - b)[sample.length >> 1];
    return medianTime - this.startTime;
  }

  /** Moves overflow events into the buckets that now cover them. */
  private redistributeOverflow(): Resumable {
    this.overflowPosition = Infinity;
    return this.forEachSlot(this.detachList(OVERFLOW_LIST), (slot) => {
      const list = this.listAt((this.time(slot) - this.startTime) * this.inverseWidth);
      const moved = this.moveToList(slot, list);
      if (list === CURRENT_LIST) this.current.add(moved);
    });
  }

  protected saveEvents(): SavedRecords {
    return this.saveRecords(this.top, this.size);
  }

  /** Replaces all events. Commands are left out, as they are queued again from the run's list. */
  protected loadEvents(saved: SavedRecords): void {
    this.current.takeAll(() => undefined);
    this.clearLists();
    this.loadRecords(saved, COMMAND, () => this.allocateSlot(OVERFLOW_LIST));
    this.eventCount = this.size;
    atOnce(this.rebuild());
  }
}

/** Half of the events lie within the median waiting time, and its share of the buckets must have room for them. */
function chooseBucketCount(eventCount: number, bucketSize: number): number {
  let bucketCount = MIN_BUCKETS;
  while (bucketCount * bucketSize < (eventCount * MEDIAN_WAITS_PER_RING) / 2) bucketCount *= 2;
  return bucketCount;
}
