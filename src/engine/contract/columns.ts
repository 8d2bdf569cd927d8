import { atOnce, type Resumable } from './resumable.ts';

/** A numeric table stored by column, so that it can be transferred between threads without copying. */
export type Columns<K extends string> = { count: number } & Record<K, Float64Array>;

/** Maximum rows per block. Growing by blocks avoids copying millions of rows in one step. */
const MAX_BLOCK_ROWS = 65_536;

/** A growing numeric table. Its rows are stored in blocks, each of which has one array per column. */
export class Table<K extends string> {
  private readonly names: readonly K[];
  private readonly fullBlocks: Float64Array[][] = [];
  private currentBlock: Float64Array[];
  /** Rows in the block that is being filled. */
  private rowsInBlock = 0;
  count = 0;

  constructor(...names: K[]) {
    this.names = names;
    this.currentBlock = this.createBlock(64);
  }

  /** Appends a row, with values in the order of the column names. */
  add(...row: number[]): void {
    if (this.rowsInBlock === this.currentBlock[0].length) {
      this.fullBlocks.push(this.currentBlock);
      this.currentBlock = this.createBlock(this.count);
      this.rowsInBlock = 0;
    }
    const { currentBlock, rowsInBlock } = this;
    for (let i = 0; i < row.length; i++) currentBlock[i][rowsInBlock] = row[i];
    this.rowsInBlock += 1;
    this.count += 1;
  }

  /** Removes all rows. The next block is sized to hold as many rows as were removed, up to `MAX_BLOCK_ROWS`. */
  clear(): void {
    const capacity = this.currentBlock[0].length;
    if (this.count > capacity && capacity < MAX_BLOCK_ROWS)
      this.currentBlock = this.createBlock(Math.ceil(1.25 * this.count));
    this.fullBlocks.length = 0;
    this.rowsInBlock = 0;
    this.count = 0;
  }

  /** A copy of all rows. */
  take(): Columns<K> {
    return atOnce(this.takeResumable());
  }

  /** The resumable form of `take`. */
  *takeResumable(): Resumable<Columns<K>> {
    const taken: Record<string, Float64Array> = {};
    for (const [i, name] of this.names.entries()) {
      taken[name] = new Float64Array(this.count);
      let at = 0;
      for (const block of this.fullBlocks) {
        taken[name].set(block[i], at);
        at += block[i].length;
        yield;
      }
      taken[name].set(this.currentBlock[i].subarray(0, this.rowsInBlock), at);
    }
    return { count: this.count, ...taken } as Columns<K>;
  }

  private createBlock(rows: number): Float64Array[] {
    return this.names.map(() => new Float64Array(Math.min(rows, MAX_BLOCK_ROWS)));
  }
}
