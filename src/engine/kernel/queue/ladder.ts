import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { keyOf, keys, slots } from './radixSort.ts';
import * as staged from './staged.ts';
import { COMMAND } from './events.ts';
import { PagedLists } from './pagedLists.ts';
import type { Message } from '../transport/message.ts';
import { CurrentBucket } from './currentBucket.ts';
import type { SavedRecords } from './eventRecords.ts';

/**
 * Indices of the paged lists: the current bucket, the events beyond the last bucket, the FIFO lane of
 * `EventQueue`, and from `FIRST_BUCKET` on the buckets of the future.
 */
const CURRENT = 0;
const OVERFLOW = 1;
export const LANE = 2;
const FIRST_BUCKET = 3;
/** Fewer events than this need no buckets. */
const MIN_BUCKETED = 64;
/** The initial and the minimum value of `targetBucketSize`. */
const INITIAL_BUCKET_SIZE = 1024;
const MIN_BUCKET_SIZE = 64;
/** The number of buckets is a power of two, so that a bit mask wraps a position around the ring. */
const MIN_BUCKETS = 8;
/** The buckets span this multiple of the median waiting time. */
const SPAN = 8;
/** Buckets are rebuilt when the number of events changes by this factor. */
const REBUILD_FACTOR = 32;
/** Sample size for estimating the median waiting time. */
const SAMPLE_SIZE = 64;
/** Events moved between yields. */
const CHUNK = 16_384;
/** From this many events on, a rebuild is slow enough that it must be able to yield. */
const LARGE_QUEUE = 100_000;

/**
 * A ladder queue (after Tang, Goh & Thng 2005). Future events wait unsorted in time buckets, and only the
 * current bucket is sorted. This gives constant cost per event and sequential memory access.
 *
 * A time is located by its position, (time - start) ÷ bucket width, whose whole part numbers its bucket. The
 * buckets form a ring that covers the positions after the current one, and later events wait in an overflow
 * list. A rebuild chooses the width and number of the buckets anew. A slot is the index of an event's record.
 *
 * Each class of the queue extends the one before: `EventContents`, `EventRecords`, `PagedLists`, `Ladder`,
 * `EventQueue`, `MessageQueue`.
 */
export class Ladder extends PagedLists {
  private readonly current = new CurrentBucket(this);
  /** The number of events, and the bounds that trigger a rebuild. */
  private waiting = 0;
  private maxWaiting = MIN_BUCKETED;
  private minWaiting = 0;
  /** The number of events that a rebuild aims to put in one bucket. */
  private targetBucketSize = INITIAL_BUCKET_SIZE;
  /**
   * Measures how many events miss the fast sort because the buckets are too wide. It rises by one for each event
   * added to an already sorted bucket, and falls by one for every four events sorted.
   */
  private lateInserts = 0;
  private bucketCount = MIN_BUCKETS;
  /** The time at position 0, and 1 ÷ the bucket width in seconds. Both are NaN before the first rebuild. */
  private start = NaN;
  private inverseWidth = NaN;
  /** The positions of the current bucket and of the earliest overflow event. */
  private currentPosition = 0;
  private overflowPosition = Infinity;

  constructor() {
    super();
    this.makeLists(FIRST_BUCKET + this.bucketCount);
  }

  /** Adds an event. The returned slot is valid until the next event is added. */
  protected put(event: Message, content: number): number {
    this.makeRoom(1);
    const position = (event.time - this.start) * this.inverseWidth;
    const list = this.listAt(position);
    const slot = this.allocateSlot(list);
    this.write(slot, event, content);
    if (list === CURRENT) this.addToCurrent(slot);
    return slot;
  }

  /**
   * `put` for a batch: the first `count` messages in the buffers of staged.ts, whose contents are already
   * stored. It writes their slots to `staged.slots`.
   */
  putStaged(count: number): void {
    this.makeRoom(count);
    const { start, inverseWidth } = this;
    for (let i = 0; i < count; i++) {
      const list = this.listAt((staged.times[i] - start) * inverseWidth);
      const slot = this.allocateSlot(list);
      this.writeStaged(slot, i);
      if (list === CURRENT) this.addToCurrent(slot);
      staged.slots[i] = slot;
    }
  }

  private makeRoom(count: number): void {
    // A large queue is rebuilt in `nextBucket`, which can yield.
    if (this.waiting >= this.maxWaiting && this.waiting < LARGE_QUEUE) atOnce(this.rebuild());
    this.waiting += count;
  }

  /** Adds an event to the current bucket's heap. If that happens too often, narrower buckets are scheduled. */
  private addToCurrent(slot: number): void {
    this.current.add(slot);
    const usesBuckets = this.minWaiting !== 0;
    if (!usesBuckets || this.targetBucketSize === MIN_BUCKET_SIZE) return;
    this.lateInserts += 1;
    if (this.lateInserts < this.waiting) return;
    this.targetBucketSize /= 4;
    this.lateInserts = 0;
    // Any number of events exceeds this bound, which forces a rebuild.
    this.maxWaiting = 0;
  }

  /** The slot of the first event, or -1. */
  protected first(): number {
    if (this.waiting === 0) return -1;
    const slot = this.current.first();
    return slot >= 0 ? slot : atOnce(this.nextBucket());
  }

  /** True if finding the first event may be slow. A time-sliced caller should run `nextBucket` first. */
  get needsNextBucket(): boolean {
    return this.waiting >= LARGE_QUEUE && this.current.isEmpty;
  }

  /** Removes the event that `first` returned. */
  protected pop(): void {
    this.waiting -= 1;
    this.current.pop();
  }

