import { BATCH, COMMAND, highOf, PRIORITY_UNIT, ROUND, SAMPLE, TIMER, TYPE_MASK } from './events.ts';
import { Ladder, FIFO_LIST } from './ladder.ts';
import { Message } from '../transport/message.ts';
import type { SavedRecords } from './eventRecords.ts';

/** By event type. Of simultaneous events, the lowest runs first. Messages, lost or batched ones too, have 1. */
const PRIORITY = Array.from({ length: TYPE_MASK + 1 }, () => 1);
PRIORITY[TIMER] = 2;
PRIORITY[ROUND] = 3;
PRIORITY[SAMPLE] = 4;
PRIORITY[COMMAND] = 5;

/**
 * Pending events in one total order: by time, then priority, then sequence number.
 *
 * Messages with constant latency arrive in the order they were sent, and wait in a FIFO list. All
 * other events wait in a ladder queue. The order does not depend on which of the two holds an event. A slot
 * is the index of an event's record.
 */
export class EventQueue extends Ladder {
  /** The sequence number of the next event. */
  sequence = 0;
  /** The first slot of the FIFO list, or -1, and the time of its last event. */
  private fifoHead = -1;
  private fifoLastTime = 0;
  private readonly scratchEvent = new Message();

  /**
   * Adds an event and returns its slot, which is valid until the next event is added. `isInTimeOrder` is a hint
   * that such events come in time order.
   */
  push(
    type: number,
    time: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    isInTimeOrder: boolean,
    sentAt = 0,
    bytes = 0,
    payload?: unknown,
  ): number {
    const event = this.scratchEvent;
    event.meta = meta | type;
    event.time = time;
    event.to = to;
    event.from = from;
    event.value = value;
    event.sentAt = sentAt;
    event.bytes = bytes;
    event.payload = payload;
    return this.pushMessage(event, isInTimeOrder);
  }

  /** Adds a round, sample or command, which has no sender or receiver. */
  schedule(type: number, time: number, meta = 0, value = 0): void {
    this.push(type, time, meta, 0, 0, value, false);
  }

  /** `push` with the fields in an object, whose `order` it sets. */
  pushMessage(event: Message, isInTimeOrder: boolean): number {
    const { time } = event;
    if (!(time < Infinity)) throwInvalidTime(time);
    event.order = PRIORITY[event.meta & TYPE_MASK] * PRIORITY_UNIT + this.sequence++;
    // A content is the part of an event that many share, and is stored once: see eventContents.ts.
    const content = this.intern(event.highOrder, event.meta, event.value, event.bytes, event.payload);
    const needsSorting = !isInTimeOrder || (this.fifoHead >= 0 && time < this.fifoLastTime);
    if (needsSorting) return this.addToLadder(event, content);
    const slot = this.allocateSlot(FIFO_LIST);
    this.writeRecord(slot, event, content);
    if (this.fifoHead < 0) this.fifoHead = slot;
    this.fifoLastTime = time;
    return slot;
  }

  /** Whether the next `count` sequence numbers agree above bit 32, so that their events can share a content. */
  canReserve(count: number): boolean {
    return highOf(this.sequence) === highOf(this.sequence + count);
  }

  /**
   * Takes sequence numbers for equal messages whose arrival times are not known yet. Returns the index of the
   * content that they share, with one reference for each.
   */
  reserveMessages(count: number, meta: number, value: number, bytes: number, payload: unknown): number {
    const content = this.intern(highOf(PRIORITY_UNIT + this.sequence), meta, value, bytes, payload);
    if (count > 1) this.retainContent(content, count - 1);
    this.sequence += count;
    return content;
  }

  /** The slot of the next event, or -1. */
  peek(): number {
    const fifoFirst = this.fifoHead;
    const ladderFirst = this.firstInLadder();
    const isFifoNext = ladderFirst < 0 || (fifoFirst >= 0 && this.before(fifoFirst, ladderFirst));
    return isFifoNext ? fifoFirst : ladderFirst;
  }

  hasDue(until: number): boolean {
    const slot = this.peek();
    return slot >= 0 && this.time(slot) <= until;
  }

  /** Reads and removes the next event, unless it comes after `until`. A batch stays until it is consumed. */
  takeDue(until: number, into: Message): boolean {
    const slot = this.peek();
    if (slot < 0 || this.read(slot, into).time > until) return false;
    if ((into.meta & TYPE_MASK) === BATCH) return true;
    this.take(slot);
    this.release(slot);
    return true;
  }

  /** Removes the event that `peek` returned. Its slot stays readable until `release`. */
  take(slot: number): void {
    this.size -= 1;
    if (slot === this.fifoHead) this.fifoHead = this.advanceHead(FIFO_LIST, slot);
    else this.removeFromLadder();
  }

  save(): SavedQueue {
    return { sequence: this.sequence, ...this.saveEvents() };
  }

  load(saved: SavedQueue): void {
    // Written only if it differs, because V8 treats a field that never changes as a constant.
    if (this.fifoHead >= 0) this.fifoHead = -1;
    this.loadEvents(saved);
    this.sequence = saved.sequence;
  }
}

export function throwInvalidTime(time: number): never {
  throw new RangeError(`queue: an event at time ${time}; expected a finite time`);
}

export interface SavedQueue extends SavedRecords {
  sequence: number;
}
