/** Removes the items of an export request that cannot be used, so that the rest is not lost with them. */
import { normalizeId } from '../../../extras/traces/readers/attributes/otel.ts';
import { scopeSpans } from '../../../extras/traces/readers/spans/otlp.ts';
import { genAiEventName } from '../../../extras/traces/readers/spans/otlpEvents.ts';
import { asObjects, type JsonObject } from '../../../extras/traces/values.ts';
import type { Signal } from './protobuf.ts';

export interface Validated {
  request: JsonObject;
  accepted: number;
  rejected: number;
}

/** 16 and 8 bytes, in hex or in the base64 that generic protobuf libraries write. */
const TRACE_ID = /^(?:[\da-f]{32}|[\w+/-]{22}==)$/i;
const SPAN_ID = /^(?:[\da-f]{16}|[\w+/-]{11}=)$/i;

const hasIds = (span: JsonObject): boolean =>
  TRACE_ID.test(normalizeId(span.traceId ?? span.trace_id) ?? '') &&
  SPAN_ID.test(normalizeId(span.spanId ?? span.span_id) ?? '');

function resourceList(request: JsonObject, key: string, alias: string): unknown[] {
  const list = request[key] ?? request[alias] ?? [];
  if (!Array.isArray(list)) throw new RangeError(`${key}: ${typeof list}; expected a list`);
  return list;
}

/** Changes the request's lists in place. Log records other than GenAI events are valid, but are not kept. */
export function validateRequest(signal: Signal, request: JsonObject): Validated {
  let accepted = 0;
  let rejected = 0;
  /** The objects of a list. Anything else in it, or in its place, counts as one rejected item. */
  const objectsIn = (list: unknown): JsonObject[] => {
    const objects = asObjects(list);
    if (list !== undefined && list !== null)
      rejected += Array.isArray(list) ? list.length - objects.length : 1;
    return objects;
  };
  if (signal === 'traces') {
    const resourceSpans = objectsIn(resourceList(request, 'resourceSpans', 'resource_spans'));
    for (const scope of resourceSpans.map(scopeSpans).flatMap(objectsIn)) {
      const spans = objectsIn(scope.spans);
      const valid = spans.filter(hasIds);
      accepted += valid.length;
      rejected += spans.length - valid.length;
      scope.spans = valid;
    }
    return { request: { resourceSpans }, accepted, rejected };
  }
  const resourceLogs = objectsIn(resourceList(request, 'resourceLogs', 'resource_logs'));
  for (const scope of resourceLogs.flatMap(({ scopeLogs }) => objectsIn(scopeLogs))) {
    const events = objectsIn(scope.logRecords).filter(genAiEventName);
    accepted += events.length;
    scope.logRecords = events;
  }
  return { request: { resourceLogs }, accepted, rejected };
}
