/**
 * Groups the spans of a trace into invocations, and finds which invocation started which. Spans are referred to by
 * their index, and `byStart` lists the indices in order of start. A helper is an invocation that another one started.
 */

import type { Span } from '../model.ts';
import { addKnown, totalTokens } from '../usage.ts';
import { isTurn } from './participants.ts';
import { CLOCK_TOLERANCE } from './sequence.ts';
import type { SpanTree } from './tree.ts';

const MAX_OPEN_TOOLS = 64;

/** One run of one participant: the outermost span that it owns, and its own calls within. */
export interface Invocation {
  span: number;
  participant: number;
  start: number;
  end: number;
  /** Its model calls, tool calls and messages, in order of their start. */
  turns: number[];
  tokens: number | null;
  caller?: Invocation;
  /** The caller's tool span that started it, or -1. */
  tool: number;
  /** Its caller was inferred from timing, and not from the nesting of spans. */
  inferred: boolean;
  /** The id of the participant to which it hands off, if one of its spans records that. */
  to?: string;
  /** The span that records that handoff. */
  transfer?: number;
  /** The caller passed control to it permanently, and expects no result. */
  isTransfer: boolean;
}

/**
 * Whether this tool span of `owner` may have started `helper`: the helper ran within it, and the tool either has the
 * helper's name (or the helper has none) or spent most of its time on it.
 */
function mayHaveCalled(owner: Invocation, tool: Span, helper: Invocation, helperName?: string): boolean {
  const endsOutside = tool.end + CLOCK_TOLERANCE < helper.end || tool.end <= helper.start;
  if (tool.participant === helper.participant || endsOutside) return false;
  const isSibling = owner.caller === helper.caller;
  const isParent = owner === helper.caller;
  const nameFits = helperName === undefined || tool.name.includes(helperName);
  if (nameFits) return isSibling || isParent;
  const fillsTool = helper.end - helper.start > (tool.end - tool.start) / 2;
  return fillsTool && (helper.caller ? isParent : isSibling);
}

/** A helper can be its caller's sibling in the tree, so that only the times show which tool span started it. */
function inferCallers(
  { spans, records }: SpanTree,
  byStart: readonly number[],
  invocationOf: readonly (Invocation | undefined)[],
): void {
  const recentTools: number[] = [];
  for (const index of byStart) {
    const helper = invocationOf[index];
    if (spans[index].kind === 'tool') recentTools.push(index);
    if (recentTools.length > MAX_OPEN_TOOLS) recentTools.shift();
    // Only the outermost span of an agent whose starting tool is not yet known.
    if (helper?.span !== index || helper.tool >= 0 || spans[index].kind !== 'agent') continue;
    const tool = recentTools.findLast((candidate) => {
      const owner = invocationOf[candidate];
      return owner !== undefined && mayHaveCalled(owner, spans[candidate], helper, records[index].agent);
    });
    if (tool === undefined) continue;
    helper.inferred = helper.caller !== invocationOf[tool];
    helper.caller = invocationOf[tool];
    helper.tool = tool;
  }
}

/** Google's ADK nests the recipient of a transfer in the sender's span, although the sender never resumes. */
function markTransfers(spans: readonly Span[], invocations: readonly Invocation[]): void {
  for (const invocation of invocations) {
    const { caller, tool, start } = invocation;
    // The caller must have recorded a handoff, and no other tool of it may have started this invocation.
    if (caller?.transfer === undefined || (tool >= 0 && tool !== caller.transfer)) continue;
    const sentAt = spans[caller.transfer].start;
    const lastCall = caller.turns.findLast((turn) => spans[turn].kind === 'llm');
    const resumes = lastCall !== undefined && spans[lastCall].start > sentAt;
    if (start + CLOCK_TOLERANCE < sentAt) continue;
    invocation.isTransfer = !resumes;
    // The nesting already shows this handoff.
    caller.to = undefined;
  }
}

const startInvocation = (
  { participant, start, end }: Span,
  span: number,
  caller: Invocation | undefined,
  tool: number,
): Invocation => ({
  span,
  participant,
  start,
  end,
  turns: [],
  tokens: null,
  caller,
  tool,
  inferred: false,
  isTransfer: false,
});

/** For each span, the invocation that it belongs to. A span of another participant starts a new one. */
function assignInvocations(spans: readonly Span[]): (Invocation | undefined)[] {
  const invocationOf: (Invocation | undefined)[] = [];
  const enclosingTool = new Int32Array(spans.length);
  for (const [index, span] of spans.entries()) {
    const outer = span.parent < 0 ? undefined : invocationOf[span.parent];
    const tool = span.parent < 0 ? -1 : enclosingTool[span.parent];
    const starts = span.participant >= 0 && span.kind !== 'other' && span.participant !== outer?.participant;
    invocationOf.push(starts ? startInvocation(span, index, outer, tool) : outer);
    if (span.kind === 'tool') enclosingTool[index] = index;
    else enclosingTool[index] = starts ? -1 : tool;
  }
  return invocationOf;
}

/** Returns the invocations in order of their start. */
export function findInvocations(tree: SpanTree, byStart: readonly number[]): Invocation[] {
  const { spans, records } = tree;
  const invocationOf = assignInvocations(spans);
  const invocations: Invocation[] = [];
  for (const index of byStart) {
    const invocation = invocationOf[index];
    if (!invocation) continue;
    if (invocation.span === index) invocations.push(invocation);
    if (isTurn(spans[index])) invocation.turns.push(index);
    invocation.tokens = addKnown(invocation.tokens, totalTokens(spans[index].usage));
    if (records[index].to === undefined) continue;
    invocation.to = records[index].to;
    invocation.transfer = index;
  }
  inferCallers(tree, byStart, invocationOf);
  markTransfers(spans, invocations);
  return invocations;
}
