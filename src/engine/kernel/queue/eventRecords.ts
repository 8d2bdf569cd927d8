import type { Resumable } from '../../contract/resumable.ts';
import {
  BYTES,
  EventContents,
  HIGH_ORDER,
  META,
  FLOAT_SHIFT,
  type SavedContents,
  VALUE,
  INT_SHIFT,
} from './eventContents.ts';
import * as staged from './staged.ts';
import { highOf, joinOrder, PAYLOAD, TYPE_MASK } from './events.ts';
import type { Message } from '../transport/message.ts';
import { isNearlyFull, growArray } from './growArray.ts';

/** Field offsets in a 32-byte event record. The first two count float64 elements, and the others int32. */
const TIME = 0;
const SENT_AT = 1;
const LOW_ORDER = 4;
const TO = 5;
const FROM = 6;
const CONTENT = 7;

/** The `CONTENT` of a free slot. */
const NO_CONTENT = 0;

/**
 * The fields of pending events. A slot is the index of an event's record. `floats` and `ints` are two views
 * of one buffer, in which field F of a slot is at `(slot << FLOAT_SHIFT) | F` or `(slot << INT_SHIFT) | F`.
 * The fields that many events share are in `EventContents`, at the index that `CONTENT` holds.
 */
export class EventRecords extends EventContents {
  private floats = new Float64Array(0);
  private ints = new Int32Array(0);

  time(slot: number): number {
    return this.floats[(slot << FLOAT_SHIFT) | TIME];
  }
  sentAt(slot: number): number {
    return this.floats[(slot << FLOAT_SHIFT) | SENT_AT];
  }
  to(slot: number): number {
    return this.ints[(slot << INT_SHIFT) | TO];
  }
  from(slot: number): number {
    return this.ints[(slot << INT_SHIFT) | FROM];
  }
  private content(slot: number): number {
    return this.ints[(slot << INT_SHIFT) | CONTENT];
  }
  /** priority × 2⁴⁸ + sequence number. */
  order(slot: number): number {
    return joinOrder(this.contentInts[(this.content(slot) << INT_SHIFT) | HIGH_ORDER], this.lowOrder(slot));
  }
  value(slot: number): number {
    return this.contentFloats[(this.ints[(slot << INT_SHIFT) | CONTENT] << FLOAT_SHIFT) | VALUE];
  }
  /** The event's type, layer and kind in one integer: see events.ts. */
  meta(slot: number): number {
    return this.contentInts[(this.ints[(slot << INT_SHIFT) | CONTENT] << INT_SHIFT) | META];
  }
  bytes(slot: number): number {
    return this.contentInts[(this.content(slot) << INT_SHIFT) | BYTES];
  }
  payload(slot: number): unknown {
    return this.meta(slot) & PAYLOAD ? this.payloads[this.content(slot)] : undefined;
  }
  isFree(slot: number): boolean {
    return this.ints[(slot << INT_SHIFT) | CONTENT] === NO_CONTENT;
  }

  /** Whether one event acts before another. */
  before(a: number, b: number): boolean {
    const timeA = this.time(a);
    const timeB = this.time(b);
    return timeA < timeB || (timeA === timeB && this.order(a) < this.order(b));
  }

  /** The low 32 bits of `order`. */
  protected lowOrder(slot: number): number {
    return this.ints[(slot << INT_SHIFT) | LOW_ORDER];
  }

  /**
   * Reads all fields at once. It reads before it writes, because many processors make a read wait for earlier
   * writes. A float64 is as long as two int32s, so `>> 1` turns an index of the int view into one of the float view.
   */
  read(slot: number, into: Message): Message {
    const { floats, ints, contentInts } = this;
    const at = slot << INT_SHIFT;
    const time = floats[(at >> 1) | TIME];
    const sentAt = floats[(at >> 1) | SENT_AT];
    const from = ints[at | FROM];
    const to = ints[at | TO];
    const contentAt = ints[at | CONTENT] << INT_SHIFT;
    const meta = contentInts[contentAt | META];
    const bytes = contentInts[contentAt | BYTES];
    const value = this.contentFloats[(contentAt >> 1) | VALUE];
    into.highOrder = contentInts[contentAt | HIGH_ORDER];
    into.lowOrder = ints[at | LOW_ORDER];
    into.time = time;
    into.sentAt = sentAt;
    into.value = value;
    into.meta = meta;
    into.from = from;
    into.to = to;
    into.bytes = bytes;
    into.payload = meta & PAYLOAD ? this.payloads[contentAt >> INT_SHIFT] : undefined;
    return into;
  }

