import type { Chance } from '../../../contract/chance.ts';

const MAX_DOUBLINGS = 10;

/**
 * Exponential backoff with full jitter: the seconds to wait after `failures` ≥ 1 failed attempts. The wait is
 * uniform up to a bound that starts at 2 × `meanSeconds` and doubles with each failure, so that callers that
 * failed together do not retry together. Brooker, Exponential backoff and jitter, AWS Architecture Blog,
 * 2015.
 */
export const sampleBackoff = (random: Chance, meanSeconds: number, failures: number): number =>
  2 * meanSeconds * (1 << Math.min(MAX_DOUBLINGS, failures - 1)) * random.uniform();
