/**
 * Work that takes long, as a generator: at every `yield` whoever waits can be answered, and may give it up. Nothing else happens in the world
 * meanwhile, so where it pauses never changes a run. A pause costs about as much as a message: one for each agent, not one for each number.
 */
export type Pausing<T = void> = Generator<unknown, T, void>;

/** In a loop of cheap turns, counted from 0: `if (isPauseDue(row, 1024)) yield;`. Few agents never pause, and pay nothing for it. */
export const isPauseDue = (turn: number, every = 16): boolean => turn % every === every - 1;

/** A loop of very cheap turns, `every` of them between two pauses. Within a generator it would itself be slower. */
export function* inPieces(count: number, every: number, turns: (from: number, to: number) => void): Pausing {
  for (let from = 0; from < count; from += every) {
    if (from > 0) yield;
    turns(from, Math.min(count, from + every));
  }
}

/** Numbers that are filled between two pauses: it is fresh memory that takes the time. */
const FILLED = 100_000;

/** `array.fill(value)` where there may be millions. */
export function* filled<A extends Float64Array | Int32Array | Uint8Array>(
  array: A,
  value: number,
): Pausing<A> {
  for (let at = 0; at < array.length; at += FILLED) {
    array.fill(value, at, at + FILLED);
    yield;
  }
  return array;
}

/** Fills an array with the first numbers of another, where there may be millions. */
export function* copied<A extends Float64Array | Int32Array>(
  numbers: Float64Array | Int32Array,
  into: A,
): Pausing<A> {
  yield* inPieces(into.length, FILLED, (from, to) => into.set(numbers.subarray(from, to), from));
  return into;
}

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
export function atOnce<T>(work: T | Pausing<T>): T {
  if (!isPausing(work)) return work;
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
