/** The JSON that Jaeger's UI and query API return. Times are microseconds. */
import type { Label, SpanRecord } from '../../model.ts';
import { asNumber, asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { attributesOf } from '../attributes/collect.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { addEventText, normalizeId, spanError } from '../attributes/otel.ts';
import { matchingObjects, type Reader, TraceCollector, toLabels } from '../reader.ts';
import { readKeyValues } from './otlpValues.ts';

const isTrace = (value: JsonObject): boolean => 'traceID' in value && Array.isArray(value.spans);

const tracesIn = (value: JsonObject): JsonObject[] =>
  isTrace(value) ? [value] : asObjects(value.data).filter(isTrace);

function readSpan(span: JsonObject, resource?: Label[]): SpanRecord {
  const tags = readKeyValues(span.tags);
  const events = asObjects(span.logs).map(({ fields }) => {
    const attributes = readKeyValues(fields);
    return { name: attributes.event, attributes };
  });
  const references = asObjects(span.references).filter(({ traceID }) => traceID === span.traceID);
  const parent = references.find(({ refType }) => refType === 'CHILD_OF') ?? references.at(0);
  const start = (asNumber(span.startTime) || Number.NaN) / 1e6;
  const failed = tags.error === true || tags.error === 'true';
  const header = {
    id: normalizeId(span.spanID) ?? '',
    parentId: normalizeId(parent?.spanID ?? span.parentSpanID),
    name: asString(span.operationName) ?? 'span',
    start,
    end: start + (asNumber(span.duration) ?? Number.NaN) / 1e6,
    error: spanError(failed ? 'ERROR' : tags['otel.status_code'], tags['otel.status_description'], events),
    scope: asString(tags['otel.scope.name'] ?? tags['otel.library.name']),
    resource,
  };
  return addEventText(interpretSpan(header, attributesOf(tags)), events);
}

export const jaeger: Reader = {
  format: 'jaeger',
  matches: (value) => tracesIn(value).length > 0,
  read(files, warnings) {
    const traces = new TraceCollector();
    for (const [value, { path }] of matchingObjects(files, jaeger, warnings))
      for (const trace of tracesIn(value)) {
        const resources = new Map<unknown, Label[]>();
        for (const [id, process] of Object.entries(asObject(trace.processes))) {
          const { serviceName, tags } = asObject(process);
          resources.set(id, toLabels({ 'service.name': serviceName, ...readKeyValues(tags) }));
        }
        for (const span of asObjects(trace.spans))
          traces.add(normalizeId(trace.traceID) ?? path, readSpan(span, resources.get(span.processID)), path);
      }
    return traces.all();
  },
};
