/**
 * Reads trajectories of mini-swe-agent: chat messages with the provider's response under `extra`.
 *
 *   {"role": "assistant", "content": "```bash\nls\n```", "extra": {"response": {"usage": {…}}}}
 *   {"role": "user", "content": "<returncode>0</returncode>…"}
 */
import { asNumber, asObject, asObjects, asString, contentText, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { objectsOf, type Reader } from '../reader.ts';
import { readMessages } from './chat.ts';
import { describeSweRun } from './sweAgent.ts';

const COMMAND_BLOCK = /```(?:bash|sh|mswea_bash_command)\s*\n([\s\S]*?)\n```/g;

/** The agent rejects a reply with several blocks. One configured to accept it shows that by a return code. */
function findCommand(reply: JsonObject, next: JsonObject = {}): string | undefined {
  const blocks = [...contentText(reply.content).matchAll(COMMAND_BLOCK)];
  const hasResult = isCommandResult(next) || asObject(next.extra).returncode !== undefined;
  return blocks.length === 1 || hasResult ? blocks.at(0)?.[1] : undefined;
}

/** Without native tool calls, a reply holds one command in a code block, and the next user message is its result. */
function toChatMessages(messages: readonly JsonObject[]): JsonObject[] {
  let hasReplied = false;
  const turns = messages.filter(({ role }) => role !== 'exit');
  return turns.map((message, index) => {
    const extra = asObject(message.extra);
    const response = asObject(extra.response);
    const timestamp = extra.timestamp ?? message.timestamp;
    const is_error = Boolean(extra.returncode) || /^<returncode>-?[1-9]/.test(contentText(message.content));
    const common = { ...message, timestamp, created_at: undefined, cost: extra.cost, is_error };
    // After the first reply, a user message is a result. A code block's call id is the index of its message.
    if (message.role === 'user' && hasReplied) return { ...common, role: 'tool', tool_call_id: index - 1 };
    hasReplied ||= message.role === 'assistant' || message.object === 'response';
    if (message.role !== 'assistant') return common;
    const input = findCommand(message, turns.at(index + 1));
    const codeBlockCalls = input ? [{ id: index, name: 'bash', input }] : [];
    const nativeCalls = asObjects(message.tool_calls);
    return {
      ...common,
      model: response.model,
      usage: response.usage,
      tool_calls: nativeCalls.length > 0 ? nativeCalls : codeBlockCalls,
    };
  });
}

/** The opening prompts have no time, so they get that of the first message with one. */
function fillLeadingTimes(messages: readonly JsonObject[], warnings: Warnings): void {
  const first = messages.findIndex(({ timestamp }) => asNumber(timestamp));
  if (first <= 0) return;
  for (const message of messages.slice(0, first)) message.timestamp = messages[first].timestamp;
  warnings.count('Runs whose duration leaves out the first model call, because its start is not recorded');
}

const isRun = (run: JsonObject): boolean =>
  Boolean(asString(run.trajectory_format)?.startsWith('mini-swe-agent'));

/** Early versions saved a bare list of messages, which only the form of a command's result gives away. */
const isCommandResult = ({ role, content }: JsonObject): boolean =>
  role === 'user' && contentText(content).startsWith('<returncode>');

function runsIn(values: Iterable<unknown>): JsonObject[] {
  return [...values].flatMap((value) => {
    const objects = objectsOf(value);
    return objects.some(isCommandResult)
      ? [{ messages: objects }]
      : objects.filter(({ messages }) => messages);
  });
}

export const miniSweAgent: Reader = {
  format: 'mini-swe-agent',
  matches: (value) =>
    isRun(value) || isCommandResult(value) || asObjects(value.messages).some(isCommandResult),
  *read(files, warnings) {
    for (const file of files)
      for (const run of runsIn(file.values)) {
        const messages = toChatMessages(asObjects(run.messages));
        fillLeadingTimes(messages, warnings);
        const conversation = readMessages(messages);
        const { mode } = asObject(asObject(asObject(run.info).config).agent);
        for (const tool of conversation.toolCalls()) tool.mayNeedApproval = mode === 'confirm';
        yield { ...conversation.finish(file.name), ...describeSweRun(run, file) };
      }
  },
};
