/**
 * Reads the events about generative AI that OpenTelemetry sends as log records: messages, details of calls and
 * evaluation results. `logEvents` parses them, and `attachEvents` merges them into the spans that they describe.
 *
 *   {"resourceLogs": [{"scopeLogs": [{"logRecords": [
 *     {"eventName": "gen_ai.user.message", "traceId": "…", "spanId": "…", "attributes": […], "body": {…}}]}]}]}
 */
import type { Label, SpanRecord } from '../../model.ts';
import { asNumber, asObject, asObjects, asString, getOrCreate, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { CLAUDE_CODE_KINDS, CLAUDE_CODE_PREFIX, SUBAGENT_TYPE_SOURCE } from '../attributes/names.ts';
import { EVALUATION_EVENT, normalizeId, readScore } from '../attributes/otel.ts';
import type { TraceCollector } from '../reader.ts';
import { fromNanoseconds, readAttributes, readKeyValues, readResource, readValue } from './otlpValues.ts';

const MESSAGE_EVENT = /^gen_ai\.(system|user|assistant|tool)\.message$/;

export interface GenAiEvent {
  traceId?: string;
  session?: string;
  /** The event read as a span. Its parent is the span in which it was emitted. */
  span: SpanRecord;
  score?: Label;
  /** The response that an evaluation judges, which may be in another trace. */
  callId?: string;
  file?: string;
}

/** The name of a log record that describes a model or tool call. Undefined for any other log record. */
export function genAiEventName(record: JsonObject): string | undefined {
  const attributes = readKeyValues(record.attributes);
  const name = asString(record.eventName ?? record.event_name) ?? asString(attributes['event.name']);
  if (name?.startsWith('gen_ai.')) return name;
  // Claude Code has the full name in the body.
  const body = asString(readValue(record.body));
  return [name, body].find((text) => CLAUDE_CODE_KINDS.has(text ?? ''));
}

function readEvent(record: JsonObject, name: string, resource: Label[]): GenAiEvent {
  const attributes = readAttributes(record.attributes);
  // An event about a call is emitted when the call ends.
  const end = fromNanoseconds(record.timeUnixNano) || fromNanoseconds(record.observedTimeUnixNano);
  const start = end - (asNumber(attributes.get('durationMs')) ?? 0) / 1000;
  const parentId = normalizeId(record.spanId);
  const header = {
    id: `${name} ${end} ${attributes.text('callId') ?? parentId}`,
    parentId,
    name,
    start,
    end,
    resource,
  };
  const isCall = name.startsWith(CLAUDE_CODE_PREFIX) || name.endsWith('.operation.details');
  if (name.endsWith('.api_error')) attributes.add('success', false);
  const span: SpanRecord = isCall ? interpretSpan(header, attributes, 'llm') : { ...header, kind: 'other' };
  const body = asObject(readValue(record.body));
  const role = MESSAGE_EVENT.exec(name)?.[1];
  if (role) span.input = [{ role, ...body }];
  if (name === 'gen_ai.choice') span.output = [{ role: 'assistant', ...asObject(body.message) }];
  return {
    traceId: normalizeId(record.traceId),
    session: attributes.text('session'),
    span,
    score: readScore(attributes),
    callId: attributes.text('callId'),
  };
}

/** The evaluations among the events of a span. */
export const spanEvaluations = (span: JsonObject): GenAiEvent[] =>
  asObjects(span.events)
    .filter(({ name }) => name === EVALUATION_EVENT)
    .map((event) => readEvent({ ...event, traceId: span.traceId ?? span.trace_id }, EVALUATION_EVENT, []));

export function* logEvents(request: JsonObject): Generator<GenAiEvent> {
  for (const resourceLogs of asObjects(request.resourceLogs)) {
    const resource = readResource(resourceLogs);
    for (const { logRecords } of asObjects(resourceLogs.scopeLogs))
      for (const record of asObjects(logRecords)) {
        const name = genAiEventName(record);
        if (name) yield readEvent(record, name, resource);
      }
  }
}

/** Fills the gaps of a span from its events. Returns a copy, because a live trace is rebuilt from the same records. */
function withEvents(span: SpanRecord, events: readonly SpanRecord[]): SpanRecord {
  const merged = { ...span };
  for (const field of ['input', 'output'] as const) {
    const parts = events.flatMap((event) => event[field] ?? []);
    const isOneText = parts.length === 1 && typeof parts[0] === 'string';
    if (parts.length > 0) merged[field] ??= isOneText ? parts[0] : parts;
  }
  for (const event of events) {
    if (!merged.usage && event.usage) {
      merged.usage = event.usage;
      merged.cacheBeside = event.cacheBeside;
    }
    merged.cost ??= event.cost;
    merged.model ??= event.model;
    merged.provider ??= event.provider;
    merged.responseModel ??= event.responseModel;
  }
  return merged;
}

/** The recorded spans, by the keys with which an event can refer to them. */
interface SpanIndex {
  /** By "traceId spanId", and by "kind callId". */
  spans: Map<string, SpanRecord>;
  /** "kind traceId" and "kind sessionId" for each kind of span that a trace or session has. */
  recordedKinds: Set<string>;
  /** The ids of the traces that have a model call, by the call's id. */
  tracesOfCall: Map<string | undefined, string[]>;
}

function indexSpans(traces: TraceCollector): SpanIndex {
  const spans = new Map<string, SpanRecord>();
  const recordedKinds = new Set<string>();
  const tracesOfCall = new Map<string | undefined, string[]>();
  for (const { id, spans: records } of traces.all())
    for (const span of records) {
      spans.set(`${id} ${span.id}`, span);
      if (span.callId) spans.set(`${span.kind} ${span.callId}`, span);
      if (span.callId && span.kind === 'llm') getOrCreate(tracesOfCall, span.callId, () => []).push(id);
      recordedKinds.add(`${span.kind} ${id}`);
      for (const [key, value] of span.labels ?? [])
        if (key === 'session.id') recordedKinds.add(`${span.kind} ${value}`);
    }
  return { spans, recordedKinds, tracesOfCall };
}

/** The span of the same call, or else the event's parent, unless that is another kind of call. */
function findDescribedSpan({ spans }: SpanIndex, traceId: string, event: SpanRecord): SpanRecord | undefined {
  const parent = spans.get(`${traceId} ${event.parentId}`);
  const describesParent = event.kind === 'other' || event.kind === parent?.kind;
  return spans.get(`${event.kind} ${event.callId}`) ?? (describesParent ? parent : undefined);
}

/** Mock servers give every response the same id, so an event's own trace comes first if it has the response. */
function findJudgedTraceId({ tracesOfCall }: SpanIndex, ownTraceId: string, callId?: string): string {
  const holders = tracesOfCall.get(callId) ?? [];
  return holders.includes(ownTraceId) ? ownTraceId : (holders[0] ?? ownTraceId);
}

/**
 * Adds each score to the trace that it judges, and each other event to the span that it describes. An event without
 * such a span becomes a call of its own, but only if its trace or session has no spans of that kind, which might
 * count the call twice.
 */
export function attachEvents(
  events: readonly GenAiEvent[],
  traces: TraceCollector,
  warnings: Warnings,
): void {
  if (events.length === 0) return;
  const index = indexSpans(traces);
  const attached = new Map<SpanRecord, SpanRecord[]>();
  for (const { traceId, session, span, score, callId, file } of events) {
    const id = traceId ?? session ?? 'Events without a trace';
    if (score) {
      const judged = traces.trace(findJudgedTraceId(index, id, callId));
      (judged.labels ??= []).push(score);
      if (judged.spans.length === 0) warnings.count('Evaluations that match no trace and are left out');
      continue;
    }
    const described = findDescribedSpan(index, id, span);
    if (described) {
      getOrCreate(attached, described, () => []).push(span);
      continue;
    }
    const isKindRecorded = [id, session].some((key) => index.recordedKinds.has(`${span.kind} ${key}`));
    if (span.kind === 'other' || isKindRecorded) {
      warnings.count('GenAI events that match no span and are left out');
      continue;
    }
    traces.add(id, span, file);
    if (span.agentSource === SUBAGENT_TYPE_SOURCE)
      warnings.count('Calls that name only a subagent’s type (subagents of one type count as one agent)');
  }
  for (const trace of traces.all())
    trace.spans = trace.spans.map((span) =>
      attached.has(span) ? withEvents(span, attached.get(span) ?? []) : span,
    );
}
