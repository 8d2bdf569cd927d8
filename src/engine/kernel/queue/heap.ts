import { copyInto } from './growArray.ts';
import type { EventRecords } from './eventRecords.ts';

/**
 * A min-heap of events for `CurrentBucket`, ordered by time and then by `order`. It holds their slots, which are
 * indices into `records`. Node i has the four children 4i + 1 to 4i + 4.
 */
export class Heap {
  private readonly records: EventRecords;
  /** By node: the event's slot, and a copy of its time, which spares reading the record. */
  private slots = new Int32Array(64);
  private times = new Float64Array(64);
  private nodeCount = 0;
  /** The first event, kept outside the heap, or -1. A new event is often the next one, and then needs no sifting. */
  private front = -1;
  private frontTime = NaN;
  /** The number of events, including `front`. */
  size = 0;

  constructor(records: EventRecords) {
    this.records = records;
  }

  /** The slot of the first event. The heap must not be empty. */
  first(): number {
    return this.front >= 0 ? this.front : this.slots[0];
  }

  /** Removes all events. The unordered result is valid until the next `push`. */
  takeAll(): Int32Array {
    if (this.front >= 0) this.siftUp(this.front);
    const all = this.slots.subarray(0, this.nodeCount);
    this.front = -1;
    this.size = this.nodeCount = 0;
    return all;
  }

  push(slot: number): void {
    const { front } = this;
    const time = this.records.time(slot);
    const isFirst =
      front >= 0
        ? time < this.frontTime || (time === this.frontTime && this.winsTie(slot, front))
        : this.nodeCount === 0 || time < this.times[0];
    this.size += 1;
    if (!isFirst) return this.siftUp(slot);
    this.front = slot;
    this.frontTime = time;
    if (front >= 0) this.siftUp(front);
  }

  /** Removes the first event. */
  pop(): void {
    this.size -= 1;
    if (this.front >= 0) this.front = -1;
    else this.removeRoot();
  }

  /** Inserts an event as the last node, and moves it up to its place. */
  private siftUp(slot: number): void {
    const time = this.records.time(slot);
    if (this.nodeCount === this.slots.length) {
      this.slots = copyInto(this.slots, new Int32Array(this.nodeCount * 2));
      this.times = copyInto(this.times, new Float64Array(this.nodeCount * 2));
    }
    const { slots, times } = this;
    let at = this.nodeCount++;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const parentTime = times[parent];
      if (parentTime < time || (parentTime === time && this.winsTie(slots[parent], slot))) break;
      slots[at] = slots[parent];
      times[at] = parentTime;
      at = parent;
    }
    slots[at] = slot;
    times[at] = time;
  }

  /** Replaces the root with the last node, and moves that down to its place. */
  private removeRoot(): void {
    const { slots, times } = this;
    const size = --this.nodeCount;
    if (size === 0) return;
    const last = slots[size];
    const time = times[size];
    let at = 0;
    for (;;) {
      const child = at * 4 + 1;
      if (child >= size) break;
      const end = child + 4 < size ? child + 4 : size;
      let least = child;
      let leastTime = times[child];
      for (let other = child + 1; other < end; other++) {
        const otherTime = times[other];
        if (otherTime < leastTime || (otherTime === leastTime && this.winsTie(slots[other], slots[least]))) {
          least = other;
          leastTime = otherTime;
        }
      }
      if (time < leastTime || (time === leastTime && this.winsTie(last, slots[least]))) break;
      slots[at] = slots[least];
      times[at] = leastTime;
      at = least;
    }
    slots[at] = last;
    times[at] = time;
  }

  /** Whether `a` comes before `b`, when both have the same time. */
  private winsTie(a: number, b: number): boolean {
    return this.records.order(a) < this.records.order(b);
  }
}
