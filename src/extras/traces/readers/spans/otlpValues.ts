/**
 * The attribute lists, times and resources of OTLP/JSON, shared by spans and log records. A value is wrapped in an
 * object whose only key names its type. Plain objects and bare values are accepted too.
 *
 *   [{"key": "service.name", "value": {"stringValue": "planner"}}]
 */
import type { Label } from '../../model.ts';
import { asNumber, asObject, asObjects, asString, isObject, type JsonObject } from '../../values.ts';
import { SpanAttributes } from '../attributes/collect.ts';

export function readValue(value: unknown): unknown {
  if (!isObject(value)) return value;
  const scalar = value.stringValue ?? value.intValue;
  if (scalar !== undefined) return scalar;
  const list = value.arrayValue ?? value.array_value;
  if (list) return asObjects(asObject(list).values).map(readValue);
  const map = value.kvlistValue ?? value.kvlist_value;
  if (map) return readKeyValues(asObject(map).values);
  // Any other type, such as `boolValue` or `doubleValue`.
  return Object.values(value)[0];
}

export function readKeyValues(list: unknown): JsonObject {
  if (!Array.isArray(list)) return asObject(list);
  return Object.fromEntries(asObjects(list).map(({ key, value }) => [asString(key) ?? '', readValue(value)]));
}

export function readAttributes(list: unknown): SpanAttributes {
  const attributes = new SpanAttributes();
  if (!Array.isArray(list)) return attributes.addAll(list);
  for (const item of list)
    if (isObject(item) && typeof item.key === 'string') attributes.add(item.key, readValue(item.value));
  return attributes;
}

export const readResource = ({ resource }: JsonObject): Label[] =>
  readAttributes(asObject(resource).attributes).labels;

/** Seconds, or NaN for a time that is missing or 0, which in OTLP means unset. */
export const fromNanoseconds = (time: unknown): number => (asNumber(time) || Number.NaN) / 1e9;
