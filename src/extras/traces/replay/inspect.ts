/**
 * What the inspector shows for a selected part of a trace: a span, an agent, a handoff between two agents, or the
 * edge with all handoffs from one to the other. `inspectTrace` is the entry point. The inspector is shared
 * with simulations, so a handoff is selected as a 'message', whose `serial` is an index into `Trace.handoffs`.
 */
import type { InspectTarget } from '../../../engine/contract/inspection.ts';
import { countSpans } from '../analysis/totals.ts';
import { atLeast, formatDuration, formatInteger, formatKnownShare, UNKNOWN } from '../display.ts';
import type { Handoff, Span, SpanKind, Trace } from '../model.ts';
import { addKnown } from '../usage.ts';
import { handoffLabel } from './recording.ts';
import { readableText } from './text.ts';

export type TraceTarget =
  InspectTarget | { kind: 'edge'; from: number; to: number } | { kind: 'span'; span: number };

export interface TraceInspection {
  title: string;
  rows: { label: string; value: string }[];
  texts: { label: string; text: string | null }[];
  links: { label: string; target: TraceTarget }[];
  /** When it happened, in trace time. */
  time?: number;
}

const MAX_LINKS = 30;
const KIND_LABELS: Record<SpanKind, string> = {
  llm: 'Model call',
  tool: 'Tool call',
  agent: 'Agent run',
  message: 'Message',
  human: 'Waiting for a human',
  other: 'Other',
};

const toRows = (values: Record<string, string | false | undefined>): TraceInspection['rows'] =>
  Object.entries(values).flatMap(([label, value]) => (value ? [{ label, value }] : []));

/** A trace without timestamps counts steps in place of seconds. */
const formatMoment = ({ startedAt }: Trace, time: number): string =>
  startedAt === null ? `step ${time}` : formatDuration(time);

function tokenRows(trace: Trace, spans: readonly Span[]): Record<string, string> {
  const { inputTokens, outputTokens, cacheShare } = countSpans(spans);
  return {
    'Input tokens': atLeast(formatInteger(inputTokens), trace.inputIsLowerBound),
    'Output tokens': atLeast(formatInteger(outputTokens), trace.outputIsLowerBound),
    'Cache share': formatKnownShare(cacheShare),
  };
}

/** An agent span without text of its own was given the arguments of the tool that started it, or its first prompt. */
function inputOf({ spans }: Trace, span: Span): unknown {
  if (span.input || span.kind !== 'agent') return span.input;
  const parent = spans[span.parent];
  if (parent?.kind === 'tool' && parent.input) return parent.input;
  const calls = spans.filter(
    ({ kind, participant, start }) =>
      kind === 'llm' && participant === span.participant && start >= span.start && start <= span.end,
  );
  return calls.toSorted((a, b) => a.start - b.start)[0]?.input;
}

function handoffLinks(trace: Trace, accepts: (handoff: Handoff) => boolean): TraceInspection['links'] {
  const { handoffs, participants } = trace;
  return [...handoffs.keys()]
    .filter((serial) => accepts(handoffs[serial]))
    .slice(0, MAX_LINKS)
    .map((serial) => {
      const { from, to, time } = handoffs[serial];
      return {
        label: `${participants[from].name} → ${participants[to].name}, ${formatMoment(trace, time)}`,
        target: { kind: 'message', serial },
      };
    });
}

function inspectSpan(trace: Trace, span: Span): TraceInspection {
  const timed = trace.startedAt !== null;
  const duration = timed ? formatDuration(span.end - span.start) : UNKNOWN;
  return {
    title: span.name,
    time: span.start,
    rows: toRows({
      Error: span.error,
      Type: KIND_LABELS[span.kind],
      Agent: span.kind !== 'human' && trace.participants[span.participant]?.name,
      Model: span.model,
      // Steps are shown counting from 1.
      Start: formatMoment(trace, timed ? span.start : span.start + 1),
      Duration: span.unfinished ? 'unfinished' : duration,
      ...((span.kind === 'llm' || span.usage) && tokenRows(trace, [span])),
      'Span id': span.id,
    }),
    texts: [
      { label: 'Input', text: readableText(inputOf(trace, span)) },
      { label: 'Output', text: readableText(span.output) },
    ],
    links:
      span.parent < 0
        ? []
        : [
            {
              label: `Parent: ${trace.spans[span.parent].name}`,
              target: { kind: 'span', span: span.parent },
            },
          ],
  };
}

