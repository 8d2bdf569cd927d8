import type { Column, Comparison, Result } from '../../../../findings/sweep/comparison.ts';
import { metricTitle } from '../../../../analysis/studies/sweep/format.ts';
import type { Cell, DataTable } from '../../export/draw/figure.ts';
import { NO_LEAD_TITLES } from './cells.ts';

function rankOf({ verdict }: Column, result: Result): string {
  if (verdict?.kind === 'winner') return result === verdict.leader ? 'Best' : '';
  return verdict && [verdict.leader, verdict.rival].includes(result) ? NO_LEAD_TITLES[verdict.kind] : '';
}

const finiteOrBlank = (value: number): Cell => (Number.isFinite(value) ? value : '');

/** One row per design and axis value. */
export function comparisonTable({ sweep, columns }: Comparison): DataTable {
  const { axis, metric } = sweep;
  return {
    headers: [
      axis.label,
      'Design',
      metricTitle(metric),
      '± (95% confidence)',
      'Seeds',
      'Runs without result',
      'Rank',
    ],
    rows: columns.flatMap((column) =>
      column.results.map((result) => [
        column.at * (axis.displayFactor ?? 1),
        result.design.label,
        finiteOrBlank(result.mean),
        finiteOrBlank(result.half),
        result.sample.outcomes.length,
        result.unfinished,
        rankOf(column, result),
      ]),
    ),
  };
}
