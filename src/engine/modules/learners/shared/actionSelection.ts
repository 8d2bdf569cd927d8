/** Ways to select an action from one row of a table: the `count` values that start at `offset`. */
import type { Chance } from '../../../contract/chance.ts';
import { exp } from '../../../math/index.ts';

/** The index of the first maximum among the `count` values starting at `offset`. */
export function argmax(table: Float64Array, offset: number, count: number): number {
  let best = 0;
  for (let i = 1; i < count; i++) if (table[offset + i] > table[offset + best]) best = i;
  return best;
}

/** The maximum of the `count` values starting at `offset`. */
export function maxValue(table: Float64Array, offset: number, count: number): number {
  let max = table[offset];
  for (let i = 1; i < count; i++) if (table[offset + i] > max) max = table[offset + i];
  return max;
}

/** Like `argmax`, but breaks ties uniformly at random. Draws a random number only if there is a tie. */
export function argmaxRandomTies(table: Float64Array, offset: number, count: number, chance: Chance): number {
  let best = 0;
  let ties = 1;
  let max = table[offset];
  for (let i = 1; i < count; i++) {
    const value = table[offset + i];
    const difference = value - max;
    if (difference > 0) {
      best = i;
      max = value;
      ties = 1;
    } else if (difference === 0) ties += 1;
  }
  if (ties === 1) return best;
  let tiesToSkip = chance.below(ties);
  for (let i = best; i < count; i++) {
    if (table[offset + i] !== max) continue;
    if (tiesToSkip === 0) return i;
    tiesToSkip -= 1;
  }
  return best;
}

/**
 * The Boltzmann distribution, proportional to e^(x/temperature). Subtracting the maximum prevents overflow.
 */
export function softmax(
  table: Float64Array,
  offset: number,
  count: number,
  temperature: number,
  into: Float64Array,
): void {
  const max = maxValue(table, offset, count);
  let sum = 0;
  for (let i = 0; i < count; i++) {
    into[i] = exp((table[offset + i] - max) / temperature);
    sum += into[i];
  }
  for (let i = 0; i < count; i++) into[i] /= sum;
}

/** Samples an index from `probabilities`, which must sum to 1 up to rounding. */
export function sampleIndex(probabilities: Float64Array, count: number, chance: Chance): number {
  let remaining = chance.uniform();
  for (let i = 0; i < count; i++) {
    remaining -= probabilities[i];
    if (remaining < 0) return i;
  }
  return count - 1;
}

/** Spreads ε evenly over all actions and 1 − ε over the greedy ones. */
export function epsilonGreedyProbabilities(
  table: Float64Array,
  offset: number,
  count: number,
  epsilon: number,
  into: Float64Array,
): void {
  const max = maxValue(table, offset, count);
  let ties = 0;
  for (let i = 0; i < count; i++) if (table[offset + i] === max) ties += 1;
  for (let i = 0; i < count; i++)
    into[i] = epsilon / count + (table[offset + i] === max ? (1 - epsilon) / ties : 0);
}
