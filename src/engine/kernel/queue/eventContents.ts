import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { FREE, PAYLOAD, TYPE_MASK } from './events.ts';
import { isNearlyFull, growArray } from './growArray.ts';

/** Field offsets in a 32-byte content record: one float64, then int32 fields. */
export const VALUE = 0;
/** The high 32 bits of the event's `order`: see events.ts. */
export const HIGH_ORDER = 3;
export const META = 4;
export const BYTES = 5;
const REFERENCE_COUNT = 6;
/** In a free record: the next free one, or 0. */
const NEXT_FREE = 7;
/** log2 of the float64 and int32 elements per record. Shifts need no overflow check. */
export const FLOAT_SHIFT = 2;
export const INT_SHIFT = 3;
/** Entries of the `recent` cache per event type. */
const CACHE_SIZE = 64;

/**
 * Stores the contents of queued events: the value, size, payload and `meta`, which packs the event's type, module
 * and kind. Timers and the messages of a round often have equal contents, so each is stored once, with a
 * reference count. An event refers to its content by index. Index 0 is never used, and marks a free event slot.
 *
 * `contentFloats` and `contentInts` are two views of one buffer. Field F of content c is at
 * `(c << FLOAT_SHIFT) | F` in the first, or at `(c << INT_SHIFT) | F` in the second.
 */
export class EventContents {
  protected contentFloats = new Float64Array(0);
  protected contentInts = new Int32Array(0);
  /** By content index, up to the last content that has a payload. */
  protected readonly payloads: unknown[] = [];
  /** A hash cache of recent contents, separate per event type so that messages do not evict timers. */
  private readonly recent = new Int32Array((TYPE_MASK + 1) * CACHE_SIZE);
  /** The head of the list of free records, or 0. */
  private firstFreeContent = 0;
  /** Records from this index on have never been used. */
  private contentCount = 1;

  constructor() {
    atOnce(this.growContents());
  }

  /**
   * Returns the index of a content with these fields, and adds a reference, which `releaseContent` removes. It
   * reuses an equal content if the cache has one, and otherwise stores a new one.
   */
  protected intern(highOrder: number, meta: number, value: number, bytes: number, payload: unknown): number {
    const { contentFloats, contentInts } = this;
    // -0 equals 0 but has different bits, so it is never shared.
    const isMinusZero = Object.is(value, -0);
    // The shifts bring the layer and the kind of `meta` into the low bits.
    const hash = ((meta >> 3) ^ (meta >> 7) ^ value) & (CACHE_SIZE - 1);
    const cacheIndex = (meta & TYPE_MASK) * CACHE_SIZE + hash;
    const cached = this.recent[cacheIndex];
    const isEqual =
      contentInts[(cached << INT_SHIFT) | META] === meta &&
      contentFloats[(cached << FLOAT_SHIFT) | VALUE] === value &&
      !isMinusZero &&
      contentInts[(cached << INT_SHIFT) | BYTES] === bytes &&
      contentInts[(cached << INT_SHIFT) | HIGH_ORDER] === highOrder &&
      (payload === undefined || this.payloads[cached] === payload);
    if (isEqual) {
      contentInts[(cached << INT_SHIFT) | REFERENCE_COUNT] += 1;
      return cached;
    }
    const content = this.allocateContent(highOrder, meta, value, bytes, payload);
    this.recent[cacheIndex] = isMinusZero ? 0 : content;
    return content;
  }

  private allocateContent(
    highOrder: number,
    meta: number,
    value: number,
    bytes: number,
    payload: unknown,
  ): number {
    const content = this.nextFreeContent();
    this.contentInts[(content << INT_SHIFT) | HIGH_ORDER] = highOrder;
    this.contentFloats[(content << FLOAT_SHIFT) | VALUE] = value;
    this.contentInts[(content << INT_SHIFT) | META] = meta;
    this.contentInts[(content << INT_SHIFT) | BYTES] = bytes;
    this.contentInts[(content << INT_SHIFT) | REFERENCE_COUNT] = 1;
    if (payload !== undefined) this.setPayload(content, payload);
    return content;
  }

  private nextFreeContent(): number {
    const content = this.firstFreeContent;
    if (content !== 0) {
      this.firstFreeContent = this.contentInts[(content << INT_SHIFT) | NEXT_FREE];
      return content;
    }
    if (this.contentCount << INT_SHIFT === this.contentInts.length) atOnce(this.growContents());
    return this.contentCount++;
  }

  private setPayload(content: number, payload: unknown): void {
    while (this.payloads.length <= content) this.payloads.push(null);
    this.payloads[content] = payload;
  }

  protected retainContent(content: number, references: number): void {
    this.contentInts[(content << INT_SHIFT) | REFERENCE_COUNT] += references;
  }

  /** Removes a reference. */
  protected releaseContent(content: number): void {
    if (--this.contentInts[(content << INT_SHIFT) | REFERENCE_COUNT] === 0) this.recycleContent(content);
  }

  private recycleContent(content: number): void {
    const { contentInts } = this;
    const at = content << INT_SHIFT;
    if (contentInts[at + META] & PAYLOAD) this.payloads[content] = null;
    contentInts[at + META] = FREE;
    contentInts[at + NEXT_FREE] = this.firstFreeContent;
    this.firstFreeContent = content;
  }

  protected get hasFewContentsLeft(): boolean {
    return isNearlyFull(this.contentFloats, this.contentCount << FLOAT_SHIFT);
  }

  protected *growContents(): Resumable {
    this.contentFloats = yield* growArray(this.contentFloats, Math.max(64, this.contentFloats.length * 2));
    this.contentInts = new Int32Array(this.contentFloats.buffer);
    // Empty cache entries and free event slots refer to content 0, which must match no event.
    this.contentInts[META] = FREE;
  }

  protected saveContents(): SavedContents {
    const { firstFreeContent, contentCount, payloads } = this;
    return {
      firstFreeContent,
      records: this.contentInts.slice(0, contentCount << INT_SHIFT),
      payloads: payloads.slice(),
    };
  }

  protected loadContents({ firstFreeContent, records, payloads }: SavedContents): void {
    this.firstFreeContent = firstFreeContent;
    this.contentCount = records.length >> INT_SHIFT;
    while (this.contentInts.length < records.length) atOnce(this.growContents());
    this.contentInts.set(records);
    this.payloads.length = 0;
    for (const payload of payloads) this.payloads.push(payload);
    this.recent.fill(0);
  }
}

export interface SavedContents {
  firstFreeContent: number;
  records: Int32Array;
  payloads: unknown[];
}
