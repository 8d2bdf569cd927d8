/** Finds where the results of a study change along its axis. A point's `side` is the name of its design. */
import type { Value } from '../../../engine/contract/params.ts';
import type { Point } from '../point.ts';
import { isLead, relateEstimates, relateSeeds } from '../../statistics/relation.ts';
import { fallsShort } from '../../statistics/leftOut.ts';
import { mayLead } from '../../statistics/outcomes.ts';

/** A change between neighbouring axis values: a new best design, or a jump in one design's metric. */
export interface Border {
  from: Value;
  to: Value;
  kind: 'border' | 'cliff';
  /** The best design before and after; for a cliff, the same design twice. */
  sides: readonly [string, string];
}

/** A step of at least this share of a curve's range is a cliff. */
const CLIFF = 0.5;

/** Finds the statistically significant crossovers and cliffs along the ordered axis `values`. */
export function bordersOf(
  points: readonly Point[],
  values: readonly Value[],
  better: 'more' | 'less' = 'more',
): Border[] {
  // A baseline lies off the axis, and competes at every value.
  const isBaseline = (point: Point): boolean => !values.includes(point.at as Value);
  const winners = values.map((value) =>
    winnerOf(
      points.filter((point) => point.at === value || isBaseline(point)),
      better,
    ),
  );
  const borders: Border[] = [];
  for (let i = 1; i < values.length; i++) {
    const [from, to] = [values[i - 1], values[i]];
    const [before, after] = [winners[i - 1], winners[i]];
    if (before && after && before !== after)
      borders.push({ from, to, kind: 'border', sides: [before, after] });
    // With two values, the only step is always the whole range.
    if (values.length <= 2) continue;
    for (const point of points)
      if (point.at === from && isCliff(points, point, to))
        borders.push({ from, to, kind: 'cliff', sides: [point.side, point.side] });
  }
  return borders;
}

/** Whether a design's metric takes a large and significant step from `point` to the axis value `to`. */
function isCliff(points: readonly Point[], point: Point, to: Value): boolean {
  // Where some seeds have no value, the mean of the others is biased.
  const complete = points.filter(({ side, missed }) => side === point.side && !missed);
  const curve = complete.filter((one) => !fallsShort(one, complete));
  const next = curve.find(({ at }) => at === to);
  if (!next || !curve.includes(point)) return false;
  const means = curve.map(({ mean }) => mean);
  const range = Math.max(...means) - Math.min(...means);
  const step = Math.abs(next.mean - point.mean);
  return isLead(relateEstimates(point, next, 0)) && step >= CLIFF * range;
}

/** The design that is significantly better than every other, if there is one. A study declares no tie margin. */
function winnerOf(points: readonly Point[], better: 'more' | 'less'): string | undefined {
  const wanted = better === 'more' ? 'ahead' : 'behind';
  return points.find((one) =>
    points.every(
      (other) =>
        other === one ||
        (mayLead(one, other, better) && relateSeeds(one.outcomes, other.outcomes, 0) === wanted),
    ),
  )?.side;
}

/** Adds the midpoint of each border to a numeric axis. Integer axes stay integer. */
export function finer(values: readonly Value[], borders: readonly Border[]): Value[] {
  const whole = values.every((value) => Number.isInteger(value));
  return values.flatMap((value, i) => {
    const next = values[i + 1];
    const isWanted = borders.some(({ from, to }) => from === value && to === next);
    if (!isWanted || typeof value !== 'number' || typeof next !== 'number') return [value];
    const middle = whole ? Math.round((value + next) / 2) : (value + next) / 2;
    return middle === value || middle === next ? [value] : [value, middle];
  });
}
