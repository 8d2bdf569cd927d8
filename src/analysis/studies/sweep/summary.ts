/**
 * Puts a comparison of designs into sentences: one verdict, one axis value, or a whole Map of two parameters.
 */
import { RELATIVE_MARGIN } from '../../statistics/relation.ts';
import { type Column, type Comparison, type Verdict } from './comparison.ts';
import {
  axisPhrase,
  formatDifference,
  formatLead,
  formatResult,
  listDesigns,
  sharedMagnitude,
} from './format.ts';
import { allDesigns, type Sweep, type SweepMetric } from './sweep.ts';

export function describeVerdict(
  metric: SweepMetric,
  { kind, leader, best, unresolved, lead }: Verdict,
): string {
  if (kind === 'inconclusive') {
    // The leader is chosen on separate selection seeds, so it can trail on the reported ones.
    if (lead.relation === 'behind')
      return `Not enough data: ${leader.design.label} trailed ${lead.second.design.label} here, but led on the selection seeds.`;
    const tied = best.filter((result) => !unresolved.includes(result));
    const tie = tied.length > 1 ? `${listDesigns(tied)} tied. ` : '';
    return `${tie}Not enough data to separate ${leader.design.label} from ${listDesigns(unresolved)}.`;
  }
  if (kind === 'tie') {
    const margin =
      metric.margin === undefined ? `${100 * RELATIVE_MARGIN}%` : formatDifference(metric, metric.margin);
    return `${listDesigns(best)} tied (tie margin: ${margin}).`;
  }
  // A lead is infinite over a design with a run that has no result.
  if (!Number.isFinite(lead.mean)) return `Only ${listDesigns(best)} had a result in every run.`;
  return `${listDesigns(best)} led the next best by ${formatLead(metric, lead)}.`;
}

/** The values and the verdict at one axis value. */
export function describeColumn({ axis, metric }: Sweep, { at, results, verdict }: Column): string {
  const magnitude = sharedMagnitude(results.map(({ mean }) => mean));
  const values = results.map(
    (result) =>
      `${formatResult(metric, result, magnitude)} for ${result.design.label}${result.design.unranked ? ' [not ranked]' : ''}`,
  );
  const sentence = `${metric.label} with ${axisPhrase(axis, at)}: ${values.join(', ') || 'not measured yet'}.`;
  return verdict ? `${sentence} ${describeVerdict(metric, verdict)}` : sentence;
}

/** Counts the verdicts in the cells of a Map. */
export function describeMap(rows: readonly Comparison[]): string {
  const verdicts = rows.flatMap(({ columns }) => columns.flatMap(({ verdict }) => verdict ?? []));
  if (verdicts.length === 0) return '';
  const ofKind = (wanted: Verdict['kind']) => verdicts.filter(({ kind }) => kind === wanted);
  const counts = allDesigns(rows[0].sweep)
    .map(({ id, label }) => ({
      text: `${label} did best`,
      count: ofKind('winner').filter(({ leader }) => leader.design.id === id).length,
    }))
    .toSorted((a, b) => b.count - a.count);
  counts.push({ text: 'the best designs tied', count: ofKind('tie').length });
  counts.push({ text: 'there was not enough data', count: ofKind('inconclusive').length });
  const clauses = counts.filter(({ count }) => count > 0).map(({ text, count }) => `${text} in ${count}`);
  return `Of ${verdicts.length} settings, ${new Intl.ListFormat('en-GB').format(clauses)}.`;
}

/** How many seeds stand behind the chart. */
export function describeSeeds({ columns }: Comparison): string {
  const results = columns.flatMap((column) => column.results);
  if (results.length === 0) return '';
  const range = (counts: number[]): string => {
    const [least, most] = [Math.min(...counts), Math.max(...counts)];
    return least === most ? String(least) : `${least} to ${most}`;
  };
  const reported = range(results.map(({ values }) => values.length));
  const selecting = range(results.map(({ values, sample }) => sample.outcomes.length - values.length));
  return `Simulated: mean and 95% confidence interval of ${reported} seeds; best chosen on ${selecting} others.`;
}
