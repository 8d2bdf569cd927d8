/**
 * Work that takes long, as a generator: at every `yield` whoever waits can be answered, and may give it up. Nothing else happens in the world
 * meanwhile, so where it pauses never changes a run. A pause costs about as much as a message: one for each agent, not one for each number.
 */
export type Pausing<T = void> = Generator<unknown, T, void>;

/** Tells work that is yet to be done from a result, which is plain data. */
export const isPausing = <T>(work: T | Pausing<T>): work is Pausing<T> =>
  typeof (work as Partial<Pausing<T>> | null | undefined)?.next === 'function';

/** The result of a step that may pause or not, for one that does: `yield* resultOf(step())`. */
export function* resultOf<T>(work: T | Pausing<T>): Pausing<T> {
  return isPausing(work) ? yield* work : work;
}

export function* followedBy(work: Pausing, last: () => void): Pausing {
  yield* work;
  last();
}

/** The result at once, where nobody waits. */
export function atOnce<T>(work: Pausing<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