function inspectAgent(trace: Trace, agent: number): TraceInspection {
  const { name, human } = trace.participants[agent];
  // A span of the kind 'other' is left out unless it carries tokens.
  const own = trace.spans
    .filter(({ participant, kind, usage }) => participant === agent && (kind !== 'other' || usage))
    .toSorted((a, b) => a.start - b.start);
  const links = handoffLinks(trace, ({ from, to }) => from === agent || to === agent);
  if (human)
    return {
      title: name,
      rows: [],
      texts: [{ label: 'First message', text: readableText(own[0]?.output) }],
      links,
    };
  const { llmCalls, toolCalls } = countSpans(own);
  const last = own
    .toSorted((a, b) => a.end - b.end)
    .findLast(({ kind, output }) => kind !== 'tool' && output);
  return {
    title: name,
    rows: toRows({
      'Model calls': formatInteger(llmCalls),
      'Tool calls': formatInteger(toolCalls),
      ...tokenRows(trace, own),
    }),
    texts: [
      { label: 'Given', text: readableText(own[0] && inputOf(trace, own[0])) },
      { label: 'Returned', text: readableText(last?.output) },
    ],
    links,
  };
}

function handoffText(trace: Trace, { kind, span }: Handoff): string | null {
  return readableText(kind === 'delegation' ? inputOf(trace, trace.spans[span]) : trace.spans[span].output);
}

function inspectHandoff(trace: Trace, handoff: Handoff): TraceInspection {
  const { kind, from, to, time, tokens, inferred, span } = handoff;
  return {
    title: handoffLabel(handoff),
    time,
    rows: toRows({
      From: trace.participants[from].name,
      To: trace.participants[to].name,
      At: formatMoment(trace, time),
      [kind === 'result' ? 'Tokens returned' : 'Tokens used by the recipient']:
        !trace.participants[to].human && atLeast(formatInteger(tokens), trace.outputIsLowerBound),
      Link: inferred ? 'inferred from timing or order' : 'recorded in the trace',
    }),
    texts: [{ label: 'Content', text: handoffText(trace, handoff) }],
    links: [{ label: `Span: ${trace.spans[span].name}`, target: { kind: 'span', span } }],
  };
}

function inspectEdge(trace: Trace, from: number, to: number): TraceInspection | null {
  const isOnEdge = (handoff: Handoff): boolean => handoff.from === from && handoff.to === to;
  const handoffs = trace.handoffs.filter(isOnEdge);
  if (!trace.participants[from] || !trace.participants[to]) return null;
  return {
    title: `${trace.participants[from].name} → ${trace.participants[to].name}`,
    rows: toRows({
      Handoffs: formatInteger(handoffs.length),
      Inferred: formatInteger(handoffs.filter(({ inferred }) => inferred).length),
      Tokens: formatInteger(handoffs.reduce<number | null>((sum, { tokens }) => addKnown(sum, tokens), null)),
    }),
    texts: [],
    links: handoffLinks(trace, isOnEdge),
  };
}

/** Null if the trace has no such target. */
export function inspectTrace(trace: Trace, target: TraceTarget): TraceInspection | null {
  if (target.kind === 'edge') return inspectEdge(trace, target.from, target.to);
  if (target.kind === 'agent')
    return trace.participants[target.agent] ? inspectAgent(trace, target.agent) : null;
  if (target.kind === 'span')
    return trace.spans[target.span] ? inspectSpan(trace, trace.spans[target.span]) : null;
  return trace.handoffs[target.serial] ? inspectHandoff(trace, trace.handoffs[target.serial]) : null;
}
