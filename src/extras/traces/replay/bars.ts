/** Lays out the bars of a trace's timeline. Each agent gets as many rows as it has simultaneous calls. */
import { type Columns, Table } from '../../../engine/contract/columns.ts';
import type { Timing } from '../analysis/timing.ts';
import type { Interval } from '../intervals.ts';
import type { Trace } from '../model.ts';
import { totalTokens } from '../usage.ts';
import { type Fold, toPlaybackTime } from './folding.ts';

/** In the order of `traceActivities`, which holds their labels. */
export const barKinds = ['llm', 'tool', 'waiting', 'human', 'other'] as const;

/** Further simultaneous calls of one agent share its last row. */
const MAX_ROWS_PER_AGENT = 12;
/** Bars may share a row if they overlap by less than both this many seconds and this share of the trace. */
const MAX_OVERLAP_SECONDS = 0.1;
const MAX_OVERLAP_SHARE = 0.001;

interface Bar extends Interval {
  span: number;
  kind: (typeof barKinds)[number];
}

export interface TimelineRow {
  participant: number;
  /** Its bars are those from `first` up to `end`, in order of their start. */
  first: number;
  end: number;
}

/** The timeline in playback time. `kind` is an index into `barKinds`. */
export interface TimelineBars {
  rows: TimelineRow[];
  bars: Columns<'span' | 'kind' | 'from' | 'to' | 'critical' | 'tokens' | 'unfinished'>;
}

/** Puts each bar into the first row that is free at its start. */
function packRows(bars: readonly Bar[], tolerance: number): Bar[][] {
  const rows: Bar[][] = [[]];
  for (const bar of bars.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    const free = rows.find((row) => (row.at(-1)?.end ?? 0) <= bar.start + tolerance);
    if (!free && rows.length < MAX_ROWS_PER_AGENT) rows.push([]);
    (free ?? rows[rows.length - 1]).push(bar);
  }
  return rows;
}

export function layOutBars(
  { spans, startedAt, length }: Trace,
  { steps, waits, criticalPath }: Timing,
  folds: readonly Fold[],
): TimelineBars {
  const critical = new Set<Bar>(startedAt === null ? [] : criticalPath);
  const tolerance = Math.min(MAX_OVERLAP_SECONDS, MAX_OVERLAP_SHARE * length);
  const table = new Table('span', 'kind', 'from', 'to', 'critical', 'tokens', 'unfinished');
  const rows: TimelineRow[] = [];
  for (const [participant, own] of steps.entries()) {
    const waiting = waits[participant].map(
      ({ start, end, span }): Bar => ({ span, kind: 'waiting', start, end }),
    );
    for (const row of packRows([...own, ...waiting], tolerance)) {
      rows.push({ participant, first: table.count, end: table.count + row.length });
      for (const bar of row)
        table.add(
          bar.span,
          barKinds.indexOf(bar.kind),
          toPlaybackTime(folds, bar.start),
          toPlaybackTime(folds, bar.end),
          Number(critical.has(bar)),
          totalTokens(spans[bar.span].usage) ?? 0,
          Number(spans[bar.span].unfinished),
        );
    }
  }
  return { rows, bars: table.take() };
}
