/** Runs of different team sizes as a table of numbers for the Scaling view. No text of a trace is included. */
import { analyzeTiming } from '../analysis/timing.ts';
import { roundSeconds } from '../analysis/totals.ts';
import { subtract, totalLength, union } from '../intervals.ts';
import type { Trace } from '../model.ts';
import type { GroupReport } from './report.ts';
import type { Run } from './runs.ts';

const TIME_PARTS = ['Model calls (s)', 'Tools (s)', 'Waiting for a human (s)', 'Other (s)'];
/** The columns that are sums of other columns. `total` names the sum in a sentence. */
const BREAKDOWNS = [
  { column: 'Time (s)', total: 'the time', parts: TIME_PARTS },
  { column: 'Tokens', total: 'the tokens', parts: ['Input tokens', 'Output tokens'] },
  { column: 'Cost (US$)', total: 'the cost', parts: ['Input cost (US$)', 'Output cost (US$)'] },
];

export interface ScalingTable {
  columns: string[];
  rows: (number | null)[][];
  x: string;
  y: string;
  kind: 'time' | 'cost' | 'score';
  breakdowns: typeof BREAKDOWNS;
}

const roundDollars = (dollars: number | null): number | null => dollars && Number(dollars.toPrecision(6));

/** Splits the duration into `TIME_PARTS`. A moment with a model call and a tool counts as the former. */
export function splitDuration(trace: Trace): number[] | null {
  if (trace.startedAt === null) return null;
  const [calls, tools] = ['llm', 'tool'].map((kind) =>
    union(trace.steps.filter((step) => step.kind === kind)),
  );
  const parts = [totalLength(calls), totalLength(subtract(tools, calls)), analyzeTiming(trace).humanWait];
  const other = Math.max(0, trace.length - parts[0] - parts[1] - parts[2]);
  return [...parts, other].map(roundSeconds);
}

export const hasSeveralSizes = ({ groups }: GroupReport): boolean =>
  new Set(groups.map(({ agents }) => agents)).size > 1;

/** The values of each column by its name, with one value per run. Null is unknown. */
type Columns = Record<string, (number | null)[]>;

/** Whether every run with a total has all its parts. Otherwise the parts would not add up to the plotted value. */
function isComplete({ column, parts }: (typeof BREAKDOWNS)[number], columns: Columns): boolean {
  const totals = columns[column];
  const withTotal = [...totals.keys()].filter((run) => totals[run] !== null);
  return withTotal.length > 0 && withTotal.every((run) => parts.every((part) => columns[part][run] !== null));
}

const inputDollars = ({ dollars, outputDollars }: Run): number | null =>
  dollars === null || outputDollars === null ? null : dollars - outputDollars;

/** One row per run, at the size of its group: a team keeps its size in a run that leaves an agent unused. */
export function createScalingTable(
  { runs, groups, grouping }: GroupReport,
  durations: ReadonlyMap<string, number[] | null>,
): ScalingTable {
  const sizes = new Map(
    groups.flatMap(({ traceIds, agents }) => traceIds.map((id) => [id, Math.max(1, Math.round(agents))])),
  );
  const isLoss = grouping.scoreDirection === 'lower';
  const plainScore = isLoss ? 'Loss (lower is better)' : 'Score';
  const scoreColumn = grouping.scoreIsShare ? 'Score (% success)' : plainScore;
  const grouped = runs.filter(({ row }) => sizes.has(row.id));
  const hasCrashes = grouped.some(({ row }) => row.failed);
  // A run that broke off would look fast and cheap.
  const ofFinished = (read: (run: Run) => number | null): (number | null)[] =>
    grouped.map((run) => (run.row.failed ? null : read(run)));
  const timeParts = TIME_PARTS.map((name, part) => [
    name,
    ofFinished(({ row }) => durations.get(row.id)?.[part] ?? null),
  ]);
  const columns: Columns = {
    Agents: grouped.map(({ row }) => sizes.get(row.id) ?? null),
    [scoreColumn]: grouped.map(({ score }) =>
      score !== null && grouping.scoreIsShare ? 100 * score : score,
    ),
    'Ended in an error (%)': grouped.map(({ row }) => (hasCrashes ? 100 * Number(row.failed) : null)),
    'Time (s)': ofFinished(({ seconds }) => seconds),
    Tokens: ofFinished(({ tokens }) => tokens),
    'Cost (US$)': ofFinished(({ dollars }) => roundDollars(dollars)),
    ...Object.fromEntries(timeParts),
    'Input tokens': ofFinished(({ row }) => row.inputTokens),
    'Output tokens': ofFinished(({ row }) => row.outputTokens),
    'Input cost (US$)': ofFinished((run) => roundDollars(inputDollars(run))),
    'Output cost (US$)': ofFinished(({ outputDollars }) => roundDollars(outputDollars)),
  };
  const known = Object.keys(columns).filter((name) => columns[name].some((value) => value !== null));
  const table = {
    columns: known,
    rows: grouped.map((_, run) => known.map((name) => columns[name][run])),
    x: 'Agents',
    breakdowns: BREAKDOWNS.filter((breakdown) => isComplete(breakdown, columns)),
  };
  // The view first plots the time, or else the tokens, or else the score.
  if (table.columns.includes('Time (s)')) return { ...table, y: 'Time (s)', kind: 'time' };
  if (table.columns.includes('Tokens')) return { ...table, y: 'Tokens', kind: 'cost' };
  if (table.columns.includes(scoreColumn))
    return { ...table, y: scoreColumn, kind: isLoss ? 'cost' : 'score' };
  throw new RangeError('These traces record no times, tokens or scores to plot.');
}
