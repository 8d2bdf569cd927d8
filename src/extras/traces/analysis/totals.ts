/** Totals of calls, errors, tokens and time, for any set of spans or for a whole trace. */
import type { Participant, Span, Trace, Usage } from '../model.ts';
import { addUsage, emptyUsage } from '../usage.ts';
import { getOrCreate } from '../values.ts';
import { type Bill, createBill, UNKNOWN_MODEL } from './cost.ts';

export interface ModelUsage extends Usage {
  model: string;
}

/** Null means that the trace does not record the value. */
export interface Counts {
  llmCalls: number;
  toolCalls: number | null;
  errors: number;
  inputTokens: number | null;
  outputTokens: number | null;
  /** The fraction of input tokens read from the cache. */
  cacheShare: number | null;
  models: ModelUsage[];
  bill: Bill;
}

export function countSpans(spans: readonly Span[]): Counts {
  const models = new Map<string, ModelUsage>();
  const sum = emptyUsage();
  let llmCalls = 0;
  let toolCalls = 0;
  let errors = 0;
  let hasUnknownTools = false;
  for (const { kind, usage, error, hasUnrecordedTools, model = UNKNOWN_MODEL } of spans) {
    hasUnknownTools ||= hasUnrecordedTools;
    if (kind === 'llm') llmCalls += 1;
    if (kind === 'tool') toolCalls += 1;
    if (error) errors += 1;
    if (!usage) continue;
    addUsage(sum, usage);
    addUsage(
      getOrCreate(models, model, () => ({ model, ...emptyUsage() })),
      usage,
    );
  }
  return {
    llmCalls,
    toolCalls: hasUnknownTools && toolCalls === 0 ? null : toolCalls,
    errors,
    inputTokens: sum.input,
    outputTokens: sum.output,
    cacheShare: sum.cacheRead === null || !sum.input ? null : Math.min(1, sum.cacheRead / sum.input),
    models: [...models.values()],
    bill: createBill(spans),
  };
}

/** Unix times in floating point are accurate to about a microsecond. */
export const roundSeconds = (seconds: number): number => Math.round(seconds * 1e6) / 1e6;

/** From the earliest start to the latest end. */
export function durationOf(traces: readonly Trace[]): number | null {
  let start = Infinity;
  let end = -Infinity;
  for (const { startedAt, length } of traces) {
    if (startedAt === null) continue;
    start = Math.min(start, startedAt);
    end = Math.max(end, startedAt + length);
  }
  if (start <= end) return roundSeconds(end - start);
  return traces.length === 1 ? (traces[0].statedSeconds ?? null) : null;
}

/** One line of a list of traces. */
export interface TraceRow
  extends Counts,
    Pick<
      Trace,
      | 'id'
      | 'name'
      | 'format'
      | 'file'
      | 'startedAt'
      | 'outcome'
      | 'failed'
      | 'agentSources'
      | 'outputIsLowerBound'
    > {
  agents: number;
  spans: number;
  durationSeconds: number | null;
}

export const isTeamMember = ({ human, isAuxiliary }: Participant): boolean => !human && !isAuxiliary;

/** A log of auxiliary calls alone, such as a compaction's, is still the work of one agent. */
const countAgents = (participants: readonly Participant[]): number =>
  participants.filter(isTeamMember).length || Number(participants.some(({ isAuxiliary }) => isAuxiliary));

export const traceRow = (trace: Trace): TraceRow => ({
  id: trace.id,
  name: trace.name,
  format: trace.format,
  startedAt: trace.startedAt,
  outcome: trace.outcome,
  file: trace.file,
  failed: trace.failed,
  agentSources: trace.agentSources,
  outputIsLowerBound: trace.outputIsLowerBound,
  agents: countAgents(trace.participants),
  spans: trace.spans.length,
  durationSeconds: durationOf([trace]),
  ...countSpans(trace.spans),
});
