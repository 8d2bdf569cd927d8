/**
 * Makes sure that each model call and each tool call is counted once, although several instrumentation libraries may
 * have recorded it: nested, side by side ("twins") or in separate traces.
 *
 * In a `SpanTree`, `spans[i]` is the span that is counted and changed here, and `records[i]` is what the reader found
 * for it, including `scope`, the library that recorded it. A duplicate stays in the tree, with the kind 'other'.
 */

import type { Span, SpanRecord, TraceRecord } from '../model.ts';
import type { Warnings } from '../warnings.ts';
import { CLOCK_TOLERANCE } from './sequence.ts';
import type { SpanTree } from './tree.ts';

/** Two instrumentations of one call start and end within this many seconds of each other. */
const SAME_CALL_SECONDS = 0.005;
/** The twin of a call is sought only within this many calls, in order of their start. */
const MAX_CANDIDATES = 16;
const TWIN_WARNING = 'Model calls recorded by two instrumentations and counted once';
/** A request for a tool within the JSON of a model's reply, in the formats of several providers. */
const TOOL_REQUEST_PART =
  /"type":\s*"(?:tool[_-](?:call|use)|function_call)"|"tool_calls":\s*\[\s*\{|"function_?[cC]all":\s*\{/;

/** Fills the gaps of `kept` from `copy`, and turns `copy` into a span that is not counted. */
function mergeInto(kept: Span, copy: Span): void {
  kept.usage ??= copy.usage;
  kept.cost ??= copy.cost;
  kept.responseModel ??= copy.responseModel;
  kept.model ??= copy.model;
  kept.provider ??= copy.provider;
  kept.server ??= copy.server;
  kept.input ??= copy.input;
  kept.output ??= copy.output;
  copy.kind = 'other';
  copy.usage = undefined;
  copy.cost = undefined;
}

/** Whether `inner` is a separate call. Some libraries leave a call's context open, so that the next becomes its child. */
function isLaterCall({ spans, records }: SpanTree, outerIndex: number, innerIndex: number): boolean {
  const [outer, inner] = [spans[outerIndex], spans[innerIndex]];
  if (outer.kind !== 'llm' || inner.start <= outer.start) return false;
  const followsOuter = inner.start >= outer.end - CLOCK_TOLERANCE && inner.end > outer.end + CLOCK_TOLERANCE;
  if (!outer.unfinished && followsOuter) return true;
  const isSameLibrary = outer.name === inner.name && records[outerIndex].scope === records[innerIndex].scope;
  // A wrapper's counts would be at least those of the call inside it.
  const outerInput = outer.usage?.input ?? 0;
  return isSameLibrary && Boolean(outerInput) && outerInput < (inner.usage?.input ?? 0);
}

/** Counts only the innermost of nested model spans. The outer one is a wrapper, unless a tool or agent lies between. */
export function unwrapNestedCalls(tree: SpanTree): void {
  const { spans } = tree;
  // By span: how many model calls it holds, and one of them. Children come after parents, so the loop goes upwards.
  const callsBelow = new Int32Array(spans.length);
  const innerCall = new Int32Array(spans.length);
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index];
    if (span.kind === 'llm') {
      // Around one call it is a duplicate, around several a mere container, and around none the call itself.
      if (callsBelow[index] === 1) mergeInto(spans[innerCall[index]], span);
      else if (callsBelow[index] > 1) span.kind = 'other';
      else {
        callsBelow[index] = 1;
        innerCall[index] = index;
      }
    }
    // Pass the count up to the parent, but not out of a tool or an agent.
    if (span.parent < 0 || span.kind === 'tool' || span.kind === 'agent' || callsBelow[index] === 0) continue;
    if (isLaterCall(tree, span.parent, innerCall[index])) continue;
    callsBelow[span.parent] += callsBelow[index];
    innerCall[span.parent] = innerCall[index];
  }
}

/**
 * Whether two nested tool spans are separate calls even if they have one name: a subagent may call the tool that
 * started it, as with Claude Code's `Task`.
 */
function isOtherCall(outer: SpanRecord, inner: SpanRecord): boolean {
  const differ = (key: 'agent' | 'callId'): boolean =>
    Boolean(outer[key] && inner[key]) && outer[key] !== inner[key];
  return !inner.isMcp && (differ('agent') || differ('callId'));
}

/** Frameworks put the server's name before that of an MCP tool. */
const namesSameTool = (outer: Span, inner: Span, { isMcp }: SpanRecord): boolean =>
  outer.name === inner.name || (Boolean(isMcp) && outer.name.endsWith(inner.name));

/** For each span, the tool span directly around it, or -1. Only spans of the kind "other" may lie between. */
function findOuterTools(spans: readonly Span[]): Int32Array {
  const outerTools = new Int32Array(spans.length).fill(-1);
  for (const [index, { parent }] of spans.entries()) {
    if (parent < 0) continue;
    if (spans[parent].kind === 'tool') outerTools[index] = parent;
    else if (spans[parent].kind === 'other') outerTools[index] = outerTools[parent];
  }
  return outerTools;
}

/** A framework, an MCP client and an MCP server can each record the same tool call, one inside the other. */
export function unwrapNestedTools({ spans, records }: SpanTree): void {
  const outerTools = findOuterTools(spans);
  /** By tool span, when the first model call within it ends. */
  const firstReplies = new Map<number, number>();
  for (const [index, { kind, end }] of spans.entries())
    if (kind === 'llm' && end < (firstReplies.get(outerTools[index]) ?? Infinity))
      firstReplies.set(outerTools[index], end);
  /** For a merged span, the one that stands for it. */
  const mergedInto = new Map<number, number>();
  for (const [index, span] of spans.entries()) {
    const outer = outerTools[index];
    if (span.kind !== 'tool' || outer < 0) continue;
    // A tool that follows a model call within the outer tool was requested by that call.
    const isRequested = (firstReplies.get(outer) ?? Infinity) <= span.start + CLOCK_TOLERANCE;
    const kept = mergedInto.get(outer) ?? outer;
    if (isRequested || isOtherCall(records[kept], records[index])) continue;
    if (!namesSameTool(spans[kept], span, records[index])) continue;
    mergedInto.set(index, kept);
    mergeInto(spans[kept], span);
    spans[kept].error ??= span.error;
    span.error = undefined;
  }
}

/** A background call returns before it has a usage, which is recorded by each span that later fetches its response. */
export function mergeFetches({ spans, records }: SpanTree, byStart: readonly number[]): void {
  const fetches = byStart.filter((index) => records[index].isFetch && records[index].callId);
  if (fetches.length === 0) return;
  const calls = new Map(
    spans.flatMap((span, index) => (span.kind === 'llm' ? [[records[index].callId, span]] : [])),
  );
  // The last fetch has the final counts.
  for (const index of fetches.toReversed()) {
    const call = calls.get(records[index].callId);
    if (call) mergeInto(call, spans[index]);
  }
}

function haveSameEndAndUsage(a: Span | SpanRecord, b: Span | SpanRecord): boolean {
  if (Math.abs(a.end - b.end) > SAME_CALL_SECONDS) return false;
  return !a.usage || !b.usage || (a.usage.input === b.usage.input && a.usage.output === b.usage.output);
}

function couldBeSameCall(a: Span, b: Span): boolean {
  if (b.kind !== 'llm' || a.unfinished || !haveSameEndAndUsage(a, b)) return false;
  if (a.model && b.model && !a.model.includes(b.model) && !b.model.includes(a.model)) return false;
  // Without token counts to compare, two spans with one parent are taken for parallel calls.
  return Boolean(a.usage && b.usage) || a.parent !== b.parent;
}

/**
 * Merges calls that two libraries recorded side by side. Parallel calls recorded by one library stay apart.
 * `byStart` lists the spans' indices in order of start, and `owners` has each span's agent, if it is known.
 */
export function mergeTwinCalls(
  { spans, records }: SpanTree,
  byStart: readonly number[],
  owners: readonly (string | undefined)[],
  warnings: Warnings,
): void {
  const calls = byStart.filter((index) => spans[index].kind === 'llm');
  const merged = new Set<number>();
  for (const [position, a] of calls.entries())
    for (let next = position + 1; next < Math.min(calls.length, position + MAX_CANDIDATES); next++) {
      const b = calls[next];
      if (merged.has(a) || spans[b].start - spans[a].start > SAME_CALL_SECONDS) break;
      const sameLibrary = records[a].scope === records[b].scope && spans[a].name === spans[b].name;
      const differentAgents = owners[a] && owners[b] && owners[a] !== owners[b];
      if (sameLibrary || differentAgents || merged.has(b) || !couldBeSameCall(spans[a], spans[b])) continue;
      // The span whose agent is known is the one to keep.
      if (owners[a] || !owners[b]) mergeInto(spans[a], spans[b]);
      else mergeInto(spans[b], spans[a]);
      merged.add(a).add(b);
    }
  warnings.count(TWIN_WARNING, merged.size / 2);
}

/**
 * An instrumentation that does not share the other's context records the same call as a trace of its own. Such a span
 * moves below its twin, where the two count as one call. The given records are left unchanged.
 */
export function adoptLoneTwins(traces: readonly TraceRecord[], warnings: Warnings): TraceRecord[] {
  if (traces.length < 2 || !traces.some(({ spans }) => spans.length === 1)) return [...traces];
  const result = traces.map((trace) => ({ ...trace }));
  const calls = result
    .filter(({ untimed }) => !untimed)
    .flatMap((trace) =>
      trace.spans
        .filter(({ kind, model, start, end }) => kind === 'llm' && model && end > start)
        .map((span) => ({ trace, span })),
    )
    .toSorted((a, b) => a.span.start - b.span.start);
  const merged = new Set<SpanRecord>();
  for (const [position, a] of calls.entries())
    for (const b of calls.slice(position + 1, position + MAX_CANDIDATES)) {
      if (merged.has(a.span) || b.span.start - a.span.start > SAME_CALL_SECONDS) break;
      const [host, lone] = b.trace.spans.length === 1 ? [a, b] : [b, a];
      const sameLibrary = a.span.scope === b.span.scope && a.span.name === b.span.name;
      if (lone.trace.spans.length !== 1 || sameLibrary || merged.has(b.span)) continue;
      if (a.span.model !== b.span.model || !haveSameEndAndUsage(a.span, b.span)) continue;
      const moved = { ...lone.span, id: `${lone.trace.id} ${lone.span.id}`, parentId: host.span.id };
      host.trace.spans = [...host.trace.spans, moved];
      lone.trace.spans = [];
      merged.add(a.span).add(b.span);
    }
  warnings.count(TWIN_WARNING, merged.size / 2);
  return result;
}

function requestsTool({ output }: Span): boolean {
  if (!output) return false;
  return TOOL_REQUEST_PART.test(typeof output === 'string' ? output : JSON.stringify(output));
}

/** Where only the model client is instrumented, the absence of tool spans does not mean that no tool ran. */
export function markUnrecordedTools({ spans, records }: SpanTree, warnings: Warnings): void {
  if (spans.some(({ kind }) => kind === 'tool')) return;
  for (const [index, span] of spans.entries()) {
    span.hasUnrecordedTools = records[index].requestsTool || (span.kind === 'llm' && requestsTool(span));
    if (span.hasUnrecordedTools)
      warnings.count('Tool calls are unknown because the trace records none. Turns that may request a tool');
  }
}
