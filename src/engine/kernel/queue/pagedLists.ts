import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { copyInto } from './growArray.ts';
import { EventRecords } from './eventRecords.ts';

/** log2 of the slots per page: `slot >> PAGE_SHIFT` is the page of a slot. */
const PAGE_SHIFT = 5;
/** The last offset in a page, and so also a mask: `slot & LAST_IN_PAGE` is the offset of a slot. */
const LAST_IN_PAGE = (1 << PAGE_SHIFT) - 1;

/** In place of a slot or a page: there is none. Code tests for it with `< 0`. */
export const NONE = -1;

/**
 * Allocates the slots of `EventRecords`, and groups them into numbered append-only lists, which `Ladder` uses as
 * its buckets. A slot is the index of an event's record, a page is a block of 32 consecutive slots, and a list is a
 * chain of pages. Each list has its own pages, so that reading it accesses memory sequentially. Releasing an event
 * leaves a gap, and a page is reused once all its events have been released.
 */
export class PagedLists extends EventRecords {
  /** By list: its first page, or NONE. */
  private firstPage = new Int32Array(0);
  /** By list: the slot after its last one, or 0 if it is empty. */
  private endSlot = new Int32Array(0);
  /** By page: the next of its list, or the next free one; NONE if there is none. */
  private nextPage = new Int32Array(0);
  /** By page: a reference count, which is its number of events, plus one while it is the last page of a list. */
  private pageReferences = new Uint8Array(0);
  private firstFreePage = NONE;
  /** Slots from this index on have never been used. */
  top = 0;
  /** The number of events in the queue. */
  size = 0;

  /** Ensures that `count` lists exist. */
  protected ensureLists(count: number): void {
    if (count <= this.firstPage.length) return;
    this.firstPage = copyInto(this.firstPage, new Int32Array(count * 2).fill(NONE));
    this.endSlot = copyInto(this.endSlot, new Int32Array(count * 2));
  }

  /** The first event of a list, or NONE. */
  protected firstInList(list: number): number {
    const page = this.firstPage[list];
    if (page < 0) return NONE;
    const slot = page << PAGE_SHIFT;
    return this.isFree(slot) ? this.nextInList(slot) : slot;
  }

  /** The event after another in its list, or NONE. */
  protected nextInList(slot: number): number {
    for (let next = slot + 1; ; next++) {
      // Past the end of a page, go on in the next. NONE, shifted, gives a negative slot.
      if ((next & LAST_IN_PAGE) === 0) next = this.nextPage[(next - 1) >> PAGE_SHIFT] << PAGE_SHIFT;
      if (next < 0) return NONE;
      if (!this.isFree(next)) return next;
    }
  }

  /**
   * Copies the slots of a detached list that has no gaps, and returns their number. It stops when `into` has no
   * room for a whole page.
   */
  protected copySlots(first: number, into: Int32Array): number {
    let count = 0;
    let page = first >> PAGE_SHIFT;
    while (page >= 0 && count + LAST_IN_PAGE < into.length) {
      // The last page of a detached list has lost its extra reference, so each count is exact.
      const eventCount = this.pageReferences[page];
      for (let i = 0; i < eventCount; i++) into[count++] = (page << PAGE_SHIFT) | i;
      page = this.nextPage[page];
    }
    return count;
  }

  /** Allocates a slot at the end of a list. */
  protected allocateSlot(list: number): number {
    const end = this.endSlot[list];
    // The list is empty, or its last page is full.
    const needsPage = (end & LAST_IN_PAGE) === 0;
    const slot = needsPage ? this.addPage(list) : end;
    this.endSlot[list] = slot + 1;
    this.pageReferences[slot >> PAGE_SHIFT] += 1;
    this.size += 1;
    return slot;
  }

  /** Appends an empty page to a list, and returns the page's first slot. */
  private addPage(list: number): number {
    const page = this.allocatePage();
    this.nextPage[page] = NONE;
    this.pageReferences[page] = 1;
    this.linkAfterTail(page, list);
    return page << PAGE_SHIFT;
  }

