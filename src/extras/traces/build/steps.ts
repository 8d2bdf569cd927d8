/**
 * Splits a trace into steps, the calls that take time, and infers which steps each one waited for. The critical
 * path and the replay of a changed run use them. An invocation is one run of one agent, and its turns are its own
 * calls.
 */
import type { Interval } from '../intervals.ts';
import type { Span, Step } from '../model.ts';
import { getOrCreate } from '../values.ts';
import type { Invocation } from './invocations.ts';
import { findOtherWork } from './otherWork.ts';
import { isTurn } from './participants.ts';
import { findPredecessors, MAX_SHARED_PREDECESSORS } from './sequence.ts';
import { createStep, type Period, splitToolTime } from './toolTime.ts';
import type { SpanTree } from './tree.ts';

/** Events within this many seconds of each other are simultaneous. */
const MAX_LATENCY = 0.1;
/** The span in which Claude Code waits for the approval of the tool above it. */
const APPROVAL_SPAN = 'claude_code.tool.blocked_on_user';

/** A step, or an invocation that contains steps. */
interface Item extends Interval {
  span: number;
  /** Absent for a step. */
  children?: Item[];
  /** Absent for an invocation. */
  period?: Period;
  parent?: Item;
  /** The items of the same parent that it directly follows. */
  after: readonly Item[];
  /** The steps that must end before it starts. */
  needs: readonly number[];
  /** The step within it that ends last, or -1. */
  lastStep: number;
}

const NOTHING: readonly never[] = [];

function createItem(span: number, start: number, end: number, children?: Item[], period?: Period): Item {
  return {
    span,
    start,
    end,
    children,
    period,
    parent: undefined,
    after: NOTHING,
    needs: NOTHING,
    lastStep: -1,
  };
}

const createStepItem = (period: Period): Item =>
  createItem(period.span, period.start, period.end, undefined, period);

const stepKind = ({ kind }: Span): Step['kind'] =>
  kind === 'llm' || kind === 'tool' || kind === 'human' ? kind : 'other';

/** When the first call nested in each span starts. A call does no work of its own from then on. */
function firstNestedStart(spans: readonly Span[]): Float64Array {
  const starts = new Float64Array(spans.length).fill(Infinity);
  for (let index = spans.length - 1; index >= 0; index--) {
    const { parent, start } = spans[index];
    if (parent >= 0)
      starts[parent] = Math.min(starts[parent], starts[index], isTurn(spans[index]) ? start : Infinity);
  }
  return starts;
}

/** Pairs other timed work with the invocation around it. Work outside any agent is given to the first one. */
function placeOtherWork(
  tree: SpanTree,
  invocations: readonly Invocation[],
): [Period, Invocation | undefined][] {
  const { spans } = tree;
  const first = invocations.find(({ span }) => spans[span].kind !== 'human');
  if (!first) return [];
  const owners = spans.map((): Invocation | undefined => undefined);
  for (const invocation of invocations) owners[invocation.span] = invocation;
  for (const [index, { parent }] of spans.entries()) if (parent >= 0) owners[index] ??= owners[parent];
  return findOtherWork(tree).map((period) => {
    if (spans[period.span].participant < 0) spans[period.span].participant = first.participant;
    return [period, owners[period.span]];
  });
}

/** Nests steps in their invocations, and invocations in their callers. Returns the items of the top level. */
function buildItems(tree: SpanTree, invocations: readonly Invocation[]): Item[] {
  const { spans, records } = tree;
  const approvals = new Map(
    spans.filter(({ name }) => name === APPROVAL_SPAN).map(({ parent, end }) => [parent, end]),
  );
  const workEnds = firstNestedStart(spans);
  // A tool that started another agent also stops working when that agent starts.
  for (const { tool, start } of invocations) if (tool >= 0) workEnds[tool] = Math.min(workEnds[tool], start);
  const callers = new Set(invocations.map(({ caller }) => caller));
  // The items directly in each invocation. The key `undefined` holds the top level.
  const lists = new Map<Invocation | undefined, Item[]>();
  const listOf = (invocation?: Invocation): Item[] => getOrCreate(lists, invocation, () => []);
  for (const invocation of invocations) {
    const { span, start, end, turns, caller } = invocation;
    const children = listOf(invocation);
    listOf(caller).push(createItem(span, start, end, children));
    // An invocation without turns or helpers is itself one step.
    const stepSpans = turns.length > 0 || callers.has(invocation) ? turns : [span];
    for (const turn of stepSpans) {
      const own = spans[turn];
      const workEnd = Math.max(own.start, Math.min(own.end, workEnds[turn]));
      const period: Period = { span: turn, kind: stepKind(own), start: own.start, end: workEnd };
      const approvedAt = approvals.get(turn);
      const record = approvedAt
        ? { ...records[turn], mayNeedApproval: true, workSeconds: own.end - approvedAt }
        : records[turn];
      for (const part of own.kind === 'tool' ? splitToolTime(period, own, record) : [period])
        children.push(createStepItem(part));
    }
  }
  for (const [period, owner] of placeOtherWork(tree, invocations))
    if (!owner || owner.turns.length > 0 || callers.has(owner)) listOf(owner).push(createStepItem(period));
  const topLevel = listOf(undefined);
  // A top-level invocation that is just one call is dissolved, because a background agent that it started outlives it.
  for (const [invocation, list] of lists) {
    const isBareCall = invocation && !invocation.caller && isTurn(spans[invocation.span]);
    if (isBareCall) for (const item of list.splice(0)) topLevel.push(item);
  }
  const isDissolved = ({ children }: Item): boolean => children?.length === 0;
  return topLevel.filter((item) => !isDissolved(item));
}

