import type { Column, Comparison, Result } from '../../../../analysis/studies/sweep/comparison.ts';
import { metricTitle, sharedMagnitude } from '../../../../analysis/studies/sweep/format.ts';
import type { MetricLabel } from '../../../../analysis/studies/sweep/sweep.ts';
import { formatQuantity } from '../../../../engine/contract/format.ts';
import type { Cell, DataTable } from '../../export/draw/figure.ts';

const ranks = { winner: 'Best', tie: 'Tied for best', inconclusive: 'Not enough data' };

const rankOf = ({ verdict }: Column, result: Result): string =>
  verdict?.best.includes(result) ? ranks[verdict.kind] : '';
const finiteOrBlank = (value: number): Cell => (Number.isFinite(value) ? value : '');
/** The label of such a column names its unit, and on screen each cell names the multiple. */
const isBytes = ({ unit }: MetricLabel): boolean => unit === 'B';

/** One row per design and axis value. */
export function comparisonTable(
  { sweep, columns }: Comparison,
  details: readonly MetricLabel[] = [],
): DataTable {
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
      ...details.map((detail) => (isBytes(detail) ? detail.label : metricTitle(detail))),
    ],
    rows: columns.flatMap((column) =>
      column.results.map((result) => [
        column.at * (axis.displayFactor ?? 1),
        result.design.label,
        finiteOrBlank(result.mean),
        finiteOrBlank(result.half),
        result.values.length,
        result.unfinished,
        rankOf(column, result),
        ...details.map(({ id }) => finiteOrBlank(result.sample.means[id])),
      ]),
    ),
  };
}

/** The rows of a `comparisonTable` for reading. */
export function formatRows({ headers, rows }: DataTable, details: readonly MetricLabel[] = []): string[][] {
  const byteHeaders = details.filter(isBytes).map(({ label }) => label);
  const units = headers.map((header) => (byteHeaders.includes(header) ? 'B' : ''));
  const magnitudes = headers.map((_, i) => sharedMagnitude(rows.map((cells) => Number(cells[i]))));
  return rows.map((cells) =>
    cells.map((cell, i) =>
      typeof cell === 'number' ? formatQuantity(cell, units[i], 3, magnitudes[i]) : cell,
    ),
  );
}
