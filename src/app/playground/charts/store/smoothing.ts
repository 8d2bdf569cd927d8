import { extent, pairs, sum } from 'd3';

/** A line that covers its own range this many times fills a small plot with ink. */
const MAX_SWEEPS = 30;
const SMOOTHED_SAMPLES = 20;

function isJagged({ y }: { y: readonly number[] }): boolean {
  const [low = 0, high = 0] = extent(y);
  return sum(pairs(y), ([a, b]) => Math.abs(b - a)) > MAX_SWEEPS * (high - low);
}

/** The samples of a moving average that makes these lines legible, or undefined if they need none. */
export const suggestSmoothing = (lines: readonly { y: readonly number[] }[]): number | undefined =>
  lines.some(isJagged) ? SMOOTHED_SAMPLES : undefined;
