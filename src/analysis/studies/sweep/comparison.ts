/**
 * Decides whether one design wins, several tie, or the runs cannot tell. A sweep runs every design (a variant of a
 * scenario) with several seeds at each value of one axis, such as the number of agents, and each value gets its own
 * verdict. `compareDesigns` is the entry point.
 */
import { difference, type Estimate, estimate, meanOf } from '../../statistics/interval.ts';
import { defaultMargin, isLead, type Relation, relate } from '../../statistics/relation.ts';
import { allDesigns, type DesignLabel, type Sample, type Sweep, type SweepMetric } from './sweep.ts';

/**
 * Every third seed only selects the best design, and the others give the reported means and intervals.
 * Selecting and reporting on the same seeds would overstate the winner's lead.
 */
const isSelectionSeed = (index: number): boolean => index % 3 === 2;

/** One design at one axis value. `mean` and `half`, its interval's half-width, are NaN if a reported run has no value. */
export interface Result extends Estimate {
  design: DesignLabel;
  /** The axis value. */
  at: number;
  isBaseline: boolean;
  /** Mean over the selection seeds, signed so that higher is better. -Infinity if any run has no value. */
  score: number;
  /** Outcomes of the reported seeds. */
  values: readonly number[];
  /** Reported runs that ended without a value. */
  unfinished: number;
  sample: Sample;
}

/** The paired difference of two results, positive where `first` is better. */
export interface Lead extends Estimate {
  first: Result;
  second: Result;
  relation: Relation;
}

export interface Verdict {
  kind: 'winner' | 'tie' | 'inconclusive';
  /** The design that did best on the selection seeds. */
  leader: Result;
  /** The leader and all designs not shown to be behind it, in the sweep's order. */
  best: readonly Result[];
  /** The designs that are neither shown to be behind the leader nor tied with it. */
  unresolved: readonly Result[];
  /** The leader against its closest competitor. */
  lead: Lead;
}

/** All designs at one axis value. */
export interface Column {
  at: number;
  results: readonly Result[];
  isComplete: boolean;
  /** Absent while results are missing, and where there is nothing to compare. */
  verdict?: Verdict;
}

/** The single source of the headline, summary, chart, winner row, Map and data table. */
export interface Comparison {
  sweep: Sweep;
  columns: readonly Column[];
}

export function tieMargin(metric: SweepMetric, a: number, b: number): number {
  return metric.margin ?? defaultMargin(a, b);
}

/** Whether each run may give just 0% or 100%, which needs an interval for proportions. */
export const mayBeBinary = ({ unit, averaged }: SweepMetric): boolean => unit === '%' && !averaged;

export const direction = (metric: SweepMetric): number => (metric.better === 'more' ? 1 : -1);

function summarizeSample(sweep: Sweep, design: DesignLabel, at: number, sample: Sample): Result {
  const outcomes = sample.outcomes.map((value) => value ?? Number.NaN);
  const values = outcomes.filter((_, index) => !isSelectionSeed(index));
  const score = direction(sweep.metric) * meanOf(outcomes.filter((_, index) => isSelectionSeed(index)));
  const unfinished = values.filter(Number.isNaN).length;
  return {
    ...estimate(values, mayBeBinary(sweep.metric)),
    design,
    at,
    isBaseline: sweep.baselines?.includes(design) ?? false,
    score: unfinished > 0 || Number.isNaN(score) ? -Infinity : score,
    values,
    unfinished,
    sample,
  };
}

export function measureLead(metric: SweepMetric, first: Result, second: Result): Lead {
  if (first.unfinished > 0 || second.unfinished > 0) {
    // A design that finishes every run is ahead of one that does not.
    if (first.unfinished === 0) return { first, second, relation: 'ahead', mean: Infinity, half: 0 };
    const relation = second.unfinished === 0 ? 'behind' : 'unknown';
    return { first, second, relation, mean: -Infinity, half: 0 };
  }
  const paired = difference(first.values, second.values, mayBeBinary(metric));
  const lead = { first, second, mean: direction(metric) * paired.mean, half: paired.half };
  return { ...lead, relation: relate(lead, tieMargin(metric, first.mean, second.mean)) };
}

/** Whether a lead is significant, but by its estimate no larger than the tie margin. */
export function isNarrowLead(metric: SweepMetric, { relation, mean, first, second }: Lead): boolean {
  return isLead(relation) && Math.abs(mean) <= tieMargin(metric, first.mean, second.mean);
}

/** The best of one or more results on the selection seeds. */
export function selectBest(results: readonly Result[]): Result {
  return results.reduce((best, result) => (result.score > best.score ? result : best));
}

function judge(metric: SweepMetric, results: readonly Result[]): Verdict {
  const leader = selectBest(results);
  const leads = results
    .filter((other) => other !== leader)
    .map((other) => measureLead(metric, leader, other));
  const close = leads.filter(({ relation }) => relation !== 'ahead');
  const unresolved = close.filter(({ relation }) => relation !== 'tied').map(({ second }) => second);
  let kind: Verdict['kind'] = 'winner';
  if (close.length > 0) kind = unresolved.length === 0 ? 'tie' : 'inconclusive';
  return {
    kind,
    leader,
    best: results.filter((result) => result === leader || close.some(({ second }) => second === result)),
    unresolved,
    lead: leads.reduce((closest, lead) => (lead.mean < closest.mean ? lead : closest)),
  };
}

export function compareDesigns(sweep: Sweep, samples: readonly Sample[]): Comparison {
  const { axis, baselines = [], metric } = sweep;
  const columns = axis.values.map((at): Column => {
    // Baselines, such as a single agent, compete at every value. At `baselineAt` they run alone.
    const designs = at === axis.baselineAt ? baselines : allDesigns(sweep);
    const results = designs.flatMap((design) => {
      // A baseline, or a design that the axis does not affect, has one sample for all axis values.
      const appliesHere = (one: Sample): boolean =>
        one.at === at || one.at === null || baselines.includes(design);
      const sample = samples.find((one) => one.design === design.id && appliesHere(one));
      return sample ? [summarizeSample(sweep, design, at, sample)] : [];
    });
    const isComplete = results.length === designs.length;
    const ranked = results.filter(({ design }) => !design.unranked);
    const isContest = isComplete && ranked.length > 1 && at !== axis.baselineAt;
    return { at, results, isComplete, verdict: isContest ? judge(metric, ranked) : undefined };
  });
  return { sweep, columns };
}

/** The measured results of one design along the axis. */
export function resultsOf({ columns }: Comparison, design: string): Result[] {
  return columns.flatMap(({ results }) => results.filter((result) => result.design.id === design));
}
