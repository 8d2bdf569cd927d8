/** Many deadlines share one global timer, which is kept set to the earliest of them. */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { earliestTime, enqueue, type TimeQueue } from '../../../../math/timeQueue.ts';

export function addDeadline(
  deadlines: TimeQueue,
  host: Host,
  timer: number,
  time: number,
  key: number,
): void {
  const isEarliest = enqueue(deadlines, time, key);
  if (isEarliest) host.after(NO_AGENT, timer, Math.max(0, time - host.now));
}

/** Call after handling the deadlines that are due. */
export function rearmTimer(deadlines: TimeQueue, host: Host, timer: number): void {
  const next = earliestTime(deadlines);
  if (next < Infinity) host.after(NO_AGENT, timer, Math.max(0, next - host.now));
}
