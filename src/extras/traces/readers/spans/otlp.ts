/**
 * Reads OpenTelemetry export requests in JSON (OTLP). A request nests its spans by resource and then by library
 * (scope). The alternative keys are those of snake-case encoders, older versions and tracing back ends.
 *
 *   {"resourceSpans": [{"resource": {…}, "scopeSpans": [{"scope": {"name": "…"}, "spans": [{"spanId": "…", …}]}]}]}
 */
import type { Label, SpanRecord } from '../../model.ts';
import { asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { addEventText, EVALUATION_EVENT, normalizeId, spanError } from '../attributes/otel.ts';
import { matchingObjects, type Reader, TraceCollector } from '../reader.ts';
import { attachEvents, type GenAiEvent, logEvents, spanEvaluations } from './otlpEvents.ts';
import { fromNanoseconds, readAttributes, readKeyValues, readResource } from './otlpValues.ts';

function readSpan(span: JsonObject, scope: string | undefined, resource: Label[]): SpanRecord {
  // An evaluation may judge another trace, so `requestEvents` reads it.
  const events = asObjects(span.events)
    .filter(({ name }) => name !== EVALUATION_EVENT)
    .map(({ name, attributes }) => ({
      name,
      attributes: readKeyValues(attributes),
    }));
  const status = asObject(span.status);
  const header = {
    id: normalizeId(span.spanId ?? span.span_id) ?? '',
    parentId: normalizeId(span.parentSpanId ?? span.parent_span_id),
    name: asString(span.name) ?? 'span',
    start: fromNanoseconds(span.startTimeUnixNano ?? span.start_time_unix_nano),
    end: fromNanoseconds(span.endTimeUnixNano ?? span.end_time_unix_nano),
    error: spanError(status.code, status.message, events),
    scope,
    resource,
  };
  return addEventText(interpretSpan(header, readAttributes(span.attributes)), events);
}

export const resourceSpans = (request: JsonObject): unknown =>
  request.resourceSpans ??
  request.resource_spans ??
  request.batches ??
  // A back end or a logger may wrap the request in an envelope.
  Object.values(request)
    .map(asObject)
    .find((inner) => inner.resourceSpans)?.resourceSpans;

export const scopeSpans = (resource: JsonObject): unknown =>
  resource.scopeSpans ?? resource.scope_spans ?? resource.instrumentationLibrarySpans;

/** The spans of one export request, each with its trace id. */
export function* requestSpans(request: JsonObject): Generator<[traceId: string, span: SpanRecord]> {
  for (const batch of asObjects(resourceSpans(request))) {
    const resource = readResource(batch);
    for (const group of asObjects(scopeSpans(batch))) {
      const scope = asString(asObject(group.scope ?? group.instrumentationLibrary).name);
      for (const span of asObjects(group.spans))
        yield [normalizeId(span.traceId ?? span.trace_id) ?? 'trace', readSpan(span, scope, resource)];
    }
  }
}

/** The GenAI events of one export request: its log records, and the evaluations among its spans' events. */
export function* requestEvents(request: JsonObject): Generator<GenAiEvent> {
  yield* logEvents(request);
  for (const group of asObjects(resourceSpans(request)).map(scopeSpans).flatMap(asObjects))
    for (const span of asObjects(group.spans)) if (span.events) yield* spanEvaluations(span);
}

export const otlp: Reader = {
  format: 'otlp',
  matches: (value) => Array.isArray(resourceSpans(value) ?? value.resourceLogs),
  read(files, warnings) {
    const traces = new TraceCollector();
    const events: GenAiEvent[] = [];
    for (const [request, { path }] of matchingObjects(files, otlp, warnings)) {
      for (const [traceId, span] of requestSpans(request)) traces.add(traceId, span, path);
      for (const event of requestEvents(request)) events.push({ ...event, file: path });
    }
    attachEvents(events, traces, warnings);
    return traces.all();
  },
};
