import { sortKeys, INDEX_BITS, SORT_CAPACITY, sortSlots, radixSort } from './radixSort.ts';
import { Heap } from './heap.ts';
import type { EventRecords } from './eventRecords.ts';

/** Up to this many events, the heap is faster than the radix sort. */
const MAX_HEAP_ONLY = 12;
/** An event goes to the heap if sorting it among those with the same rounded time would move more than this. */
const MAX_MOVES = 4;
/** One comparison with the heap covers up to this many sorted events. */
const LOOKAHEAD = 16;

const NO_SLOTS = new Int32Array(0);

/**
 * The earliest events of the ladder queue (ladder.ts), in exact order. The events that the bucket starts with are
 * sorted into an array, and those added later go to a heap. The next event is the earlier of the two first ones.
 * An event is known by its slot, the index of its record.
 */
export class CurrentBucket {
  private readonly records: EventRecords;
  private readonly heap: Heap;
  /** The sorted events that remain are those from index `next` up to `end`. */
  private sorted = NO_SLOTS;
  private next = 0;
  private end = 0;
  /** The sorted events below this index are known to come before all in the heap. */
  private endBeforeHeap = 0;

  constructor(records: EventRecords) {
    this.records = records;
    this.heap = new Heap(records);
  }

  /** Starts a bucket whose `count` events are in `sortSlots` and `sortKeys`. The previous one must be empty. */
  begin(count: number): void {
    if (count <= MAX_HEAP_ONLY) {
      for (let i = 0; i < count; i++) this.add(sortSlots[i]);
      return;
    }
    radixSort(count);
    if (this.sorted.length < count) this.sorted = new Int32Array(2 * count);
    const { sorted } = this;
    let end = 0;
    // A key holds a rounded time above an index into `sortSlots`. Equal rounded times need an exact comparison.
    for (let i = 0, previousTime = -1; i < count; i++) {
      const key = sortKeys[i];
      const slot = sortSlots[key & (SORT_CAPACITY - 1)];
      const roundedTime = key >> INDEX_BITS;
      if (roundedTime !== previousTime) sorted[end++] = slot;
      else if (this.insertAmongTies(slot, end)) end += 1;
      previousTime = roundedTime;
    }
    this.next = this.endBeforeHeap = 0;
    this.end = end;
  }

  /** One step of insertion sort into the first `end` sorted events. Returns false if the event went to the heap instead. */
  private insertAmongTies(slot: number, end: number): boolean {
    const { sorted, records } = this;
    let at = end;
    for (; at > 0 && records.before(slot, sorted[at - 1]); at--)
      if (end - at === MAX_MOVES) {
        this.add(slot);
        return false;
      }
    for (let i = end; i > at; i--) sorted[i] = sorted[i - 1];
    sorted[at] = slot;
    return true;
  }

  get isEmpty(): boolean {
    return this.next >= this.end && this.heap.size === 0;
  }

  add(slot: number): void {
    this.endBeforeHeap = 0;
    this.heap.push(slot);
  }

  /** Removes all events, in no particular order. */
  takeAll(each: (slot: number) => void): void {
    while (this.next < this.end) each(this.sorted[this.next++]);
    for (const slot of this.heap.takeAll()) each(slot);
  }

  /** The slot of the next event, or -1. */
  first(): number {
    return this.next < this.endBeforeHeap ? this.sorted[this.next] : this.compareWithHeap();
  }

  /** Removes the event that `first` returned. */
  pop(): void {
    if (this.next < this.endBeforeHeap) this.next += 1;
    else this.heap.pop();
  }

  /** The slot of the next event, or -1. If that is a sorted event, it also moves `endBeforeHeap` past it. */
  private compareWithHeap(): number {
    const { records, sorted, next, end } = this;
    const heapFirst = this.heap.size > 0 ? this.heap.first() : -1;
    const isHeapNext = next >= end || (heapFirst >= 0 && records.before(heapFirst, sorted[next]));
    if (isHeapNext) return heapFirst;
    const lastAhead = Math.min(end, next + LOOKAHEAD) - 1;
    const heapComesBetween = heapFirst >= 0 && records.before(heapFirst, sorted[lastAhead]);
    this.endBeforeHeap = (heapComesBetween ? next : lastAhead) + 1;
    return sorted[next];
  }
}
