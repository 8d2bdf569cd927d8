/** Converts an OTLP protobuf export request to its OTLP/JSON form. Field numbers are those of opentelemetry-proto. */
import { PbfReader, PbfWriter } from 'pbf';
import { MAX_JSON_DEPTH } from '../../../input/traceLimits.ts';
import type { JsonObject } from '../../../extras/traces/values.ts';

export type Signal = 'traces' | 'logs';

const VARINT = 0;
const FIXED_64 = 1;
const DELIMITED = 2;
const FIXED_32 = 5;

const scalars: Record<string, [wireType: number, read: (reader: PbfReader) => unknown]> = {
  string: [DELIMITED, (reader) => Buffer.from(reader.readBytes()).toString()],
  id: [DELIMITED, (reader) => Buffer.from(reader.readBytes()).toString('hex')],
  bytes: [DELIMITED, (reader) => Buffer.from(reader.readBytes()).toString('base64')],
  integer: [VARINT, (reader) => reader.readVarint(true)],
  boolean: [VARINT, (reader) => reader.readBoolean()],
  double: [FIXED_64, (reader) => reader.readDouble()],
  flags: [FIXED_32, (reader) => reader.readFixed32()],
  time: [FIXED_64, (reader) => String(BigInt(reader.readFixed32()) + (BigInt(reader.readFixed32()) << 32n))],
};

type Field = [name: string, type: string, repeated?: 'repeated'];

const attributes: Field = ['attributes', 'KeyValue', 'repeated'];
/** The fields of each type of message, by field number. */
const messages: Record<string, Record<number, Field | undefined>> = {
  TraceRequest: { 1: ['resourceSpans', 'ResourceSpans', 'repeated'] },
  LogsRequest: { 1: ['resourceLogs', 'ResourceLogs', 'repeated'] },
  ResourceLogs: { 1: ['resource', 'Resource'], 2: ['scopeLogs', 'ScopeLogs', 'repeated'] },
  ScopeLogs: { 1: ['scope', 'Scope'], 2: ['logRecords', 'LogRecord', 'repeated'] },
  LogRecord: {
    1: ['timeUnixNano', 'time'],
    2: ['severityNumber', 'integer'],
    5: ['body', 'AnyValue'],
    6: attributes,
    9: ['traceId', 'id'],
    10: ['spanId', 'id'],
    11: ['observedTimeUnixNano', 'time'],
    12: ['eventName', 'string'],
  },
  ResourceSpans: {
    1: ['resource', 'Resource'],
    2: ['scopeSpans', 'ScopeSpans', 'repeated'],
    3: ['schemaUrl', 'string'],
  },
  Resource: { 1: attributes },
  ScopeSpans: { 1: ['scope', 'Scope'], 2: ['spans', 'Span', 'repeated'], 3: ['schemaUrl', 'string'] },
  Scope: { 1: ['name', 'string'], 2: ['version', 'string'], 3: attributes },
  Span: {
    1: ['traceId', 'id'],
    2: ['spanId', 'id'],
    3: ['traceState', 'string'],
    4: ['parentSpanId', 'id'],
    5: ['name', 'string'],
    6: ['kind', 'integer'],
    7: ['startTimeUnixNano', 'time'],
    8: ['endTimeUnixNano', 'time'],
    9: attributes,
    11: ['events', 'Event', 'repeated'],
    13: ['links', 'Link', 'repeated'],
    15: ['status', 'Status'],
    16: ['flags', 'flags'],
  },
  Event: { 1: ['timeUnixNano', 'time'], 2: ['name', 'string'], 3: attributes },
  Link: { 1: ['traceId', 'id'], 2: ['spanId', 'id'], 3: ['traceState', 'string'], 4: attributes },
  Status: { 2: ['message', 'string'], 3: ['code', 'integer'] },
  KeyValue: { 1: ['key', 'string'], 2: ['value', 'AnyValue'] },
  AnyValue: {
    1: ['stringValue', 'string'],
    2: ['boolValue', 'boolean'],
    3: ['intValue', 'integer'],
    4: ['doubleValue', 'double'],
    5: ['arrayValue', 'ArrayValue'],
    6: ['kvlistValue', 'KeyValueList'],
    7: ['bytesValue', 'bytes'],
  },
  ArrayValue: { 1: ['values', 'AnyValue', 'repeated'] },
  KeyValueList: { 1: ['values', 'KeyValue', 'repeated'] },
};

/** A broken span or log record becomes null. Its length is known, so the items after it can still be read. */
function readNested(reader: PbfReader, type: string, end: number, depth: number): JsonObject | null {
  try {
    return readMessage(reader, type, end, depth);
  } catch (error) {
    if ((type !== 'Span' && type !== 'LogRecord') || end > reader.length) throw error;
    reader.pos = end;
    return null;
  }
}

function readMessage(reader: PbfReader, type: string, end: number, depth: number): JsonObject {
  // A repeated field takes two levels in JSON.
  if (2 * depth > MAX_JSON_DEPTH) throw new RangeError('the message is nested too deeply');
  const message: JsonObject = {};
  while (reader.pos < end && end <= reader.length) {
    const tag = reader.readVarint();
    const fieldNumber = tag >>> 3;
    const wireType = tag & 7;
    if (tag < 8) throw new RangeError(`${type} has an invalid field number`);
    const field = messages[type][fieldNumber];
    if (!field) {
      reader.skip(tag);
      continue;
    }
    const [name, fieldType, repeated] = field;
    // A type that is no scalar is a nested message, which starts with its length.
    const [expectedWireType, readScalar] = scalars[fieldType] ?? [DELIMITED];
    if (wireType !== expectedWireType) throw new RangeError(`${type}.${name} has the wrong wire type`);
    const value = readScalar
      ? readScalar(reader)
      : readNested(reader, fieldType, reader.readVarint() + reader.pos, depth + 1);
    const list = message[name];
    if (Array.isArray(list)) list.push(value);
    else message[name] = repeated ? [value] : value;
  }
  if (reader.pos !== end) throw new RangeError(`${type} is cut off`);
  return message;
}

export const decodeRequest = (signal: Signal, bytes: Uint8Array): JsonObject =>
  readMessage(new PbfReader(bytes), signal === 'traces' ? 'TraceRequest' : 'LogsRequest', bytes.length, 1);

/** The `google.rpc.Status` body of an error response. */
export function encodeStatus(code: number, message: string): Uint8Array {
  const writer = new PbfWriter();
  writer.writeVarintField(1, code);
  writer.writeStringField(2, message);
  return writer.finish();
}

/** An export response with `partial_success`, which has the same two field numbers as a status. */
export function encodePartialSuccess(rejected: number, message: string): Uint8Array {
  const writer = new PbfWriter();
  writer.writeBytesField(1, encodeStatus(rejected, message));
  return writer.finish();
}
