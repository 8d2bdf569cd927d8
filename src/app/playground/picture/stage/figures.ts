/** A run's figures on the stage, which is the animated picture of a team: its score, its cost and its river. */
import { sum } from 'd3';
import { markBound, readLeftOut } from '../../../../analysis/statistics/leftOut.ts';
import { readFigureSet } from '../../../../findings/runs/figureSet.ts';
import type { Snapshot } from '../../../../findings/runs/snapshot.ts';
import { formatCount, formatNumber, formatQuantity, formatReading } from '../../../common/format.ts';
import type { HeaderFigure } from '../../../views/drawing/LargeFigure.tsx';
import type { StageFigures } from '../../../views/stage/draw/figures.ts';
import type { ShownScores } from '../../headline/store/shownScores.ts';
import { describeHeader } from '../scoreFigure.ts';
import {
  type ComparedRun,
  countsTasks,
  listBranches,
  type ReadMetric,
  readOutcomes,
  TASK_SCORES,
} from './outcomes.ts';

/** The share of fewer tasks is mostly chance, so the header gives their number. */
const FEW_TASKS = 50;
const TOKENS = 'environment.tokens';
const TOKEN_PARTS = [
  { kind: 'work', metrics: ['architecture.tokensFirstAttempts', 'architecture.tokensUnderstanding'] },
  { kind: 'messages', metrics: ['architecture.tokensListening'] },
  { kind: 'redo', metrics: ['architecture.tokensRework'] },
] as const;

function formatValue(id: string, value: number, unit: string): string {
  if (unit === '%') return formatReading(value, unit);
  return id === TOKENS ? formatNumber(Number(value.toPrecision(3))) : formatQuantity(value, unit, 2);
}

/** "Of these: work 70%, messages 20%, redo 10%." */
function describeTokens(read: ReadMetric): string {
  const amounts = TOKEN_PARTS.map(({ metrics }) => sum(metrics, read));
  const shares = TOKEN_PARTS.map(
    ({ kind }, i) => `${kind} ${formatReading((100 * amounts[i]) / sum(amounts), '%')}`,
  );
  return `Of these: ${shares.join(', ')}.`;
}

function nounOf(id: string, short: string): string {
  if (countsTasks(id)) return 'solved';
  const isPerTask = [TOKENS, 'environment.cost', 'environment.seconds'].includes(id);
  if (!isPerTask) return short.toLowerCase();
  return id === TOKENS ? 'tokens a task' : 'a task';
}

function readScore(
  snapshot: Snapshot,
  run: number,
  id: string,
  scores?: ShownScores,
): HeaderFigure | undefined {
  const metric = snapshot.describe(run, id) ?? snapshot.describe(0, id);
  if (!metric) return undefined;
  const figure = describeHeader(
    snapshot,
    run,
    [countsTasks(id) ? { ...metric, short: 'solved' } : metric],
    scores,
  );
  if (scores) return figure;
  const { margin, count } = snapshot.read(run, id);
  const interval =
    metric.unit === '%' && margin > 0
      ? ` The 95% interval is ± ${formatCount(Math.max(1, Math.round(margin)), 'point')}.`
      : '';
  const isEarly = countsTasks(id) && count > 0 && count < FEW_TASKS && !figure.hasBefore;
  const measure = isEarly ? `${figure.measure}, of only ${count}` : figure.measure;
  return { ...figure, measure, method: `${figure.method}.${interval}` };
}

/** Of the runs and over the period of the score: their mean if that is one, and otherwise the run on screen's. */
function readCost(
  snapshot: Snapshot,
  run: number,
  [score, id]: readonly [string, string],
  shown?: ShownScores,
): HeaderFigure | undefined {
  const [main, metric] = [score, id].map(
    (chart) => snapshot.describe(run, chart) ?? snapshot.describe(0, chart),
  );
  if (!main || !metric) return undefined;
  const { unit, label, short = label, help } = metric;
  const { readBeside } = readFigureSet(snapshot, run, main, snapshot.read(run, score));
  const isCatchingUp = snapshot.runs.at(run)?.isRecomputing;
  const readLive: ReadMetric = (chart) => (isCatchingUp ? NaN : (readBeside(chart)?.value ?? NaN));
  const read: ReadMetric = shown ? (chart) => shown.scores?.runs.at(run)?.means?.[chart] ?? NaN : readLive;
  const value = read(id);
  return {
    value: markBound(formatValue(id, value, unit), { leftOut: readLeftOut(metric.leavesOut, read) }),
    measure: nounOf(id, short),
    method: id === TOKENS && read(TOKEN_PARTS[0].metrics[0]) > 0 ? `${help} ${describeTokens(read)}` : help,
    isStale: shown?.isStale ?? snapshot.read(run, id).isStale,
  };
}

interface StageInputs {
  /** The score's and the cost's come first. */
  metrics: readonly string[];
  /** Each compared run's records. */
  teams: readonly Omit<ComparedRun, 'read'>[];
  scores?: ShownScores;
  /** Otherwise the cost is in the score's tooltip. */
  showsCost: boolean;
}

export function readFigures(
  snapshot: Snapshot,
  run: number,
  { metrics: [score = '', cost = ''], teams, scores, showsCost }: StageInputs,
): StageFigures {
  const compared = teams.map(
    (team, one): ComparedRun => ({ ...team, read: (id) => snapshot.read(one, id).value }),
  );
  const scored = readOutcomes(score, compared, run);
  const outcomes = scored ?? TASK_SCORES.map((id) => readOutcomes(id, compared, run)).find(Boolean);
  const figure = readScore(snapshot, run, score, scores);
  const price = readCost(snapshot, run, [score, cost], scores);
  const isPriceInTooltip = figure && price && !showsCost;
  return {
    score: isPriceInTooltip
      ? {
          ...figure,
          method: `${figure.method}\n${price.value} ${price.measure}. ${price.method}`,
        }
      : figure,
    cost: showsCost ? price : undefined,
    branches: outcomes ? listBranches(outcomes).map((branch) => ({ ...branch, namesTasks: !scored })) : [],
  };
}
