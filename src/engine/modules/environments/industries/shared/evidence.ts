import type { Chance } from '../../../../contract/chance.ts';

/**
 * Draws what a classifier or a reviewer sees of a case, as the log-likelihood ratio that it is positive (fraudulent,
 * harmful or sick). The finding x is normal with variance 1, and with mean d′/2 for a positive case and −d′/2 for any
 * other, so the ratio is d′x. This is equal-variance signal detection (Green & Swets 1966, chapter 3).
 */
export const drawEvidence = (random: Chance, isPositive: boolean, dPrime: number): number =>
  dPrime * random.normal(isPositive ? dPrime / 2 : -dPrime / 2, 1);
