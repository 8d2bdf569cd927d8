/** Rows per block. */
const BLOCK = 128;

/** Finds the rows whose time interval overlaps a range, by skipping blocks of rows that cannot. */
export class IntervalIndex {
  /** By block: the earliest start and the latest end of its rows. */
  private readonly earliest: number[] = [];
  private readonly latest: number[] = [];
  private starts: Float64Array = new Float64Array(0);
  private ends: Float64Array = new Float64Array(0);

  /** Indexes the columns. Rows before `firstChanged` are the same as in the previous call. */
  update(starts: Float64Array, ends: Float64Array, firstChanged = 0): void {
    this.starts = starts;
    this.ends = ends;
    for (let block = Math.floor(firstChanged / BLOCK); block * BLOCK < starts.length; block++) {
      let earliest = Infinity;
      let latest = -Infinity;
      const end = Math.min(starts.length, (block + 1) * BLOCK);
      for (let row = block * BLOCK; row < end; row++) {
        if (starts[row] < earliest) earliest = starts[row];
        if (ends[row] > latest) latest = ends[row];
      }
      this.earliest[block] = earliest;
      this.latest[block] = latest;
    }
  }

  /** Visits rows with start <= to and end >= from, in row order. */
  forEach(from: number, to: number, visit: (row: number) => void): void {
    const { starts, ends } = this;
    for (let block = 0; block * BLOCK < starts.length; block++) {
      if (this.earliest[block] > to || this.latest[block] < from) continue;
      const end = Math.min(starts.length, (block + 1) * BLOCK);
      for (let row = block * BLOCK; row < end; row++) if (starts[row] <= to && ends[row] >= from) visit(row);
    }
  }
}
