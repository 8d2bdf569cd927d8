/** What Ask first asks before the answer is shown, and the means for an example to ask something better. */
import { formatNumber } from '../../engine/contract/format.ts';

export interface Question {
  prompt: string;
  options: readonly string[];
  /** Index of the correct option. */
  answer: number;
}

/** A factor is about another if neither is more than this multiple of the other. */
const NEAR = 1.3;

/** Asks between which `bounds` a value lies. They must not depend on it. Undefined if the value is missing. */
export function askRange(
  prompt: string,
  value: number,
  bounds: readonly number[],
  unit: string,
): Question | undefined {
  if (!Number.isFinite(value)) return undefined;
  const between = bounds.slice(1).map((to, i) => `${bounds[i]} to ${to}${unit}`);
  const options = [`Under ${bounds[0]}${unit}`, ...between, `${bounds[bounds.length - 1]}${unit} or more`];
  return { prompt, options, answer: bounds.filter((bound) => value >= bound).length };
}

export const askPercentage = (prompt: string, percent: number): Question | undefined =>
  askRange(prompt, Math.round(percent), [25, 50, 85], '%');

/** For two designs whose names or pictures already suggest the winner. Under 0.9 times allows for the other outcome. */
export const askRatio = (prompt: string, ratio: number): Question | undefined =>
  askRange(prompt, ratio, [0.9, 1.1, 1.5, 3], ' times');

/** Each of the `options` is at least twice the one before. Undefined if the factor is near none of them. */
export function askFactor(prompt: string, factor: number, options: readonly number[]): Question | undefined {
  const answer = options.findIndex((one) => Math.max(factor / one, one / factor) <= NEAR);
  const labels = options.map((one) => (one === 1 ? 'About the same' : `About ${formatNumber(one)} times`));
  return answer < 0 ? undefined : { prompt, options: labels, answer };
}
