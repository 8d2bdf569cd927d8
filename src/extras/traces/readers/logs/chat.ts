/**
 * Reads lists of chat messages, as model APIs and frameworks such as AutoGen save them. Each conversation is one
 * trace. There are two shapes of message, OpenAI's (to which `normalizeMessages` converts others) and AutoGen's:
 *
 *   {"role": "assistant", "content": "…", "tool_calls": [{"id": "c1", "function": {"name": "search", …}}]}
 *   {"source": "writer", "type": "TextMessage", "content": "…", "models_usage": {"prompt_tokens": 90, …}}
 */
import type { TraceRecord } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  isObject,
  type JsonObject,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { readChatCost, restoreRoles } from './ag2.ts';
import { omitsManagerCalls, savedMessages } from './autoGenState.ts';
import { isMessageShape, normalizeMessages } from './messageShapes.ts';
import { Conversation, isHumanName } from './conversation.ts';
import { type Reader, toLabels } from '../reader.ts';

const isAutoGen = (value: JsonObject): boolean =>
  typeof value.source === 'string' && 'content' in value && ('type' in value || 'models_usage' in value);

const isMessage = (value: JsonObject): boolean => isAutoGen(value) || isMessageShape(value);

/** The messages of a list, or of an object that holds them under one of the usual keys. */
const messagesIn = (value: unknown): JsonObject[] =>
  asObjects(
    isObject(value)
      ? (value.messages ?? value.chat_history ?? value.contents ?? value.history ?? savedMessages(value))
      : value,
  ).filter(isMessage);

/** `recordsUsage` says whether any message has usage. If none has, every ordinary reply counts as a model call. */
function addAutoGenMessage(conversation: Conversation, message: JsonObject, recordsUsage: boolean): void {
  const agent = asString(message.source) ?? 'assistant';
  const type = asString(message.type) ?? 'TextMessage';
  if (type === 'ToolCallExecutionEvent')
    for (const result of asObjects(message.content))
      conversation.finishTool(result.call_id, contentText(result.content), result.is_error === true);
  const isToolRequest = type === 'ToolCallRequestEvent';
  const isOrdinaryReply = /^(?:Text|MultiModal|Structured)/.test(type);
  const isModelCall = isToolRequest || isObject(message.models_usage) || (!recordsUsage && isOrdinaryReply);
  if (!isModelCall && type.endsWith('Event')) return;
  const agentKind = isModelCall ? 'llm' : 'message';
  conversation.add({
    kind: isHumanName(agent) ? 'human' : agentKind,
    name: type,
    agent,
    to: asString(message.target),
    requestsTool: type === 'ToolCallSummaryMessage',
    usage: readProviderUsage(message.models_usage),
    output: isToolRequest ? message.content : contentText(message.content),
  });
  if (isToolRequest)
    for (const call of asObjects(message.content))
      conversation.startTool(call.id, agent, asString(call.name), call.arguments);
}

function addAssistantMessage(conversation: Conversation, message: JsonObject): void {
  const agent = asString(message.name ?? message.sender) ?? 'assistant';
  // LangChain repeats an Anthropic model's tool calls in `content`, so that is only the fallback.
  const listed = asObjects(message.tool_calls ?? [message.function_call]);
  const calls =
    listed.length > 0 ? listed : asObjects(message.content).filter(({ type }) => type === 'tool_use');
  conversation.add({
    // Our readers set `isScripted` on a fixed opening message, for which no model was called.
    kind: message.isScripted ? 'message' : 'llm',
    name: message.isScripted ? 'Message' : 'Model call',
    cost: asNumber(message.cost) || undefined,
    agent,
    model: asString(message.model),
    usage: readProviderUsage(message.usage),
    output: contentText(message.content) || calls,
  });
  for (const call of calls) {
    const target = asObject(call.function ?? call);
    conversation.startTool(
      call.id,
      agent,
      asString(target.name),
      target.arguments ?? target.input ?? target.args,
    );
  }
}

