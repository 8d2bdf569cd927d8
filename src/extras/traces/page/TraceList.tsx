import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { formatNumber } from '../../../app/common/format.ts';
import { groupingStore } from './store/grouping.ts';
import { showTrace, type TraceSource } from './store/library.ts';
import { priceStore, toPricing } from './store/prices.ts';
import { formatCost, formatDuration, formatInteger, UNKNOWN } from '../display.ts';
import { describeRuns, hasCalls, type Run } from '../groups/runs.ts';
import { type Column, SortableTable } from './SortableTable.tsx';

export interface ListedRun extends Run {
  source: TraceSource;
}

const dates = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

const columns: Column<ListedRun>[] = [
  {
    label: 'Trace',
    isText: true,
    value: ({ label }) => label,
    render: ({ source, row, label }) => (
      <button
        type="button"
        className="link"
        title={`${row.name} (${row.id})`}
        onClick={() => void showTrace(source, row.id)}
      >
        {label}
      </button>
    ),
  },
  {
    label: 'Started',
    value: ({ row }) => row.startedAt,
    render: ({ row }) => (row.startedAt === null ? UNKNOWN : dates.format(1000 * row.startedAt)),
  },
  { label: 'Duration', value: ({ seconds }) => seconds, render: ({ seconds }) => formatDuration(seconds) },
  { label: 'Agents', value: ({ row }) => row.agents },
  { label: 'Model calls', value: ({ row }) => row.llmCalls },
  { label: 'Tool calls', value: ({ row }) => row.toolCalls },
  { label: 'Tokens', value: ({ tokens }) => tokens },
  { label: 'Cost', value: ({ dollars }) => dollars, render: ({ dollars }) => formatCost(dollars) },
  { label: 'Errors', value: ({ row }) => row.errors },
  {
    label: 'Outcome',
    isText: true,
    value: ({ row, score }) => (score === null ? row.outcome : `Score ${formatNumber(score)}`),
  },
];

export function useListedRuns(sources: readonly TraceSource[]): ListedRun[] {
  const prices = useStore(priceStore);
  const { choices } = useStore(groupingStore);
  return useMemo(
    () =>
      sources.flatMap((source) =>
        describeRuns(source.rows, toPricing(prices), choices.get(source.connection) ?? {}).runs.map(
          (run) => ({ ...run, source }),
        ),
      ),
    [sources, prices, choices],
  );
}

/** Traces without calls, such as health checks, are folded away unless there are no others. */
export function TraceList({ runs }: { runs: readonly ListedRun[] }): ReactNode {
  const empty = runs.filter(({ row }) => !hasCalls(row));
  if (empty.length === 0 || empty.length === runs.length)
    return <SortableTable name="Traces" columns={columns} rows={runs} />;
  return (
    <>
      <SortableTable name="Traces" columns={columns} rows={runs.filter(({ row }) => hasCalls(row))} />
      <details>
        <summary>Traces without calls ({formatInteger(empty.length)})</summary>
        <SortableTable name="Traces without calls" columns={columns} rows={empty} />
      </details>
    </>
  );
}
