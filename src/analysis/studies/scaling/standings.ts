/** Decides where designs are compared, and which of them tie there. `findings.ts` puts that into words. */
import { difference } from '../../statistics/interval.ts';
import { quantile95, studentQuantile } from '../../statistics/tDistribution.ts';
import type { ScalingCurve } from './curve.ts';
import { marginOf } from './formula.ts';

type Better = 'more' | 'less';

/** One design's result at one axis value. */
interface Entry {
  label: string;
  mean: number;
  /** Half of the 95% interval. */
  margin: number;
  /** By seed. */
  values: readonly number[];
}

export interface Crossing {
  /** The nearest axis values on either side at which the two do not tie. */
  from: number;
  to: number;
  /** The design that is better at `to`, and the one that it overtakes. */
  ahead: string;
  behind: string;
}

export interface Standings {
  /** The axis value at which the designs are compared. */
  n: number;
  /**
   * Why they are compared there:
   * - "current": it is the run's own value.
   * - "last": it is the last value at which all have a result.
   * - "widest": they differ most there.
   * - "clearest": it has the widest significant gap, but the gap at another value may be as wide.
   * - "nowhere": they tie at every value.
   */
  place: 'current' | 'last' | 'widest' | 'clearest' | 'nowhere';
  /** Best first. The designs within a rank tie. */
  ranks: Pick<Entry, 'label' | 'mean'>[][];
  /** The axis values at which every design has a result. */
  shared: number[];
  /** The axis value from which all designs tie, if they do at the end. */
  tiesFrom?: number;
  /** Where the first design overtakes another, or is overtaken. */
  crossing?: Crossing;
}

/** A difference below this fraction of the larger mean is a tie, however exactly it is measured. */
const MIN_LEAD = 0.01;
/** A difference that only the pairing of seeds reveals must be this fraction of the larger mean. */
const MIN_PAIRED_LEAD = 0.05;
/** A lead below this fraction of the widest gap between two designs does not count as overtaking. */
const MIN_GAP = 0.03;
/** The run's own value, or else the last one, is preferred if its gap is this fraction of the widest. */
const WIDE_ENOUGH = { current: 0.5, last: 0.8 };

function entryAt({ label, points, measurements }: ScalingCurve, at: number): Entry[] {
  const values = measurements.filter(([n]) => n === at).map(([, value]) => value);
  return points
    .filter(({ n }) => n === at)
    .map((point) => ({ label, mean: point.mean, margin: marginOf(point), values }));
}

/** Whether two results differ beyond their noise, if they are compared at `comparisons` axis values. */
function differ(a: Entry, b: Entry, comparisons: number): boolean {
  const gap = Math.abs(a.mean - b.mean);
  const larger = Math.max(Math.abs(a.mean), Math.abs(b.mean));
  const freedom = Math.min(a.values.length, b.values.length) - 1;
  if (gap <= MIN_LEAD * larger || freedom < 1) return false;
  if (gap > Math.hypot(a.margin, b.margin)) return true;
  // The designs share their seeds, so a paired test may still find a smaller difference.
  // Any of the comparisons could show a difference by chance (Bonferroni's correction).
  const widening = studentQuantile(1 - 0.025 / comparisons, freedom) / quantile95(freedom);
  return gap > Math.max(MIN_PAIRED_LEAD * larger, widening * difference(a.values, b.values).half);
}

/** The designs' results at each axis value that all of them have. */
function columnsOf(curves: readonly ScalingCurve[]): { n: number; entries: Entry[] }[] {
  return (curves.at(0)?.points ?? [])
    .map(({ n }) => ({ n, entries: curves.flatMap((curve) => entryAt(curve, n)) }))
    .filter(({ entries }) => entries.length === curves.length);
}

/** Whether two designs tie wherever the first has a result. */
export function behaveAlike(a: ScalingCurve, b: ScalingCurve): boolean {
  const columns = columnsOf([a, b]);
  return (
    columns.length === a.points.length &&
    columns.every(({ entries }) => !differ(entries[0], entries[1], columns.length))
  );
}

