import * as continuous from './distributions/continuous.ts';
import * as counts from './distributions/counts.ts';
import * as selection from './distributions/selection.ts';
import { isNonNegative, NON_NEGATIVE, rejectArgument, type RandomSource } from './distributions/source.ts';
import { zipf } from './distributions/zipf.ts';
import { logBatchInPlace, logBatch } from './logarithm.ts';
import {
  nextBits,
  nextComplements,
  nextOtherStreams,
  nextUniform,
  seedStreams,
  WORDS_PER_STREAM,
} from './sfc32.ts';

const TWO_32 = 4294967296;
const INVERSE_TWO_32 = 1 / TWO_32;
const TWO_53 = 9007199254740992;
/** Up to this bound (2^21), the product of 32 random bits and the bound is exact as a double. */
const MAX_FAST_BOUND = 2097152;
const MAX_STREAMS = 134217728;

/**
 * A seeded random number generator: `count` independent sfc32 streams derived from a seed and a label. An
 * extra draw for one purpose or one agent therefore does not affect any other stream.
 *
 * `words` is the entire state. Copy it to save all streams, and write or assign the copy back to restore
 * them. The selected stream is not part of the state, so callers with several streams call `at(i)` before
 * drawing. An argument out of range throws a RangeError that names the method, the argument, its value and
 * what was expected.
 */
export class Chance implements RandomSource {
  /** Four 32-bit words per stream. */
  words: Int32Array;
  private offset = 0;

  /** Stream 0 is selected initially. The seed can be any safe integer. */
  constructor(seed: number, label: string, count = 1) {
    if (!Number.isSafeInteger(seed)) rejectArgument('constructor', 'seed', seed, 'a safe integer');
    if (!(Number.isInteger(count) && count >= 1 && count <= MAX_STREAMS)) {
      rejectArgument('constructor', 'count', count, `an integer from 1 to ${MAX_STREAMS}`);
    }
    this.words = new Int32Array(count * WORDS_PER_STREAM);
    seedStreams(this.words, seed, label);
  }

  /** Selects stream i and returns this, for chaining: `chance.at(agent).below(k)`. */
  at(i: number): this {
    const offset = i * WORDS_PER_STREAM;
    if (!(offset >= 0 && offset < this.words.length)) this.rejectStreamIndex(i);
    this.offset = offset;
    return this;
  }

  private rejectStreamIndex(i: number): never {
    rejectArgument('at', 'i', i, `an integer from 0 to ${this.words.length / WORDS_PER_STREAM - 1}`);
  }

  /** 32 random bits, as an integer in [0, 2^32). */
  uint32(): number {
    return nextBits(this.words, this.offset) >>> 0;
  }

  /** Uniform in [0, 1) with 53 bits. */
  uniform(): number {
    return nextUniform(this.words, this.offset);
  }

  /** A uniform integer in [0, bound), for an integer bound from 1 to 2^53. */
  below(bound: number): number {
    if (!(bound <= MAX_FAST_BOUND && bound >= 1)) return this.belowLarge(bound);
    // D. Lemire, Fast random integer generation in an interval, 2019: reject the draws that would cause bias.
    const product = this.uint32() * bound;
    const lowBits = product >>> 0;
    if (lowBits < bound && lowBits < TWO_32 % bound) return this.below(bound);
    // Scaling by a power of two is exact and the result is below 2^21, so `| 0` is an exact floor.
    return (product * INVERSE_TWO_32) | 0;
  }

  /**
   * For each of the first `count` entries of `streams`, draws the index of a uniformly random other stream.
   * The result equals calling `at(stream).below(others)` and adding 1 if the draw is at least `stream`.
   */
  otherEach(streams: Int32Array, count: number, into: Int32Array): void {
    const others = this.words.length / WORDS_PER_STREAM - 1;
    if (!(others >= 1 && others <= MAX_FAST_BOUND))
      rejectArgument('otherEach', 'others', others, `an integer from 1 to ${MAX_FAST_BOUND}`);
    for (let i = 0; i < count; i++) {
      const batch = nextOtherStreams(this.words, streams.subarray(i, count));
      into.set(batch, i);
      i += batch.length;
      if (i === count) return;
      // The batched loop stopped early, so this entry takes the general path.
      const other = this.at(streams[i]).below(others);
      into[i] = other < streams[i] ? other : other + 1;
    }
  }

