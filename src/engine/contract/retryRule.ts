/**
 * How a retry after a rejection goes. `accuracy` is that of a first attempt over all tasks, `retrySuccess` is how often
 * a first retry mends a wrong part as a multiple of that, and `retry` counts from 1.
 */

/** The probability that a retry makes wrong work right. */
export const mendChance = (accuracy: number, retrySuccess: number, retry: number): number =>
  Math.min(1, (retrySuccess * accuracy) / retry);

/** The probability that a retry makes right work wrong. */
export const spoilChance = (accuracy: number, retrySuccess: number, retry: number): number =>
  Math.min(1, retrySuccess / retry) * (1 - accuracy);
