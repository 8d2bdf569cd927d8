import type { ReactNode } from 'react';
import { formatCost, formatKnownShare, UNKNOWN } from '../../display.ts';
import { formatGroupScore, formatMean, RESOURCE_FORMATS } from '../../groups/format.ts';
import { type GroupSummary, RESOURCES, type Resource } from '../../groups/report.ts';
import { type Column, SortableTable } from '../SortableTable.tsx';

function spreadColumn(measure: Resource): Column<GroupSummary> {
  const { label, format } = RESOURCE_FORMATS[measure];
  return {
    label: `${label}: median / p95`,
    value: (group) => group[measure]?.median ?? null,
    render: ({ [measure]: spread }) =>
      spread ? `${format(spread.median)} / ${format(spread.p95)}` : UNKNOWN,
  };
}

/** A row of statistics for each group of runs. `isShare` says that the score is a success rate. */
export function GroupTable({
  groups,
  isShare,
}: {
  groups: readonly GroupSummary[];
  isShare: boolean;
}): ReactNode {
  const columns: Column<GroupSummary>[] = [
    { label: 'Group', isText: true, value: ({ name }) => name },
    { label: 'Runs', value: ({ runs }) => runs },
    { label: 'Agents', value: ({ agents }) => agents, render: ({ agents }) => String(agents) },
    {
      label: `${isShare ? 'Success' : 'Score'} (95% interval)`,
      value: ({ score }) => score?.mean ?? null,
      render: (group) => formatGroupScore(group, isShare),
    },
    {
      label: 'Failed',
      value: ({ failureRate }) => failureRate,
      render: ({ failureRate }) => formatKnownShare(failureRate),
    },
    ...RESOURCES.map(spreadColumn),
    {
      label: 'Mean cost (95% interval)',
      value: ({ dollars }) => dollars?.mean ?? null,
      render: ({ dollars }) => formatMean(dollars, formatCost),
    },
  ];
  return <SortableTable name="Groups" columns={columns} rows={groups} />;
}
