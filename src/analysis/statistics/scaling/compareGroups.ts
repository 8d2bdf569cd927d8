/** Says which of several measured systems gains most from size. */
import { defaultMargin, type Relation, relate } from '../relation.ts';
import { groupBySize, type Measurement, type Size, varianceOfMean } from './sizes.ts';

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
  const relativeError = STANDARD_ERRORS * Math.sqrt(best.variance + next.variance);
  const compare = (a: number, b: number): Relation =>
    relate({ mean: a - b, half: relativeError * b }, defaultMargin(a, b));
  const relation = compare(best.speedup, next.speedup);
  const [high, low] = [best, next].map(({ speedup }) => Number(speedup.toPrecision(2)));
  const figures = `from ${sizeName} = ${best.first.n} to ${best.last.n}, their speedups are ${high} and ${low}`;
  if (relation !== 'ahead')
    return `${best.name} and ${next.name} ${relation === 'tied' ? 'scale about equally' : 'are too close to call'}: ${figures}.`;
  const verdict = `${best.name} scales better than ${next.name}: ${figures}.`;
  const isNextFaster = compare(next.lastSpeed, best.lastSpeed) === 'ahead';
  return isNextFaster ? `${verdict} At ${best.last.n}, ${next.name} is still the faster.` : verdict;
}
