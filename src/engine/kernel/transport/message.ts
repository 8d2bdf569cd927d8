import { highOf, joinOrder, PRIORITY_UNIT } from '../queue/events.ts';

/**
 * One event on its way into or out of the queue. Timers and rounds use the same fields. Instances are reused, so copy
 * what you need. Passing an object also avoids boxing the floating-point fields in calls that are not inlined.
 */
export class Message {
  /** The event's type, module, kind and payload flag: see queue/events.ts. */
  meta = 0;
  from = 0;
  to = 0;
  value = NaN;
  payload: unknown = undefined;
  bytes = 0;
  sentAt = NaN;
  /** Arrival time. */
  time = NaN;
  /** `order` above and below bit 32. Most deliveries never need it whole. */
  highOrder = 0;
  lowOrder = 0;

  /** Priority and sequence number, which order simultaneous events. */
  get order(): number {
    return joinOrder(this.highOrder, this.lowOrder);
  }
  set order(order: number) {
    this.highOrder = highOf(order);
    this.lowOrder = order | 0;
  }

  /** The queue's sequence number when it was sent. All messages have priority 1. */
  get serial(): number {
    return this.order - PRIORITY_UNIT;
  }
}

/**
 * Whether a message belongs to a sample of one in `sampling`. Fibonacci hashing spreads the sample evenly, and
 * a sparser sample is a subset of a denser one. Only the low 32 bits of the serial number matter.
 */
export const isSampled = (serial: number, sampling: number): boolean =>
  (Math.imul(serial, 0x9e3779b1) >>> 0) * sampling < 4_294_967_296;
