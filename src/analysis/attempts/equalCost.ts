/** Compares models at the price of one attempt of the most expensive. */
import { scaleLog } from 'd3';
import { PERCENT_MARGIN, relateEstimates } from '../statistics/relation.ts';
import { quote } from '../../input/report.ts';
import {
  describeCost,
  formatRange,
  formatScore,
  hasEnoughTasks,
  isRangeOnly,
  nameSelection,
  representativeCurve,
  type Selection,
} from './describe.ts';
import { Z_90 } from './forecast.ts';
import type { AttemptsReport, ModelReport } from './report.ts';

/** A vote has levelled off by this size, so it can stand for any larger one. */
const LEVEL_VOTE = 64;
/** Spending may exceed the budget by this factor, so that a price ratio of 9.9 buys ten attempts. */
const OVERSPEND = 1.05;

/** What one model achieves with the attempts that it can afford. */
interface Entry {
  report: ModelReport;
  /** The number of attempts. */
  n: number;
  /** The tasks solved, in percent, and half of the 90% interval. */
  mean: number;
  half: number;
  /** False if the value is a forecast. */
  isRecorded: boolean;
}

/**
 * A model's result by majority vote, or by "pass", where one correct attempt is enough. Undefined if neither the
 * records nor the forecast reach so many attempts.
 */
function resultWith(report: ModelReport, kind: Selection, affordable: number): Entry | undefined {
  const forecast = report.forecast.flatMap((point) => {
    const estimate = point[kind];
    return estimate ? [{ n: point.n, ...estimate }] : [];
  });
  const most = forecast.at(-1)?.n ?? 1;
  const hasLevelledOff = kind !== 'pass' && most >= LEVEL_VOTE;
  if (affordable > most && !hasLevelledOff) return undefined;
  const n = Math.min(affordable, most);
  // With single attempts there is no forecast, only the accuracy and its binomial interval.
  if (most === 1) {
    const mean = report.curve[0].pass;
    const half = Z_90 * Math.sqrt((mean * (100 - mean)) / report.tasks);
    return { report, n, mean, half, isRecorded: true };
  }
  const sizes = forecast.map((point) => point.n);
  const interpolate = (values: number[]): number => scaleLog(sizes, values)(n);
  const curve = representativeCurve(report);
  const recorded = curve.at(n - 1)?.[kind];
  // The interval is that of one run, and a recorded value is the mean of several.
  const runs = Math.max(1, curve.length / n);
  return {
    report,
    n,
    mean: recorded ?? interpolate(forecast.map(({ value }) => value)),
    half: interpolate(forecast.map(({ low, high }) => (high - low) / 2)) / Math.sqrt(runs),
    isRecorded: recorded !== undefined,
  };
}

/** The verdict between the best two. Empty unless all models have costs, and enough attempts at enough of the same tasks. */
export function describeEqualCost({ models, sharesTasks }: AttemptsReport): string {
  const costs = models.flatMap(({ cost }) => cost || []);
  const areComparable = sharesTasks && models.length >= 2 && models.every(hasEnoughTasks);
  if (!areComparable || costs.length < models.length) return '';
  const budget = OVERSPEND * Math.max(...costs);
  const affordable = costs.map((cost) => Math.floor(budget / cost));
  const canVote = models.every(({ curve }, i) => affordable[i] === 1 || curve[0].vote !== null);
  const kind = canVote ? 'vote' : 'pass';
  const entries = models
    .map((report, i) => resultWith(report, affordable[i] > 1 ? kind : 'pass', affordable[i]))
    .filter((entry) => entry !== undefined);
  if (entries.length < models.length) return '';
  const [best, next] = entries.toSorted((a, b) => b.mean - a.mean);
  const condition = canVote ? 'On the same budget' : 'On the same budget and with a perfect checker';
  return `${condition}, ${describeLead(best, next)}: ${describeEntry(best, kind)}, and ${describeEntry(next, kind)}.`;
}

function describeLead(best: Entry, next: Entry): string {
  const first = quote(best.report.model);
  const relation = relateEstimates(best, next, PERCENT_MARGIN);
  if (relation === 'ahead') return `${first} does best`;
  return `${first} and ${quote(next.report.model)} ${relation === 'tied' ? 'tie' : 'are too close to call'}`;
}

function describeEntry({ report, n, mean, half, isRecorded }: Entry, kind: Selection): string {
  const verb = isRecorded ? 'solves' : 'is forecast to solve';
  const attempts = n === 1 ? 'one attempt' : nameSelection(kind, n);
  const score =
    isRecorded || !isRangeOnly(kind)
      ? formatScore(mean)
      : formatRange({ low: mean - half, high: mean + half });
  return `${quote(report.model)} ${verb} ${score} with ${attempts}${describeCost(report, n)}`;
}
