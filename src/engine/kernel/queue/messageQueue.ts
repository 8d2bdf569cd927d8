import {
  append,
  appendMany,
  type Batch,
  BatchPool,
  markLost,
  MAX_BATCH,
  type SavedBatches,
} from './batches.ts';
import { BATCH, LOST, MESSAGE, PAYLOAD, PRIORITY_UNIT, TIMER, TYPE_MASK } from './events.ts';
import { isSampled, Message } from '../transport/message.ts';
import { EventQueue, type SavedQueue } from './eventQueue.ts';

/** A batch starts after this many similar messages in a row. Fewer are cheaper in slots of their own. */
const MAX_UNBATCHED = 32;
/** The hint to `push` that these events need no sorting. */
const IN_TIME_ORDER = true;

export interface SavedMessageQueue extends SavedQueue {
  batches: SavedBatches;
}

/**
 * The simulation's event queue. It adds batches to `EventQueue`: in a round, thousands of similar messages may be
 * sent and arrive together, and a batch holds them in one slot (one event record) instead of one each. A message's
 * serial number is its sequence number in the queue, and `sequence` is the next one. `meta` packs an event's type
 * (MESSAGE, LOST, BATCH and so on), its module, its kind and the PAYLOAD flag.
 *
 * It is the last in a chain of classes, each of which extends the one before:
 * 1. `EventContents` stores the fields that many events share, such as a message's value.
 * 2. `EventRecords` stores the other fields, in one record per event.
 * 3. `PagedLists` allocates slots and groups them into lists.
 * 4. `Ladder` uses those lists as time buckets, to find the earliest event.
 * 5. `EventQueue` numbers the events, and adds a FIFO list for those that need no sorting.
 */
export class MessageQueue extends EventQueue {
  readonly batches = new BatchPool();
  /** The latest series of similar messages: what they share, and the serial number that would continue it. */
  private readonly series = { length: 0, nextSerial: NaN, time: NaN, sentAt: NaN, meta: 0, isIdeal: false };
  /** The batch that the series is filling, if it is long enough to have one. */
  private openBatch: Batch | null = null;
  /** The latest arrival time of any message sent on a fault-free network. */
  private lastIdealArrival = 0;

  /**
   * Queues a message that has the network's constant latency. Such messages need no sorting. Consecutive ones
   * with the same times and `meta` form a series, and a long series goes on in a batch. `isIdeal` means a
   * fault-free network, whose batches may be delivered with fewer tests of the run's stop condition.
   */
  pushConstant(message: Message, isIdeal: boolean): void {
    const { series } = this;
    const meta = message.meta & ~LOST;
    const isSimilar =
      series.time === message.time && series.sentAt === message.sentAt && series.meta === meta;
    const continuesSeries = isSimilar && series.nextSerial === this.sequence && series.isIdeal === isIdeal;
    if (!continuesSeries) this.startSeries(message, isIdeal);
    series.nextSerial = this.sequence + 1;
    if (this.openBatch !== null && this.openBatch.count < MAX_BATCH) {
      append(this.openBatch, message);
      this.sequence += 1;
      return;
    }
    series.length += 1;
    // A batch has no room for payloads.
    const deservesBatch = series.length > MAX_UNBATCHED && !(meta & PAYLOAD);
    if (deservesBatch) this.startBatch(message);
    else this.pushMessage(message, IN_TIME_ORDER);
  }

  /** `pushConstant` for messages that differ from `message` only in sender, receiver and loss. */
  pushConstantMany(
    message: Message,
    from: Int32Array,
    to: Int32Array,
    lost: Uint8Array | undefined,
    isIdeal: boolean,
  ): void {
    for (let i = 0; i < to.length;) {
      message.from = from[i];
      message.to = to[i];
      // `lost[i]` is 0 or 1, and 1 is also the LOST flag.
      message.meta = (message.meta & ~LOST) | (lost?.[i] ?? 0);
      this.pushConstant(message, isIdeal);
      i += 1;
      // Once a batch is open, as many as fit are copied into it at once.
      if (this.openBatch === null) continue;
      const end = Math.min(to.length, i + MAX_BATCH - this.openBatch.count);
      appendMany(this.openBatch, from.subarray(i, end), to.subarray(i, end), lost?.subarray(i, end));
      this.sequence += end - i;
      this.series.nextSerial = this.sequence;
      i = end;
    }
  }

  /** A batch's slot keeps the batch's id in the field for the receiver. */
  batchAt(slot: number): Batch {
    return this.batches.all[this.to(slot)];
  }

  /** Reads message `index` of the batch in `slot`. */
  readBatched(slot: number, index: number, into: Message): Message {
    const batch = this.batchAt(slot);
    into.meta = (this.meta(slot) & ~TYPE_MASK) | batch.lost[index];
    into.from = batch.from[index];
    into.to = batch.to[index];
    into.value = batch.values === null ? batch.value : batch.values[index];
    into.payload = undefined;
    into.bytes = batch.sizes === null ? batch.bytes | 0 : batch.sizes[index];
    into.sentAt = this.sentAt(slot);
    into.time = this.time(slot);
    // An order is priority × PRIORITY_UNIT + serial number, and messages have priority 1.
    into.order = PRIORITY_UNIT + batch.serial + index;
    return into;
  }

