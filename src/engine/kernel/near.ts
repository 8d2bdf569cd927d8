import { lowestBit } from '../mathematics/bits.ts';
import { Heap } from './heap.ts';
import { longer } from './longer.ts';
import type { Records } from './records.ts';

/** Cells of a bucket for each of its events, so that most stand alone in theirs; and at most, so that they stay near the processor. */
const CELLS_AN_EVENT = 8;
const CELLS_AT_MOST = 32_768;
/** Cells that one word of `groups` stands for. */
const GROUP = 1024;

const none = new Int32Array(0);

/**
 * The events of the bucket at hand, dealt out to cells by their time. Only those that share the cell at hand are compared with each other, in
 * a heap: a processor guesses half of such comparisons wrong, and waits after each wrong guess.
 */
export class Near {
  private readonly heap: Heap;
  /** The event that has the cell at hand to itself, or -1; the heap is then empty. */
  private alone = -1;
  /** Events in cells, as they came, two numbers each: the slot, and the place here of the one before in its cell. Place 0 is none. */
  private dealt = new Int32Array(16);
  private end = 2;
  /** Those from here on have only been told their cell, which stands in the place of the one before. */
  private linked = 2;
  /** How many of them wait for their cell's turn. */
  private waiting = 0;
  /** By cell: the place of the last event that came. */
  private cells = none;
  /** A bit for each cell that holds anything, and one for each word of those: empty cells are never looked at. */
  private taken = none;
  private groups = none;
  private cellCount = 0;
  private cursor = 0;

  constructor(records: Records) {
    this.heap = new Heap(records);
  }

  /** Begins a bucket, which will hold about as many events as the one before. That one is done. */
  begin(): void {
    this.cellCount = Math.min(CELLS_AT_MOST, GROUP + (this.end >> 1) * CELLS_AN_EVENT);
    this.cursor = -1;
    this.end = this.linked = 2;
    if (this.cellCount <= this.cells.length) return;
    const groups = Math.ceil(this.cellCount / GROUP);
    this.groups = new Int32Array(groups);
    this.taken = new Int32Array(groups * 32);
    this.cells = new Int32Array(groups * GROUP);
  }

  /** Takes all events out, in no order: there may be a hundred thousand in one cell. */
  takeAll(each: (slot: number) => void): void {
    while (this.first() >= 0) {
      if (this.alone >= 0) each(this.alone);
      else for (const slot of this.heap.takeAll()) each(slot);
      this.alone = -1;
    }
  }

  /** Adds an event that is due at `share`, below 1, of the bucket's time; below 0 it is overdue. */
  add(slot: number, share: number): void {
    const cell = share > 0 ? (share * this.cellCount) | 0 : 0;
    if (cell <= this.cursor) {
      this.compare(slot);
      return;
    }
    if (this.end === this.dealt.length) this.dealt = longer(this.dealt, new Int32Array(this.end * 2));
    const { dealt, end } = this;
    dealt[end] = slot;
    dealt[end + 1] = cell;
    this.end = end + 2;
    this.waiting += 1;
  }

  /** Puts events into their cells, all that have come at one go: so that none waits for the record of another to come from memory. */
  private link(): void {
    const { cells, taken, groups, dealt, end } = this;
    for (let at = this.linked; at < end; at += 2) {
      const cell = dealt[at + 1];
      const before = cells[cell];
      const bits = taken[cell >> 5];
      const words = groups[cell >> 10];
      dealt[at + 1] = before;
      cells[cell] = at;
      taken[cell >> 5] = bits | (1 << cell);
      groups[cell >> 10] = words | (1 << (cell >> 5));
    }
    this.linked = end;
  }

  private compare(slot: number): void {
    if (this.alone >= 0) this.heap.push(this.alone);
    this.alone = -1;
    this.heap.push(slot);
  }

  /** The slot of the next event, or -1. */
  first(): number {
    if (this.alone >= 0) return this.alone;
    if (this.heap.size > 0) return this.heap.first();
    return this.waiting === 0 ? -1 : this.nextCell();
  }

  private nextCell(): number {
    if (this.linked < this.end) this.link();
    const { cells, taken, groups, dealt } = this;
    let group = (this.cursor + 1) >> 10;
    while (groups[group] === 0) group += 1;
    const words = groups[group];
    const word = (group << 5) | lowestBit(words);
    const bits = taken[word];
    const cell = (word << 5) | lowestBit(bits);
    const rest = bits ^ (1 << cell);
    taken[word] = rest;
    // Only 0 has 32 leading zeros: the bit of a word goes with its last cell.
    groups[group] = words ^ ((Math.clz32(rest) >> 5) << word);
    const last = cells[cell];
    cells[cell] = 0;
    this.cursor = cell;
    if (dealt[last + 1] !== 0) return this.firstOfSeveral(last);
    this.waiting -= 1;
    this.alone = dealt[last];
    return this.alone;
  }

  private firstOfSeveral(last: number): number {
    for (let at = last; at !== 0; at = this.dealt[at + 1]) this.heap.push(this.dealt[at]);
    this.waiting -= this.heap.size;
    return this.heap.first();
  }

  /** Takes the event out that `first` has answered. */
  pop(): void {
    if (this.alone >= 0) this.alone = -1;
    else this.heap.pop();
  }
}
