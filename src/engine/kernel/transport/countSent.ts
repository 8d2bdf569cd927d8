/** Counts work towards a run's limits. One unit of work is about one event, or one hop of a message. */
import type { CoreState } from '../coreState.ts';

const STEPS_PER_UNIT_OF_WORK = 10_000;

/** Converts loop iterations to units of work. */
export const workOfSteps = (steps: number): number => Math.floor(steps / STEPS_PER_UNIT_OF_WORK);

/**
 * Adds sent messages to the work done, once per hop. A single event cannot be interrupted, so this throws a
 * RangeError if one sends too many.
 */
export function countSent(core: CoreState, count: number): void {
  core.handled += count;
  if (core.handled > core.eventWorkLimit) throwTooManyMessages(core);
}

function throwTooManyMessages({ n, now, options }: CoreState): never {
  throw new RangeError(
    `agents: ${n} agents send more than ${options.maxWorkPerEvent} messages at ${now} s, counting each hop; expected fewer agents`,
  );
}
