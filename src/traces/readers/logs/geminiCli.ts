/**
 * Reads sessions of the Gemini CLI: one JSON object with `messages`, or a header followed by one message a line. A
 * line with `$set` updates the header's fields, which may include `messages`.
 *
 *   {"sessionId": "s1", "projectHash": "…"}
 *   {"id": "m2", "type": "gemini", "content": "…", "tokens": {"input": 90, "output": 5}, "toolCalls": […]}
 */
import type { SpanRecord, Usage } from '../../model.ts';
import { addKnown, createUsage } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  type JsonObject,
} from '../../values.ts';
import { type JsonFile, objectsOf, type Reader } from '../reader.ts';
import { Conversation } from './conversation.ts';
import { joinThreads, MISSING_SUBAGENTS, type Thread } from './threads.ts';

const AGENT = 'main';

/** Cached tokens are inside `input`, but tool prompts and thoughts are beside `input` and `output`. */
const readTokens = ({ input, output, cached, thoughts, tool }: JsonObject): Usage | undefined =>
  createUsage(
    addKnown(asNumber(input), asNumber(tool)),
    addKnown(asNumber(output), asNumber(thoughts)),
    cached,
  );

/** A message is written again whenever it changes. Rewound messages are kept, because their calls were made. */
function latestMessages(records: readonly JsonObject[]): JsonObject[] {
  const all = records.flatMap((record) =>
    'type' in record ? [record] : asObjects(asObject(record.$set ?? record).messages),
  );
  return [...new Map(all.map((message) => [message.id ?? message, message])).values()];
}

/** Returns the tool calls that started subagents, by the subagent's session id. */
function addMessage(conversation: Conversation, message: JsonObject): [unknown, SpanRecord][] {
  const output = contentText(message.content);
  if (message.type !== 'gemini' && (message.type !== 'user' || !output)) return [];
  conversation.advance(asTime(message.timestamp));
  if (message.type === 'user') {
    conversation.add({ kind: 'human', name: 'User message', agent: 'User', output });
    return [];
  }
  const model = asString(message.model);
  const usage = readTokens(asObject(message.tokens));
  conversation.add({ kind: 'llm', name: model ?? 'Model call', agent: AGENT, model, usage, output });
  const calls = asObjects(message.toolCalls);
  const tools = calls.map(({ id, name, args }) => conversation.startTool(id, AGENT, asString(name), args));
  for (const [index, tool] of tools.entries()) {
    const agentId = asString(calls[index].agentId);
    tool.mayNeedApproval = true;
    tool.isConcurrent = true;
    if (agentId) tool.awaits = [agentId];
  }
  for (const { id, timestamp, result, status } of calls) {
    conversation.advance(asTime(timestamp ?? message.timestamp));
    conversation.finishTool(id, result ? JSON.stringify(result) : '', status === 'error');
  }
  return calls.flatMap(({ agentId }, index): [unknown, SpanRecord][] =>
    agentId ? [[agentId, tools[index]]] : [],
  );
}

interface SessionLog {
  id: string;
  file: string;
  messages: JsonObject[];
}

/** A resumed session may be saved again in the newer format, with the same session and message ids. */
function readSessions(files: readonly JsonFile[]): SessionLog[] {
  const sessions = new Map<string, SessionLog>();
  for (const { path, values } of files) {
    const records = [...values].flatMap(objectsOf);
    const id = asString(records.find((record) => geminiCli.matches(record))?.sessionId) ?? path;
    const messages = latestMessages(records);
    const key = `${id} ${asString(messages[0]?.id) ?? path}`;
    const earlier = sessions.get(key)?.messages ?? [];
    // Where both copies have a message, that of the longer copy wins.
    const [shorter, longer] = [earlier, messages].toSorted((a, b) => a.length - b.length);
    sessions.set(key, { id, file: path, messages: latestMessages([...shorter, ...longer]) });
  }
  return [...sessions.values()];
}

export const geminiCli: Reader = {
  format: 'gemini-cli',
  matches: (value) => typeof value.sessionId === 'string' && 'projectHash' in value,
  read(files, warnings) {
    const threads: Thread[] = [];
    const parents = new Map<unknown, Thread['parent']>();
    for (const { id, file, messages } of readSessions(files)) {
      const thread: Thread = { id, file, conversation: new Conversation(`${id} `) };
      for (const message of messages)
        for (const [agentId, launch] of addMessage(thread.conversation, message))
          parents.set(agentId, { thread, launch });
      threads.push(thread);
    }
    for (const thread of threads) {
      thread.parent = parents.get(thread.id);
      const launch = thread.parent?.launch;
      thread.name = asString(asObject(launch?.input).agent_name) ?? launch?.name;
      parents.delete(thread.id);
    }
    // What remains in `parents` was started, but has no log.
    warnings.count(MISSING_SUBAGENTS, parents.size);
    return joinThreads(threads);
  },
};
