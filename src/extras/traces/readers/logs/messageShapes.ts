/**
 * Rewrites the messages of other libraries in the shape of OpenAI's chat messages, `{role, content, tool_calls}`,
 * which chat.ts reads. `normalizeMessages` is the entry point, and understands these:
 *
 *   LangChain      {"type": "ai", "data": {"content": "…"}}
 *   Responses API  {"type": "function_call", "call_id": "c1", "name": "search", "arguments": "…"}
 *   Gemini         {"role": "model", "parts": [{"functionCall": {"name": "search", "args": {…}}}]}
 *   Vercel AI SDK  {"role": "assistant", "content": [{"type": "tool-call", "toolCallId": "c1", …}]}
 */
import { asObject, asObjects, asString, contentText, isObject, type JsonObject } from '../../values.ts';
import { transferRecipient } from '../attributes/interpret.ts';

const LANGCHAIN_ROLES = new Map<unknown, string>([
  ['human', 'user'],
  ['ai', 'assistant'],
  ['tool', 'tool'],
  ['system', 'system'],
]);

/** A serialized message (`lc`) has its class at the end of `id`, as in ["langchain_core", "messages", "AIMessage"]. */
function langChainType({ lc, id, type }: JsonObject): unknown {
  if (!lc || !Array.isArray(id)) return type;
  const className = asString(id.at(-1)) ?? '';
  return /^(.+?)Message/.exec(className)?.[1].toLowerCase();
}

/** Reads all three forms: `JSON.stringify` (`kwargs`), `messages_to_dict` (`data`) and `model_dump`. */
function fromLangChain(message: JsonObject): JsonObject | undefined {
  const role = LANGCHAIN_ROLES.get(langChainType(message));
  const fields = asObject(message.kwargs ?? message.data ?? message);
  if (!role || 'role' in message || !('content' in fields)) return undefined;
  const response = asObject(fields.response_metadata);
  return {
    ...fields,
    role,
    model: response.model_name ?? response.model,
    usage: fields.usage_metadata ?? response.token_usage ?? response.tokenUsage ?? response.usage,
    is_error: fields.status === 'error',
  };
}

/** Items of the Responses API, such as `function_call` and `web_search_call`, and their results. */
export const isToolCallItem = ({ type, role }: JsonObject): boolean =>
  !role && typeof type === 'string' && /^[a-z_]+_call$/.test(type);

export const isToolResultItem = ({ type }: JsonObject): boolean =>
  typeof type === 'string' && /_call_(?:output|result)$|^tool_search_output$/.test(type);

export const toolCallOf = (item: JsonObject): { id: unknown; name: string; input: unknown } => ({
  id: item.call_id ?? item.callId ?? item.id,
  name: asString(item.name) ?? String(item.type).replace(/_call$/, ''),
  input: item.arguments ?? item.input ?? item.action,
});

/** Whether `normalizeMessages` understands the value. */
export function isMessageShape(value: JsonObject): boolean {
  const hasBody = 'content' in value || 'tool_calls' in value || 'parts' in value;
  if (typeof value.role === 'string' && hasBody) return true;
  if (fromLangChain(value) !== undefined || value.object === 'response') return true;
  const isToolItem = isToolCallItem(value) || isToolResultItem(value);
  return isToolItem && Boolean(toolCallOf(value).id);
}

/** A shell command with a nonzero exit code, in a result of Gemini CLI or Qwen Code as JSON. Its status is a success. */
export const GEMINI_FAILED_COMMAND = /\\nExit Code: -?[1-9]\d*(?:"|\\n(?:Signal|Background|Process Group|<))/;

/**
 * Gemini's `parts` as content blocks. A failed tool's response has the key `error`. So has that of a cancelled one,
 * which only a recorded `status` tells apart.
 */
function geminiBlock(part: JsonObject, status: unknown): JsonObject {
  const call = asObject(part.functionCall ?? part.function_call);
  const result = asObject(part.functionResponse ?? part.function_response);
  if (call.name) return { type: 'tool_use', id: call.id ?? call.name, name: call.name, input: call.args };
  if (!result.name) return part;
  const content = result.response;
  const hasFailed = status === undefined ? Boolean(asObject(content).error) : status === 'error';
  const is_error = hasFailed || GEMINI_FAILED_COMMAND.test(contentText(content));
  return { type: 'tool_result', tool_use_id: result.id ?? result.name, content, is_error };
}

/** The Vercel AI SDK's content parts as content blocks. */
function vercelBlock(part: unknown): unknown {
  const { type, toolCallId, toolName, input, args, output, result } = asObject(part);
  if (type === 'tool-call') return { type: 'tool_use', id: toolCallId, name: toolName, input: input ?? args };
  if (type !== 'tool-result') return part;
  const isError = asString(asObject(output).type)?.startsWith('error');
  const content = asObject(output).value ?? output ?? result;
  return { type: 'tool_result', tool_use_id: toolCallId, content, is_error: isError };
}

/** Gives a message's content the form of Anthropic's content blocks, such as `tool_use` and `tool_result`. */
function withBlocks(message: JsonObject): JsonObject {
  if (message.parts && !message.content)
    return {
      ...message,
      content: asObjects(message.parts).map((part) => geminiBlock(part, message.toolStatus)),
    };
  return Array.isArray(message.content) ? { ...message, content: message.content.map(vercelBlock) } : message;
}

/** A whole response of OpenAI's Responses API as one reply. */
function fromResponse(response: JsonObject): JsonObject {
  const items = asObjects(response.output);
  return {
    ...response,
    role: 'assistant',
    content: items.map(({ content }) => contentText(content)).join(''),
    tool_calls: items.filter(isToolCallItem).map(toolCallOf),
  };
}

/** Adds a call to the last reply, or to a new one: the items of one response have no result in between. */
function appendToolCall(messages: JsonObject[], call: JsonObject, agent?: string): void {
  if (messages.at(-1)?.role !== 'assistant') messages.push({ role: 'assistant', name: agent, content: '' });
  const reply = messages[messages.length - 1];
  Object.assign(reply, { tool_calls: [...asObjects(reply.tool_calls), call] });
}

export function normalizeMessages(messages: readonly JsonObject[]): JsonObject[] {
  const normalized: JsonObject[] = [];
  /** Items do not name their agent, but a handoff tool names the next one. */
  let agent: string | undefined;
  let nextAgent: string | undefined;
  for (const item of messages) {
    if (isToolCallItem(item)) {
      const call = toolCallOf(item);
      appendToolCall(normalized, call, agent);
      nextAgent = transferRecipient(call.name, call.input) ?? nextAgent;
    } else if (isToolResultItem(item)) {
      // A handoff takes effect with a result, so that the other calls of the same reply stay with its agent.
      agent = nextAgent;
      const content = isObject(item.output) ? (item.output.text ?? item.output) : item.output;
      normalized.push({ ...item, role: 'tool', tool_call_id: toolCallOf(item).id, content });
    } else if (item.object === 'response') normalized.push(fromResponse(item));
    else {
      const message = withBlocks(fromLangChain(item) ?? item);
      normalized.push(message.role === 'assistant' ? { name: agent, ...message } : message);
    }
  }
  return normalized;
}
