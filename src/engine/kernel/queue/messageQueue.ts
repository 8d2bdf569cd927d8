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
const MIN_RUN = 32;

export interface SavedMessageQueue extends SavedQueue {
  batches: SavedBatches;
}

/** The event queue with access to messages, whether they have a slot of their own or are part of a batch. */
export class MessageQueue extends EventQueue {
  readonly batches = new BatchPool();
  /** The current run of similar messages, and the batch that it is filling. */
  private readonly run = { length: 0, nextSerial: NaN, time: NaN, sentAt: NaN, meta: 0, isIdeal: false };
  private open: Batch | null = null;
  /** The latest arrival time of any message sent on a fault-free network. */
  private lastIdealArrival = 0;

  /**
   * Queues a message that has the network's constant latency. Such messages need no sorting. Consecutive ones
   * with the same times and `meta` form a run, and a long run goes on in a batch. `isIdeal` means a
   * fault-free network.
   */
  pushConstant(message: Message, isIdeal: boolean): void {
    const { run } = this;
    const meta = message.meta & ~LOST;
    const isSimilar = run.time === message.time && run.sentAt === message.sentAt && run.meta === meta;
    const continuesRun = isSimilar && run.nextSerial === this.sequence && run.isIdeal === isIdeal;
    if (!continuesRun) this.startRun(message, isIdeal);
    run.nextSerial = this.sequence + 1;
    if (this.open !== null && this.open.count < MAX_BATCH) {
      append(this.open, message);
      this.sequence += 1;
    } else if (++run.length > MIN_RUN && !(meta & PAYLOAD)) this.startBatch(message);
    else this.pushMessage(message, true);
  }

  /** `pushConstant` for messages that differ from `message` only in sender, receiver and loss. */
  pushConstantMany(
    message: Message,
    from: Int32Array,
    to: Int32Array,
    lost: Uint8Array | undefined,
    isIdeal: boolean,
  ): void {
    for (let i = 0; i < to.length; ) {
      message.from = from[i];
      message.to = to[i];
      message.meta = (message.meta & ~LOST) | (lost?.[i] ?? 0);
      this.pushConstant(message, isIdeal);
      i += 1;
      // Once a batch is open, as many as fit are copied into it at once.
      if (this.open === null) continue;
      const end = Math.min(to.length, i + MAX_BATCH - this.open.count);
      appendMany(this.open, from.subarray(i, end), to.subarray(i, end), lost?.subarray(i, end));
      this.sequence += end - i;
      this.run.nextSerial = this.sequence;
      i = end;
    }
  }

  /** A batch's slot keeps the batch's number in the field for the receiver. */
  batchAt(slot: number): Batch {
    return this.batches.all[this.to(slot)];
  }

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
    into.order = PRIORITY_UNIT + batch.serial + index;
    return into;
  }

  /** Removes the next message from the batch that `peek` returned. */
  takeBatched(slot: number, into: Message): void {
    const number = this.to(slot);
    this.readBatched(slot, this.batchAt(slot).head, into);
    if (this.consume(slot, 1)) this.batches.release(number);
  }

  /** Removes messages from the batch that `peek` returned. If true, it is empty and the caller must release it. */
  consume(slot: number, count: number): boolean {
    const batch = this.batchAt(slot);
    batch.head += count;
    if (batch.head < batch.count) return false;
    if (this.open === batch) this.open = null;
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

  /** Removes a message that has this slot to itself. It becomes a timer that was never set, and those are skipped. */
  cancelSlot(slot: number): void {
    this.setMeta(slot, (this.meta(slot) & ~TYPE_MASK) | TIMER);
  }

  override save(): SavedMessageQueue {
    return { ...super.save(), batches: this.batches.save() };
  }

  override load(saved: SavedMessageQueue): void {
    super.load(saved);
    this.batches.load(saved.batches);
    this.run.nextSerial = NaN;
    this.lastIdealArrival = 0;
  }

  private startRun({ time, sentAt, meta }: Message, isIdeal: boolean): void {
    const { run } = this;
    run.length = 0;
    run.time = time;
    run.sentAt = sentAt;
    run.meta = meta & ~LOST;
    run.isIdeal = isIdeal;
    this.open = null;
    if (isIdeal && time > this.lastIdealArrival) this.lastIdealArrival = time;
  }

  private startBatch(message: Message): void {
    const { time, sentAt, meta, isIdeal } = this.run;
    // Messages that overtake earlier ones, after the latency was lowered, do not count as fault-free.
    const number = this.batches.create(message, this.sequence, isIdeal && time >= this.lastIdealArrival);
    this.open = this.batches.all[number];
    append(this.open, message);
    this.push(BATCH, time, meta, number, 0, 0, true, sentAt);
  }
}
