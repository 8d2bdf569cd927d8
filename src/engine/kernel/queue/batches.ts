import { clone } from '../clone.ts';
import { LOST } from './events.ts';
import { copyInto } from './growArray.ts';
import type { Message } from '../transport/message.ts';

const INITIAL_CAPACITY = 256;
export const MAX_BATCH = 65_536;

/**
 * Consecutive messages of one kind, without payloads, that were sent together and arrive together. A batch
 * takes one queue slot. Its serial numbers are contiguous, so no other event can fall between its messages.
 */
export interface Batch {
  /** Serial number of message 0. */
  serial: number;
  /** Messages before this index have been delivered. */
  head: number;
  count: number;
  to: Int32Array;
  from: Int32Array;
  /** 1 for each lost message. All zero unless `hasLosses`. */
  lost: Uint8Array;
  hasLosses: boolean;
  /** All messages have `value` and `bytes`, until one differs. From then on, `values` or `sizes` lists each. */
  value: number;
  values: Float64Array | null;
  bytes: number;
  sizes: Int32Array | null;
  /** Sent on a fault-free network. A run's stop condition is then tested after groups of messages, not after each. */
  isIdeal: boolean;
}

/** The batches in flight, by id. The queue keeps a batch's id in its slot. Finished ones are reused. */
export class BatchPool {
  all: Batch[] = [];
  private freeIds: number[] = [];

  get size(): number {
    return this.all.length - this.freeIds.length;
  }

  /** Returns the id of an empty batch for messages like this one. */
  create({ value, bytes }: Message, serial: number, isIdeal: boolean): number {
    const id = this.freeIds.pop() ?? this.all.length;
    // The arrays of the previous batch with this id are reused.
    const previous: Batch | undefined = this.all[id];
    if (previous?.hasLosses) previous.lost.fill(0, 0, previous.count);
    this.all[id] = {
      serial,
      head: 0,
      count: 0,
      to: previous?.to ?? new Int32Array(INITIAL_CAPACITY),
      from: previous?.from ?? new Int32Array(INITIAL_CAPACITY),
      lost: previous?.lost ?? new Uint8Array(INITIAL_CAPACITY),
      hasLosses: false,
      value,
      values: null,
      bytes,
      sizes: null,
      isIdeal,
    };
    return id;
  }

  release(id: number): void {
    this.freeIds.push(id);
  }

  save(): SavedBatches {
    return clone({ all: this.all, freeIds: this.freeIds });
  }

  load(saved: SavedBatches): void {
    this.all = clone(saved.all);
    this.freeIds = saved.freeIds.slice();
  }
}

export interface SavedBatches {
  all: Batch[];
  freeIds: number[];
}

export function markLost(batch: Batch, index: number): void {
  batch.lost[index] = 1;
  batch.hasLosses = true;
}

export function append(batch: Batch, message: Message): void {
  const { value, bytes } = message;
  const index = batch.count++;
  if (index === batch.to.length) growBatch(batch, index + 1);
  batch.to[index] = message.to;
  batch.from[index] = message.from;
  if (message.meta & LOST) markLost(batch, index);
  if (batch.values !== null || !Object.is(value, batch.value)) {
    batch.values ??= new Float64Array(batch.to.length).fill(batch.value, 0, index);
    batch.values[index] = value;
  }
  if (batch.sizes !== null || bytes !== batch.bytes) {
    batch.sizes ??= new Int32Array(batch.to.length).fill(batch.bytes, 0, index);
    batch.sizes[index] = bytes;
  }
}

/** Appends messages with the same value and size as the last one. */
export function appendMany(
  batch: Batch,
  from: Int32Array,
  to: Int32Array,
  lost: Uint8Array | undefined,
): void {
  const start = batch.count;
  batch.count += to.length;
  if (batch.count > batch.to.length) growBatch(batch, batch.count);
  batch.to.set(to, start);
  batch.from.set(from, start);
  batch.values?.fill(batch.values[start - 1], start, batch.count);
  batch.sizes?.fill(batch.sizes[start - 1], start, batch.count);
  if (!lost) return;
  batch.lost.set(lost, start);
  batch.hasLosses = true;
}

function growBatch(batch: Batch, needed: number): void {
  const length = Math.min(MAX_BATCH, 4 * needed);
  batch.to = copyInto(batch.to, new Int32Array(length));
  batch.from = copyInto(batch.from, new Int32Array(length));
  batch.lost = copyInto(batch.lost, new Uint8Array(length));
  batch.values &&= copyInto(batch.values, new Float64Array(length));
  batch.sizes &&= copyInto(batch.sizes, new Int32Array(length));
}
