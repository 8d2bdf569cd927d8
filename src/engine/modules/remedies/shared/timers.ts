import { type Host, NO_AGENT } from '../../../contract/host.ts';
import { type TimeQueue, earliestTime, dequeue } from '../../../math/timeQueue.ts';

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
