/** Compares a group of runs with the baseline group in score, cost, tokens and time, and puts the result in words. */
import { isLead, type Relation, relate } from '../../../analysis/statistics/relation.ts';
import { formatScore } from '../display.ts';
import { type Difference, estimateDifference, type Measure, MIN_SAMPLE } from './estimates.ts';
import type { Run, ScoreDirection } from './runs.ts';

export interface RunGroup {
  name: string;
  runs: Run[];
}

export interface Comparison extends Record<Measure, Difference | null> {
  group: string;
  baseline: string;
  /** Of the score. `unclear` means that the interval includes zero or the runs are too few for one. */
  verdict: 'better' | 'worse' | 'unclear' | 'unscored';
  /** The answer in one sentence, and the figures behind it. */
  text: string;
  detail: string;
}

/** With this many scored runs in each group, finding no difference is a result in itself. */
const MANY_RUNS = 30;

const RESOURCES = [
  ['dollars', 'cost'],
  ['tokens', 'tokens'],
  ['seconds', 'time'],
] as const;

/** A user's scores have no known scale, and so no tie margin. The interval need not be centred on the mean. */
function relationOf({ n, low, high }: Difference): Relation {
  if (n < MIN_SAMPLE || low === null || high === null) return 'unknown';
  return relate({ mean: (low + high) / 2, half: (high - low) / 2 }, 0);
}

/** "2.4× the cost", by the first resource that is known. "Roughly" means that the difference may be chance. */
function describeResources(differences: Record<Measure, Difference | null>): string | undefined {
  for (const [measure, noun] of RESOURCES) {
    const difference = differences[measure];
    if (!difference) continue;
    const [groupMean, baselineMean] = difference.means;
    if (baselineMean <= 0) continue;
    const ratio = Number((groupMean / baselineMean).toPrecision(2));
    return `${isLead(relationOf(difference)) ? '' : 'roughly '}${ratio}× the ${noun}`;
  }
  return undefined;
}

function describeScores({ mean, low, high, n, paired, means }: Difference, isShare: boolean): string {
  const signed = (value: number): string =>
    `${value < 0 ? '−' : '+'}${formatScore(Math.abs(value), isShare).replace('%', '')}`;
  const interval = low === null || high === null ? '' : ` (95% interval ${signed(low)} to ${signed(high)})`;
  const [first, second] = means.map((value) => formatScore(value, isShare));
  const method = paired ? `paired over ${n} tasks` : 'not paired by task';
  return `${first} against ${second}: ${signed(mean)}${isShare ? ' points' : ''}${interval}, ${method}.`;
}

/**
 * Compares a group of runs with the baseline, in figures and in a sentence. `isShare` says that all scores lie
 * between 0 and 1.
 */
export function compareGroups(
  group: RunGroup,
  baseline: RunGroup,
  isShare: boolean,
  better: ScoreDirection,
): Comparison {
  const of = (measure: Measure): Difference | null => estimateDifference(group.runs, baseline.runs, measure);
  const differences = {
    score: of('score'),
    dollars: of('dollars'),
    tokens: of('tokens'),
    seconds: of('seconds'),
  };
  const common = { group: group.name, baseline: baseline.name, ...differences };
  const resources = describeResources(differences);
  const [a, b] = [`“${group.name}”`, `“${baseline.name}”`];
  const { score } = differences;
  if (!score) {
    const isSmall = Math.min(group.runs.length, baseline.runs.length) < MIN_SAMPLE;
    const caveat = isSmall ? 'The runs are too few to rely on this. ' : '';
    const text = resources ? `${a} took ${resources} of ${b}.` : `${a} and ${b} record nothing to compare.`;
    return {
      ...common,
      verdict: 'unscored',
      text,
      detail: `${caveat}Success is unknown without scores for both.`,
    };
  }
  const detail = describeScores(score, isShare);
  const relation = relationOf(score);
  if (!isLead(relation)) {
    const hasMany = [group, baseline].every(
      ({ runs }) => runs.filter((run) => run.score !== null).length >= MANY_RUNS,
    );
    const finding = hasMany
      ? `${a} showed no clear difference in ${isShare ? 'success' : 'score'} from ${b}.`
      : `Too few runs to tell whether ${a} beats ${b}.`;
    const text = resources ? `${finding} It took ${resources}.` : finding;
    return { ...common, verdict: 'unclear', text, detail };
  }
  const isBetter = relation === (better === 'lower' ? 'behind' : 'ahead');
  const text = `${a} ${isBetter ? 'beat' : 'did worse than'} ${b}${resources ? `, at ${resources}` : ''}.`;
  return { ...common, verdict: isBetter ? 'better' : 'worse', text, detail };
}