  /** Removes the next message from the batch that `peek` returned. */
  takeBatched(slot: number, into: Message): void {
    const batchId = this.to(slot);
    this.readBatched(slot, this.batchAt(slot).head, into);
    if (this.consume(slot, 1)) this.batches.release(batchId);
  }

  /** Removes messages from the batch that `peek` returned. If true, it is empty and the caller must release it. */
  consume(slot: number, count: number): boolean {
    const batch = this.batchAt(slot);
    batch.head += count;
    if (batch.head < batch.count) return false;
    if (this.openBatch === batch) this.openBatch = null;
    this.take(slot);
    this.release(slot);
    return true;
  }

  /** Visits the messages in flight, or one in `sampling` of them, in no particular order. */
  forEachMessage(visit: (message: Message, slot: number) => void, sampling = 1): void {
    const message = new Message();
    const hasBatches = this.batches.size > 0;
    for (let slot = 0; slot < this.top; slot++) {
      const isInSample = isSampled(this.lowOrder(slot), sampling);
      if (!isInSample && !hasBatches) continue;
      const type = this.meta(slot) & TYPE_MASK;
      if (type === BATCH) {
        const { serial, head, count } = this.batchAt(slot);
        for (let i = head; i < count; i++)
          if (isSampled(serial + i, sampling)) visit(this.readBatched(slot, i, message), slot);
      } else if ((type === MESSAGE || type === LOST) && isInSample) visit(this.read(slot, message), slot);
    }
  }

  markLost(slot: number, serial: number): void {
    if ((this.meta(slot) & TYPE_MASK) === BATCH)
      markLost(this.batchAt(slot), serial - this.batchAt(slot).serial);
    else this.markSlotLost(slot);
  }

  /** For a message that has this slot to itself. */
  markSlotLost(slot: number): void {
    this.setMeta(slot, this.meta(slot) | LOST);
  }

  /** Removes an event that has this slot to itself. It becomes a timer that was never set, and those are skipped. */
  cancelSlot(slot: number): void {
    this.setMeta(slot, (this.meta(slot) & ~TYPE_MASK) | TIMER);
  }

  /** Removes a sender's messages with these serial numbers, which must not be in batches. Returns their number. */
  cancelMessages(from: number, serials: ReadonlySet<number>): number {
    let count = 0;
    for (let slot = 0; slot < this.top && count < serials.size; slot++) {
      if (this.from(slot) !== from) continue;
      const type = this.meta(slot) & TYPE_MASK;
      if ((type !== MESSAGE && type !== LOST) || !serials.has(this.order(slot) - PRIORITY_UNIT)) continue;
      this.cancelSlot(slot);
      count += 1;
    }
    return count;
  }

  /** The pending timers, rounds or samples with this `meta`, in the order of their creation. */
  findAll(meta: number): Message[] {
    return this.slotsOf(meta).map((slot) => this.read(slot, new Message()));
  }

  /** Removes the pending rounds or samples with this `meta`, and returns them. */
  cancelAll(meta: number): Message[] {
    const events = this.findAll(meta);
    for (const slot of this.slotsOf(meta)) this.cancelSlot(slot);
    return events;
  }

  /** Sorted, because loading a snapshot moves events to other slots. */
  private slotsOf(meta: number): number[] {
    const slots: number[] = [];
    for (let slot = 0; slot < this.top; slot++) if (this.meta(slot) === meta) slots.push(slot);
    return slots.sort((a, b) => this.order(a) - this.order(b));
  }

  override save(): SavedMessageQueue {
    return { ...super.save(), batches: this.batches.save() };
  }

  override load(saved: SavedMessageQueue): void {
    super.load(saved);
    this.batches.load(saved.batches);
    // NaN equals no serial number, so the next message starts a series.
    this.series.nextSerial = NaN;
    this.lastIdealArrival = 0;
  }

  private startSeries({ time, sentAt, meta }: Message, isIdeal: boolean): void {
    const { series } = this;
    series.length = 0;
    series.time = time;
    series.sentAt = sentAt;
    series.meta = meta & ~LOST;
    series.isIdeal = isIdeal;
    this.openBatch = null;
    if (isIdeal && time > this.lastIdealArrival) this.lastIdealArrival = time;
  }

  private startBatch(message: Message): void {
    const { time, sentAt, meta, isIdeal } = this.series;
    // Messages that overtake earlier ones, after the latency was lowered, do not count as fault-free.
    const batchId = this.batches.create(message, this.sequence, isIdeal && time >= this.lastIdealArrival);
    this.openBatch = this.batches.all[batchId];
    append(this.openBatch, message);
    // `batchId` takes the place of the receiver. The sender and the value are unused.
    this.push(BATCH, time, meta, batchId, 0, 0, IN_TIME_ORDER, sentAt);
  }
}