/** A tool that starts in the middle of its agent's reply, with nothing else to explain that, follows the reply. */
function linkToolsToReplies(spans: readonly Span[], sorted: readonly Item[]): void {
  let reply: Item | undefined;
  let isStreaming = false;
  for (const item of sorted) {
    if (item.period?.kind === 'llm') [reply, isStreaming] = [item, false];
    const { kind, participant } = spans[item.span];
    if (!reply || kind !== 'tool' || participant !== spans[reply.span].participant) continue;
    const earliest = reply.start + MAX_LATENCY;
    if (item.start < earliest || item.start >= reply.end || item.after.includes(reply)) continue;
    isStreaming ||= item.after.every(({ end }) => end < earliest);
    if (isStreaming) item.after = [reply];
  }
}

/** If the only root span closes on a model's answer, the run did not wait for the steps that end later. */
function markDetached(spans: readonly Span[], steps: readonly Step[]): void {
  const [root, secondRoot] = spans.filter(({ parent }) => parent < 0);
  if (secondRoot || isTurn(root)) return;
  if (!steps.some(({ kind, end }) => kind === 'llm' && Math.abs(end - root.end) <= MAX_LATENCY)) return;
  const closedAt = root.end + MAX_LATENCY;
  // Further model calls show that the root span closed before the run was over.
  if (steps.some(({ kind, start }) => kind === 'llm' && start > closedAt)) return;
  for (const step of steps) if (step.end > closedAt) step.isDetached = true;
}

/**
 * Splits a trace into steps and infers their dependencies from nesting and timing. `toolStarts` gives, for a streamed
 * model call, when the tools that it requested start: they follow it, even if it has not ended by then.
 */
export function findSteps(
  tree: SpanTree,
  invocations: readonly Invocation[],
  toolStarts: ReadonlyMap<Span, number>,
): Step[] {
  const { spans } = tree;
  const steps: Step[] = [];
  // A depth-first walk without recursion, because agents can nest to any depth. An invocation is visited again, with
  // `leaving` set, after its children.
  const stack: { item: Item; leaving: boolean }[] = [];
  const pushChildren = (items: readonly Item[], parent?: Item): void => {
    const sorted = items.toSorted((a, b) => a.start - b.start || a.end - b.end);
    const predecessors = findPredecessors(sorted, ({ span, end, children }) =>
      children ? end : Math.min(end, toolStarts.get(spans[span]) ?? end),
    );
    for (let index = sorted.length - 1; index >= 0; index--) {
      sorted[index].parent = parent;
      sorted[index].after = predecessors[index];
      stack.push({ item: sorted[index], leaving: false });
    }
    linkToolsToReplies(spans, sorted);
  };
  pushChildren(buildItems(tree, invocations));
  for (let next = stack.pop(); next; next = stack.pop()) {
    const { item, leaving } = next;
    const { period, parent, children, after } = item;
    if (!leaving) {
      // An item needs the last step of each sibling before it, or else whatever its parent needs.
      item.needs = after.length > 0 ? after.map(({ lastStep }) => lastStep) : (parent?.needs ?? []);
      // Only the first such child gets all of a long list, so that the lists do not grow quadratically.
      if (parent && after.length === 0) parent.needs = parent.needs.slice(-MAX_SHARED_PREDECESSORS);
      if (children) {
        stack.push({ item, leaving: true });
        pushChildren(children, item);
        continue;
      }
      if (period) item.lastStep = steps.push(createStep(period, item.needs)) - 1;
    }
    // The item is complete, so its last step may be its parent's last step too.
    if (parent && (parent.lastStep < 0 || steps[item.lastStep].end >= steps[parent.lastStep].end))
      parent.lastStep = item.lastStep;
  }
  markDetached(spans, steps);
  return steps;
}