  private belowLarge(bound: number): number {
    if (!(bound >= 1 && bound <= TWO_53))
      rejectArgument('below', 'bound', bound, 'an integer from 1 to 2^53');
    // Divides the 53-bit integers into `bound` equal ranges, and draws again if it hits the remainder.
    const valuesPerResult = Math.floor(TWO_53 / bound);
    const rejectFrom = valuesPerResult * bound;
    for (;;) {
      const bits = this.uniform() * TWO_53;
      if (bits < rejectFrom) return Math.floor(bits / valuesPerResult);
    }
  }

  /** True with probability p (a Bernoulli trial). */
  flip(p: number): boolean {
    if (!(p >= 0 && p <= 1)) rejectArgument('flip', 'p', p, 'a number from 0 to 1');
    const scaled = p * TWO_32;
    const bits = this.uint32();
    // `bits` is the integer part of a uniform number in [0, 2^32), which is compared with `scaled`. Its fraction needs
    // a second draw only if both have the same integer part, which has probability 2^-32.
    if (bits + 1 <= scaled) return true;
    if (bits >= scaled) return false;
    return this.uint32() < (scaled - bits) * TWO_32;
  }

  /** Exponential with the given mean. */
  exponential(mean: number): number {
    return continuous.exponential(this, mean);
  }

  /** Writes `count` exponentials. They are bit-identical to repeated calls of `exponential`, but faster. */
  exponentials(mean: number, count: number, into: Float64Array): void {
    if (!isNonNegative(mean)) rejectArgument('exponentials', 'mean', mean, NON_NEGATIVE);
    for (let first = 0; first < count; first += logBatch.length) {
      const batchSize = Math.min(logBatch.length, count - first);
      // Each value is −mean·log(1 − u) for a uniform u. Subtracting from 0 avoids a result of −0.
      nextComplements(this.words, this.offset, batchSize, logBatch);
      logBatchInPlace(batchSize);
      for (let i = 0; i < batchSize; i++) into[first + i] = mean * (0 - logBatch[i]);
    }
  }

  /** Normal with the given mean and standard deviation. */
  normal(mean: number, standardDeviation: number): number {
    return continuous.normal(this, mean, standardDeviation);
  }

  /** Log-normal: its logarithm has mean mu and standard deviation sigma. */
  logNormal(mu: number, sigma: number): number {
    return continuous.logNormal(this, mu, sigma);
  }

  /** Gamma with mean shape·scale. */
  gamma(shape: number, scale: number): number {
    return continuous.gamma(this, shape, scale);
  }

  /** Beta with mean a/(a + b). */
  beta(a: number, b: number): number {
    return continuous.beta(this, a, b);
  }

  /** Pareto with minimum `scale`: P(X > x) = (scale/x)^shape. */
  pareto(shape: number, scale: number): number {
    return continuous.pareto(this, shape, scale);
  }

  /** Proportions that sum to 1. Component i has mean alpha[i]/Σ alpha. */
  dirichlet(alpha: ArrayLike<number>): Float64Array {
    return continuous.dirichlet(this, alpha);
  }

  /** Poisson with the given mean, from 0 to 1e15. */
  poisson(mean: number): number {
    return counts.poisson(this, mean);
  }

  /** The number of successes in n trials with success probability p. */
  binomial(n: number, p: number): number {
    return counts.binomial(this, n, p);
  }

  /** The number of trials up to and including the first success: 1, 2, … */
  geometric(p: number): number {
    return counts.geometric(this, p);
  }

  /** An integer k in 1 … n with probability proportional to k^-s. */
  zipf(n: number, s: number): number {
    return zipf(this, n, s);
  }

  /** An index with probability proportional to its weight. */
  categorical(weights: ArrayLike<number>): number {
    return selection.categorical(this, weights);
  }

  /** 0 … n-1 in a random order. */
  permutation(n: number): Int32Array {
    return selection.permutation(this, n);
  }

  /** Shuffles a plain or typed array in place and returns it. */
  shuffle<A extends { readonly length: number; [i: number]: unknown }>(array: A): A {
    return selection.shuffle(this, array);
  }

  /** k distinct integers from 0 … n-1, in random order. Uses O(k) memory. */
  sample(n: number, k: number): Int32Array {
    return selection.sample(this, n, k);
  }
}
