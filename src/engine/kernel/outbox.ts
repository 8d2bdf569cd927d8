import type { Pausing } from '../contract/pausing.ts';
import type { EventQueue } from './queue.ts';

/** Links for which delays are drawn without a pause. */
export const LINKS_AT_ONCE = 4000;

/** A message that has been counted and has its turn on its sender's uplink, but whose fate is yet to be drawn. */
export interface Posted {
  meta: number;
  from: number;
  to: number;
  value: number;
  payload: unknown;
  bytes: number;
  hops: number;
  /** There was no way when it was sent. */
  isCut: boolean;
  /** When it has left the uplink, and the seconds that it takes there. */
  departure: number;
  leaving: number;
  /** The queue's, when it was sent. */
  sequence: number;
}

/**
 * One agent that tells a thousand over long ways has a delay drawn for a million links, in a step that cannot pause. No part can see a
 * message before it arrives, so the drawing may wait here until that step is over, and pause then: to the same bits.
 */
export class Outbox {
  /** As `handled` counts: beyond that, long ways and letters wait. Whoever sets it sees `emptying` through before the next event. */
  holdsFrom = Infinity;
  /** Messages in a row that differ only in their values 0, 1, 2, …, as the parts of a letter do, stand here once. */
  readonly held: { message: Posted; count: number }[] = [];
  private readonly queue: EventQueue;

  constructor(queue: EventQueue) {
    this.queue = queue;
  }

  hold(message: Posted): void {
    const last = this.held.at(-1);
    if (last && follows(last.message, message, last.count)) last.count += 1;
    else this.held.push({ message, count: 1 });
  }

  *emptying(dispatch: (message: Posted) => void): Pausing {
    const { queue, held } = this;
    const { sequence } = queue;
    let queued = 0;
    let links = 0;
    for (const { message, count } of held)
      for (let i = 0; i < count; i++) {
        // The serial number that it would have had among the timers set meanwhile: the hand knows it by that.
        queue.sequence = message.sequence + queued;
        dispatch(message);
        queued = queue.sequence - message.sequence;
        message.value += 1;
        message.departure += message.leaving;
        links += message.hops + 1;
        if (links < LINKS_AT_ONCE) continue;
        links = 0;
        yield;
      }
    queue.sequence = sequence + queued;
    held.length = 0;
  }
}

const follows = (a: Posted, b: Posted, count: number): boolean =>
  a.value === 0 &&
  b.value === count &&
  a.to === b.to &&
  a.from === b.from &&
  a.meta === b.meta &&
  a.payload === b.payload &&
  a.bytes === b.bytes &&
  a.hops === b.hops &&
  a.isCut === b.isCut &&
  a.sequence === b.sequence;
