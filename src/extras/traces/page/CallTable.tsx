import { type ReactNode, useMemo } from 'react';
import { traceActivities } from '../../../engine/contract/recording.ts';
import { formatDuration, formatInteger } from '../display.ts';
import { barKinds } from '../replay/bars.ts';
import { toTraceTime } from '../replay/folding.ts';
import type { Replay } from '../replay/replay.ts';
import { type Column, SortableTable } from './SortableTable.tsx';

interface CallTableProps {
  replay: Replay;
  /** The span in the inspector. */
  selected?: number;
  onSelect(span: number): void;
}

/** Every call in order, sortable to find the slowest or largest. */
export function CallTable({ replay, selected, onSelect }: CallTableProps): ReactNode {
  const { bars, folds, recording, participants, totals } = replay;
  // A row is a bar of the timeline, which is an index into the columns of `bars`.
  const rows = useMemo(
    () =>
      [...bars.kind.keys()]
        .filter((bar) => barKinds[bars.kind[bar]] !== 'waiting')
        .toSorted((a, b) => bars.from[a] - bars.from[b]),
    [bars],
  );
  const timed = totals.startedAt !== null;
  const name = (bar: number): string => recording.activityLabels?.[bar] ?? '';
  const start = (bar: number): number => toTraceTime(folds, bars.from[bar]);
  const duration = (bar: number): number | null =>
    timed && !bars.unfinished[bar] ? toTraceTime(folds, bars.to[bar]) - start(bar) : null;
  const tokens = (bar: number): number | null => bars.tokens[bar] || null;
  const columns: Column<number>[] = [
    {
      label: 'Call',
      isText: true,
      value: name,
      render: (bar) => (
        <button
          type="button"
          className="link"
          aria-current={bars.span[bar] === selected}
          onClick={() => onSelect(bars.span[bar])}
        >
          {name(bar)}
        </button>
      ),
    },
    { label: 'Type', isText: true, value: (bar) => traceActivities[bars.kind[bar]] },
    { label: 'Agent', isText: true, value: (bar) => participants[recording.activities.agent[bar]].name },
    {
      label: 'Start',
      value: start,
      render: (bar) => (timed ? formatDuration(start(bar)) : `step ${start(bar) + 1}`),
    },
    { label: 'Duration', value: duration, render: (bar) => formatDuration(duration(bar)) },
    {
      label: 'Tokens',
      value: tokens,
      render: (bar) => (barKinds[bars.kind[bar]] === 'llm' ? formatInteger(tokens(bar)) : ''),
    },
  ];
  return <SortableTable name="Calls" columns={columns} rows={rows} />;
}
