/**
 * Reads spans with a plain object of attributes: dumps of the OpenTelemetry Python SDK, and Phoenix's exports.
 *
 *   {"name": "chat", "context": {"trace_id": "0x…", "span_id": "0x…"}, "start_time": "…", "attributes": {…}}
 */
import type { SpanRecord, TraceFormat } from '../../model.ts';
import { asObject, asObjects, asString, asTime, isObject, type JsonObject } from '../../values.ts';
import { attributesOf, type SpanAttributes } from '../attributes/collect.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { addEventText, normalizeId, spanError } from '../attributes/otel.ts';
import { matchingObjects, type Reader, TraceCollector } from '../reader.ts';

/** Python writes times as whole nanoseconds. pandas writes milliseconds, which lie between 1e12 and 1e13. */
function toSeconds(time: unknown): number {
  const isNanoseconds = typeof time === 'number' && Number.isInteger(time) && (time < 1e12 || time > 1e13);
  if (!isNanoseconds) return asTime(time);
  return time === 0 ? Number.NaN : time / 1e9;
}

const contextId = (span: JsonObject, key: 'trace_id' | 'span_id'): string | undefined =>
  normalizeId(asObject(span.context)[key] ?? span[`context.${key}`] ?? span[key]);

export function readPlainSpan(span: JsonObject, attributes: SpanAttributes): SpanRecord {
  const events = asObjects(span.events).map(({ name, attributes }) => ({
    name,
    attributes: asObject(attributes),
  }));
  const status = asObject(span.status);
  const header = {
    id: contextId(span, 'span_id') ?? '',
    parentId: normalizeId(span.parent_id ?? span.parent_span_id ?? asObject(span.parent).span_id),
    name: asString(span.name) ?? 'span',
    start: toSeconds(span.start_time ?? span.start_time_unix_nano),
    end: toSeconds(span.end_time ?? span.end_time_unix_nano),
    error: spanError(
      status.code ?? status.status_code ?? span.status_code,
      status.message ?? status.description ?? span.status_message,
      events,
    ),
    scope: asString(asObject(span.scope ?? span.instrumentation_scope).name),
    resource: span.resource ? attributesOf(asObject(span.resource).attributes).labels : undefined,
  };
  return addEventText(interpretSpan(header, attributes), events);
}

function createReader(
  format: TraceFormat,
  isSpan: (value: JsonObject) => boolean,
  readAttributes: (span: JsonObject) => SpanAttributes,
): Reader {
  const listed = (value: JsonObject): JsonObject[] => asObjects(value.spans ?? value.data);
  const reader: Reader = {
    format,
    matches: (value) => isSpan(value) || listed(value).some(isSpan),
    read(files, warnings) {
      const traces = new TraceCollector();
      for (const [value, { path }] of matchingObjects(files, reader, warnings))
        for (const span of isSpan(value) ? [value] : listed(value))
          traces.add(contextId(span, 'trace_id') ?? path, readPlainSpan(span, readAttributes(span)), path);
      return traces.all();
    },
  };
  return reader;
}

/** A data frame has one column per attribute, named `attributes.KEY`. */
function phoenixAttributes(span: JsonObject): SpanAttributes {
  const attributes = attributesOf(span.attributes);
  for (const [key, value] of Object.entries(span))
    if (key.startsWith('attributes.')) attributes.add(key.slice('attributes.'.length), value);
  return span.span_kind === 'UNKNOWN'
    ? attributes
    : attributes.add('openinference.span.kind', span.span_kind);
}

export const pythonSpans = createReader(
  'otel-spans',
  (value) => 'start_time' in value && isObject(value.attributes),
  (span) => attributesOf(span.attributes),
);

export const phoenix = createReader(
  'phoenix',
  (value) => 'start_time' in value && 'span_kind' in value && 'status_code' in value,
  phoenixAttributes,
);
