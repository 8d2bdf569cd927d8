/** Reads the output of `murmuration trace --json` as measurements against the number of agents. */
import { isObject } from '../../engine/contract/values.ts';
import { parseJsonOrLines } from '../../input/tables/json.ts';
import type { MeasurementTable } from '../../input/measurements/table.ts';
import type { TraceSummary } from '../../extras/traces/analysis/summary.ts';
import { hasCalls } from '../../extras/traces/groups/runs.ts';
import { addKnown } from '../../extras/traces/usage.ts';

export const TRACE_SUMMARY_COMMAND = 'murmuration trace FOLDER --group-by agents --json';

type SummarizedTrace = TraceSummary['traces'][number];

interface Column {
  name: string;
  read(trace: SummarizedTrace): number | null;
}

/** A run that ended in an error has only a score, because it would look fast and cheap. */
const VALUE_COLUMNS: Column[] = [
  { name: 'time', read: (trace) => (trace.failed ? null : trace.durationSeconds) },
  {
    name: 'tokens',
    read: (trace) => (trace.failed ? null : addKnown(trace.inputTokens, trace.outputTokens)),
  },
  { name: 'cost', read: (trace) => (trace.failed ? null : trace.cost.dollars) },
  { name: 'score', read: (trace) => trace.score },
];

const finiteOrNull = (value: number | null): number | null => (Number.isFinite(value) ? value : null);

function isTraceSummary(json: unknown): json is TraceSummary {
  return (
    isObject(json) &&
    Array.isArray(json.traces) &&
    json.traces.every((trace) => isObject(trace) && isObject(trace.cost)) &&
    Array.isArray(json.groups) &&
    json.groups.every((group) => isObject(group) && Array.isArray(group.traceIds))
  );
}

/** The number of agents of each trace's group, by trace id. Null for an id that several traces share. */
function groupSizesByTrace({ groups }: TraceSummary): Map<string, number | null> {
  const sizes = new Map<string, number | null>();
  for (const { traceIds, agents } of groups)
    for (const id of traceIds) sizes.set(id, sizes.has(id) ? null : Math.max(1, Math.round(agents)));
  return sizes;
}

/**
 * One row for each trace with calls, or null if the text is no summary of traces. A row's number of agents is that of its
 * group if it has one, as in the Scaling view. Columns without any value are left out.
 */
export function readTraceMeasurements(text: string): MeasurementTable | null {
  if (!/^\s*\{/.test(text)) return null;
  const summary = parseJsonOrLines(text);
  if (!isTraceSummary(summary)) return null;
  const sizes = groupSizesByTrace(summary);
  const traces = summary.traces.filter(hasCalls);
  const recorded = VALUE_COLUMNS.filter((column) =>
    traces.some((trace) => Number.isFinite(column.read(trace))),
  );
  if (recorded.length === 0) throw new RangeError('these traces record no times, tokens, costs or scores');
  const columns: Column[] = [
    { name: 'agents', read: ({ id, agents }) => sizes.get(id) ?? agents },
    ...recorded,
  ];
  const isLowerBetter = summary.grouping?.scoreDirection === 'lower';
  return {
    columns: columns.map(({ name }) => name),
    details: columns.map(({ name }) => (name === 'score' && isLowerBetter ? { kind: 'cost' } : {})),
    rows: traces.map((trace) => columns.map((column) => finiteOrNull(column.read(trace)))),
  };
}
