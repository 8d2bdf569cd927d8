/** Reads the output of `murmuration trace --json` as measurements against the number of agents. */
import { isObject } from '../../engine/contract/values.ts';
import { parseJsonOrLines } from '../../input/tables/json.ts';
import type { MeasurementTable } from '../../input/measurements/table.ts';
import type { TraceSummary } from '../../traces/analysis/summary.ts';
import { hasCalls } from '../../traces/groups/runs.ts';
import { addKnown } from '../../traces/usage.ts';

export const TRACE_SUMMARY_COMMAND = 'murmuration trace FOLDER --group-by agents --json';

const COLUMNS = ['agents', 'time', 'tokens', 'cost', 'score'];

function isTraceSummary(json: unknown): json is TraceSummary {
  return (
    isObject(json) &&
    Array.isArray(json.traces) &&
    json.traces.every((trace) => isObject(trace) && isObject(trace.cost)) &&
    Array.isArray(json.groups) &&
    json.groups.every((group) => isObject(group) && Array.isArray(group.traceIds))
  );
}

/** One row per run with calls, at the size of its group as in the Scaling view, or else at its own. Null for other text. */
export function readTraceMeasurements(text: string): MeasurementTable | null {
  if (!/^\s*\{/.test(text)) return null;
  const summary = parseJsonOrLines(text);
  if (!isTraceSummary(summary)) return null;
  const sizes = new Map<string, number | null>();
  // An id that several runs share does not identify a group.
  for (const { traceIds, agents } of summary.groups)
    for (const id of traceIds) sizes.set(id, sizes.has(id) ? null : Math.max(1, Math.round(agents)));
  const rows = summary.traces
    .filter(hasCalls)
    .map(({ id, agents, durationSeconds, inputTokens, outputTokens, cost, score }) =>
      [
        sizes.get(id) ?? agents,
        durationSeconds,
        addKnown(inputTokens, outputTokens),
        cost.dollars,
        score,
      ].map((value) => (Number.isFinite(value) ? value : null)),
    );
  const kept = COLUMNS.map((name, column) => name === 'agents' || rows.some((row) => row[column] !== null));
  const hasValues = kept.slice(1).includes(true);
  if (!hasValues) throw new RangeError('these traces record no times, tokens, costs or scores');
  const columns = COLUMNS.filter((_, column) => kept[column]);
  const isLowerBetter = summary.grouping?.scoreDirection === 'lower';
  return {
    columns,
    details: columns.map((name) => (name === 'score' && isLowerBetter ? { kind: 'cost' } : {})),
    rows: rows.map((row) => row.filter((_, column) => kept[column])),
  };
}