  /** Writes an event into a free slot. */
  protected writeRecord(slot: number, event: Message, content: number): void {
    const { floats, ints } = this;
    const at = slot << INT_SHIFT;
    floats[(at >> 1) | TIME] = event.time;
    floats[(at >> 1) | SENT_AT] = event.sentAt;
    ints[at | LOW_ORDER] = event.lowOrder;
    ints[at | TO] = event.to;
    ints[at | FROM] = event.from;
    ints[at | CONTENT] = content;
  }

  /**
   * `writeRecord` for message `index` of staged.ts. The two share no helper, because V8 allocates a fractional
   * argument on the heap wherever a call is not inlined.
   */
  protected writeStaged(slot: number, index: number): void {
    const { floats, ints } = this;
    const at = slot << INT_SHIFT;
    floats[(at >> 1) | TIME] = staged.times[index];
    floats[(at >> 1) | SENT_AT] = staged.sentAt[0];
    ints[at | LOW_ORDER] = staged.lowOrders[index];
    ints[at | TO] = staged.receivers[index];
    ints[at | FROM] = staged.senders[index];
    ints[at | CONTENT] = staged.contents[index];
  }

  /** The content may be shared, so the event gets another one instead of changing it. */
  protected setMeta(slot: number, meta: number): void {
    const previous = this.content(slot);
    const content = this.intern(
      highOf(this.order(slot)),
      meta,
      this.value(slot),
      this.bytes(slot),
      this.payload(slot),
    );
    this.ints[(slot << INT_SHIFT) | CONTENT] = content;
    this.releaseContent(previous);
  }

  /** Empties a slot. */
  protected clearSlot(slot: number): void {
    const content = this.content(slot);
    this.ints[(slot << INT_SHIFT) | CONTENT] = NO_CONTENT;
    this.releaseContent(content);
  }

  /** Moves an event to a free slot. */
  protected moveRecord(from: number, to: number): void {
    copyRecord(this.ints, from, this.ints, to);
    this.ints[(from << INT_SHIFT) | CONTENT] = NO_CONTENT;
  }

  protected hasFewSlotsLeft(top: number): boolean {
    return isNearlyFull(this.floats, top << FLOAT_SHIFT);
  }

  protected *growRecords(slots: number): Resumable {
    this.floats = yield* growArray(this.floats, slots << FLOAT_SHIFT);
    this.ints = new Int32Array(this.floats.buffer);
  }

  /** Copies the events below slot `top`. */
  protected saveRecords(top: number, size: number): SavedRecords {
    const ints = new Int32Array(size << INT_SHIFT);
    let count = 0;
    for (let slot = 0; slot < top; slot++) if (!this.isFree(slot)) copyRecord(this.ints, slot, ints, count++);
    return { ints, contents: this.saveContents() };
  }

  /** Copies saved events, except those of type `skippedType`, into an emptied store. */
  protected loadRecords(
    { ints, contents }: SavedRecords,
    skippedType: number,
    allocateSlot: () => number,
  ): void {
    this.loadContents(contents);
    const savedCount = ints.length >> INT_SHIFT;
    for (let i = 0; i < savedCount; i++) {
      const content = ints[(i << INT_SHIFT) | CONTENT];
      const type = this.contentInts[(content << INT_SHIFT) | META] & TYPE_MASK;
      if (type === skippedType) {
        this.releaseContent(content);
        continue;
      }
      const slot = allocateSlot();
      copyRecord(ints, i, this.ints, slot);
    }
  }

  protected clearRecords(): void {
    this.ints.fill(0);
  }
}

/** Copies as int32: two integer fields can form a NaN, whose bits some browsers do not preserve. */
function copyRecord(source: Int32Array, from: number, target: Int32Array, to: number): void {
  for (let field = 0; field < 1 << INT_SHIFT; field++)
    target[(to << INT_SHIFT) | field] = source[(from << INT_SHIFT) | field];
}

export interface SavedRecords {
  /** The packed records. */
  ints: Int32Array;
  contents: SavedContents;
}
