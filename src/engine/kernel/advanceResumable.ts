import { HOPS_PER_YIELD } from './transport/outbox.ts';
import { atOnce, type Resumable } from '../contract/resumable.ts';
import type { StopCheck } from './stopCheck.ts';
import type { World } from './world.ts';

/** Units of work between calls of `isLate`. Reading the clock costs about half as much as a cheap event. */
const CLOCK_INTERVAL = 8;
/** The interval from `MANY_AGENTS` on, where a run is feasible only if its events are cheap. */
const LARGE_CLOCK_INTERVAL = 64;
const MANY_AGENTS = 10_000;

/**
 * `world.advance` as a generator, with identical results, so that a worker stays responsive during a run. It
 * yields wherever a module's hook yields, and between events when `isLate` says that the time slice is used up.
 * Returns false if `maxWork` was used up first. Work is counted in `world.handled`. `stop` ends the run early, and
 * `check` says how often it must be tested.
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
  const { queue, transport } = world;
  const slicer = new TimeSlicer(world, stop, isLate, check);
  for (;;) {
    // Slow work on the queue is done here, where it can yield. `world.advance` would do it all at once.
    if (queue.isNearlyFull) yield* queue.expand();
    if (queue.needsNextBucket) yield* queue.nextBucket();
    const result = slicer.runSlice(until, workLimit);
    const { restOfHook, isYieldDue } = slicer;
    const isEventUnfinished = restOfHook !== null || transport.outbox.held.length > 0;
    if (!isEventUnfinished && !isYieldDue) return result;
    if (isEventUnfinished) {
      yield* restOfHook ? runAndFlush(world, restOfHook) : transport.flush();
      if (stop()) return true;
    }
    yield;
  }
}

/**
 * Calls the synchronous `world.advance`, and makes it return early for any of three reasons: a hook has yielded,
 * the outbox holds messages that were too many to send at once, or a yield is due between two events.
 */
class TimeSlicer {
  /** The part of a hook that has not run, if the last slice ended because the hook yielded. */
  restOfHook: Resumable | null = null;
  /** Whether the last slice ended between two events, because time ran out or the queue needs slow work. */
  isYieldDue = false;
  private readonly world: World;
  private readonly stop: () => boolean;
  private readonly isLate: (() => boolean) | undefined;
  private readonly check: StopCheck;
  /** The work between two checks for a yield, and the value of `world.handled` at which the next is due. */
  private readonly interval: number;
  private nextCheckAt: number;

  constructor(world: World, stop: () => boolean, isLate: (() => boolean) | undefined, check: StopCheck) {
    this.world = world;
    this.stop = stop;
    this.isLate = isLate;
    this.check = check;
    this.interval = world.n < MANY_AGENTS ? CLOCK_INTERVAL : LARGE_CLOCK_INTERVAL;
    this.nextCheckAt = world.handled + this.interval;
  }

  /** Returns the result of `world.advance`, which is final only if the slice did not end early. */
  runSlice(until: number, workLimit: number): boolean {
    const { world } = this;
    this.restOfHook = null;
    this.isYieldDue = false;
    // The world passes a hook that has yielded to `onPause`, which normally runs it to its end.
    world.onPause = this.keepRestOfHook;
    limitSending(world);
    const result = world.advance(until, workLimit - world.handled, this.shouldEndSlice, this.check);
    world.onPause = atOnce;
    liftSendingLimit(world);
    return result;
  }

  private readonly keepRestOfHook = (rest: Resumable): void => {
    this.restOfHook = rest;
  };

  /** `world.advance` calls this after each event. */
  private readonly shouldEndSlice = (): boolean => {
    // `stop` must not see a half-finished event.
    if (this.restOfHook !== null) return true;
    const { world } = this;
    const isCheckDue = world.handled >= this.nextCheckAt || world.isIdle || world.queue.needsNextBucket;
    // A stop condition of the kind 'chunk' is tested only at the checks, and the others after every event.
    if (!isCheckDue) return this.check !== 'chunk' && this.stop();
    return world.transport.outbox.held.length > 0 || this.stop() || this.checkForYield();
  };

  private checkForYield(): boolean {
    const { world } = this;
    this.nextCheckAt = world.handled + this.interval;
    limitSending(world);
    const queueNeedsWork = world.queue.needsNextBucket || world.queue.isNearlyFull;
    this.isYieldDue = queueNeedsWork || (this.isLate?.() ?? false);
    return this.isYieldDue;
  }
}

/** After `HOPS_PER_YIELD` more units of work, costly messages wait in the outbox, whose flush can yield. */
function limitSending(world: World): void {
  world.transport.outbox.deferFrom = world.handled + HOPS_PER_YIELD;
}

function liftSendingLimit(world: World): void {
  world.transport.outbox.deferFrom = Infinity;
}

/** Runs a resumable hook, flushing the outbox after each of its steps. */
function* runAndFlush<T>(world: World, work: Resumable<T>): Resumable<T> {
  const { outbox } = world.transport;
  for (;;) {
    limitSending(world);
    const step = work.next();
    liftSendingLimit(world);
    if (outbox.held.length > 0) yield* world.transport.flush();
    if (world.queue.isNearlyFull) yield* world.queue.expand();
    if (step.done) return step.value;
    yield;
  }
}
