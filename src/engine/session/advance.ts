import type { Resumable } from '../contract/resumable.ts';
import { advanceResumable } from '../kernel/advanceResumable.ts';
import type { World } from '../kernel/world.ts';

/** These limits keep a session within a browser tab's memory, and end a run in which time stops advancing. */
export const MAX_MESSAGES_IN_FLIGHT = 4_000_000;
const MAX_WORK_PER_INSTANT = 50_000_000;
/** The most work done in one call of `advanceResumable`. */
const MAX_WORK_PER_CALL = 20_000;

/** Real time, supplied by the caller. It decides when to pause and take checkpoints, and never affects results. */
export interface Timer {
  /** Milliseconds. */
  now(): number;
  /** True when the current time slice is used up. */
  isLate: () => boolean;
}

/**
 * Advances towards `until`, stopping early at the end of a time slice, when no event remains or when
 * `afterEvent` returns true. It always handles all events of the instant at which it stops.
 */
export function* advanceSlice(
  world: World,
  until: number,
  timer: Timer,
  afterEvent?: () => boolean,
): Resumable {
  // The timer starts a new time slice after each yield, so this remembers that one has run out.
  let wasLate = false;
  const isLate = (): boolean => {
    wasLate ||= timer.isLate();
    return wasLate;
  };
  const shouldStop = (): boolean => afterEvent?.() || wasLate || world.isIdle;
  // `afterEvent` must see every event. Without it, testing `shouldStop` every few events is enough.
  const stopCheck = afterEvent ? 'message' : 'chunk';
  const work = advanceResumable(world, until, MAX_WORK_PER_CALL, shouldStop, isLate, stopCheck);
  while (!work.next().done) {
    wasLate ||= timer.isLate();
    yield;
  }
  yield;
  yield* finishInstant(world, timer);
}

/** Starts the modules without handling any event, by advancing to a time before 0. */
export const startModules = (world: World, timer: Timer): Resumable => advanceWithinLimits(world, -1, timer);

/** Handles every event that is due at the current time. */
export const finishInstant = (world: World, timer: Timer): Resumable =>
  advanceWithinLimits(world, world.now, timer);

/** Advances all the way to `until`, and throws a RangeError if the run exceeds one of the limits. */
function* advanceWithinLimits(world: World, until: number, timer: Timer): Resumable {
  const limit = world.handled + MAX_WORK_PER_INSTANT;
  for (;;) {
    const isDone = yield* advanceResumable(
      world,
      until,
      MAX_WORK_PER_CALL,
      () => false,
      timer.isLate,
      'chunk',
    );
    if (world.transport.inFlight > MAX_MESSAGES_IN_FLIGHT)
      throw new RangeError(
        `agents: ${world.n} agents have more than ${MAX_MESSAGES_IN_FLIGHT / 1e6} million messages in flight; use fewer agents or a sparser topology`,
      );
    if (isDone || world.verdict !== null) return;
    if (world.handled > limit)
      throw new RangeError(
        `agents: ${world.n} agents cause more than ${MAX_WORK_PER_INSTANT / 1e6} million events at ${world.now} s; use fewer agents`,
      );
  }
}
