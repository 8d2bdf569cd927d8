/**
 * Reads sessions of the Gemini CLI: one JSON object with `messages`, or a header followed by one message a line. A
 * line with `$set` updates the header's fields, which may include `messages`.
 *
 *   {"sessionId": "s1", "projectHash": "…"}
 *   {"id": "m2", "type": "gemini", "content": "…", "tokens": {"input": 90, "output": 5}, "toolCalls": […]}
 */
import { group, max } from 'd3';
import type { SpanRecord, Usage } from '../../model.ts';
import { addKnown, createUsage, withTotal } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  type JsonObject,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { type JsonFile, objectsOf, type Reader } from '../reader.ts';
import { Conversation } from './conversation.ts';
import { GEMINI_FAILED_COMMAND } from './messageShapes.ts';
import { joinThreads, MISSING_SUBAGENTS, type Thread } from './threads.ts';

const AGENT = 'main';
/** The CLI sends its own context as user messages too. */
const INJECTED_MESSAGE = /^\s*<(?:session|hook)_context>/;
/** The tools of a batch get their time within this many seconds after the last one has ended. */
const MAX_BATCH_DELAY = 1;

/** Cached tokens are inside `input`, but tool prompts and thoughts are beside `input` and `output`. */
const readTokens = ({ input, output, cached, thoughts, tool, total }: JsonObject): Usage | undefined =>
  withTotal(
    createUsage(
      addKnown(asNumber(input), asNumber(tool)),
      addKnown(asNumber(output), asNumber(thoughts)),
      cached,
    ),
    total,
  );

/** A message is written again whenever it changes. Rewound messages are kept, because their calls were made. */
function latestMessages(records: readonly JsonObject[]): JsonObject[] {
  const all = records.flatMap((record) =>
    'type' in record ? [record] : asObjects(asObject(record.$set ?? record).messages),
  );
  return [...new Map(all.map((message) => [message.id ?? message, message])).values()];
}

/** A reply that the CLI wrote into the history itself, as when it copies what a compression keeps. */
const isSynthetic = ({ type, model, tokens, content }: JsonObject = {}): boolean =>
  type === 'gemini' && !model && !tokens && Array.isArray(content);

/** The user's messages and the model's replies, each reply with its tool calls. */
function listTurns(messages: readonly JsonObject[], warnings: Warnings): JsonObject[] {
  const turns: JsonObject[] = [];
  for (const [index, message] of messages.entries()) {
    const { type, tokens, toolCalls, thoughts } = message;
    const text = contentText(message.content);
    const previous = turns.at(-1);
    if (type === 'user' && isSynthetic(messages[index + 1])) {
      if (text.includes('<state_snapshot>'))
        warnings.count('Compressions of the history, whose model calls are not recorded');
    } else if (type === 'user' && text && !INJECTED_MESSAGE.test(text)) turns.push(message);
    else if (type === 'gemini' && !isSynthetic(message)) {
      // After a notice, the tool calls of a reply get a record of their own.
      const hasOnlyTools = toolCalls && !tokens && !text && asObjects(thoughts).length === 0;
      if (hasOnlyTools && previous?.type === 'gemini' && !previous.toolCalls)
        turns[turns.length - 1] = { ...previous, toolCalls };
      else turns.push(message);
    }
  }
  return turns;
}

/** Returns the tool calls that started subagents, by the subagent's session id. */
function addMessage(conversation: Conversation, message: JsonObject): [unknown, SpanRecord][] {
  const output = contentText(message.content);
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
    const text = result ? JSON.stringify(result) : '';
    conversation.finishTool(id, text, status === 'error' || GEMINI_FAILED_COMMAND.test(text));
  }
  return calls.flatMap(({ agentId }, index): [unknown, SpanRecord][] =>
    agentId ? [[agentId, tools[index]]] : [],
  );
}

/**
 * The tools of a batch all get the time at which the last one ended. A subagent's log shows when it really did. If
 * that was last, the other tools ended at an unknown time before it.
 */
function endToolsBesideSubagents(
  { conversation }: Thread,
  ends: ReadonlyMap<unknown, number>,
  warnings: Warnings,
): void {
  for (const batch of group(conversation.toolCalls(), ({ requestedBy }) => requestedBy).values()) {
    const endOfSubagent = ({ awaits }: SpanRecord): number | undefined => ends.get(awaits?.[0]);
    const last = max(batch, endOfSubagent) ?? Number.NaN;
    for (const tool of batch) {
      const own = endOfSubagent(tool);
      const isHidden = !tool.awaits && Math.abs(tool.end - last) < MAX_BATCH_DELAY;
      if (isHidden) {
        warnings.count('Tools that ran beside a subagent, whose own time is not recorded');
        tool.end = tool.start;
      } else if (batch.length > 1 && own !== undefined && own > tool.start)
        tool.end = Math.min(tool.end, own);
    }
  }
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
    const ends = new Map<unknown, number>();
    for (const { id, file, messages } of readSessions(files)) {
      const thread: Thread = { id, file, conversation: new Conversation(`${id} `) };
      for (const message of listTurns(messages, warnings))
        for (const [agentId, launch] of addMessage(thread.conversation, message))
          parents.set(agentId, { thread, launch });
      threads.push(thread);
      const { conversation } = thread;
      ends.set(id, max([...conversation.modelCalls(), ...conversation.toolCalls()], ({ end }) => end) ?? 0);
    }
    const byId = new Map<unknown, Thread>(threads.map((thread) => [thread.id, thread]));
    for (const thread of threads) {
      endToolsBesideSubagents(thread, ends, warnings);
      // A tool that never ended is not recorded, but a subagent's folder has the id of its parent.
      const owner = byId.get(thread.file.split('/').at(-2));
      const isInOwnersFolder = owner && owner.id !== thread.id;
      thread.parent = parents.get(thread.id) ?? (isInOwnersFolder ? { thread: owner } : undefined);
      const launch = thread.parent?.launch;
      thread.name = asString(asObject(launch?.input).agent_name) ?? launch?.name;
      parents.delete(thread.id);
    }
    // What remains in `parents` was started, but has no log.
    warnings.count(MISSING_SUBAGENTS, parents.size);
    return joinThreads(threads);
  },
};
