/**
 * The expected return in the short corridor of Sutton & Barto 2018, example 13.1, if the agent chooses
 * "right" with probability p in every state.
 */
export const corridorReturn = (p: number): number => (2 * p - 4) / (p * (1 - p));

export const OPTIMAL_RIGHT_PROBABILITY = 2 - Math.sqrt(2);
