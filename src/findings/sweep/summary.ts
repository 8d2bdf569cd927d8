/** Puts a comparison of designs into sentences. */
import {
  axisPhrase,
  formatDifference,
  formatMetricValue,
  sharedMagnitude,
  toTenths,
} from '../../analysis/studies/sweep/format.ts';
import type { Sweep, SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import type { NoLead } from '../../content/examples/finding.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import type { Column, SweepTable, Result, Verdict } from './comparison.ts';

/** Whether a lead is stated as a ratio. A percentage, and a metric with a margin for ties, keep their unit. */
const hasRatio = ({ unit, margin }: SweepMetric, { leader, rival }: Verdict): boolean =>
  unit !== '%' && margin === undefined && Math.min(leader.mean, rival.mean) > 0;

/** The size of a winner's lead. Empty if its rival has no result. */
function formatLead(metric: SweepMetric, verdict: Verdict): string {
  const { leader, rival } = verdict;
  if (rival.unfinished > 0) return '';
  const [low, high] = [Math.min(leader.mean, rival.mean), Math.max(leader.mean, rival.mean)];
  if (hasRatio(metric, verdict)) return `${formatNumber(high / low)}×`;
  // Subtract the rounded values, so that the lead matches the numbers shown beside it.
  return formatDifference(metric, metric.unit === '%' ? toTenths(high) - toTenths(low) : high - low);
}

const TIES: Record<Exclude<NoLead, 'close'>, string> = {
  succeed: 'both succeed',
  fail: 'both fail',
  tie: 'are about equal',
};

function describeVerdict(metric: SweepMetric, verdict: Verdict): string {
  const [leader, rival] = [verdict.leader, verdict.rival].map(({ design }) => design.label);
  if (verdict.kind === 'close') return `The runs vary too much to tell ${leader} from ${rival}.`;
  if (verdict.kind !== 'winner') return `${leader} and ${rival} ${TIES[verdict.kind]}.`;
  const lead = formatLead(metric, verdict);
  return lead ? `${leader} leads the next best by ${lead}.` : `Only ${leader} has a result in every run.`;
}

/** The values and the verdict at one axis value. */
export function describeColumn({ axis, metric }: Sweep, { at, results, verdict }: Column): string {
  const magnitude = sharedMagnitude(results.map(({ mean }) => mean));
  function describeResult({ design, mean, unfinished, sample }: Result): string {
    const value =
      unfinished > 0
        ? `no result in ${unfinished} of ${sample.outcomes.length} runs`
        : formatMetricValue(metric, mean, magnitude);
    return `${value} for ${design.label}${design.unranked ? ' [not ranked]' : ''}`;
  }
  const values = results.map(describeResult).join(', ') || 'not measured yet';
  const sentence = `${metric.label} with ${axisPhrase(axis, at)}: ${values}.`;
  return verdict ? `${sentence} ${describeVerdict(metric, verdict)}` : sentence;
}

/** How many seeds stand behind the chart. */
export function describeSeeds({ columns }: SweepTable): string {
  const counts = columns.flatMap(({ results }) => results.map(({ sample }) => sample.outcomes.length));
  if (counts.length === 0) return '';
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return `Simulated: means of ${least < most ? `${least} to ` : ''}${most} seeds with 95% confidence intervals.`;
}