  /** Appends the chain that starts at `page` to a list. The list's former last page loses its extra reference. */
  private linkAfterTail(page: number, list: number): void {
    if (this.firstPage[list] < 0) {
      this.firstPage[list] = page;
      return;
    }
    const last = (this.endSlot[list] - 1) >> PAGE_SHIFT;
    this.nextPage[last] = page;
    this.releasePage(last);
  }

  private allocatePage(): number {
    const page = this.firstFreePage;
    if (page >= 0) {
      this.firstFreePage = this.nextPage[page];
      return page;
    }
    // `top` has reached the end of the storage.
    if (this.top === this.pageReferences.length << PAGE_SHIFT) atOnce(this.grow());
    this.top += 1 << PAGE_SHIFT;
    return (this.top >> PAGE_SHIFT) - 1;
  }

  /** True if adding events may soon need a slow reallocation. A time-sliced caller should run `expand` first. */
  get isNearlyFull(): boolean {
    return this.hasFewSlotsLeft(this.top) || this.hasFewContentsLeft;
  }

  *expand(): Resumable {
    if (this.hasFewSlotsLeft(this.top)) yield* this.grow();
    if (this.hasFewContentsLeft) yield* this.growContents();
  }

  private *grow(): Resumable {
    // Growing by half instead of doubling wastes less memory.
    const pages = Math.max(2, Math.ceil(this.pageReferences.length * 1.5));
    yield* this.growRecords(pages << PAGE_SHIFT);
    this.nextPage = copyInto(this.nextPage, new Int32Array(pages));
    this.pageReferences = copyInto(this.pageReferences, new Uint8Array(pages));
  }

  /** Removes one reference to a page, and frees the page with the last. */
  private releasePage(page: number): void {
    if (--this.pageReferences[page] === 0) this.recyclePage(page);
  }

  private recyclePage(page: number): void {
    this.nextPage[page] = this.firstFreePage;
    this.firstFreePage = page;
  }

  /** Frees the slot of an event that has been taken. */
  release(slot: number): void {
    this.clearSlot(slot);
    this.releasePage(slot >> PAGE_SHIFT);
  }

  /** Moves an event to the end of a list and returns its new slot. */
  protected moveToList(slot: number, list: number): number {
    const newSlot = this.allocateSlot(list);
    this.moveRecord(slot, newSlot);
    this.releasePage(slot >> PAGE_SHIFT);
    this.size -= 1;
    return newSlot;
  }

  /** Puts the events of a list at the end of another. */
  protected joinLists(list: number, onto: number): void {
    if (this.firstPage[list] < 0) return;
    this.linkAfterTail(this.firstPage[list], onto);
    this.endSlot[onto] = this.endSlot[list];
    this.firstPage[list] = NONE;
    this.endSlot[list] = 0;
  }

  /**
   * Empties a list and returns its first slot, or NONE. The events stay linked, and each page is freed with its
   * last event.
   */
  protected detachList(list: number): number {
    const first = this.firstInList(list);
    if (first >= 0) this.closeList(list);
    return first;
  }

  private closeList(list: number): void {
    this.releasePage((this.endSlot[list] - 1) >> PAGE_SHIFT);
    this.firstPage[list] = NONE;
    this.endSlot[list] = 0;
  }

  /** Removes `slot`, the first of a list without gaps, from that list. Returns the new first slot, or NONE. */
  protected advanceHead(list: number, slot: number): number {
    if (slot + 1 === this.endSlot[list]) {
      this.closeList(list);
      return NONE;
    }
    if ((slot & LAST_IN_PAGE) < LAST_IN_PAGE) return slot + 1;
    this.firstPage[list] = this.nextPage[slot >> PAGE_SHIFT];
    return this.firstPage[list] << PAGE_SHIFT;
  }

  /** Removes all events. */
  protected clearLists(): void {
    this.clearRecords();
    this.firstPage.fill(NONE);
    this.endSlot.fill(0);
    this.firstFreePage = NONE;
    this.top = this.size = 0;
  }
}
