/** Decides where designs are compared, and which of them tie there. `findings.ts` puts that into words. */
import { difference } from '../../statistics/interval.ts';
import { quantile95, studentQuantile } from '../../statistics/tDistribution.ts';
import type { ScalingCurve } from './curve.ts';
import { reachOf } from './formula.ts';

type Better = 'more' | 'less';

/** One design's result at one axis value. */
interface Entry {
  label: string;
  mean: number;
  /** Half of the 95% interval. */
  reach: number;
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
   * Why there: it is the run's own value, the last shared one, or they differ most there, or nowhere. At the
   * "clearest" value they differ most among those without a tie, but the gap at another value may be as wide.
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
    .map((point) => ({ label, mean: point.mean, reach: reachOf(point), values }));
}

/** Whether two results differ beyond their noise, if they are compared at `places` axis values. */
function differ(a: Entry, b: Entry, places: number): boolean {
  const gap = Math.abs(a.mean - b.mean);
  const larger = Math.max(Math.abs(a.mean), Math.abs(b.mean));
  const freedom = Math.min(a.values.length, b.values.length) - 1;
  if (gap <= MIN_LEAD * larger || freedom < 1) return false;
  if (gap > Math.hypot(a.reach, b.reach)) return true;
  // Any of the places could show a difference by chance (Bonferroni's correction).
  const widening = studentQuantile(1 - 0.025 / places, freedom) / quantile95(freedom);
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
    if (after.gap > 0 === clear[i].gap > 0) return [];
    const [ahead, behind] = after.gap > 0 === (better === 'more') ? [a, b] : [b, a];
    return [{ from: clear[i].n, to: after.n, ahead: ahead.label, behind: behind.label }];
  });
}

/** A design joins the rank before it unless it differs from one of that rank's members. */
function rank(entries: readonly Entry[], better: Better, places: number): Entry[][] {
  const ranks: Entry[][] = [];
  for (const entry of entries.toSorted((a, b) => (better === 'more' ? b.mean - a.mean : a.mean - b.mean))) {
    const previous = ranks.at(-1);
    if (previous?.every((other) => !differ(other, entry, places))) previous.push(entry);
    else ranks.push([entry]);
  }
  return ranks;
}

/** Undefined unless several designs have a result at the same axis value. `current` is the run's own value. */
export function compareDesigns(
  curves: readonly ScalingCurve[],
  better: Better,
  current?: number,
): Standings | undefined {
  const columns = columnsOf(curves).map(({ n, entries }, _, all) => {
    const ranks = rank(entries, better, all.length);
    const means = entries.map(({ mean }) => mean);
    const spread = Math.max(...means) - Math.min(...means);
    const reach = Math.hypot(...entries.map((entry) => entry.reach));
    return { n, ranks, spread, reach, gap: ranks.length > 1 ? spread : 0 };
  });
  const last = columns.at(-1);
  if (curves.length < 2 || !last) return undefined;
  const shared = columns.map(({ n }) => n);
  const widest = columns.reduce((a, b) => (b.gap >= a.gap ? b : a));
  if (widest.gap === 0) return { n: last.n, place: 'nowhere', ranks: last.ranks, shared };
  const own = columns.find(({ n, gap }) => n === current && gap >= WIDE_ENOUGH.current * widest.gap);
  const chosen = own ?? (last.gap >= WIDE_ENOUGH.last * widest.gap ? last : widest);
  const hasRival = columns.some(
    (other) => other !== widest && widest.gap - other.spread <= Math.hypot(widest.reach, other.reach),
  );
  const otherwise = hasRival ? 'clearest' : 'widest';
  return {
    n: chosen.n,
    place: chosen === last ? 'last' : own ? 'current' : otherwise,
    ranks: chosen.ranks,
    shared,
    tiesFrom: shared.at(columns.findLastIndex(({ gap }) => gap > 0) + 1),
    crossing: curves.slice(1).flatMap((other) => findCrossings(curves[0], other, better))[0],
  };
}
