import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { keyOf, keys, slots } from './radixSort.ts';
import * as staged from './staged.ts';
import { COMMAND } from './events.ts';
import { PagedLists } from './pagedLists.ts';
import type { Message } from '../transport/message.ts';
import { CurrentBucket } from './currentBucket.ts';
import type { SavedRecords } from './eventRecords.ts';

/** List indices: the current bucket, the overflow beyond the last bucket, the FIFO lane, then the buckets. */
const CURRENT = 0;
const OVERFLOW = 1;
export const LANE = 2;
const BUCKETS = 3;
/** Fewer events than this need no buckets. */
const MIN_BUCKETED = 64;
/** The initial and the minimum target size of a bucket, and the minimum number of buckets. */
const INITIAL_BUCKET_SIZE = 1024;
const MIN_BUCKET_SIZE = 64;
const MIN_BUCKETS = 8;
/** The buckets span this multiple of the median waiting time. */
const SPAN = 8;
/** Buckets are rebuilt when the number of events changes by this factor. */
const REBUILD_FACTOR = 32;
/** Sample size for estimating the median waiting time. */
const SAMPLE_SIZE = 64;
/** Events moved between yields, and the queue size from which a rebuild must be resumable. */
const CHUNK = 16_384;
const LARGE_QUEUE = 100_000;

/**
 * A ladder queue (after Tang, Goh & Thng 2005). Future events wait unsorted in time buckets, and only the
 * current bucket is sorted. This gives constant cost per event and sequential memory access.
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
  /** The target bucket size. */
  private bucketEvents = INITIAL_BUCKET_SIZE;
  /**
   * Rises with each event added to an already sorted bucket, and falls by one for every four events sorted.
   */
  private lateInserts = 0;
  /** Buckets form a ring. A time's position is (time - start) × inverseWidth, or NaN before the first rebuild. */
  private bucketCount = MIN_BUCKETS;
  private start = NaN;
  private inverseWidth = NaN;
  /** The positions of the current bucket and of the earliest overflow event. */
  private cursor = 0;
  private overflowPosition = Infinity;

  constructor() {
    super();
    this.makeLists(BUCKETS + this.bucketCount);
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

  /** `put` for the first `count` staged messages, whose contents are reserved. It fills in their slots. */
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
    if (this.minWaiting === 0 || this.bucketEvents === MIN_BUCKET_SIZE || ++this.lateInserts < this.waiting)
      return;
    this.bucketEvents /= 4;
    // A `maxWaiting` of 0 forces a rebuild.
    this.lateInserts = this.maxWaiting = 0;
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

  private listAt(position: number): number {
    // If half of all events are simultaneous, their position is NaN and later positions are infinite.
    if (!(position >= this.cursor + 1)) return CURRENT;
    if (position < this.cursor + this.bucketCount) return BUCKETS + (position & (this.bucketCount - 1));
    if (position < this.overflowPosition) this.overflowPosition = position;
    return OVERFLOW;
  }

  /** Sorts the next non-empty bucket and returns the slot of its first event. */
  *nextBucket(): Resumable<number> {
    for (let steps = 0; ; steps++) {
      if (steps > this.bucketCount || this.waiting < this.minWaiting || this.waiting > this.maxWaiting)
        yield* this.rebuild();
      else if (this.cursor + 2 > this.overflowPosition) yield* this.redistributeOverflow();
      this.cursor += 1;
      const rest = this.sortBucket(BUCKETS + (this.cursor & (this.bucketCount - 1)));
      if (rest >= 0) yield* this.forEachSlot(rest, (slot) => this.addToCurrent(slot));
      const first = this.current.first();
      if (first >= 0) return first;
    }
  }

  /** Returns the first event that did not fit the sort buffer, or -1. */
  private sortBucket(bucket: number): number {
    const count = this.listFrom(this.detach(bucket), slots);
    this.makeKeys(count);
    this.current.begin(count);
    this.lateInserts = Math.max(0, this.lateInserts - (count >> 2));
    return count > 0 ? this.after(slots[count - 1]) : -1;
  }

  private makeKeys(count: number): void {
    const { start, inverseWidth, cursor } = this;
    for (let i = 0; i < count; i++) keys[i] = keyOf((this.time(slots[i]) - start) * inverseWidth - cursor, i);
  }

  /** Visits a list from a slot on. `each` may move its event. */
  private *forEachSlot(first: number, each: (slot: number) => void): Resumable {
    for (let slot = this.visitChunk(first, each); slot >= 0; slot = this.visitChunk(slot, each)) yield;
  }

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
    for (let bucket = 0; bucket < this.bucketCount; bucket++) this.join(BUCKETS + bucket, OVERFLOW);
    const { waiting } = this;
    const isMany = waiting >= MIN_BUCKETED;
    this.maxWaiting = isMany ? waiting * REBUILD_FACTOR : MIN_BUCKETED;
    // Rounded, because storing a fraction in an integer field would discard compiled code.
    this.minWaiting = isMany ? Math.ceil(waiting / REBUILD_FACTOR) : 0;
    this.bucketCount = MIN_BUCKETS;
    while (this.bucketCount * this.bucketEvents < (waiting * SPAN) / 2) this.bucketCount *= 2;
    this.makeLists(BUCKETS + this.bucketCount);
    const seconds = yield* this.measureSpread();
    this.inverseWidth = isMany ? this.bucketCount / SPAN / seconds : 0;
    this.cursor = -1;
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
    return sample.sort((a, b) => a - b)[sample.length >> 1] - this.start;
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
