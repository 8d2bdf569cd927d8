/** Zipkin's v2 JSON. Times are microseconds, and every tag is a string. */
import type { SpanRecord } from '../../model.ts';
import { asNumber, asObject, asString, type JsonObject } from '../../values.ts';
import { attributesOf } from '../attributes/collect.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { normalizeId, spanError } from '../attributes/otel.ts';
import { matchingObjects, type Reader, TraceCollector, toLabels } from '../reader.ts';

/**
 * Zipkin can record a remote call as two spans with one id: the client's, and the server's, which is marked `shared`.
 * If both are present, the server's gets an id of its own and becomes a child of the client's.
 */
function readSpan(span: JsonObject, isServerHalf: boolean): SpanRecord {
  const tags = asObject(span.tags);
  const id = normalizeId(span.id) ?? '';
  const start = (asNumber(span.timestamp) || Number.NaN) / 1e6;
  // The tag marks an error even if it is empty.
  const failed = 'error' in tags && tags.error !== 'false';
  const header = {
    id: isServerHalf ? `${id} server` : id,
    parentId: isServerHalf ? id : normalizeId(span.parentId),
    name: asString(span.name) ?? 'span',
    start,
    end: start + (asNumber(span.duration) ?? Number.NaN) / 1e6,
    error: spanError(failed ? 'ERROR' : tags['otel.status_code'], tags.error, []),
    scope: asString(tags['otel.scope.name'] ?? tags['otel.library.name']),
    resource: toLabels({ 'service.name': asObject(span.localEndpoint).serviceName }),
  };
  return interpretSpan(header, attributesOf(tags));
}

export const zipkin: Reader = {
  format: 'zipkin',
  matches: (span) =>
    typeof span.traceId === 'string' &&
    typeof span.id === 'string' &&
    ('localEndpoint' in span || typeof span.timestamp === 'number'),
  read(files, warnings) {
    const traces = new TraceCollector();
    const spans = [...matchingObjects(files, zipkin, warnings)];
    const keyOf = ({ traceId, id }: JsonObject): string => `${normalizeId(traceId)} ${normalizeId(id)}`;
    const unshared = new Set(spans.flatMap(([span]) => (span.shared ? [] : keyOf(span))));
    for (const [span, { path }] of spans) {
      const isServerHalf = Boolean(span.shared) && unshared.has(keyOf(span));
      traces.add(normalizeId(span.traceId) ?? path, readSpan(span, isServerHalf), path);
    }
    return traces.all();
  },
};
