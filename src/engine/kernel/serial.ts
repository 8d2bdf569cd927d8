import { LOST, MESSAGE } from './events.ts';
import { type EventQueue, PRIORITY_UNIT } from './queue.ts';

/** Serial number of the event in a slot: its order without the priority. */
export const serialOf = (queue: EventQueue, slot: number): number => queue.order(slot) % PRIORITY_UNIT;

/** The hand's drop: turns the message of a serial number into a lost one, if it is still in flight. */
export function drop(queue: EventQueue, serial: number): void {
  queue.unpack();
  for (let slot = 0; slot < queue.top; slot++)
    if ((queue.meta(slot) & 7) === MESSAGE && serialOf(queue, slot) === serial)
      return queue.alter(slot, queue.order(slot), (queue.meta(slot) & ~7) | LOST);
}
