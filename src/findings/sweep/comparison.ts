/**
 * Arranges a sweep's samples as a table, with a verdict in each column. A sweep runs every design (a variant of a
 * scenario) with several seeds at each value of one axis, such as the number of agents. Questions and maps are sweeps.
 */
import { type Estimate, estimate } from '../../analysis/statistics/interval.ts';
import {
  allDesigns,
  type DesignLabel,
  type Sample,
  type Sweep,
  type SweepMetric,
} from '../../analysis/studies/sweep/sweep.ts';
import { isBetter, judgePoint, type PointVerdict, type Rules } from '../judge.ts';

/** One design at one axis value. `mean` and `half`, its interval's half-width, are NaN if a run has no value. */
export interface Result extends Estimate {
  design: DesignLabel;
  at: number;
  /** By seed. Empty if a run has no value, because the mean of the others would be too optimistic. */
  outcomes: readonly number[];
  /** The runs that ended without a value. */
  unfinished: number;
  sample: Sample;
}

export interface Verdict {
  kind: PointVerdict['kind'];
  /** The design with the best mean. */
  leader: Result;
  /** The next best after a winner, and otherwise the best that the leader does not beat. */
  rival: Result;
}

/** All designs at one axis value. */
export interface Column {
  at: number;
  results: readonly Result[];
  isComplete: boolean;
  /** Absent while results are missing, and where there is nothing to compare. */
  verdict?: Verdict;
}

export interface SweepTable {
  sweep: Sweep;
  columns: readonly Column[];
}

export const rulesFor = ({ better, unit, margin, isNeutral }: SweepMetric): Rules => ({
  better,
  isPercent: unit === '%',
  margin,
  isNeutral,
});

function summarizeSample(metric: SweepMetric, design: DesignLabel, at: number, sample: Sample): Result {
  const values = sample.outcomes.map((value) => value ?? NaN);
  const unfinished = values.filter(Number.isNaN).length;
  const outcomes = unfinished > 0 ? [] : values;
  return { ...estimate(values, metric.unit === '%'), design, at, outcomes, unfinished, sample };
}

/** A design that has a result beats one that has none. */
export const beats = (metric: SweepMetric, first: Result, second: Result): boolean =>
  first.unfinished === 0 &&
  (second.unfinished > 0 || isBetter(first.outcomes, second.outcomes, rulesFor(metric)));

/** The best mean first, and those without a result last. */
export function rankResults({ better }: SweepMetric, results: readonly Result[]): Result[] {
  const sign = better === 'more' ? -1 : 1;
  const finished = results.filter(({ unfinished }) => unfinished === 0);
  return [
    ...finished.toSorted((a, b) => sign * (a.mean - b.mean)),
    ...results.filter(({ unfinished }) => unfinished > 0),
  ];
}

function judgeColumn(metric: SweepMetric, results: readonly Result[]): Verdict | undefined {
  const ranked = rankResults(metric, results);
  const [leader, next] = ranked;
  if (leader.unfinished > 0) return undefined;
  const finished = ranked.filter(({ unfinished }) => unfinished === 0).map(({ outcomes }) => outcomes);
  const verdict = judgePoint(finished, rulesFor(metric));
  if (!verdict || verdict.kind === 'winner') return { kind: 'winner', leader, rival: next };
  return { kind: verdict.kind, leader, rival: ranked[verdict.lines[1]] };
}

export function compareDesigns(sweep: Sweep, samples: readonly Sample[]): SweepTable {
  const { axis, baselines = [], metric } = sweep;
  const columns = axis.values.map((at): Column => {
    // Baselines, such as a single agent, compete at every value. At `baselineAt` they run alone.
    const designs = at === axis.baselineAt ? baselines : allDesigns(sweep);
    const results = designs.flatMap((design) => {
      // A baseline, or a design that the axis does not affect, has one sample for all axis values.
      const appliesHere = (one: Sample): boolean =>
        one.at === at || one.at === null || baselines.includes(design);
      const sample = samples.find((one) => one.design === design.id && appliesHere(one));
      return sample ? [summarizeSample(metric, design, at, sample)] : [];
    });
    const isComplete = results.length === designs.length;
    const ranked = results.filter(({ design }) => !design.unranked);
    const isContest = isComplete && ranked.length > 1 && at !== axis.baselineAt;
    return { at, results, isComplete, verdict: isContest ? judgeColumn(metric, ranked) : undefined };
  });
  return { sweep, columns };
}

/** The measured results of one design along the axis. */
export function resultsOf({ columns }: SweepTable, design: string): Result[] {
  return columns.flatMap(({ results }) => results.filter((result) => result.design.id === design));
}

export const findResult = (comparison: SweepTable, design: string, at: number): Result | undefined =>
  resultsOf(comparison, design).find((result) => result.at === at);
