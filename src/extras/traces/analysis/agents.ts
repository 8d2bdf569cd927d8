/** Totals of time, calls and tokens for each agent, over one or more traces. */
import { type Interval, totalLength } from '../intervals.ts';
import type { Span, Trace } from '../model.ts';
import { getOrCreate } from '../values.ts';
import type { Timing } from './timing.ts';
import { type Counts, countSpans, roundSeconds } from './totals.ts';

interface AgentTimes {
  id: string;
  name: string;
  /** Summed over calls, which may overlap. */
  modelSeconds: number | null;
  toolSeconds: number | null;
  /** Time spent only waiting for agents that it started. */
  waitingSeconds: number | null;
}

export interface AgentSummary extends AgentTimes, Counts {}

type AgentWithSpans = AgentTimes & { spans: Span[] };

function createAgent(id: string, name: string): AgentWithSpans {
  return { id, name, modelSeconds: null, toolSeconds: null, waitingSeconds: null, spans: [] };
}

const addTime = (sum: number | null, periods: readonly Interval[]): number =>
  roundSeconds((sum ?? 0) + totalLength(periods));

/** An agent that appears in several traces is listed once. Humans are left out. */
export function summarizeAgents(traces: readonly Trace[], timings: readonly Timing[]): AgentSummary[] {
  const agents = new Map<string, AgentWithSpans>();
  for (const [traceIndex, trace] of traces.entries()) {
    const { steps, waits } = timings[traceIndex];
    // By participant, like `steps` and `waits`.
    const members = trace.participants.map(({ id, name, human }) =>
      human ? null : getOrCreate(agents, id, () => createAgent(id, name)),
    );
    for (const span of trace.spans) members[span.participant]?.spans.push(span);
    const hasTimes = trace.startedAt !== null;
    for (const [index, agent] of members.entries()) {
      if (!agent || !hasTimes) continue;
      const modelCalls = steps[index].filter(({ kind }) => kind === 'llm');
      const toolCalls = steps[index].filter(({ kind }) => kind === 'tool');
      agent.modelSeconds = addTime(agent.modelSeconds, modelCalls);
      agent.toolSeconds = addTime(agent.toolSeconds, toolCalls);
      agent.waitingSeconds = addTime(agent.waitingSeconds, waits[index]);
    }
  }
  return Array.from(agents.values(), ({ spans, ...times }) => ({ ...times, ...countSpans(spans) }));
}
