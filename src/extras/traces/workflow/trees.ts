/**
 * Finds the runs in traces, and names their spans so that those of different runs can be matched. A run is one
 * execution of a workflow. It is usually a whole trace, but one trace can hold several runs of a graph, such as
 * LangGraph's, whose spans are marked with their node (`graphTask`). `findRunTrees` is the entry point.
 */
import { group, max, min } from 'd3';
import { UNNAMED } from '../build/participants.ts';
import type { Interval } from '../intervals.ts';
import type { GraphTask, Span, Trace, TraceFormat } from '../model.ts';
import { withoutSerial } from '../values.ts';
import { MIN_RUNS } from './runs.ts';

/** The other formats are logs of interactive agents, whose runs have no structure in common. */
const SPAN_FORMATS: ReadonlySet<TraceFormat> = new Set([
  'otlp',
  'otel-spans',
  'langfuse',
  'langsmith',
  'openai-agents',
  'mlflow',
  'jaeger',
  'phoenix',
  'zipkin',
]);

/** A span with what lies below it. */
export interface Part extends Interval {
  span: Span;
  name: string;
  isNamedByAgent: boolean;
  /** In order of start. */
  children: Part[];
  /** Set if it is a model call itself. */
  call?: Span;
  /** Whether it is or contains a model call, and likewise a tool call. */
  hasModelCalls: boolean;
  hasTools: boolean;
  /** Set on the span of a graph's node. */
  graphTask?: GraphTask;
}

export interface RunTree extends Interval {
  /** The spans directly within the run, in order of start. */
  children: Part[];
  hasFailed: boolean;
  file: string;
}

interface RunSpan {
  trace: Trace;
  /** The index of the run's span, or -1 if it has none. */
  root: number;
}

export const hasCalls = ({ hasModelCalls, hasTools }: Part): boolean => hasModelCalls || hasTools;

const isModelCall = ({ kind, usage }: Span): boolean => kind === 'llm' || usage !== undefined;

/** For each span, the outermost one at or above it that a graph marks as its node, or -1. */
function findGraphNodes(spans: readonly Span[]): Int32Array {
  const nodes = new Int32Array(spans.length);
  for (const [index, { parent, graphTask, kind }] of spans.entries()) {
    const isNode = graphTask !== undefined && kind !== 'llm' && kind !== 'tool';
    const outerNode = parent >= 0 ? nodes[parent] : -1;
    nodes[index] = outerNode < 0 && isNode ? index : outerNode;
  }
  return nodes;
}

/**
 * Each parent span of a graph's nodes is one run. It is exported last, so nodes without a parent may belong to a run
 * that was cut off, and are left out.
 */
function findGraphRuns(trace: Trace): RunSpan[] {
  const nodes = findGraphNodes(trace.spans);
  const roots = trace.spans.flatMap(({ parent }, index) =>
    nodes[index] === index && parent >= 0 ? parent : [],
  );
  return Array.from(new Set(roots), (root) => ({ trace, root }));
}

/** A trace is one run, unless it holds nothing but runs of a graph. */
function findRuns(trace: Trace): RunSpan[] {
  const { spans } = trace;
  const nodes = findGraphNodes(spans);
  const calls = [...spans.keys()].filter((index) => isModelCall(spans[index]));
  if (nodes.some((node) => node >= 0) && calls.every((index) => nodes[index] >= 0))
    return findGraphRuns(trace);
  if (calls.length === 0 || spans.length === 1) return [];
  const hasSeveralRoots = spans.some(({ parent }, index) => parent < 0 && index > 0);
  return [{ trace, root: hasSeveralRoots ? -1 : 0 }];
}

function keepFinished(runs: readonly RunSpan[]): RunSpan[] {
  const rooted = runs.filter(({ root }) => root >= 0);
  // If most runs have a root span, one without it was probably cut off.
  const whole = 2 * rooted.length > runs.length ? rooted : runs;
  return whole.filter(({ trace, root }) => !trace.spans[root]?.unfinished);
}

/**
 * If there are enough runs of a graph, the traces without one are ignored. The others count whole, with their calls
 * outside the graph, unless that leaves too few runs.
 */
function findFinishedRuns(traces: readonly Trace[]): RunSpan[] {
  const timed = traces.filter(({ startedAt, format }) => startedAt !== null && SPAN_FORMATS.has(format));
  const graphRuns = keepFinished(timed.flatMap(findGraphRuns));
  if (graphRuns.length < MIN_RUNS) return keepFinished(timed.flatMap(findRuns));
  const runs = keepFinished([...new Set(graphRuns.map(({ trace }) => trace))].flatMap(findRuns));
  return runs.length < MIN_RUNS ? graphRuns : runs;
}

