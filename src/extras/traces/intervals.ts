export interface Interval {
  start: number;
  end: number;
}

export const totalLength = (intervals: readonly Interval[]): number =>
  intervals.reduce((sum, { start, end }) => sum + (end - start), 0);

/** The most intervals that overlap by more than `tolerance`. */
export function countPeak(intervals: readonly Interval[], tolerance: number): number {
  const long = intervals.filter(({ start, end }) => end - start > tolerance);
  const starts = Float64Array.from(long, ({ start }) => start).toSorted();
  const ends = Float64Array.from(long, ({ end }) => end).toSorted();
  let [peak, ended] = [0, 0];
  for (const [index, start] of starts.entries()) {
    while (ends[ended] <= start + tolerance) ended += 1;
    peak = Math.max(peak, index + 1 - ended);
  }
  return peak;
}

/** The same periods, sorted and without overlap. */
export function union(intervals: readonly Interval[]): Interval[] {
  const merged: Interval[] = [];
  for (const { start, end } of intervals.toSorted((a, b) => a.start - b.start)) {
    const last = merged.at(-1);
    if (last && start <= last.end) last.end = Math.max(last.end, end);
    else merged.push({ start, end });
  }
  return merged;
}

/** The parts of `intervals` outside `holes`. Both must be sorted and without overlap. */
export function subtract<T extends Interval>(intervals: readonly T[], holes: readonly Interval[]): T[] {
  const parts: T[] = [];
  let first = 0;
  for (const interval of intervals) {
    let { start } = interval;
    while (first < holes.length && holes[first].end <= start) first += 1;
    for (let at = first; at < holes.length && holes[at].start < interval.end; at++) {
      if (holes[at].start > start) parts.push({ ...interval, start, end: holes[at].start });
      start = holes[at].end;
    }
    if (start < interval.end) parts.push({ ...interval, start });
  }
  return parts;
}
