/**
 * Formats the input or output of a span for the inspector: chat messages as a transcript, and other data as JSON.
 */
import {
  asObject,
  asObjects,
  asString,
  contentText,
  isObject,
  type JsonObject,
  parseEmbedded,
} from '../values.ts';

const MAX_TEXT_LENGTH = 20_000;

/** The text of one part of a message, or else the whole part as JSON. */
function partText(part: unknown): string {
  const { text, content } = asObject(part);
  return asString(text ?? content ?? part) ?? JSON.stringify(part);
}

function messageText(message: JsonObject): string {
  const body = message.parts ?? message.content;
  const parts = Array.isArray(body) ? body.map(partText) : [contentText(body)];
  const calls = asObjects(message.tool_calls).map((call) => JSON.stringify(call.function ?? call));
  return `[${asString(message.role)}]\n${[...parts, ...calls].filter(Boolean).join('\n')}`;
}

/** The objects that may be messages: those under a provider's usual key, or else the value itself. */
function findMessages(value: unknown): JsonObject[] {
  const { messages, contents, content } = asObject(value);
  const oneOrMany = messages ?? contents ?? (isObject(content) ? content : value);
  return asObjects([oneOrMany].flat());
}

function format(value: unknown): string {
  const parsed = parseEmbedded(value);
  if (typeof parsed === 'string') return parsed;
  const messages = findMessages(parsed);
  const isChat = messages.length > 0 && messages.every(({ role }) => typeof role === 'string');
  return isChat ? messages.map(messageText).join('\n\n') : JSON.stringify(parsed, null, 2);
}

/** A span's input or output for reading, or null if it is not recorded. A long text loses its middle. */
export function readableText(value: unknown): string | null {
  if (value === undefined || value === null) return null;
  const text = format(value);
  if (text.length <= MAX_TEXT_LENGTH) return text;
  const half = MAX_TEXT_LENGTH / 2;
  return `${text.slice(0, half)}\n\n[${text.length - MAX_TEXT_LENGTH} characters omitted]\n\n${text.slice(-half)}`;
}
