import { isLowerBound } from '../../../../analysis/statistics/leftOut.ts';
import { metricTitle } from '../../../../analysis/studies/sweep/format.ts';
import type { DesignMap, MapCell } from '../../../../findings/map/map.ts';
import { NO_LEAD_TITLES } from '../../../../findings/map/words.ts';
import type { Cell, DataTable } from '../../export/draw/figure.ts';

function rankOf({ verdict }: MapCell, design: number): string {
  if (verdict?.kind === 'winner') return design === verdict.line ? 'Best' : '';
  return verdict?.lines.includes(design) ? NO_LEAD_TITLES[verdict.kind] : '';
}

const finiteOrBlank = (value: number): Cell => (Number.isFinite(value) ? value : '');

/** One row for each design in each finished cell. */
export function mapTable({ rows, columns, designs, measure, cells, varied }: DesignMap): DataTable {
  const hasBounds = cells.flat().some(({ results }) => results.some((one) => one && isLowerBound(one)));
  const listResults = (cell: MapCell): Cell[][] =>
    cell.results.flatMap((result, design) => {
      if (!result || !cell.isFinal) return [];
      const { mean, half, seeds, unfinished } = result;
      const figures = [finiteOrBlank(mean), finiteOrBlank(half), seeds, unfinished];
      const bound = hasBounds ? [String(isLowerBound(result))] : [];
      return [[designs[design].label, ...figures, rankOf(cell, design), ...bound]];
    });
  const listRuns = ({ results, isFinal }: MapCell): number[] =>
    results.flatMap((result, design) => (result && isFinal ? designs[design].colourIndex : []));
  return {
    ...(varied && { varied, runs: cells.flat().flatMap(listRuns) }),
    headers: [
      rows.heading,
      columns.heading,
      'Design',
      metricTitle({ id: '', ...measure }),
      '± (95% confidence)',
      'Seeds',
      'Runs without result',
      'Rank',
      ...(hasBounds ? [NO_LEAD_TITLES.bound] : []),
    ],
    rows: cells.flatMap((own, row) =>
      own.flatMap((cell, column) =>
        listResults(cell).map((result) => [rows.ticks[row].value, columns.ticks[column].value, ...result]),
      ),
    ),
  };
}
