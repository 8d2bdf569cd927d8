type Values = Float32Array | Int32Array | Uint8Array;

/** Per-agent values at any time, from a time-ordered table of changes. Moving forward reads only the new rows. */
export class StateCursor<T extends Values> {
  private readonly initial: T;
  private readonly times: Float64Array;
  private readonly applyRow: (values: T, row: number) => void;
  private values: T;
  /** The first row that has not been applied. */
  private next = 0;

  constructor(initial: T, times: Float64Array, applyRow: (values: T, row: number) => void) {
    this.initial = initial;
    this.values = initial;
    this.times = times;
    this.applyRow = applyRow;
  }

  /** Returns the same array until a row is applied, so that views can cache by identity. */
  at(time: number): T {
    const { times } = this;
    const movesBack = this.next > 0 && times[this.next - 1] > time;
    if (movesBack) {
      this.values = this.initial;
      this.next = 0;
    }
    // Past the last row the time is undefined, so these comparisons are false.
    if (times[this.next] <= time) this.values = this.values.slice() as T;
    while (times[this.next] <= time) this.applyRow(this.values, this.next++);
    return this.values;
  }
}
