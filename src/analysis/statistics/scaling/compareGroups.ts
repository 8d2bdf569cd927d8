/** Says which of several measured systems gains most from size. */
import { defaultMargin, type Relation, relate } from '../relation.ts';
import { groupBySize, type Measurement, type Size, varianceOfMean } from './sizes.ts';

const STANDARD_ERRORS = 2;

/** A positive figure, with its variance as a share of its square. */
interface Estimate {
  value: number;
  relativeVariance: number;
}

function compare(a: Estimate, b: Estimate): Relation {
  const variance = a.value ** 2 * a.relativeVariance + b.value ** 2 * b.relativeVariance;
  const gap = { mean: a.value - b.value, half: STANDARD_ERRORS * Math.sqrt(variance) };
  return relate(gap, defaultMargin(a.value, b.value));
}

/** One system's results at the smallest and the largest size that all share. */
interface Scaling {
  /** In quotes. */
  name: string;
  first: Size;
  last: Size;
  lastSpeed: Estimate;
  speedup: Estimate;
}

function measureScaling(name: string, sizes: readonly Size[], kind: 'rate' | 'time'): Scaling {
  const speedOf = (size: Size): Estimate => ({
    value: kind === 'rate' ? size.mean : 1 / size.mean,
    relativeVariance: varianceOfMean(size) / size.mean ** 2,
  });
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const [firstSpeed, lastSpeed] = [first, last].map(speedOf);
  const speedup = {
    value: lastSpeed.value / firstSpeed.value,
    relativeVariance: firstSpeed.relativeVariance + lastSpeed.relativeVariance,
  };
  return { name: `"${name}"`, first, last, lastSpeed, speedup };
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
    .sort((a, b) => b.speedup.value - a.speedup.value);
  return describeBestTwo(best, next, sizeName);
}

function describeBestTwo(best: Scaling, next: Scaling, sizeName: string): string {
  const relation = compare(best.speedup, next.speedup);
  const [high, low] = [best, next].map(({ speedup }) => Number(speedup.value.toPrecision(2)));
  const figures = `from ${sizeName} = ${best.first.n} to ${best.last.n}, their speedups are ${high} and ${low}`;
  if (relation !== 'ahead')
    return `${best.name} and ${next.name} ${relation === 'tied' ? 'scale about equally' : 'are too close to call'}: ${figures}.`;
  const verdict = `${best.name} scales better than ${next.name}: ${figures}.`;
  const isNextFaster = compare(next.lastSpeed, best.lastSpeed) === 'ahead';
  return isNextFaster ? `${verdict} At ${best.last.n}, ${next.name} is still the faster.` : verdict;
}