export const hasWorkflow = (traces: readonly Trace[]): boolean => findFinishedRuns(traces).length >= MIN_RUNS;

/** The model call of each span. Tokens that only an enclosing span records are divided among the calls in it. */
function findModelCalls(spans: readonly Span[]): (Span | undefined)[] {
  const calls = spans.map((span) => (isModelCall(span) ? span : undefined));
  // For each span, the nearest one at or above it that records tokens, or -1.
  const holders = new Int32Array(spans.length).fill(-1);
  for (const [index, { parent, usage }] of spans.entries()) {
    if (usage) holders[index] = index;
    else if (parent >= 0) holders[index] = holders[parent];
  }
  const callsWithoutTokens = [...spans.keys()].filter(
    (index) => calls[index] && !spans[index].usage && holders[index] >= 0,
  );
  for (const [holder, own] of group(callsWithoutTokens, (index) => holders[index])) {
    const { usage, cost, kind } = spans[holder];
    if (!usage || kind === 'llm') continue;
    const share = (total: number | null): number | null => total && total / own.length;
    const divided = {
      input: share(usage.input),
      output: share(usage.output),
      cacheRead: share(usage.cacheRead),
      cacheWrite: share(usage.cacheWrite),
    };
    for (const index of own)
      calls[index] = { ...spans[index], usage: divided, cost: cost && cost / own.length };
    calls[holder] = undefined;
  }
  return calls;
}

/** The agent of an agent span or a model call, or the only agent directly within a span of kind 'other'. */
function findAgentName({ participants }: Trace, span: Span, children: readonly Part[]): string | undefined {
  if (span.kind === 'agent' || span.kind === 'llm') {
    const name: string | undefined = participants[span.participant]?.name;
    return name === UNNAMED ? undefined : name;
  }
  const working = children.filter(hasCalls);
  const isOneAgent = working.every(
    (child) => child.isNamedByAgent && child.span.kind !== 'llm' && child.name === working[0].name,
  );
  return span.kind === 'other' && isOneAgent ? working.at(0)?.name : undefined;
}

/** Returns a lookup of a span's children by its index. Those of -1 are the spans without a parent. */
function buildParts(trace: Trace): (parent: number) => Part[] {
  const { spans } = trace;
  const nodes = findGraphNodes(spans);
  const calls = findModelCalls(spans);
  const lists = Array.from({ length: spans.length + 1 }, (): Part[] => []);
  const childrenOf = (parent: number): Part[] => lists[parent + 1];
  // Children are added last to first. Reversing them keeps their recorded order where they start together.
  function sortChildren(parent: number): void {
    lists[parent + 1] = childrenOf(parent)
      .toReversed()
      .toSorted((a, b) => a.start - b.start);
  }
  // A parent precedes its children, so going backwards builds the children first.
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index];
    sortChildren(index);
    const children = childrenOf(index);
    const graphTask = nodes[index] === index ? span.graphTask : undefined;
    const agent = findAgentName(trace, span, children);
    childrenOf(span.parent).push({
      span,
      start: span.start,
      end: span.end,
      name: graphTask?.node ?? withoutSerial(agent ?? span.name),
      isNamedByAgent: agent !== undefined,
      children,
      call: calls[index],
      hasModelCalls: calls[index] !== undefined || children.some((child) => child.hasModelCalls),
      hasTools: span.kind === 'tool' || children.some((child) => child.hasTools),
      graphTask,
    });
  }
  sortChildren(-1);
  return childrenOf;
}

/** The finished runs, in the order of the traces. */
export function findRunTrees(traces: readonly Trace[]): RunTree[] {
  return [...group(findFinishedRuns(traces), ({ trace }) => trace)].flatMap(([trace, runs]) => {
    const childrenOf = buildParts(trace);
    return runs.map(({ root }) => {
      const span: Span | undefined = trace.spans[root];
      const children = childrenOf(root);
      return {
        start: span?.start ?? min(children, ({ start }) => start) ?? 0,
        end: span?.end ?? max(children, ({ end }) => end) ?? 0,
        children,
        hasFailed: span ? Boolean(span.error) : trace.failed,
        file: trace.file ?? '',
      };
    });
  });
}