  /** The list for an event at this position. It also keeps `overflowPosition` up to date. */
  private listAt(position: number): number {
    // The negation sends NaN to the current bucket. Positions are NaN before the first rebuild, and also for the
    // earliest events if half of all events are simultaneous, because the bucket width is then 0.
    if (!(position >= this.currentPosition + 1)) return CURRENT;
    if (position < this.currentPosition + this.bucketCount)
      return FIRST_BUCKET + (position & (this.bucketCount - 1));
    if (position < this.overflowPosition) this.overflowPosition = position;
    return OVERFLOW;
  }

  /** Sorts the next non-empty bucket and returns the slot of its first event. */
  *nextBucket(): Resumable<number> {
    for (let emptyBuckets = 0; ; emptyBuckets++) {
      const isRingEmpty = emptyBuckets > this.bucketCount;
      const isWrongSize = this.waiting < this.minWaiting || this.waiting > this.maxWaiting;
      const endOfNextBucket = this.currentPosition + 2;
      if (isRingEmpty || isWrongSize) yield* this.rebuild();
      else if (endOfNextBucket > this.overflowPosition) yield* this.redistributeOverflow();
      this.currentPosition += 1;
      const firstUnsorted = this.sortBucket(FIRST_BUCKET + (this.currentPosition & (this.bucketCount - 1)));
      if (firstUnsorted >= 0) yield* this.forEachSlot(firstUnsorted, (slot) => this.addToCurrent(slot));
      const first = this.current.first();
      if (first >= 0) return first;
    }
  }

  /** Makes a bucket the current one. Returns its first event that did not fit the sort buffer, or -1. */
  private sortBucket(bucket: number): number {
    const count = this.listFrom(this.detach(bucket), slots);
    this.makeKeys(count);
    this.current.begin(count);
    this.lateInserts = Math.max(0, this.lateInserts - (count >> 2));
    return count > 0 ? this.after(slots[count - 1]) : -1;
  }

  /** Computes the radix sort key of each event in `slots` from how far into the current bucket it lies. */
  private makeKeys(count: number): void {
    const { start, inverseWidth, currentPosition } = this;
    for (let i = 0; i < count; i++)
      keys[i] = keyOf((this.time(slots[i]) - start) * inverseWidth - currentPosition, i);
  }

  /** Visits a list from a slot on. `each` may move its event. */
  private *forEachSlot(first: number, each: (slot: number) => void): Resumable {
    for (let slot = this.visitChunk(first, each); slot >= 0; slot = this.visitChunk(slot, each)) yield;
  }

  /** Visits up to `CHUNK` events, and returns the slot to continue from, or -1 at the end of the list. */
  private visitChunk(first: number, each: (slot: number) => void): number {
    let slot = first;
    for (let left = CHUNK; slot >= 0 && left > 0; left--) {
      const next = this.after(slot);
      each(slot);
      slot = next;
    }
    return slot;
  }

  /** Resizes the buckets and redistributes all events. */
  private *rebuild(): Resumable {
    this.current.takeAll((slot) => this.move(slot, OVERFLOW));
    for (let bucket = 0; bucket < this.bucketCount; bucket++) this.join(FIRST_BUCKET + bucket, OVERFLOW);
    const { waiting } = this;
    const usesBuckets = waiting >= MIN_BUCKETED;
    this.maxWaiting = usesBuckets ? waiting * REBUILD_FACTOR : MIN_BUCKETED;
    // Rounded, because storing a fraction in an integer field would discard compiled code.
    this.minWaiting = usesBuckets ? Math.ceil(waiting / REBUILD_FACTOR) : 0;
    this.bucketCount = MIN_BUCKETS;
    // Half of the events lie within the median waiting time, which is 1 ÷ `SPAN` of the buckets.
    while (this.bucketCount * this.targetBucketSize < (waiting * SPAN) / 2) this.bucketCount *= 2;
    this.makeLists(FIRST_BUCKET + this.bucketCount);
    const medianWait = yield* this.measureSpread();
    // Without buckets, every event has position 0.
    this.inverseWidth = usesBuckets ? this.bucketCount / SPAN / medianWait : 0;
    // The next bucket to be sorted is then the one at position 0.
    this.currentPosition = -1;
    yield* this.redistributeOverflow();
  }

  /** Sets `start` to the earliest time in the overflow list, and returns the median waiting time after it. */
  private *measureSpread(): Resumable<number> {
    const stride = Math.max(1, Math.floor(this.waiting / SAMPLE_SIZE));
    const sample: number[] = [];
    let count = 0;
    this.start = Infinity;
    yield* this.forEachSlot(this.firstIn(OVERFLOW), (slot) => {
      const time = this.time(slot);
      if (time < this.start) this.start = time;
      if (count++ % stride === 0) sample.push(time);
    });
    const medianTime = sample.sort((a, b) => a - b)[sample.length >> 1];
    return medianTime - this.start;
  }

  /** Moves overflow events into the buckets that now cover them. */
  private redistributeOverflow(): Resumable {
    this.overflowPosition = Infinity;
    return this.forEachSlot(this.detach(OVERFLOW), (slot) => {
      const list = this.listAt((this.time(slot) - this.start) * this.inverseWidth);
      const moved = this.move(slot, list);
      if (list === CURRENT) this.current.add(moved);
    });
  }

  protected saveEvents(): SavedRecords {
    return this.saveRecords(this.top, this.size);
  }

  /** Replaces all events. Commands are left out, as they are queued again from the run's list. */
  protected loadEvents(saved: SavedRecords): void {
    this.current.takeAll(() => undefined);
    this.empty();
    this.loadRecords(saved, COMMAND, () => this.allocateSlot(OVERFLOW));
    this.waiting = this.size;
    atOnce(this.rebuild());
  }
}
