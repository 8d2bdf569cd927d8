import type { Pausing } from '../contract/pausing.ts';
import type { Posted } from './dispatch.ts';
import type { EventQueue } from './queue.ts';

/** Links for which delays are drawn without a pause. */
export const LINKS_AT_ONCE = 4000;

/**
 * One agent that tells a thousand over long ways has a delay drawn for a million links, in a step that cannot pause. No part can see a
 * message before it arrives, so the drawing may wait here until that step is over, and pause then: to the same bits.
 */
export class Outbox {
  /** As `handled` counts: beyond that, long ways and letters in parts wait. Whoever sets it sees `emptying` through before the next event. */
  holdsFrom = Infinity;
  readonly held: Posted[] = [];
  private readonly queue: EventQueue;

  constructor(queue: EventQueue) {
    this.queue = queue;
  }

  *emptying(dispatch: (message: Posted) => void): Pausing {
    const { queue, held } = this;
    const { sequence } = queue;
    let queued = 0;
    let links = 0;
    for (const message of held)
      while (message.count > 0) {
        // The serial number that it would have had among the timers set meanwhile: the hand knows it by that.
        queue.sequence = message.sequence + queued;
        dispatch(message);
        queued = queue.sequence - message.sequence;
        links += message.hops + 1;
        if (links < LINKS_AT_ONCE) continue;
        links = 0;
        if (queue.isCramped) yield* queue.widening();
        yield;
      }
    queue.sequence = sequence + queued;
    held.length = 0;
  }
}
