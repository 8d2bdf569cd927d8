/**
 * Seeded chance, as parts draw from it: `count` independent streams, one an agent, so that a draw added for one purpose or agent shifts
 * no other. Say whose stream it is before drawing: `host.chance.at(agent).below(6)`. Arguments out of range throw a RangeError.
 */
export interface Chance {
  /** Selects stream i and answers this. */
  at(i: number): this;
  /** 32 random bits, as an integer in [0, 2^32). */
  uint32(): number;
  /** Uniform in [0, 1) with 53 bits. */
  uniform(): number;
  /** Integer in [0, bound), each equally likely, for an integer bound from 1 to 2^53. */
  below(bound: number): number;
  /** For each of `count` streams in turn the number of another: what it draws `below` the number of others, one more from its own on. At most 2^21 others. */
  otherEach(streams: Int32Array, count: number, into: Int32Array): void;
  /** True with chance p. */
  flip(p: number): boolean;
  exponential(mean: number): number;
  /** The same as `exponential`, `count` times in turn. */
  exponentials(mean: number, count: number, into: Float64Array): void;
  normal(mean: number, standardDeviation: number): number;
  /** e to a normal of mean mu and standard deviation sigma. */
  logNormal(mu: number, sigma: number): number;
  /** Gamma with mean shape·scale. */
  gamma(shape: number, scale: number): number;
  /** Beta with mean a/(a + b). */
  beta(a: number, b: number): number;
  /** Pareto from `scale` upwards: P(X > x) = (scale/x)^shape. */
  pareto(shape: number, scale: number): number;
  /** Shares that sum to 1, the i-th with mean alpha[i]/Σ alpha. */
  dirichlet(alpha: ArrayLike<number>): Float64Array;
  poisson(mean: number): number;
  /** Successes in n trials of chance p. */
  binomial(n: number, p: number): number;
  /** Trials up to and with the first success of chance p, on 1, 2, …. */
  geometric(p: number): number;
  /** k of 1 … n with chance proportional to k^-s. */
  zipf(n: number, s: number): number;
  /** An index with chance proportional to its weight. */
  categorical(weights: ArrayLike<number>): number;
  /** 0 … n-1 in a random order. */
  permutation(n: number): Int32Array;
  /** Puts an array, plain or typed, into a random order and answers it. */
  shuffle<A extends { readonly length: number; [i: number]: unknown }>(array: A): A;
  /** k different integers of 0 … n-1 in random order, in memory O(k). */
  sample(n: number, k: number): Int32Array;
}
