import { choose } from './binomial.ts';

/**
 * The probability that a read of R random replicas out of N misses a write acknowledged by W random replicas,
 * without anti-entropy: C(N − W, R) / C(N, R). It is 0 if R + W > N (Bailis et al., Probabilistically bounded
 * staleness, PVLDB 5 (2012) 776, eq. 1).
 */
export const staleRead = (replicas: number, read: number, write: number): number =>
  choose(replicas - write, read) / choose(replicas, read);
