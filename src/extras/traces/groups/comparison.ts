/** Compares a group of runs with the baseline group in score, cost, tokens and time, and puts the result in words. */
import { leavesOutMuch, type Served } from '../../../analysis/statistics/leftOut.ts';
import { mayLead } from '../../../analysis/statistics/outcomes.ts';
import { isLead, PERCENT_MARGIN, type Relation, relateAmong } from '../../../analysis/statistics/relation.ts';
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
  /** Of the score. `unclear` means that the difference may be chance, is negligible, or rests on runs that broke off. */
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

/** The interval need not be centred on the mean. `margin` is the largest difference that does not matter. */
function relationOf({ n, low, high }: Difference, comparisons: number, margin = 0): Relation {
  if (n < MIN_SAMPLE || low === null || high === null) return 'unknown';
  return relateAmong(comparisons, { mean: (low + high) / 2, half: (high - low) / 2 }, n - 1, margin);
}

const shareOf = ({ runs }: RunGroup, test: (run: Run) => boolean): number =>
  runs.filter(test).length / runs.length;

const losing = (share: number): Served => ({
  leftOut: { percent: 100 * share, clause: 'of the runs ended in an error' },
});

/** Empty unless many runs of either group ended in an error. */
function describeCrashes(group: RunGroup, baseline: RunGroup): string {
  const [more, fewer] = [group, baseline]
    .map((one) => ({ name: one.name, share: shareOf(one, ({ row }) => row.failed) }))
    .toSorted((a, b) => b.share - a.share);
  if (!leavesOutMuch(losing(more.share))) return '';
  return `${formatScore(more.share, true)} of the runs of “${more.name}” ended in an error, against ${formatScore(fewer.share, true)} for “${fewer.name}”.`;
}

/** Where lower is better, a run that broke off has no score, so the mean covers only the runs that got through. */
function leadsByCrashing(leader: RunGroup, rival: RunGroup): boolean {
  const isLost = ({ row, score }: Run): boolean => row.failed && score === null;
  return !mayLead(losing(shareOf(leader, isLost)), losing(shareOf(rival, isLost)), 'less');
}

/** "2.4× the cost", by the first resource that is known. "Roughly" means that the difference may be chance. */
function describeResources(
  differences: Record<Measure, Difference | null>,
  comparisons: number,
): string | undefined {
  for (const [measure, noun] of RESOURCES) {
    const difference = differences[measure];
    if (!difference) continue;
    const [groupMean, baselineMean] = difference.means;
    if (baselineMean <= 0) continue;
    const ratio = Number((groupMean / baselineMean).toPrecision(2));
    return `${isLead(relationOf(difference, comparisons)) ? '' : 'roughly '}${ratio}× the ${noun}`;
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

/** Which group has the better score, if either, and the start of a sentence that says so. */
function judgeScores(
  [group, baseline]: readonly [RunGroup, RunGroup],
  relation: Relation,
  isShare: boolean,
  better: ScoreDirection,
): { verdict: Comparison['verdict']; finding: string } {
  const [a, b] = [`“${group.name}”`, `“${baseline.name}”`];
  if (isLead(relation)) {
    const isBetter = relation === (better === 'lower' ? 'behind' : 'ahead');
    if (isBetter ? leadsByCrashing(group, baseline) : leadsByCrashing(baseline, group))
      return { verdict: 'unclear', finding: `Too many runs lack a score to tell whether ${a} beats ${b}` };
    return isBetter
      ? { verdict: 'better', finding: `${a} beat ${b}` }
      : { verdict: 'worse', finding: `${a} did worse than ${b}` };
  }
  const hasMany = [group, baseline].every(
    ({ runs }) => runs.filter((run) => run.score !== null).length >= MANY_RUNS,
  );
  const finding =
    hasMany || relation === 'tied'
      ? `${a} showed no clear difference in ${isShare ? 'success' : 'score'} from ${b}`
      : `Too few runs to tell whether ${a} beats ${b}`;
  return { verdict: 'unclear', finding };
}

/**
 * Compares a group of runs with the baseline, in figures and in a sentence. `isShare` says that all scores lie
 * between 0 and 1. `comparisons` is the number of groups that are compared with this baseline.
 */
export function compareGroups(
  group: RunGroup,
  baseline: RunGroup,
  isShare: boolean,
  better: ScoreDirection,
  comparisons = 1,
): Comparison {
  const of = (measure: Measure): Difference | null => estimateDifference(group.runs, baseline.runs, measure);
  const differences = {
    score: of('score'),
    dollars: of('dollars'),
    tokens: of('tokens'),
    seconds: of('seconds'),
  };
  const common = { group: group.name, baseline: baseline.name, ...differences };
  const resources = describeResources(differences, comparisons);
  const crashes = describeCrashes(group, baseline);
  const [a, b] = [`“${group.name}”`, `“${baseline.name}”`];
  const took = resources && `${crashes && 'In the runs that finished, '}${a} took ${resources} of ${b}.`;
  const join = (...sentences: (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ');
  const { score } = differences;
  if (!score) {
    const isSmall = [group, baseline].some(
      ({ runs }) => runs.filter(({ row }) => !row.failed).length < MIN_SAMPLE,
    );
    return {
      ...common,
      verdict: 'unscored',
      text: join(crashes, took) || `${a} and ${b} record nothing to compare.`,
      detail: join(
        isSmall && 'The runs are too few to rely on this.',
        'Success is unknown without scores for both.',
      ),
    };
  }
  // Other scores have no known scale, and so no margin for a tie.
  const margin = isShare ? PERCENT_MARGIN / 100 : 0;
  const relation = relationOf(score, comparisons, margin);
  const { verdict, finding } = judgeScores([group, baseline], relation, isShare, better);
  const detail = join(
    describeScores(score, isShare),
    !isLead(relation) &&
      isLead(relationOf(score, 1, margin)) &&
      `Among ${comparisons} comparisons, such a gap may be chance.`,
  );
  if (crashes) return { ...common, verdict, text: join(crashes, `${finding}.`, took), detail };
  const cost = verdict === 'unclear' ? `. It took ${resources}` : `, at ${resources}`;
  return { ...common, verdict, text: `${finding}${resources ? cost : ''}.`, detail };
}
