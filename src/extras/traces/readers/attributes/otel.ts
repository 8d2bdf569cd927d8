/** The parts of an OpenTelemetry span that are the same in every file format. */
import type { Label, SpanRecord } from '../../model.ts';
import { asString, type JsonObject } from '../../values.ts';
import { attributesOf, type SpanAttributes } from './collect.ts';

export const EVALUATION_EVENT = 'gen_ai.evaluation.result';

/** The status of a failure is 2 in OTLP, or a name such as "STATUS_CODE_ERROR". */
const ERROR_STATUS = /^2$|error$/i;
const HEX_ID = /^(?:0x)?[\da-f]{16,32}$/i;
const ZERO_ID = /^(?:0x)?0{16,32}$/;

export interface SpanEvent {
  name: unknown;
  attributes: JsonObject;
}

/** The result of an evaluation event, as an attribute of the run. */
export function readScore(attributes: SpanAttributes): Label | undefined {
  const score = attributes.text('score');
  return score === undefined ? undefined : [`score.${attributes.text('scoreName') ?? 'evaluation'}`, score];
}

/** Adds the scores among a span's events, and the messages that older conventions put there. */
export function addEventText(span: SpanRecord, events: readonly SpanEvent[]): SpanRecord {
  if (events.length === 0) return span;
  for (const { name, attributes } of events) {
    const score = name === EVALUATION_EVENT && readScore(attributesOf(attributes));
    if (score) span.labels = [...(span.labels ?? []), score];
  }
  const field = (eventName: string, key: string): unknown =>
    events.findLast(({ name }) => name === eventName)?.attributes[key];
  span.input ??=
    field('gen_ai.client.inference.operation.details', 'gen_ai.input.messages') ??
    field(span.kind === 'tool' ? 'gen_ai.tool.message' : 'gen_ai.user.message', 'content');
  span.output ??=
    field('gen_ai.client.inference.operation.details', 'gen_ai.output.messages') ??
    field('gen_ai.choice', 'message');
  return span;
}

/** Only the status says that a span failed: an `exception` event without it records an exception that was handled. */
export function spanError(code: unknown, message: unknown, events: readonly SpanEvent[]): string | undefined {
  if (code === undefined || !ERROR_STATUS.test(asString(code) ?? '')) return undefined;
  const exception = events.findLast(({ name }) => name === 'exception')?.attributes;
  const type = asString(exception?.['exception.type']);
  const text = asString(message) ?? asString(exception?.['exception.message']);
  if (!text || !type) return text ?? type ?? 'Error';
  return text.includes(type) ? text : `${type}: ${text}`;
}

/** Hex ids ignore case and a 0x prefix; base64 ids are case-sensitive. An id of zeros means none. */
export function normalizeId(value: unknown): string | undefined {
  const id = asString(value);
  // The simple tests come first because most ids need no change.
  if (id === undefined || (id.endsWith('0000') && ZERO_ID.test(id))) return undefined;
  const hasUpperCaseOrPrefix = /[A-Fx]/.test(id);
  return hasUpperCaseOrPrefix && HEX_ID.test(id) ? id.toLowerCase().replace('0x', '') : id;
}
