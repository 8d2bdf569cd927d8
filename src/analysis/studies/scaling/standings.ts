/** Decides where designs are compared, and which of them tie there. `findings.ts` puts that into words. */
import { difference } from '../../statistics/interval.ts';
import { defaultMargin, isLead, type Relation, relate } from '../../statistics/relation.ts';
import { quantile95 } from '../../statistics/tDistribution.ts';
import type { ScalingCurve } from './curve.ts';

type Better = 'more' | 'less';

/** One design's result at one axis value. */
interface Entry extends Pick<ScalingCurve, 'tieMargin' | 'mayBeBinary' | 'comparisons'> {
  label: string;
  mean: number;
  /** By seed. */
  values: readonly number[];
}

export interface Standings {
  /** The axis value at which the designs are compared. */
  n: number;
  /** Best first. Within a rank, no design leads another. There is one rank only if none leads anywhere. */
  ranks: Entry[][];
  /** The axis values at which every design has a result. */
  shared: number[];
  /** The axis value from which no design leads, if none does at the end. */
  closeFrom?: number;
  /** Whether all designs tie from there on. Otherwise the runs cannot tell. */
  endsTied: boolean;
  /** The unbroken stretch of the axis around `n` on which the first rank has the same designs. */
  lead: { from: number; to: number };
  /** A design whose curve crosses that of the best one, and the axis values at which it is ahead. */
  reversal?: { label: string; places: number[] };
}

/** A lead below this fraction of the widest gap between two designs does not count as overtaking. */
const MIN_GAP = 0.03;
/** The run's own value, or else the last one, is preferred if its gap is this fraction of the widest. */
const WIDE_ENOUGH = { current: 0.5, last: 0.8 };

function entryAt(curve: ScalingCurve, at: number): Entry[] {
  const { label, points, measurements, tieMargin, mayBeBinary, comparisons } = curve;
  const values = measurements.filter(([n]) => n === at).map(([, value]) => value);
  return points
    .filter(({ n }) => n === at)
    .map((point) => ({ label, mean: point.mean, values, tieMargin, mayBeBinary, comparisons }));
}

/** A lead that was sought at several axis values, `places`, needs a wider interval (Bonferroni's correction). */
function relateEntries(a: Entry, b: Entry, places = 1): Relation {
  const comparisons = Math.max(places, a.comparisons ?? 1);
  const freedom = Math.min(a.values.length, b.values.length) - 1;
  if (freedom < 1) return 'unknown';
  const { mean, half } = difference(a.values, b.values, a.mayBeBinary);
  const margin = a.tieMargin ?? defaultMargin(a.mean, b.mean);
  const relation = relate({ mean, half }, margin);
  if (comparisons === 1 || !isLead(relation)) return relation;
  const widening = quantile95(freedom, comparisons) / quantile95(freedom);
  return relate({ mean, half: widening * half }, margin);
}

const differ = (a: Entry, b: Entry, comparisons = 1): boolean => isLead(relateEntries(a, b, comparisons));

const areTied = (entries: readonly Entry[]): boolean =>
  entries.every((a, i) => entries.slice(i + 1).every((b) => relateEntries(a, b) === 'tied'));

/** Who wins at one setting. `line` is a curve's position, and "close" means that the runs cannot tell. */
export type PointVerdict = { kind: 'winner'; line: number } | { kind: 'tie' } | { kind: 'close' };

/** The winner leads every other design. Undefined unless there are several, and all have a result at this value. */
export function judgePoint(
  curves: readonly ScalingCurve[],
  at: number,
  better: Better,
): PointVerdict | undefined {
  const entries = curves.flatMap((curve) => entryAt(curve, at));
  if (curves.length < 2 || entries.length < curves.length) return undefined;
  const [best, ...others] = entries.toSorted((a, b) =>
    better === 'more' ? b.mean - a.mean : a.mean - b.mean,
  );
  const relations = others.map((other) => relateEntries(best, other));
  if (relations.every(isLead)) return { kind: 'winner', line: entries.indexOf(best) };
  // Designs that all succeed in every run have a wide interval, but nothing is left to call.
  const areIdentical = others.every(({ values }) => String(values) === String(best.values));
  return { kind: relations.includes('unknown') && !areIdentical ? 'close' : 'tie' };
}

/** The designs' results at each axis value that all of them have. */
function columnsOf(curves: readonly ScalingCurve[]): { n: number; entries: Entry[] }[] {
  return (curves.at(0)?.points ?? [])
    .map(({ n }) => ({ n, entries: curves.flatMap((curve) => entryAt(curve, n)) }))
    .filter(({ entries }) => entries.length === curves.length);
}

/** One lead among many axis values may be chance. The more values show one, the less each is corrected (Simes' test). */
function differAnywhere(a: ScalingCurve, b: ScalingCurve): boolean {
  const columns = columnsOf([a, b]);
  const hasLeads = (count: number): boolean =>
    columns.filter(({ entries }) => differ(entries[0], entries[1], columns.length / count)).length >= count;
  return columns.some((_, i) => hasLeads(i + 1));
}

