/** Compares models at the price of one attempt of the most expensive. */
import { scaleLog } from 'd3';
import { quote } from '../../input/report.ts';
import {
  describeCost,
  formatScore,
  hasEnoughTasks,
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

/** In percent. `margin` is half of the 90% interval. */
interface Entry {
  report: ModelReport;
  n: number;
  value: number;
  margin: number;
  isRecorded: boolean;
}

/** Undefined if neither the records nor the forecast reach so many attempts. */
function enter(report: ModelReport, kind: Selection, affordable: number): Entry | undefined {
  const forecast = report.forecast.flatMap(({ n, [kind]: value }) => (value ? { n, ...value } : []));
  const most = forecast.at(-1)?.n ?? 1;
  if (affordable > most && (kind === 'pass' || most < LEVEL_VOTE)) return undefined;
  const n = Math.min(affordable, most);
  if (most === 1) {
    const value = report.curve[0].pass;
    const margin = Z_90 * Math.sqrt((value * (100 - value)) / report.tasks);
    return { report, n, value, margin, isRecorded: true };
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
    value: recorded ?? interpolate(forecast.map(({ value }) => value)),
    margin: interpolate(forecast.map(({ low, high }) => (high - low) / 2)) / Math.sqrt(runs),
    isRecorded: recorded !== undefined,
  };
}

/** The verdict between the best two. Empty unless all models have costs, and enough attempts at enough of the same tasks. */
export function describeEqualCost({ models, sharesTasks }: AttemptsReport): string {
  const costs = models.flatMap(({ cost }) => cost || []);
  if (!sharesTasks || models.length < 2 || costs.length < models.length || !models.every(hasEnoughTasks))
    return '';
  const affordable = costs.map((cost) => Math.floor((OVERSPEND * Math.max(...costs)) / cost));
  const canVote = models.every(({ curve }, i) => affordable[i] === 1 || curve[0].vote !== null);
  const kind = canVote ? 'vote' : 'pass';
  const entries = models.flatMap(
    (report, i) => enter(report, affordable[i] > 1 ? kind : 'pass', affordable[i]) ?? [],
  );
  if (entries.length < models.length) return '';
  const [best, next] = entries.toSorted((a, b) => b.value - a.value);
  const [first, second] = [best, next].map(({ report }) => quote(report.model));
  const verdict =
    best.value - next.value > Math.hypot(best.margin, next.margin)
      ? `${first} does best`
      : `${first} and ${second} are too close to call`;
  const describe = ({ report, n, value, isRecorded }: Entry): string =>
    `${quote(report.model)} ${isRecorded ? 'solves' : 'is forecast to solve'} ${formatScore(value)} with ${n === 1 ? 'one attempt' : nameSelection(kind, n)}${describeCost(report, n)}`;
  return `On the same budget${canVote ? '' : ' and with a perfect checker'}, ${verdict}: ${describe(best)}, and ${describe(next)}.`;
}
