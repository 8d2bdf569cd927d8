/** The agents that a parameter with a `shareLabel` stands for in a group of `n`: a count, or below 1 a share. */
export const agentsIn = (n: number, countOrShare: number): number =>
  Math.min(n, Math.round(countOrShare < 1 ? countOrShare * n : countOrShare));

/** Without it, 29% of 100 agents would be 28, because 0.29 × 100 is 28.999999999999996. */
const ROUNDING_ERROR = 1e-9;

/** Like `agentsIn`, for a maximum: a share is rounded down. */
export const agentsWithin = (n: number, countOrShare: number): number =>
  Math.min(n, Math.floor(countOrShare < 1 ? countOrShare * n + ROUNDING_ERROR : countOrShare));

/** The agents in a list such as "0, 3" that exist among `n`. */
export const listIndices = (n: number, list: string): number[] =>
  [...new Set(list.match(/\d+/g)?.map(Number))].filter((agent) => agent < n);
