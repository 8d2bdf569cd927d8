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

/** After this many factors, the closed form for the rest of `partAccuracy` is good to seven digits. */
const EXACT_FACTORS = 64;

/**
 * The accuracy on one of a job's `parts`, over all jobs: the mean of p^(1/parts), where p has a Beta distribution with
 * this mean and correlation. The engine passes its own `pow`, which the page does not load.
 */
export function partAccuracy(
  accuracy: number,
  correlation: number,
  parts: number,
  pow: (base: number, exponent: number) => number,
): number {
  if (parts === 1) return accuracy;
  const power = 1 / parts;
  if (correlation === 0) return pow(accuracy, power);
  // With shapes a and b, the mean is Γ(a + power) Γ(a + b) / (Γ(a) Γ(a + b + power)).
  const sum = 1 / correlation - 1;
  const a = sum * accuracy;
  let product = 1;
  for (let n = 0; n < EXACT_FACTORS; n++)
    product *= ((a + n) * (sum + power + n)) / ((a + power + n) * (sum + n));
  const shift = EXACT_FACTORS + (power - 1) / 2;
  return product * pow((a + shift) / (sum + shift), power);
}
