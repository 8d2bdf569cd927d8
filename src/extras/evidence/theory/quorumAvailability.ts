import { binomialTail } from './binomial.ts';

/**
 * The probability that a majority, at least ⌊n/2⌋ + 1 of n nodes, is up if each is up independently with
 * probability p (Naor & Wool, The load, capacity and availability of quorum systems, SIAM J. Computing 27
 * (1998) 423).
 */
export const majorityAvailability = (n: number, p: number): number =>
  binomialTail(n, p, Math.floor(n / 2) + 1);
