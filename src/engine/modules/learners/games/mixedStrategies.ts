import type { Chance } from '../../../contract/chance.ts';

/**
 * An agent's initial mixed strategy. Row players (even ids) take the weights in the first row, and column
 * players those in the last. If the weights do not fit the game, the strategy is sampled uniformly.
 */
export function initialStrategy(
  rows: readonly (readonly number[])[],
  agent: number,
  actions: number,
  chance: Chance,
): Float64Array {
  const given = rows[Math.min(agent % 2, rows.length - 1)];
  const sum = given.reduce((total, weight) => total + weight, 0);
  if (given.length === actions && sum > 0) return Float64Array.from(given, (weight) => weight / sum);
  return chance.dirichlet(new Float64Array(actions).fill(1));
}

/**
 * The probability distribution nearest to `point` (Duchi et al., ICML 2008, figure 1). It subtracts the same
 * `shift` from every coordinate and clips at 0, with the shift chosen so that the result sums to 1.
 */
export function projectOntoSimplex(point: Float64Array): Float64Array {
  const descending = point.slice().sort().reverse();
  let sum = 0;
  let shift = 0;
  for (let k = 0; k < descending.length; k++) {
    sum += descending[k];
    // The shift at which the k + 1 largest coordinates sum to 1. The last that leaves them all positive is right.
    const candidate = (sum - 1) / (k + 1);
    if (descending[k] > candidate) shift = candidate;
  }
  return point.map((x) => Math.max(0, x - shift));
}
