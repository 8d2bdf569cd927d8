import { type Host, NO_AGENT } from '../../../contract/host.ts';
import { type TimeQueue, earliestTime, dequeue, retime } from '../../../math/timeQueue.ts';

/**
 * Multiplexes a queue of deadlines onto one module timer. Call it when the timer fires: it returns the key
 * that is due and sets the timer for the next one.
 */
export function popDueTimer(queue: TimeQueue, host: Host, timer: number): number {
  const key = dequeue(queue);
  const next = earliestTime(queue);
  if (next < Infinity) host.after(NO_AGENT, timer, Math.max(0, next - host.now));
  return key;
}

/** Moves the deadlines after a live change. One in the past is due now, and one at Infinity is removed. */
export function moveDeadlines(
  queue: TimeQueue,
  host: Host,
  timer: number,
  timeOf: (time: number, key: number) => number,
): void {
  retime(queue, (time, key) => Math.max(host.now, timeOf(time, key)));
  const next = earliestTime(queue);
  if (next < Infinity) host.after(NO_AGENT, timer, next - host.now);
  else host.cancel(NO_AGENT, timer);
}