function addUserOrToolMessage(conversation: Conversation, message: JsonObject, userName: string): void {
  const output = contentText(message.content);
  const results = asObjects(message.content).filter(({ type }) => type === 'tool_result');
  for (const result of results)
    conversation.finishTool(result.tool_use_id, contentText(result.content), result.is_error === true);
  if (message.role === 'tool' || message.role === 'function')
    conversation.finishTool(
      message.tool_call_id ?? message.name,
      output,
      message.is_error === true || output.startsWith('Error:'),
    );
  else if (results.length === 0 && (message.role === 'user' || message.role === 'human'))
    conversation.add({
      kind: 'human',
      name: 'User message',
      agent: asString(message.name) ?? userName,
      output,
    });
}

/** In a group chat saved from one member's view, the other agents have the role "user" and a name. */
function agentsInUserRole(messages: readonly JsonObject[]): Set<unknown> {
  const names = new Set(
    messages
      .filter(({ role, name }) => role === 'user' && typeof name === 'string' && !isHumanName(name))
      .map(({ name }) => name),
  );
  const isGroup =
    names.size > 1 || messages.some(({ role, name }) => role === 'assistant' && names.has(name));
  return isGroup ? names : new Set();
}

export function readMessages(messages: readonly JsonObject[], userName = 'User'): Conversation {
  const conversation = new Conversation();
  const recordsUsage = messages.some((message) => isObject(message.models_usage));
  const agents = agentsInUserRole(messages);
  for (const message of normalizeMessages(messages)) {
    const { role, name, type } = message;
    // Both are written while a model call is still running.
    if ((type === 'ThoughtEvent' || type === 'ModelClientStreamingChunkEvent') && !message.models_usage)
      continue;
    conversation.advance(asTime(message.created_at ?? message.timestamp));
    if (isAutoGen(message)) addAutoGenMessage(conversation, message, recordsUsage);
    else if (role === 'assistant' || role === 'model' || (role === 'user' && agents.has(name)))
      addAssistantMessage(conversation, message);
    else addUserOrToolMessage(conversation, message, userName);
  }
  return conversation;
}

/** Usage beside the messages may describe the last response or the whole conversation. Either way it counts once. */
function addConversationUsage(trace: TraceRecord, log: JsonObject, warnings: Warnings): void {
  const { spans } = trace;
  const { usage = readProviderUsage(log.usage), model = asString(log.model), cost } = readChatCost(log);
  trace.cost = cost;
  if (!usage || spans.some((span) => span.usage)) return;
  const calls = spans.filter(({ kind }) => kind === 'llm');
  const last = calls.at(-1);
  if (!last) return warnings.count('Conversations whose usage is ignored because they have no model call');
  last.usage = usage;
  last.model ??= model;
  if (calls.length > 1)
    warnings.count('Conversations with one usage record, which is assigned to their last model call');
}

function isChat(value: JsonObject): boolean {
  if (isMessage(value)) return true;
  const messages = messagesIn(value);
  // SWE-agent and Who&When also keep chat messages under `history`, and have their own readers. So a `history` is read
  // here only if it holds items of OpenAI's Responses API, which have the type "message".
  if (value.history && !value.messages) return messages.some(({ type }) => type === 'message');
  return messages.length > 0;
}

export const chat: Reader = {
  format: 'chat',
  matches: isChat,
  *read(files, warnings) {
    for (const { name, path, values } of files) {
      // A value without messages may be a list of conversations, which is flattened.
      const items = [...values].flatMap((value) => (messagesIn(value).length > 0 ? [value] : value));
      // The file itself is a conversation if it has one message per line.
      const chats = [items, ...items].filter((item) => messagesIn(item).length > 0);
      for (const [index, item] of chats.entries()) {
        const log = asObject(item);
        // `chat_history` marks a result of AG2, whose roles have to be restored from the speakers.
        const messages = log.chat_history ? restoreRoles(messagesIn(item)) : messagesIn(item);
        const trace = readMessages(messages).finish(
          chats.length > 1 ? `${name} #${index + 1}` : name,
          asString(log.stop_reason),
        );
        if (omitsManagerCalls(log))
          warnings.count('Saved teams whose manager’s own model calls are not recorded');
        addConversationUsage(trace, log, warnings);
        yield { ...trace, file: path, labels: [...toLabels(log), ...toLabels(log.metadata, 'metadata.')] };
      }
    }
  },
};
