/** Says which of several measured systems gains most from size. */
import { groupBySize, type Measurement, type Size, varianceOfMean } from './sizes.ts';

/** Speedups that differ by less than this share are a tie, however exact the measurements seem. */
const MIN_DIFFERENCE = 0.1;
const STANDARD_ERRORS = 2;

const relativeVariance = (size: Size): number => varianceOfMean(size) / size.mean ** 2;

/**
 * Compares the best two by their measured speedup from the smallest to the largest size that all share. Empty unless
 * the values are throughputs or times for a job.
 */
export function compareSpeedups(
  groups: readonly { name: string; pairs: readonly Measurement[] }[],
  kind: string,
  x: string,
): string {
  if (groups.length < 2 || (kind !== 'rate' && kind !== 'time')) return '';
  const curves = groups.map(({ pairs }) => groupBySize(pairs).filter(({ mean }) => mean > 0));
  const isShared = ({ n }: Size): boolean => curves.every((sizes) => sizes.some((size) => size.n === n));
  const shared = curves.map((sizes) => sizes.filter(isShared));
  if (shared[0].length < 2) return '';
  const speedOf = ({ mean }: Size): number => (kind === 'rate' ? mean : 1 / mean);
  const [best, next] = shared
    .map((sizes, i) => {
      const [first, last] = [sizes[0], sizes[sizes.length - 1]];
      const variance = relativeVariance(first) + relativeVariance(last);
      return { name: `"${groups[i].name}"`, first, last, speedup: speedOf(last) / speedOf(first), variance };
    })
    .sort((a, b) => b.speedup - a.speedup);
  const margin = 1 + Math.max(MIN_DIFFERENCE, STANDARD_ERRORS * Math.sqrt(best.variance + next.variance));
  const isTie = best.speedup <= margin * next.speedup;
  const verdict = isTie
    ? `${best.name} and ${next.name} scale about equally`
    : `${best.name} scales better than ${next.name}`;
  const [high, low] = [best, next].map(({ speedup }) => Number(speedup.toPrecision(2)));
  const caveat =
    !isTie && speedOf(next.last) > margin * speedOf(best.last)
      ? ` At ${best.last.n}, ${next.name} is still the faster.`
      : '';
  return `${verdict}: from ${x} = ${best.first.n} to ${best.last.n}, their speedups are ${high} and ${low}.${caveat}`;
}
