import type { Resumable } from '../../contract/resumable.ts';
import type { PendingSend } from './dispatch.ts';
import type { EventQueue } from '../queue/eventQueue.ts';

/** Hops whose latency is drawn between yields. */
export const HOPS_PER_YIELD = 4000;

/**
 * Defers expensive sends. Routing to 1,000 agents can draw a million hop latencies inside a hook that cannot
 * yield. Modules cannot observe a message before it arrives, so drawing after the hook gives the same result
 * and can be resumable.
 */
export class Outbox {
  /**
   * Beyond this value of `world.handled`, the count of work done, routed and fragmented messages are deferred. The
   * caller must flush before the next event.
   */
  deferFrom = Infinity;
  /** The deferred messages, in the order of sending. */
  readonly held: PendingSend[] = [];
  private readonly queue: EventQueue;

  constructor(queue: EventQueue) {
    this.queue = queue;
  }

  /** Dispatches all held messages in order, yielding after every `HOPS_PER_YIELD` hops. */
  *drain(dispatch: (message: PendingSend) => void): Resumable {
    const { queue, held } = this;
    const { sequence } = queue;
    // The serial numbers that the held messages, and their duplicates, have taken so far.
    let serialsUsed = 0;
    let hopsSinceYield = 0;
    for (const message of held)
      while (message.count > 0) {
        // Use the serial number that the message would have had without deferral.
        queue.sequence = message.sequence + serialsUsed;
        dispatch(message);
        serialsUsed = queue.sequence - message.sequence;
        hopsSinceYield += message.hops + 1;
        if (hopsSinceYield < HOPS_PER_YIELD) continue;
        hopsSinceYield = 0;
        if (queue.isNearlyFull) yield* queue.expand();
        yield;
      }
    queue.sequence = sequence + serialsUsed;
    held.length = 0;
  }
}
