/**
 * Reads the events of `codex exec --json`. They have no times or model, and usage only as the thread's running total.
 *
 *   {"type": "thread.started", "thread_id": "t1"}
 *   {"type": "item.completed", "item": {"id": "i1", "type": "command_execution", "command": "ls", …}}
 *   {"type": "turn.completed", "usage": {"input_tokens": 900, "output_tokens": 40}}
 */
import type { TraceRecord, Usage } from '../../model.ts';
import { addUsage, emptyUsage, readProviderUsage } from '../../usage.ts';
import { asObject, asString, contentText, getOrCreate, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { inNumberOrder, matchingObjects, type Reader } from '../reader.ts';
import { addRunUsage, Conversation } from './conversation.ts';

const AGENT = 'main';
const EVENT_TYPE =
  /^(?:thread\.started|turn\.(?:started|completed|failed)|item\.(?:started|updated|completed))$/;
const TOOL_ITEMS = new Set<unknown>([
  'command_execution',
  'file_change',
  'mcp_tool_call',
  'collab_tool_call',
  'web_search',
  'todo_list',
]);
const REPLY_ITEMS = new Set<unknown>(['agent_message', 'assistant_message', 'reasoning', 'plan']);

/** Each total includes the earlier turns, unless it is smaller: some versions count from zero on resuming. */
function sumTurns(events: readonly JsonObject[]): Usage | undefined {
  const totals = events
    .filter(({ type }) => type === 'turn.completed')
    .flatMap(({ usage }) => readProviderUsage(usage) ?? []);
  const sum = emptyUsage();
  for (const [index, total] of totals.entries()) {
    const next = totals.at(index + 1);
    const isIncluded =
      next && (next.input ?? 0) >= (total.input ?? 0) && (next.output ?? 0) >= (total.output ?? 0);
    if (!isIncluded) addUsage(sum, total);
  }
  return totals.length > 0 ? sum : undefined;
}

const toolInput = (item: JsonObject): unknown =>
  item.command ?? item.arguments ?? item.changes ?? item.query ?? item.prompt ?? item.items;

const toolOutput = (item: JsonObject): string =>
  asString(item.aggregated_output ?? asObject(item.error).message) ??
  contentText(asObject(item.result).content);

/** An item appears in several events. It starts with the first, whatever that event's type. */
function readItems(events: readonly JsonObject[], warnings: Warnings): Conversation {
  const conversation = new Conversation();
  const startedIds = new Set<unknown>();
  /** The model call whose items are arriving. The result of a tool ends it. */
  let call: { output?: unknown } | undefined;
  for (const event of events) {
    const item = asObject(event.item);
    const itemType = item.type ?? item.item_type;
    if (event.type === 'turn.started') {
      call = undefined;
      startedIds.clear();
    }
    const isTool = TOOL_ITEMS.has(itemType);
    if (!isTool && !REPLY_ITEMS.has(itemType)) continue;
    if (!startedIds.has(item.id)) {
      startedIds.add(item.id);
      call ??= conversation.add({ kind: 'llm', name: 'Model call', agent: AGENT });
      if (isTool) conversation.startTool(item.id, AGENT, asString(item.tool ?? itemType), toolInput(item));
      if (item.tool === 'spawn_agent')
        warnings.count('Subagents whose calls and tokens codex exec does not report');
    }
    if (event.type !== 'item.completed') continue;
    if (isTool) {
      conversation.finishTool(item.id, toolOutput(item), item.status === 'failed');
      call = undefined;
    } else if (call && itemType !== 'reasoning') call.output = item.text;
  }
  return conversation;
}

function readThread(id: string, events: readonly JsonObject[], warnings: Warnings): TraceRecord {
  const ending = events.findLast(({ type }) => type === 'turn.completed' || type === 'turn.failed');
  const trace = readItems(events, warnings).finish(id, asString(asObject(ending?.error).message));
  const usage = sumTurns(events);
  if (usage) addRunUsage(trace, { agent: AGENT, usage });
  return { ...trace, untimed: true, failed: ending?.type === 'turn.failed' };
}

export const codexExec: Reader = {
  format: 'codex-exec',
  matches: ({ type }) => typeof type === 'string' && EVENT_TYPE.test(type),
  *read(files, warnings) {
    warnings.add(
      'codex exec does not report its model calls, so their number is estimated from the order of the items.',
    );
    const threads = new Map<string, { file: string; events: JsonObject[] }>();
    for (const file of inNumberOrder(files)) {
      let id = file.path;
      for (const [event] of matchingObjects([file], codexExec)) {
        // An event without a thread id belongs to the latest thread that was named.
        id = asString(event.thread_id) ?? id;
        getOrCreate(threads, id, () => ({ file: file.path, events: [] })).events.push(event);
      }
    }
    for (const [id, { file, events }] of threads) yield { ...readThread(id, events, warnings), file };
  },
};
