import { INCARNATION_STRIDE } from './actor.ts';

/**
 * A sparse vector of one count per actor, sorted by actor and frozen. It represents both version vectors and
 * G-Counters. An actor is an agent between two losses of its disk (actor.ts). The functions here never modify
 * their arguments.
 */
export interface CounterVector {
  readonly actors: readonly number[];
  readonly counts: readonly number[];
}

/** The size of one actor and its count in a message. */
export const ENTRY_BYTES = 8;

export const EMPTY_VECTOR: CounterVector = Object.freeze({
  actors: Object.freeze([]),
  counts: Object.freeze([]),
});

const freezeVector = (actors: number[], counts: number[]): CounterVector =>
  Object.freeze({ actors: Object.freeze(actors), counts: Object.freeze(counts) });

/** An actor's count, or 0 if it has no entry. Uses binary search. */
export function getCount({ actors, counts }: CounterVector, actor: number): number {
  let low = 0;
  let high = actors.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    if (actors[middle] === actor) return counts[middle];
    if (actors[middle] < actor) low = middle + 1;
    else high = middle - 1;
  }
  return 0;
}

/** A copy in which an actor's count is `amount` higher. */
export function increment({ actors, counts }: CounterVector, actor: number, amount: number): CounterVector {
  const found = actors.findIndex((other) => other >= actor);
  const index = found < 0 ? actors.length : found;
  const nextActors = actors.slice();
  const nextCounts = counts.slice();
  if (actors[index] === actor) nextCounts[index] += amount;
  else {
    nextActors.splice(index, 0, actor);
    nextCounts.splice(index, 0, amount);
  }
  return freezeVector(nextActors, nextCounts);
}

/**
 * The entry-wise maximum, which is the merge of two vectors. If one dominates the other, it is returned
 * itself.
 */
export function mergeVectors(a: CounterVector, b: CounterVector): CounterVector {
  if (a === b || dominates(a, b)) return a;
  if (dominates(b, a)) return b;
  const actors: number[] = [];
  const counts: number[] = [];
  let i = 0;
  let j = 0;
  while (i < a.actors.length || j < b.actors.length) {
    const actorA = i < a.actors.length ? a.actors[i] : Infinity;
    const actorB = j < b.actors.length ? b.actors[j] : Infinity;
    const actor = Math.min(actorA, actorB);
    const countA = actorA === actor ? a.counts[i++] : 0;
    const countB = actorB === actor ? b.counts[j++] : 0;
    actors.push(actor);
    counts.push(Math.max(countA, countB));
  }
  return freezeVector(actors, counts);
}

/** Whether every count in `a` is at least the corresponding count in `b`. */
export function dominates(a: CounterVector, b: CounterVector): boolean {
  if (a.actors.length < b.actors.length) return false;
  let i = 0;
  for (let j = 0; j < b.actors.length; j++) {
    while (i < a.actors.length && a.actors[i] < b.actors[j]) i += 1;
    if (a.actors[i] !== b.actors[j] || a.counts[i] < b.counts[j]) return false;
  }
  return true;
}

export const sumCounts = ({ counts }: CounterVector): number => counts.reduce((sum, count) => sum + count, 0);

/** The counts of the first `n` agents, each summed over the actors that it has been. */
export function countsByAgent({ actors, counts }: CounterVector, n: number): number[] {
  const sums = new Array<number>(n).fill(0);
  actors.forEach((actor, i) => {
    // An actor's id is its agent's index plus a multiple of the stride.
    const agent = actor % INCARNATION_STRIDE;
    if (agent < n) sums[agent] += counts[i];
  });
  return sums;
}
