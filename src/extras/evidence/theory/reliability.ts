import { binomialTail } from './binomial.ts';

/**
 * The probability that at least k of n independent components work, each with probability p. Two of three is
 * triple modular redundancy with a perfect voter (Lyons & Vanderkulk 1962).
 */
export const kOutOfNReliability = (k: number, n: number, p: number): number => binomialTail(n, p, k);

/** Availability of services in series, all of which are needed. */
export const seriesAvailability = (services: number, availability: number): number =>
  availability ** services;

/**
 * The probability that a bit is correct after d hops that each flip it with probability e: (1 + (1 −
 * 2e)^d)/2.
 */
export const relayAccuracy = (hops: number, flip: number): number => (1 + (1 - 2 * flip) ** hops) / 2;
