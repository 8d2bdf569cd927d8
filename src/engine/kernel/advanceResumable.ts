import { HOPS_PER_YIELD } from './transport/outbox.ts';
import { atOnce, type Resumable } from '../contract/resumable.ts';
import type { StopCheck } from './stopCheck.ts';
import type { World } from './world.ts';

/** Work between calls of `isLate`. Reading the clock costs about half as much as a cheap event. */
const CLOCK_INTERVAL = 8;
/** The same from this many agents on, where a run is feasible only if its events are cheap. */
const LARGE_CLOCK_INTERVAL = 64;
const MANY_AGENTS = 10_000;

/**
 * The resumable form of `world.advance`, with identical results. It yields wherever a hook yields, and
 * between events when `isLate` returns true. Returns false if `maxWork` was used up first.
 *
 * It calls the synchronous `world.advance` in a loop, and makes it return early for three reasons: a hook has
 * yielded, the outbox holds messages that were too many to send at once, or a yield is due between two events.
 * Work is counted in `world.handled`, and the outbox starts to hold messages when that reaches `deferFrom`.
 */
export function* advanceResumable(
  world: World,
  until: number,
  maxWork: number,
  stop: () => boolean,
  isLate?: () => boolean,
  check: StopCheck = 'message',
): Resumable<boolean> {
  const workLimit = world.handled + maxWork;
  world.eventWorkLimit = workLimit + world.options.maxWorkPerEvent;
  if (!world.startup.isOver) {
    const hasStarted = yield* runAndFlush(world, world.startup.advanceResumable(maxWork));
    if (!hasStarted) return false;
  }
  const { queue } = world;
  const { outbox } = world.wire;
  const interval = world.n < MANY_AGENTS ? CLOCK_INTERVAL : LARGE_CLOCK_INTERVAL;
  let checkAt = world.handled + interval;
  /** Why `world.advance` returned early: a hook yielded, or a yield is due between two events. */
  const paused: { restOfHook: Resumable | null; isBetweenEvents: boolean } = {
    restOfHook: null,
    isBetweenEvents: false,
  };
  const onPause = (rest: Resumable): void => {
    paused.restOfHook = rest;
  };
  const isYieldDue = (): boolean => {
    checkAt = world.handled + interval;
    outbox.deferFrom = world.handled + HOPS_PER_YIELD;
    paused.isBetweenEvents = queue.needsNextBucket || queue.isNearlyFull || (isLate?.() ?? false);
    return paused.isBetweenEvents;
  };
  const stopsExactly = check !== 'chunk';
  const shouldReturn = (): boolean => {
    // `stop` must not see a half-finished event.
    if (paused.restOfHook !== null) return true;
    const isCheckDue = world.handled >= checkAt || world.isIdle || queue.needsNextBucket;
    if (!isCheckDue) return stopsExactly && stop();
    return outbox.held.length > 0 || stop() || isYieldDue();
  };
  for (;;) {
    // Slow work on the queue is done here, where it can yield. `advance` would do it all at once.
    if (queue.isNearlyFull) yield* queue.expand();
    if (queue.needsNextBucket) yield* queue.nextBucket();
    world.onPause = onPause;
    outbox.deferFrom = world.handled + HOPS_PER_YIELD;
    const hasArrived = world.advance(until, workLimit - world.handled, shouldReturn, check);
    world.onPause = atOnce;
    outbox.deferFrom = Infinity;
    const isEventUnfinished = paused.restOfHook !== null || outbox.held.length > 0;
    if (!isEventUnfinished && !paused.isBetweenEvents) return hasArrived;
    if (isEventUnfinished) {
      yield* paused.restOfHook ? runAndFlush(world, paused.restOfHook) : world.wire.flush();
      if (stop()) return true;
    }
    paused.restOfHook = null;
    paused.isBetweenEvents = false;
    yield;
  }
}

/** Runs a resumable hook, flushing the outbox after each of its steps. */
function* runAndFlush<T>(world: World, work: Resumable<T>): Resumable<T> {
  const { outbox } = world.wire;
  for (;;) {
    outbox.deferFrom = world.handled + HOPS_PER_YIELD;
    const step = work.next();
    outbox.deferFrom = Infinity;
    if (outbox.held.length > 0) yield* world.wire.flush();
    if (world.queue.isNearlyFull) yield* world.queue.expand();
    if (step.done) return step.value;
    yield;
  }
}
