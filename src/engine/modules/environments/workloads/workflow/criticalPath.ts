/**
 * The critical path of a run: the chain of visits that decided its time. A visit is one execution of a node,
 * with all its parallel copies. `splitTime` says what the time along this path was spent on.
 */
import type { Run } from './simulate.ts';

/** Seconds that sum to the time of a run. */
export interface TimeParts {
  /** The mean time of a node's copies, on the node's first visit. */
  calls: number;
  /** What the slowest copy adds to the mean one. */
  slowest: number;
  /** What failed attempts and their waits add to that. */
  retries: number;
  /** What other calls on a shared server add to that. */
  sharing: number;
  /** What the provider's limits add to that. */
  queueing: number;
  /** Like `calls`, for the later visits of a node in a loop. */
  repeats: number;
}

export const noTime = (): TimeParts => ({
  calls: 0,
  slowest: 0,
  retries: 0,
  sharing: 0,
  queueing: 0,
  repeats: 0,
});

/** The visits from the start to `last`. A visit's blocker is the one whose end made it ready, or -1 for the start. */
export function criticalPath({ blockers }: Run, last: number): number[] {
  const path: number[] = [];
  for (let visit = last; visit >= 0; visit = blockers[visit]) path.push(visit);
  return path.reverse();
}

/** By call: its attempts and retry waits as they would be alone, and what a shared server added to them. */
function sumSpansByCall({ calls, spans }: Run): { ownSeconds: number[]; slowdowns: number[] } {
  const ownSeconds = calls.map(() => 0);
  const slowdowns = calls.map(() => 0);
  for (const { call, kind, from, to, slowedBy = 0 } of spans) {
    if (kind === 'attempt' || kind === 'retryWait') ownSeconds[call] += to - from - slowedBy;
    slowdowns[call] += slowedBy;
  }
  return { ownSeconds, slowdowns };
}

/**
 * For a run that has not failed. Adds the causes one at a time: a part is how much the slowest copy of a visit grows once that cause is
 * included. Following only the copy that finished last would count the spread of call times as queueing
 * whenever there is a queue.
 */
export function splitTime(run: Run): TimeParts {
  const { visits, calls, readyAt, endedAt } = run;
  const parts = noTime();
  const { ownSeconds, slowdowns } = sumSpansByCall(run);
  // The start makes no calls, and is skipped.
  for (const visit of criticalPath(run, run.lastVisit).slice(1)) {
    const { firstCall, copies, repeat } = visits[visit];
    let [sum, slowest, withRetries, withSharing] = [0, 0, 0, 0];
    for (let call = firstCall; call < firstCall + copies; call++) {
      sum += calls[call].seconds;
      slowest = Math.max(slowest, calls[call].seconds);
      withRetries = Math.max(withRetries, ownSeconds[call]);
      withSharing = Math.max(withSharing, ownSeconds[call] + slowdowns[call]);
    }
    const mean = sum / copies;
    parts[repeat > 0 ? 'repeats' : 'calls'] += mean;
    parts.slowest += dropRounding(slowest - mean, run);
    parts.retries += dropRounding(withRetries - slowest, run);
    parts.sharing += dropRounding(withSharing - withRetries, run);
    parts.queueing += dropRounding(endedAt[visit] - readyAt[visit] - withSharing, run);
  }
  return parts;
}

/** A part that does not occur must be exactly 0, so that the breakdown leaves it out. */
const dropRounding = (seconds: number, run: Run): number => (seconds > 1e-9 * run.seconds ? seconds : 0);
