/** Says which of several measured systems gains most from size. */
import { groupBySize, type Measurement, type Size, varianceOfMean } from './sizes.ts';

/** Speedups that differ by less than this share are a tie, however exact the measurements seem. */
const MIN_DIFFERENCE = 0.1;
const STANDARD_ERRORS = 2;

const relativeVariance = (size: Size): number => varianceOfMean(size) / size.mean ** 2;

/** One system's results at the smallest and the largest size that all share. */
interface Scaling {
  /** In quotes. */
  name: string;
  first: Size;
  last: Size;
  lastSpeed: number;
  speedup: number;
  /** The relative variance of the speedup. */
  variance: number;
}

function measureScaling(name: string, sizes: readonly Size[], kind: 'rate' | 'time'): Scaling {
  const speedOf = ({ mean }: Size): number => (kind === 'rate' ? mean : 1 / mean);
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  return {
    name: `"${name}"`,
    first,
    last,
    lastSpeed: speedOf(last),
    speedup: speedOf(last) / speedOf(first),
    variance: relativeVariance(first) + relativeVariance(last),
  };
}

/**
 * Compares the best two by their measured speedup from the smallest to the largest size that all share. Empty unless
 * the values are throughputs or times for a job. `sizeName` says what the size is, such as "agents".
 */
export function compareSpeedups(
  groups: readonly { name: string; pairs: readonly Measurement[] }[],
  kind: string,
  sizeName: string,
): string {
  if (groups.length < 2 || (kind !== 'rate' && kind !== 'time')) return '';
  const curves = groups.map(({ pairs }) => groupBySize(pairs).filter(({ mean }) => mean > 0));
  const isShared = ({ n }: Size): boolean => curves.every((sizes) => sizes.some((size) => size.n === n));
  const shared = curves.map((sizes) => sizes.filter(isShared));
  if (shared[0].length < 2) return '';
  const [best, next] = shared
    .map((sizes, i) => measureScaling(groups[i].name, sizes, kind))
    .sort((a, b) => b.speedup - a.speedup);
  return describeBestTwo(best, next, sizeName);
}

function describeBestTwo(best: Scaling, next: Scaling, sizeName: string): string {
  const tieFactor = 1 + Math.max(MIN_DIFFERENCE, STANDARD_ERRORS * Math.sqrt(best.variance + next.variance));
  const [high, low] = [best, next].map(({ speedup }) => Number(speedup.toPrecision(2)));
  const figures = `from ${sizeName} = ${best.first.n} to ${best.last.n}, their speedups are ${high} and ${low}`;
  if (best.speedup <= tieFactor * next.speedup)
    return `${best.name} and ${next.name} scale about equally: ${figures}.`;
  const verdict = `${best.name} scales better than ${next.name}: ${figures}.`;
  const isNextFaster = next.lastSpeed > tieFactor * best.lastSpeed;
  return isNextFaster ? `${verdict} At ${best.last.n}, ${next.name} is still the faster.` : verdict;
}
