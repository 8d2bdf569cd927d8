/**
 * Turns the spans that a reader found into a finished trace. Each step is in a file of this folder, and most change
 * the spans in place, so their order matters.
 */
import type { Span, Trace, TraceFormat, TraceRecord } from '../model.ts';
import { asLabel } from '../values.ts';
import type { Warnings } from '../warnings.ts';
import { addAgentSpans } from './agentSpans.ts';
import { correctClockSkew } from './clocks.ts';
import {
  markUnrecordedTools,
  mergeFetches,
  mergeTwinCalls,
  unwrapNestedCalls,
  unwrapNestedTools,
} from './counting.ts';
import { findHandoffs } from './handoffs.ts';
import { findInvocations } from './invocations.ts';
import { collectLabels } from './labels.ts';
import { findLinkedSteps } from './linkedSteps.ts';
import { findAgents } from './owners.ts';
import { assignParticipants } from './participants.ts';
import { findSteps } from './steps.ts';
import { trimStreams } from './streams.ts';
import { buildTree, resolveTimes } from './tree.ts';
import {
  addCacheToInput,
  addUnlistedToOutput,
  dropRepeatedUsage,
  findUncountedCalls,
  leaveOutEmbeddings,
  resolveCosts,
} from './usage.ts';

/** An error that the run recovered from is no failure, so only the outermost span that ends last is checked. */
function endsInError(spans: readonly Span[]): boolean {
  const roots = spans.filter(({ parent }) => parent < 0);
  return Boolean(roots.reduce((a, b) => (b.end >= a.end ? b : a)).error);
}

/** Applies the counting rules that all formats share. The record needs at least one span and is left unchanged. */
export function buildTrace(
  record: TraceRecord,
  format: TraceFormat,
  warnings: Warnings,
  agentKey?: string,
): Trace {
  const recorded = buildTree(record.spans, warnings);
  correctClockSkew(recorded, warnings);
  const origin = resolveTimes(recorded.spans, warnings);

  const labels = collectLabels(recorded, record);
  addCacheToInput(recorded);
  leaveOutEmbeddings(recorded, warnings);
  unwrapNestedTools(recorded);
  const agents = findAgents(recorded, agentKey, warnings);
  const tree = addAgentSpans(recorded, agents);
  const { spans } = tree;
  // Sorting is much faster on a compact copy of the keys.
  const starts = new Float64Array(spans.map(({ start }) => start));
  const byStart = spans.map((_, index) => index).toSorted((a, b) => starts[a] - starts[b]);
  // Count each call, token and dollar once.
  mergeFetches(tree, byStart);
  unwrapNestedCalls(tree);
  mergeTwinCalls(tree, byStart, agents.owners, warnings);
  dropRepeatedUsage(spans);
  const uncounted = findUncountedCalls(spans);
  warnings.count(
    'Model calls whose token usage is not recorded and is missing from the totals',
    uncounted.length,
  );
  // A call that failed is not billed, and without any usage there is no total to fall short.
  const missing = spans.some(({ usage }) => usage) ? uncounted.filter(({ error }) => !error) : [];
  addUnlistedToOutput(spans, warnings);
  resolveCosts(spans, record.cost);
  if (origin !== null && !record.untimed) for (const span of spans) span.calledAt = origin + span.start;
  markUnrecordedTools(tree, warnings);
  // Find who did what, and how the work passed between them.
  const participants = assignParticipants(tree, byStart, agents, warnings);
  const length = spans.reduce((latest, { end }) => Math.max(latest, end), 0);
  const toolStarts = trimStreams(tree, byStart, warnings);
  const invocations = findInvocations(tree, byStart);
  const hasLinks = record.hasLinks && origin !== null && !record.untimed && agentKey === undefined;
  return {
    id: record.id,
    name: asLabel(record.name || spans[byStart[0]].name),
    format,
    file: record.file ?? null,
    ...labels,
    agentSources: Array.from(agents.sources, (source) => asLabel(source)),
    startedAt: record.untimed ? null : origin,
    length,
    statedSeconds: record.statedSeconds,
    spans,
    participants,
    handoffs: findHandoffs(tree, participants, invocations),
    steps: hasLinks ? findLinkedSteps(tree, participants) : findSteps(tree, invocations, toolStarts),
    hasLinks,
    outcome: record.outcome ? asLabel(record.outcome) : null,
    failed: record.failed ?? endsInError(spans),
    inputIsLowerBound: missing.some(({ usage }) => !usage || usage.input === null),
    outputIsLowerBound: Boolean(record.outputIsLowerBound) || missing.length > 0,
  };
}
