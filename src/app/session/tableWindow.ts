import { type Splice, TABLE_WINDOW } from '../../engine/contract/session.ts';

/** The window overshoots by this factor before old rows go, so that they are not moved on every update. */
const SLACK = 1.25;

/** Long buffers grow in large steps, because copying into new memory is slow. */
const GROWTH_FACTOR = { short: 1.5, long: 6 };
const MIN_LONG_ROWS = 10_000;

/** Part of a table. Every property other than `count` is a column, as a `Float64Array`. */
type Rows = { count: number };

const columnOf = (rows: Rows, name: string): Float64Array => Reflect.get(rows, name);

/** The new length of a buffer that has become too short for `needed` rows. */
function capacityFor(needed: number): number {
  const fullWindow = TABLE_WINDOW * SLACK;
  const grown = Math.min(GROWTH_FACTOR[needed < MIN_LONG_ROWS ? 'short' : 'long'] * needed, fullWindow);
  return Math.ceil(SLACK * Math.max(needed, grown));
}

/**
 * The page's copy of one table of a live run, such as its messages, with a buffer for each column. It keeps only about
 * the latest `TABLE_WINDOW` rows. In each buffer, rows up to `count` are final and visible, and rows from there up to
 * `stored` are hidden by a rewind. Pending rows, which each update replaces, are written from `count` on.
 */
export class TableWindow {
  /** The first row of the last returned view that differs from the view before it. */
  firstChanged = 0;
  private readonly buffers = new Map<string, Float64Array>();
  /** Index in the whole run of the first row held. */
  private offset = 0;
  private count = 0;
  /** Exceeds `count` after a rewind: later rows stay hidden in the buffers, for a jump forward to a checkpoint. */
  private stored = 0;
  /** The hidden rows that pending rows currently overwrite. */
  private covered: Float64Array[] = [];

  constructor(empty: Rows) {
    for (const name of Object.keys(empty)) if (name !== 'count') this.buffers.set(name, new Float64Array(0));
  }

  get startsAtFirstRow(): boolean {
    return this.offset === 0;
  }

  /** Of the rows held. The rest of a long buffer takes no memory until it is written to. */
  get bytes(): number {
    return this.stored * this.buffers.size * Float64Array.BYTES_PER_ELEMENT;
  }

  /**
   * Replaces the rows from `splice.start` on, and appends the `pending` rows, such as messages in
   * flight. Returns a view of the columns, which is valid until the next call.
   */
  apply(splice: Splice<Rows> | undefined, pending: Rows | undefined): Rows {
    this.restoreCovered();
    this.firstChanged = this.count;
    if (splice) this.applySplice(splice);
    if (this.count > TABLE_WINDOW * SLACK) this.evict(this.count - TABLE_WINDOW);
    const viewLength = this.count + (pending?.count ?? 0);
    this.saveCovered(viewLength);
    if (pending) this.writeAtEnd(pending);
    const columns = [...this.buffers].map(([name, buffer]) => [name, buffer.subarray(0, viewLength)]);
    return { count: viewLength, ...Object.fromEntries(columns) };
  }

  private applySplice({ start, rows }: Splice<Rows>): void {
    this.moveTo(start);
    this.firstChanged = Math.min(this.firstChanged, this.count);
    this.writeAtEnd(rows);
    this.count += rows.count;
    this.stored = Math.max(this.stored, this.count);
  }

  /** Copies the hidden rows that pending rows up to `end` are about to overwrite. */
  private saveCovered(end: number): void {
    const coveredEnd = Math.min(end, this.stored);
    this.covered = Array.from(this.buffers.values(), (buffer) => buffer.slice(this.count, coveredEnd));
  }

  private restoreCovered(): void {
    const buffers = [...this.buffers.values()];
    this.covered.forEach((rows, column) => buffers[column].set(rows, this.count));
  }

  /** Makes row `start` of the whole run the next one to write. If it is outside the buffers, they are emptied. */
  private moveTo(start: number): void {
    if (start < this.offset || start > this.offset + this.stored) {
      this.offset = start;
      this.stored = 0;
    }
    this.count = start - this.offset;
  }

  /** Drops the oldest rows. */
  private evict(rows: number): void {
    for (const buffer of this.buffers.values()) buffer.copyWithin(0, rows, this.stored);
    this.stored -= rows;
    this.offset += rows;
    this.count -= rows;
    this.firstChanged = 0;
  }

  private writeAtEnd(rows: Rows): void {
    const needed = this.count + rows.count;
    for (const [name, old] of this.buffers) {
      const buffer = needed > old.length ? new Float64Array(capacityFor(needed)) : old;
      if (buffer !== old) buffer.set(old);
      buffer.set(columnOf(rows, name), this.count);
      this.buffers.set(name, buffer);
    }
  }
}
