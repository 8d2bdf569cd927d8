import { atOnce, type Pausing } from '../contract/pausing.ts';
import type { World } from './world.ts';

/** What is handled until `isLate` is asked again: a look at the clock costs half as much as a light event. */
const UNASKED = 8;

/**
 * `world.advance` for one who is waited for, to the same bits. It pauses wherever a part does, and between events if `isLate` says so: what an
 * event costs no count can tell, and the engine has no clock of its own.
 */
export function* stride(
  world: World,
  until: number,
  atMost: number,
  stop: () => boolean,
  isLate?: () => boolean,
): Pausing<boolean> {
  const last = world.handled + atMost;
  world.refusedFrom = last + world.options.atOnceAtMost;
  if (!world.beginning.isOver && !(yield* world.beginning.goingOn(atMost))) return false;
  let askedAt = world.handled;
  for (;;) {
    const paused: { within?: Pausing; after?: boolean } = {};
    world.onPause = (rest) => {
      paused.within = rest;
    };
    const isThere = world.advance(until, last - world.handled, () => {
      // Half an event is not to be judged.
      if (paused.within || stop()) return true;
      if (!isLate || world.handled < askedAt + UNASKED) return false;
      askedAt = world.handled;
      paused.after = isLate();
      return paused.after;
    });
    world.onPause = atOnce;
    if (paused.within) {
      yield* paused.within;
      if (stop()) return true;
    } else if (!paused.after) return isThere;
    yield;
  }
}
