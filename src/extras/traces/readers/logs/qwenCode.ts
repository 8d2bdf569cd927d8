/**
 * Reads the session logs of Qwen Code by converting each line to a message for chat.ts. Each session and each of its
 * subagents is one trace. Messages and usage have the form of Gemini's API:
 *
 *   {"sessionId": "s", "uuid": "u", "message": {"role": "model", "parts": […]}, "usageMetadata": {"promptTokenCount": 90, …}}
 */
import { asNumber, asObject, asString, getOrCreate, type JsonObject } from '../../values.ts';
import { matchingObjects, type Reader } from '../reader.ts';
import { readMessages } from './chat.ts';

function toChatMessage(line: JsonObject): JsonObject {
  const { message, timestamp, model, usageMetadata, agentName, agentId, toolCallResult } = line;
  const counts = asObject(usageMetadata);
  const input = asNumber(counts.promptTokenCount);
  const total = asNumber(counts.totalTokenCount);
  const usage = {
    prompt_tokens: input,
    // Some providers leave reasoning tokens out of `candidatesTokenCount`, so the total is preferred.
    completion_tokens: total && input ? total - input : counts.candidatesTokenCount,
    cached_input_tokens: counts.cachedContentTokenCount,
  };
  const name = asObject(message).role === 'model' ? (asString(agentName ?? agentId) ?? 'main') : undefined;
  return { ...asObject(message), timestamp, model, usage, name, toolStatus: asObject(toolCallResult).status };
}

export const qwenCode: Reader = {
  format: 'qwen-code',
  // Claude Code's lines have the same ids, but neither `parts` nor `systemPayload`.
  matches: ({ sessionId, uuid, message, systemPayload }) =>
    typeof sessionId === 'string' &&
    typeof uuid === 'string' &&
    Boolean(asObject(message).parts ?? systemPayload),
  *read(files, warnings) {
    const sessions = new Map<string, { id: string; file: string; messages: JsonObject[] }>();
    for (const [line, { path }] of matchingObjects(files, qwenCode)) {
      if (line.type === 'system') continue;
      if (line.forkedFrom) {
        warnings.count('Messages that a fork copied, which count only for the original session');
        continue;
      }
      const id = [line.sessionId, line.agentId].flatMap((part) => asString(part) ?? []).join(' ');
      getOrCreate(sessions, id, () => ({ id, file: path, messages: [] })).messages.push(toChatMessage(line));
    }
    for (const { id, file, messages } of sessions.values()) {
      const conversation = readMessages(messages);
      for (const tool of conversation.toolCalls()) tool.mayNeedApproval = true;
      yield { ...conversation.finish(id), file };
    }
  },
};