/** Where the order of two curves changes, judged only at sizes where they do not tie. */
export function findCrossings(a: ScalingCurve, b: ScalingCurve, better: Better): Crossing[] {
  const gaps = columnsOf([a, b]).map(({ n, entries: [own, other] }, _, all) => ({
    n,
    gap: own.mean - other.mean,
    isClear: differ(own, other, all.length),
  }));
  const widest = Math.max(...gaps.map(({ gap }) => Math.abs(gap)));
  const clear = gaps.filter(({ gap, isClear }) => isClear && Math.abs(gap) > MIN_GAP * widest);
  return clear.slice(1).flatMap((after, i) => {
    const before = clear[i];
    const wasHigher = before.gap > 0;
    const isHigher = after.gap > 0;
    if (isHigher === wasHigher) return [];
    const isBetter = better === 'more' ? isHigher : !isHigher;
    const [ahead, behind] = isBetter ? [a, b] : [b, a];
    return [{ from: before.n, to: after.n, ahead: ahead.label, behind: behind.label }];
  });
}

/** A design joins the rank before it unless it differs from one of that rank's members. */
function rank(entries: readonly Entry[], better: Better, comparisons: number): Entry[][] {
  const ranks: Entry[][] = [];
  for (const entry of entries.toSorted((a, b) => (better === 'more' ? b.mean - a.mean : a.mean - b.mean))) {
    const previous = ranks.at(-1);
    if (previous?.every((other) => !differ(other, entry, comparisons))) previous.push(entry);
    else ranks.push([entry]);
  }
  return ranks;
}

/** All designs, ranked, at one axis value. */
interface Ranking {
  n: number;
  ranks: Entry[][];
  /** The highest mean less the lowest. */
  spread: number;
  /** The combined noise of the means. */
  margin: number;
  /** `spread`, or 0 if all designs tie. */
  gap: number;
}

function rankAtEachValue(curves: readonly ScalingCurve[], better: Better): Ranking[] {
  const columns = columnsOf(curves);
  return columns.map(({ n, entries }) => {
    const ranks = rank(entries, better, columns.length);
    const means = entries.map(({ mean }) => mean);
    const spread = Math.max(...means) - Math.min(...means);
    const margin = Math.hypot(...entries.map((entry) => entry.margin));
    return { n, ranks, spread, margin, gap: ranks.length > 1 ? spread : 0 };
  });
}

/** The ranking that shows the designs' differences best, and the reason for choosing it. */
function chooseRanking(
  rankings: readonly Ranking[],
  current?: number,
): { chosen: Ranking; place: Standings['place'] } {
  const last = rankings[rankings.length - 1];
  const widest = rankings.reduce((a, b) => (b.gap >= a.gap ? b : a));
  if (widest.gap === 0) return { chosen: last, place: 'nowhere' };
  const own = rankings.find(({ n, gap }) => n === current && gap >= WIDE_ENOUGH.current * widest.gap);
  if (own) return { chosen: own, place: own === last ? 'last' : 'current' };
  if (last.gap >= WIDE_ENOUGH.last * widest.gap) return { chosen: last, place: 'last' };
  const mayBeAsWide = (other: Ranking): boolean =>
    other !== widest && widest.gap - other.spread <= Math.hypot(widest.margin, other.margin);
  return { chosen: widest, place: rankings.some(mayBeAsWide) ? 'clearest' : 'widest' };
}

/** Undefined unless several designs have a result at the same axis value. `current` is the run's own value. */
export function compareDesigns(
  curves: readonly ScalingCurve[],
  better: Better,
  current?: number,
): Standings | undefined {
  const rankings = rankAtEachValue(curves, better);
  if (curves.length < 2 || rankings.length === 0) return undefined;
  const { chosen, place } = chooseRanking(rankings, current);
  const shared = rankings.map(({ n }) => n);
  const standings = { n: chosen.n, place, ranks: chosen.ranks, shared };
  if (place === 'nowhere') return standings;
  const lastUntied = rankings.findLastIndex(({ gap }) => gap > 0);
  const crossings = curves.slice(1).flatMap((other) => findCrossings(curves[0], other, better));
  return { ...standings, tiesFrom: shared.at(lastUntied + 1), crossing: crossings[0] };
}
