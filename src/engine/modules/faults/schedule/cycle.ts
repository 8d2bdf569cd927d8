// The schedule of a network or a link, on which faulty and healthy periods alternate. Each function returns the
// seconds until the next change between the two, or Infinity.
import {
  type Clock,
  hasScheduleEnded,
  movesFaultEnd,
  movesNextFault,
  type Occurrence,
  resampleInterval,
  sampleInterval,
  sampleOccurrence,
  secondsLeft,
  type Timing,
} from './timing.ts';

export interface Cycle {
  /** Null in a healthy period. */
  occurrence: Occurrence | null;
  lastEnd: number | null;
  /** True once the end time has prevented a fault. */
  isStopped: boolean;
}

export const createCycle = (): Cycle => ({ occurrence: null, lastEnd: null, isStopped: false });

/** Ends the current period and starts the next. */
export function advanceCycle(cycle: Cycle, clock: Clock, values: Timing): number {
  if (cycle.occurrence) {
    cycle.occurrence = null;
    cycle.lastEnd = clock.now;
    return sampleInterval(clock, values);
  }
  cycle.isStopped = hasScheduleEnded(clock, values);
  if (cycle.isStopped) return Infinity;
  cycle.occurrence = sampleOccurrence(clock, values);
  return secondsLeft(clock, values, cycle.occurrence);
}

/** Applies a live change of `key`. Returns null if the current period stays as it is. */
export function retimeCycle(cycle: Cycle, clock: Clock, values: Timing, key: string): number | null {
  if (cycle.occurrence) {
    if (key === 'lastsSeconds') cycle.occurrence = sampleOccurrence(clock, values, cycle.occurrence.start);
    return movesFaultEnd(key) ? secondsLeft(clock, values, cycle.occurrence) : null;
  }
  if (!movesNextFault(values, key, cycle.isStopped)) return null;
  cycle.isStopped = false;
  return resampleInterval(clock, values, cycle.lastEnd);
}
