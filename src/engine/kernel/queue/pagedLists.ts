import { atOnce, type Resumable } from '../../contract/resumable.ts';
import { copyInto } from './growArray.ts';
import { EventRecords } from './eventRecords.ts';

/** log2 of the slots per page: `slot >> PAGE_SHIFT` is the page of a slot. */
const PAGE_SHIFT = 5;
/** The last offset in a page, and so also a mask: `slot & LAST_IN_PAGE` is the offset of a slot. */
const LAST_IN_PAGE = (1 << PAGE_SHIFT) - 1;

/**
 * Numbered append-only lists of events. Each has its own pages, so that reading a list accesses memory
 * sequentially. A page is a block of 32 consecutive slots, and a list is a chain of pages. A page is reused once
 * all its events have been released.
 */
export class PagedLists extends EventRecords {
  /** By list: its first page, -1 if it has none, and the slot after its last one. */
  private heads = new Int32Array(0);
  private end = new Int32Array(0);
  /** By page: the next of its list, or the next free one; -1 if there is none. */
  private nextPage = new Int32Array(0);
  /** By page: its number of events, plus one while it is the tail of a list. */
  private pageUses = new Uint8Array(0);
  private firstFreePage = -1;
  /** Slots from this index on have never been used. */
  top = 0;
  size = 0;

  /** Ensures that `count` lists exist. */
  protected makeLists(count: number): void {
    if (count <= this.heads.length) return;
    this.heads = copyInto(this.heads, new Int32Array(count * 2).fill(-1));
    this.end = copyInto(this.end, new Int32Array(count * 2));
  }

  /** The first event of a list, or -1. */
  protected firstIn(list: number): number {
    const page = this.heads[list];
    if (page < 0) return -1;
    const slot = page << PAGE_SHIFT;
    return this.isFree(slot) ? this.after(slot) : slot;
  }

  /** The event after another in its list, or -1. */
  protected after(slot: number): number {
    for (let next = slot + 1; ; next++) {
      // Past the end of a page, go on in the next. A page number of -1 gives a negative slot.
      if ((next & LAST_IN_PAGE) === 0) next = this.nextPage[(next - 1) >> PAGE_SHIFT] << PAGE_SHIFT;
      if (next < 0) return -1;
      if (!this.isFree(next)) return next;
    }
  }

  /** Copies the slots of a detached list without gaps, as far as they fit, and returns their number. */
  protected listFrom(first: number, into: Int32Array): number {
    let count = 0;
    for (
      let page = first >> PAGE_SHIFT;
      page >= 0 && count + LAST_IN_PAGE < into.length;
      page = this.nextPage[page]
    ) {
      const events = this.pageUses[page];
      for (let i = 0; i < events; i++) into[count++] = (page << PAGE_SHIFT) | i;
    }
    return count;
  }

  /** Allocates a slot at the end of a list. */
  protected allocateSlot(list: number): number {
    const end = this.end[list];
    const slot = (end & LAST_IN_PAGE) === 0 ? this.addPage(list) : end;
    this.end[list] = slot + 1;
    this.pageUses[slot >> PAGE_SHIFT] += 1;
    this.size += 1;
    return slot;
  }

  private addPage(list: number): number {
    const page = this.allocatePage();
    this.nextPage[page] = -1;
    this.pageUses[page] = 1;
    this.append(page, list);
    return page << PAGE_SHIFT;
  }

  /** Links pages after a list's tail page, which is then closed. */
  private append(page: number, list: number): void {
    if (this.heads[list] < 0) {
      this.heads[list] = page;
      return;
    }
    const last = (this.end[list] - 1) >> PAGE_SHIFT;
    this.nextPage[last] = page;
    this.releasePage(last);
  }

  private allocatePage(): number {
    const page = this.firstFreePage;
    if (page >= 0) {
      this.firstFreePage = this.nextPage[page];
      return page;
    }
    if (this.top === this.pageUses.length << PAGE_SHIFT) atOnce(this.grow());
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
    const pages = Math.max(2, Math.ceil(this.pageUses.length * 1.5));
    yield* this.growRecords(pages << PAGE_SHIFT);
    this.nextPage = copyInto(this.nextPage, new Int32Array(pages));
    this.pageUses = copyInto(this.pageUses, new Uint8Array(pages));
  }

  private releasePage(page: number): void {
    if (--this.pageUses[page] === 0) this.recyclePage(page);
  }

  private recyclePage(page: number): void {
    this.nextPage[page] = this.firstFreePage;
    this.firstFreePage = page;
  }

  /** Frees the slot of an event that has been taken. */
  release(slot: number): void {
    this.clear(slot);
    this.releasePage(slot >> PAGE_SHIFT);
  }

  /** Moves an event to the end of a list and returns its new slot. */
  protected move(slot: number, list: number): number {
    const place = this.allocateSlot(list);
    this.moveRecord(slot, place);
    this.releasePage(slot >> PAGE_SHIFT);
    this.size -= 1;
    return place;
  }

  /** Puts the events of a list at the end of another. */
  protected join(list: number, onto: number): void {
    if (this.heads[list] < 0) return;
    this.append(this.heads[list], onto);
    this.end[onto] = this.end[list];
    this.heads[list] = -1;
    this.end[list] = 0;
  }

  /**
   * Empties a list and returns its first slot, or -1. The events stay linked, and each page is freed with its
   * last event.
   */
  protected detach(list: number): number {
    const first = this.firstIn(list);
    if (first >= 0) this.close(list);
    return first;
  }

  private close(list: number): void {
    this.releasePage((this.end[list] - 1) >> PAGE_SHIFT);
    this.heads[list] = -1;
    this.end[list] = 0;
  }

  /** Advances a list's head past `slot`. Returns the new head, or -1. */
  protected advanceHead(list: number, slot: number): number {
    if (slot + 1 === this.end[list]) {
      this.close(list);
      return -1;
    }
    if ((slot & LAST_IN_PAGE) < LAST_IN_PAGE) return slot + 1;
    this.heads[list] = this.nextPage[slot >> PAGE_SHIFT];
    return this.heads[list] << PAGE_SHIFT;
  }

  /** Removes all events. */
  protected empty(): void {
    this.clearRecords();
    this.heads.fill(-1);
    this.end.fill(0);
    this.firstFreePage = -1;
    this.top = this.size = 0;
  }
}
