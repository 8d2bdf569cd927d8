/** Says which of several measured systems gains most from size. */
import { defaultMargin, type Relation, relate } from '../relation.ts';
import { groupBySize, type Measurement, type Size, varianceOfMean } from './sizes.ts';

const STANDARD_ERRORS = 2;

interface Estimate {
  value: number;
  variance: number;
}

function compare(a: Estimate, b: Estimate): Relation {
  const gap = { mean: a.value - b.value, half: STANDARD_ERRORS * Math.sqrt(a.variance + b.variance) };
  return relate(gap, defaultMargin(a.value, b.value));
}

/** The ratio of two independent estimates, with its variance to first order. */
function divide(top: Estimate, bottom: Estimate): Estimate {
  const value = top.value / bottom.value;
  return { value, variance: (top.variance + value ** 2 * bottom.variance) / bottom.value ** 2 };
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
  function speedOf(size: Size): Estimate {
    const measured = { value: size.mean, variance: varianceOfMean(size) };
    return kind === 'rate' ? measured : divide({ value: 1, variance: 0 }, measured);
  }
  const [first, last] = [sizes[0], sizes[sizes.length - 1]];
  const lastSpeed = speedOf(last);
  return { name: `"${name}"`, first, last, lastSpeed, speedup: divide(lastSpeed, speedOf(first)) };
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
  // A throughput may fall to 0, but no speedup can start from there.
  const isUsable = ({ mean }: Size): boolean => mean > 0 || (mean === 0 && kind === 'rate');
  const curves = groups.map(({ pairs }) => groupBySize(pairs).filter(isUsable));
  const isShared = ({ n }: Size): boolean => curves.every((sizes) => sizes.some((size) => size.n === n));
  const common = curves.map((sizes) => sizes.filter(isShared));
  const start = common[0].findIndex((_, i) => common.every((sizes) => sizes[i].mean > 0));
  if (start < 0) return '';
  const shared = common.map((sizes) => sizes.slice(start));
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
  const isNextFaster = compare(next.lastSpeed, best.lastSpeed) === 'ahead';
  const hasRepeats = [best, next].some(({ first, last }) => first.values.length + last.values.length > 2);
  return [
    `${best.name} scales better than ${next.name}: ${figures}.`,
    ...(isNextFaster ? [`At ${best.last.n}, ${next.name} is still the faster.`] : []),
    ...(hasRepeats ? [] : ['Without repeats, the noise is unknown.']),
  ].join(' ');
}
