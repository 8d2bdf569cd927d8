/**
 * Prepares one trace for playback on the page. A fold is a long idle gap that playback shortens, so "playback time"
 * is the trace's time with those gaps compressed.
 */
import type { Recording } from '../../../engine/contract/recording.ts';
import { type AgentSummary, summarizeAgents } from '../analysis/agents.ts';
import { type Finding, listFindings } from '../analysis/findings.ts';
import { analyzeTiming } from '../analysis/timing.ts';
import { type TraceRow, traceRow } from '../analysis/totals.ts';
import type { Participant, Span, Trace } from '../model.ts';
import { totalTokens } from '../usage.ts';
import { getOrCreate } from '../values.ts';
import { canReplay } from '../whatIf/replayer.ts';
import { layOutBars, type TimelineBars } from './bars.ts';
import { type Fold, findFolds, toPlaybackTime } from './folding.ts';
import { toRecording } from './recording.ts';

const MAX_SERIES = 6;
const MAX_POINTS = 500;

/** Everything that the page draws. Prompts and results stay with the trace until they are inspected. */
export interface Replay extends TimelineBars {
  totals: TraceRow;
  inputIsLowerBound: boolean;
  outputIsLowerBound: boolean;
  /** Whether its calls have the durations that a what-if needs. */
  canReplay: boolean;
  participants: Participant[];
  agents: AgentSummary[];
  findings: Finding[];
  folds: Fold[];
  errors: { span: number; participant: number; time: number }[];
  edges: { from: number; to: number; weight: number; unit: string; inferred: boolean }[];
  /** Cumulative tokens per agent, in playback time. */
  tokenSeries: { label: string; x: number[]; y: number[] }[];
  recording: Recording;
}

/** Weighted by tokens or, if the trace records none, by the number of handoffs. */
function weighEdges({ handoffs, participants }: Trace): Replay['edges'] {
  const unit = handoffs.some(({ tokens }) => tokens !== null) ? 'token' : 'handoff';
  const edges = new Map<number, Replay['edges'][number]>();
  for (const { from, to, tokens, inferred } of handoffs) {
    const edge = getOrCreate(edges, from * participants.length + to, () => ({
      from,
      to,
      weight: 0,
      unit,
      inferred,
    }));
    edge.weight += unit === 'token' ? (tokens ?? 0) : 1;
    edge.inferred &&= inferred;
  }
  return [...edges.values()];
}

function tokenSeries(
  trace: Trace,
  agents: readonly AgentSummary[],
  folds: readonly Fold[],
): Replay['tokenSeries'] {
  const largest = agents.toSorted((a, b) => (b.inputTokens ?? 0) - (a.inputTokens ?? 0)).slice(0, MAX_SERIES);
  const labels = trace.participants.map(({ id, name }) =>
    largest.some((agent) => agent.id === id) ? name : 'Other agents',
  );
  const groups = new Map<string, Span[]>();
  for (const span of trace.spans)
    if (span.usage) getOrCreate(groups, labels[span.participant], () => []).push(span);
  return Array.from(groups, ([label, spans]) => {
    const stride = Math.ceil(spans.length / MAX_POINTS);
    const x = [0];
    const y = [0];
    let sum = 0;
    for (const [index, { end, usage }] of spans.toSorted((a, b) => a.end - b.end).entries()) {
      sum += totalTokens(usage) ?? 0;
      // The stride is counted from the end, so that the last point is always kept.
      if ((spans.length - 1 - index) % stride !== 0) continue;
      x.push(toPlaybackTime(folds, end));
      y.push(sum);
    }
    return { label, x: [...x, toPlaybackTime(folds, trace.length)], y: [...y, sum] };
  });
}

/** Gaps are folded in proportion to `activeTime`, so that a changed trace can keep the scale of its recording. */
export function createReplay(trace: Trace, activeTime?: number): Replay {
  const timed = trace.startedAt !== null;
  const timing = analyzeTiming(trace);
  const folds = timed ? findFolds(timing.active, trace.length, activeTime) : [];
  const timeline = layOutBars(trace, timing, folds);
  const agents = summarizeAgents([trace], [timing]);
  const findings = listFindings(trace, timing);
  // This finding lists every failed span, and not only the first.
  const failed = findings.find(({ id }) => id === 'firstError')?.spans ?? [];
  return {
    ...timeline,
    totals: traceRow(trace),
    inputIsLowerBound: trace.inputIsLowerBound,
    outputIsLowerBound: trace.outputIsLowerBound,
    canReplay: canReplay(trace),
    participants: trace.participants,
    agents,
    findings,
    folds,
    errors: failed.map((span) => ({
      span,
      participant: trace.spans[span].participant,
      time: toPlaybackTime(folds, trace.spans[span].end),
    })),
    edges: weighEdges(trace),
    tokenSeries: tokenSeries(trace, agents, folds),
    recording: toRecording(trace, timeline, folds),
  };
}
