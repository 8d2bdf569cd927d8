/**
 * Finds the steps of a coding agent's session from the links that its log records. Each agent is a thread whose
 * replies and tools follow one another. Threads meet only where one launches or awaits another.
 */
import { ALL_AGENTS, MAIN_AGENT, type Participant, type Span, type Step } from '../model.ts';
import { getOrCreate } from '../values.ts';
import { isTurn } from './participants.ts';
import { CLOCK_TOLERANCE, dueTime, MAX_SHARED_PREDECESSORS } from './sequence.ts';
import { createStep, type Period, splitToolTime } from './toolTime.ts';
import type { SpanTree } from './tree.ts';

/** Events within this many seconds follow each other without a wait. */
const MAX_LATENCY = 1;
/** A log has only the end of a call. Longer ones than these may hide a pause, such as a suspended computer. */
const MAX_REPLY_SECONDS = 900;
const MAX_TOOL_SECONDS = 3600;
/** Bounds the links of one step. */
const MAX_AWAITED = 256;

/**
 * When each tool began. A log has only the request and the result, and the tools of one reply run in turn unless they
 * are known to be concurrent.
 */
function findToolStarts({ spans, records }: SpanTree): number[] {
  const toolsOfReply = new Map<string, number[]>();
  return spans.map(({ start, end }, index) => {
    const { requestedBy, isConcurrent, workSeconds = 0 } = records[index];
    if (requestedBy === undefined) return start;
    const earlier = getOrCreate(toolsOfReply, requestedBy, () => []);
    const ends = earlier
      .slice(-MAX_SHARED_PREDECESSORS)
      .filter((tool) => spans[tool].end <= end && !(isConcurrent && records[tool].isConcurrent))
      .map((tool) => spans[tool].end);
    earlier.push(index);
    const ranThroughout = workSeconds > 0 && end - start - workSeconds < MAX_LATENCY;
    return ranThroughout ? start : Math.max(start, ...ends);
  });
}

/** The periods of work and waiting, in the order in which they were due. */
function listPeriods(tree: SpanTree, threadOf: (span: Span) => string): Period[] {
  const { spans, records } = tree;
  const starts = findToolStarts(tree);
  const launched = new Map(spans.filter(({ kind }) => kind === 'agent').map((span) => [span.parent, span]));
  const periods = spans.flatMap((span, index): Period[] => {
    const { kind, end, participant } = span;
    const record = records[index];
    const { awaits } = record;
    const period: Period = { span: index, kind: 'tool', start: starts[index], end };
    if (participant < 0) return [];
    if (record.isDetached) period.isDetached = true;
    if (!isTurn(span)) return awaits ? [{ ...period, kind: 'waiting', awaits }] : [];
    if (kind === 'human')
      return [{ ...period, kind, awaits: end - span.start > MAX_LATENCY ? [ALL_AGENTS] : [] }];
    if (kind !== 'tool') return [{ ...period, kind: kind === 'llm' ? kind : 'other' }];
    const helper = launched.get(index);
    if (!helper) return splitToolTime(period, span, record);
    const launch = {
      ...period,
      start: Math.min(period.start, helper.start),
      end: Math.min(end, helper.start),
    };
    const parts = splitToolTime(launch, span, { ...record, awaits: undefined });
    const isInBackground = helper.end > end && end - helper.start < MAX_LATENCY;
    if (!isInBackground)
      parts.push({ ...period, kind: 'waiting', start: launch.end, awaits: [threadOf(helper)] });
    return parts;
  });
  for (const period of periods) {
    const { kind, start, end } = period;
    if (
      (kind === 'llm' && end - start > MAX_REPLY_SECONDS) ||
      (kind === 'tool' && end - start > MAX_TOOL_SECONDS)
    )
      period.mayIncludeWait = true;
  }
  return periods.toSorted((a, b) => dueTime(a) - dueTime(b) || a.end - b.end);
}

export function findLinkedSteps(tree: SpanTree, participants: readonly Participant[]): Step[] {
  const { spans } = tree;
  const threadOf = ({ participant }: Span): string =>
    participant < 0 || participants[participant].human ? MAIN_AGENT : participants[participant].id;
  const steps: Step[] = [];
  /** By thread: its latest reply or wait, and the tools since then. */
  const latestSteps = new Map<string, number[]>();
  const stepOfSpan = new Map<number, number>();
  const latestOf = (thread: string): number[] =>
    (thread === ALL_AGENTS ? [...latestSteps.values()].flat() : (latestSteps.get(thread) ?? [])).slice(
      -MAX_AWAITED,
    );
  const endsBy = (step: number, time: number): boolean => steps[step].end <= time + CLOCK_TOLERANCE;

  /** What a subagent's first step follows. Timing decides if no tool launched it just then, as in a scripted workflow. */
  function findCause({ span, start }: Period): number[] {
    const agent = spans[spans[span].parent];
    const launch = stepOfSpan.get(agent?.parent);
    if (launch === undefined) return latestOf(MAIN_AGENT);
    if (start - steps[launch].end < MAX_LATENCY) return [launch];
    const finishedSiblings = latestOf(ALL_AGENTS).filter((step) => {
      const other = spans[spans[steps[step].span].parent];
      return other?.parent === agent.parent && other.end <= start;
    });
    return [launch, ...finishedSiblings];
  }

  for (const { awaits = [], ...period } of listPeriods(tree, threadOf)) {
    const span = spans[period.span];
    const thread = threadOf(span);
    const own = latestOf(thread);
    const isTool = span.kind === 'tool';
    // A tool follows its reply even while that is still being written, but not a tool that runs beside it.
    const before = own.filter(
      (step) => !isTool || spans[steps[step].span].kind !== 'tool' || endsBy(step, period.start),
    );
    const awaited = awaits.flatMap(latestOf).filter((step) => !steps[step].isDetached);
    const needs = new Set([...(own.length > 0 ? before : findCause(period)), ...awaited]);
    const index = steps.push(createStep(period, [...needs])) - 1;
    stepOfSpan.set(period.span, index);
    const kept = isTool ? own : own.filter((step) => !endsBy(step, dueTime(period)));
    // The map stays in order of activity, so that its bound drops the threads that ended longest ago.
    latestSteps.delete(thread);
    latestSteps.set(thread, [...kept, index]);
  }
  return steps;
}
