/** Runs of different team sizes as a table of numbers for the Scaling view. No text of a trace is included. */
import { analyzeTiming } from '../analysis/timing.ts';
import { roundSeconds } from '../analysis/totals.ts';
import { subtract, totalLength, union } from '../intervals.ts';
import type { Trace } from '../model.ts';
import type { GroupReport } from './report.ts';

const TIME_PARTS = ['Model calls (s)', 'Tools (s)', 'Waiting for a human (s)', 'Other (s)'];
const TOKEN_PARTS = ['Input tokens', 'Output tokens'];
const COST_PARTS = ['Input cost (US$)', 'Output cost (US$)'];
/** The columns that are sums of other columns. `total` names the sum in a sentence. */
const BREAKDOWNS = [
  { column: 'Time (s)', total: 'the time', parts: TIME_PARTS },
  { column: 'Tokens', total: 'the tokens', parts: TOKEN_PARTS },
  { column: 'Cost (US$)', total: 'the cost', parts: COST_PARTS },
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

/** Whether every run with a total has all its parts. Otherwise the parts would not add up to the plotted value. */
function isComplete(
  { column, parts }: (typeof BREAKDOWNS)[number],
  columns: readonly string[],
  rows: ScalingTable['rows'],
): boolean {
  const totalAt = columns.indexOf(column);
  const partsAt = parts.map((part) => columns.indexOf(part));
  const withTotal = rows.filter((row) => row[totalAt] !== null);
  return withTotal.length > 0 && withTotal.every((row) => partsAt.every((at) => row[at] !== null));
}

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
  const columns = [
    'Agents',
    scoreColumn,
    'Time (s)',
    'Tokens',
    'Cost (US$)',
    ...TIME_PARTS,
    ...TOKEN_PARTS,
    ...COST_PARTS,
  ];
  const rows = runs
    .filter(({ row }) => sizes.has(row.id))
    .map(({ row, score, seconds, tokens, dollars, outputDollars }) => [
      sizes.get(row.id) ?? null,
      score !== null && grouping.scoreIsShare ? 100 * score : score,
      seconds,
      tokens,
      roundDollars(dollars),
      ...(durations.get(row.id) ?? TIME_PARTS.map(() => null)),
      row.inputTokens,
      row.outputTokens,
      dollars === null || outputDollars === null ? null : roundDollars(dollars - outputDollars),
      roundDollars(outputDollars),
    ]);
  const isKnown = columns.map((_, column) => rows.some((row) => row[column] !== null));
  const table = {
    columns: columns.filter((_, column) => isKnown[column]),
    rows: rows.map((row) => row.filter((_, column) => isKnown[column])),
    x: 'Agents',
    breakdowns: BREAKDOWNS.filter((breakdown) => isComplete(breakdown, columns, rows)),
  };
  // The view first plots the time, or else the tokens, or else the score.
  if (table.columns.includes('Time (s)')) return { ...table, y: 'Time (s)', kind: 'time' };
  if (table.columns.includes('Tokens')) return { ...table, y: 'Tokens', kind: 'cost' };
  if (table.columns.includes(scoreColumn))
    return { ...table, y: scoreColumn, kind: isLoss ? 'cost' : 'score' };
  throw new RangeError('These traces record no times, tokens or scores to plot.');
}