/** Whether neither of two designs leads wherever the first has a result. */
export const behaveAlike = (a: ScalingCurve, b: ScalingCurve): boolean =>
  columnsOf([a, b]).length === a.points.length && !differAnywhere(a, b);

/** The axis values at which `a` is better than `b` beyond the noise. */
const findLeads = (a: ScalingCurve, b: ScalingCurve, better: Better): number[] =>
  columnsOf([a, b])
    .filter(
      ({ entries }) => relateEntries(entries[0], entries[1]) === (better === 'more' ? 'ahead' : 'behind'),
    )
    .map(({ n }) => n);

/** Whether each of two curves is clearly higher than the other somewhere. */
export function doCross(a: ScalingCurve, b: ScalingCurve): boolean {
  const gaps = columnsOf([a, b]).map(({ entries: [own, other] }, _, all) => ({
    gap: own.mean - other.mean,
    isClear: differ(own, other, all.length),
  }));
  const widest = Math.max(...gaps.map(({ gap }) => Math.abs(gap)));
  const clear = gaps.filter(({ gap, isClear }) => isClear && Math.abs(gap) > MIN_GAP * widest);
  return clear.some(({ gap }) => gap > 0) && clear.some(({ gap }) => gap < 0);
}

/** A design joins the rank before it unless it differs from one of that rank's members. */
function rank(entries: readonly Entry[], better: Better): Entry[][] {
  const ranks: Entry[][] = [];
  for (const entry of entries.toSorted((a, b) => (better === 'more' ? b.mean - a.mean : a.mean - b.mean))) {
    const previous = ranks.at(-1);
    if (previous?.every((other) => !differ(other, entry))) previous.push(entry);
    else ranks.push([entry]);
  }
  return ranks;
}

/** All designs, ranked, at one axis value. */
interface Ranking {
  n: number;
  ranks: Entry[][];
  /** The highest mean less the lowest, or 0 if no design leads. */
  gap: number;
}

function rankAtEachValue(curves: readonly ScalingCurve[], better: Better): Ranking[] {
  return columnsOf(curves).map(({ n, entries }) => {
    const ranks = rank(entries, better);
    const means = entries.map(({ mean }) => mean);
    return { n, ranks, gap: ranks.length > 1 ? Math.max(...means) - Math.min(...means) : 0 };
  });
}

/** The ranking at the run's own value or else the last one, if its gap is wide enough. Otherwise the widest. */
function chooseRanking(rankings: readonly Ranking[], current?: number): Ranking {
  const last = rankings[rankings.length - 1];
  const widest = rankings.reduce((a, b) => (b.gap >= a.gap ? b : a));
  const own = rankings.find(({ n, gap }) => n === current && gap >= WIDE_ENOUGH.current * widest.gap);
  return own ?? (last.gap >= WIDE_ENOUGH.last * widest.gap ? last : widest);
}

function findStretch(rankings: readonly Ranking[], chosen: Ranking): Standings['lead'] {
  const winnersOf = ({ ranks }: Ranking): string => String(ranks[0].map(({ label }) => label).sort());
  const isOther = (other: Ranking): boolean => winnersOf(other) !== winnersOf(chosen);
  const before = rankings.findLastIndex((other) => other.n < chosen.n && isOther(other));
  const after = rankings.findIndex((other) => other.n > chosen.n && isOther(other));
  return { from: rankings[before + 1].n, to: rankings[(after < 0 ? rankings.length : after) - 1].n };
}

/** Undefined unless several designs have a result at the same axis value. `current` is the run's own value. */
export function rankCurves(
  curves: readonly ScalingCurve[],
  better: Better,
  current?: number,
): Standings | undefined {
  const rankings = rankAtEachValue(curves, better);
  if (curves.length < 2 || rankings.length === 0) return undefined;
  const chosen = chooseRanking(rankings, current);
  const shared = rankings.map(({ n }) => n);
  const closeFrom = (start: number): Pick<Standings, 'closeFrom' | 'endsTied'> => ({
    closeFrom: shared.at(start),
    endsTied: start < shared.length && rankings.slice(start).every(({ ranks }) => areTied(ranks.flat())),
  });
  // The run's own value was not picked for its gap, so a lead there needs no correction.
  const isBeyondChance =
    chosen.n === current || curves.some((a, i) => curves.slice(i + 1).some((b) => differAnywhere(a, b)));
  const common = { n: chosen.n, shared, lead: findStretch(rankings, chosen) };
  if (chosen.gap === 0 || !isBeyondChance)
    return { ...common, ranks: [chosen.ranks.flat()], ...closeFrom(0) };
  const lastLead = rankings.findLastIndex(({ gap }) => gap > 0);
  const best = curves.find(({ label }) => label === chosen.ranks[0][0].label) ?? curves[0];
  const rival = curves.find((other) => doCross(best, other));
  const reversal = rival && { label: rival.label, places: findLeads(rival, best, better) };
  return { ...common, ranks: chosen.ranks, reversal, ...closeFrom(lastLead + 1) };
}
