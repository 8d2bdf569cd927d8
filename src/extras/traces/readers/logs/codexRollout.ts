/**
 * Reads the log of one Codex thread. A model call has no line of its own: it is a series of items, with a count of
 * tokens before or after them.
 *
 *   {"type": "response_item", "payload": {"type": "function_call", "call_id": "c1", "name": "shell", …}}
 *   {"type": "event_msg", "payload": {"type": "token_count", "info": {"total_token_usage": {"input_tokens": 90, …}}}}
 */
import { ALL_AGENTS, MAIN_AGENT as AGENT, type SpanRecord } from '../../model.ts';
import { readProviderUsage, setTier } from '../../usage.ts';
import { asNumber, asObject, asString, asTime, contentText, type JsonObject } from '../../values.ts';
import { describeEnd, describeRequest, describeResult, findError } from './codexTools.ts';
import { Conversation } from './conversation.ts';
import { isToolCallItem, isToolResultItem, toolCallOf } from './messageShapes.ts';
import { IDLE_SPAN_NAME, WAIT_SPAN_NAME } from './threads.ts';

export interface Log {
  id: string;
  file: string;
  meta: JsonObject;
  lines: JsonObject[];
}

/** Codex sends its own instructions as user messages too. They start with a tag or the heading of AGENTS.md. */
const INJECTED_MESSAGE = /^(?:<[a-z_ ]+>|# AGENTS\.md)/;
/** A nonzero exit code, as text or JSON. It is looked for only in the header of a tool's output. */
const FAILED_OUTPUT = /^(?:Exit code:|Process exited with code) -?[1-9]|"exit_code":\s*-?[1-9]/m;
const OUTPUT_HEADER_LENGTH = 300;

const totalUsage = ({ payload }: JsonObject): JsonObject =>
  asObject(asObject(asObject(payload).info).total_token_usage);

const joinCounts = (counts: JsonObject): string => Object.values(counts).map(asNumber).join();

/** Identifies a `token_count` event, which is repeated with the same totals. Empty for other lines. */
export const usageSignature = (line: JsonObject): string => joinCounts(totalUsage(line));
export const hasUsage = (line: JsonObject): boolean => usageSignature(line) !== '';

/**
 * Newer versions also write a record of each response's usage. Returns those that no `token_count` repeats, as for a
 * compaction or an interrupted turn.
 */
function findUncountedRecords({ id, lines }: Log): Set<JsonObject> {
  const signature = (usage: unknown): string =>
    [asObject(usage).input_tokens, asObject(usage).output_tokens].map(asNumber).join();
  const counted = new Set(
    lines.map(({ payload }) => signature(asObject(asObject(payload).info).last_token_usage)),
  );
  return new Set(
    lines.filter(({ type, payload }) => {
      const { thread_id = id, usage } = asObject(payload);
      return type === 'token_usage_record' && thread_id === id && !counted.has(signature(usage));
    }),
  );
}

export function isModelItem({ type, payload }: JsonObject): boolean {
  const item = asObject(payload);
  return (
    type === 'response_item' &&
    (item.role === 'assistant' || item.type === 'reasoning' || isToolCallItem(item))
  );
}

/** Older versions write a call's usage before its items. In newer ones, only a compaction's usage comes first. */
function writesUsageFirst(lines: readonly JsonObject[]): boolean {
  const opening = lines.slice(0, Math.max(0, lines.findIndex(isModelItem)));
  return opening.some(hasUsage) && !opening.some(({ type }) => type === 'compacted');
}

/** Turns the lines of one log into a conversation of model calls, tool calls and user messages. */
export class Rollout {
  readonly conversation: Conversation;
  private readonly recordsUsage: boolean;
  private readonly usageComesFirst: boolean;
  private readonly provider?: string;
  private model?: string;
  /** The model call whose items are being written. */
  private call?: SpanRecord;
  /** The lines with the thread's total usage so far, without those of reverted turns. */
  private totals: JsonObject[] = [];
  private tier: unknown;
  private approvalPolicy: unknown;
  /** A turn that has begun without a user's message so far, and the agents whose messages it answers. */
  private turn?: { start: number; senders: string[] };
  private readonly tools = new Map<unknown, SpanRecord>();
  /** The latest tool since the model last began a reply. */
  private lastTool?: SpanRecord;
  /** The spans that wait for agents. They name them by path or by thread id. */
  readonly waits: SpanRecord[] = [];

  /** The first `inherited` lines repeat the history of another thread. */
  constructor(log: Log, inherited: number) {
    const { id, meta, lines } = log;
    const uncounted = findUncountedRecords(log);
    this.conversation = new Conversation(`${id} `);
    this.recordsUsage = lines.some(hasUsage);
    this.usageComesFirst = writesUsageFirst(lines.slice(inherited));
    this.provider = asString(meta.model_provider);
    for (const [index, line] of lines.entries()) {
      const payload = asObject(line.payload);
      const time = asTime(line.timestamp);
      if (line.type === 'turn_context') {
        this.model = asString(payload.model);
        this.approvalPolicy = payload.approval_policy;
        if ('service_tier' in payload) this.tier = payload.service_tier;
      } else if (payload.type === 'thread_settings_applied')
        this.tier = asObject(payload.thread_settings).service_tier;
      else if (index < inherited) {
        if (hasUsage(line)) this.totals.push(line);
      } else if (line.type === 'session_meta' && payload.history_mode === 'paginated') this.revert(payload);
      else if (hasUsage(line)) this.addTotal(line, asObject(payload.info));
      else if (uncounted.has(line)) this.addUsage(payload.usage, time);
      else if (line.type === 'event_msg') this.addEvent(payload, time);
      else if (typeof payload.author === 'string') this.addAgentMessage(payload.author, time);
      else if (line.type === 'response_item') this.addItem(payload, time);
    }
  }

  /** In a thread's next file, the totals go on from the history that was kept, if any. */
  private revert({ history_base }: JsonObject): void {
    const end = asNumber(asObject(history_base).end_ordinal_exclusive) ?? 0;
    this.totals = this.totals.filter(({ ordinal }) => Number(ordinal) < end);
  }

  private addEvent(event: JsonObject, time: number): void {
    if (event.type === 'task_started' || event.type === 'turn_started') {
      this.call = undefined;
      this.turn = { start: time, senders: [] };
    }
    const item = event.type === 'item_completed' ? asObject(event.item) : event;
    const named = this.tools.get(item.call_id ?? item.id);
    if (named) describeEnd(named, item);
    // A command that a script runs has an id of its own.
    const tool = named ?? this.lastTool;
    if (tool) tool.error ??= findError(item);
  }

  /** Another agent's message begins a turn, or shows who ended a wait that names nobody. */
  private addAgentMessage(author: string, time: number): void {
    const { turn, lastTool } = this;
    if (turn) this.turn = { start: time, senders: [...turn.senders, author] };
    else if (lastTool?.awaits)
      lastTool.awaits = [...lastTool.awaits.filter((id) => id !== ALL_AGENTS), author];
  }

  /** Accounts for the time before a turn that no user's message began. */
  private beginTurn(): void {
    const { conversation, turn } = this;
    if (!turn) return;
    this.turn = undefined;
    conversation.advance(turn.start);
    if (turn.senders.length > 0)
      this.waits.push(
        conversation.add({ kind: 'other', name: WAIT_SPAN_NAME, agent: AGENT, awaits: turn.senders }),
      );
    else conversation.add({ kind: 'human', name: IDLE_SPAN_NAME, agent: 'User', silent: true });
  }

  /** The model call in progress, or else a new one. */
  private openCall(time: number): SpanRecord {
    this.beginTurn();
    if (!this.call) this.lastTool = undefined;
    this.conversation.advance(time);
    this.call ??= this.conversation.add({
      kind: 'llm',
      name: this.model ?? 'Model call',
      agent: AGENT,
      model: this.model,
      provider: this.provider,
    });
    // Each item extends the call, unless its usage has already been written, which marks its end.
    if (!this.call.usage) this.call.end = time;
    return this.call;
  }

  /** The totals are cumulative, so a call's usage is their increase, unless the line also states it. */
  private addTotal(line: JsonObject, info: JsonObject): void {
    const total = totalUsage(line);
    const previousTotal = totalUsage(this.totals.at(-1) ?? {});
    if (usageSignature(line) === joinCounts(previousTotal)) return;
    const increase = Object.entries(total).map(([key, count]) => [
      key,
      (asNumber(count) ?? 0) - (asNumber(previousTotal[key]) ?? 0),
    ]);
    this.totals.push(line);
    this.addUsage(info.last_token_usage ?? Object.fromEntries(increase), asTime(line.timestamp));
  }

  private addUsage(counts: unknown, time: number): void {
    const usage = readProviderUsage(counts);
    if (!usage) return;
    setTier(usage, this.tier);
    // Usage separates two calls: it starts the next one if it comes first, and otherwise ends the current one.
    if (this.usageComesFirst) this.call = undefined;
    // A compaction is a call without items.
    const call = this.call ?? this.openCall(time);
    call.usage = usage;
    if (!this.usageComesFirst) this.call = undefined;
  }

  private addItem(item: JsonObject, time: number): void {
    const { conversation } = this;
    const text = contentText(item.content);
    if (isToolResultItem(item)) {
      const output = contentText(item.output);
      conversation.advance(time);
      conversation.finishTool(
        toolCallOf(item).id,
        output,
        FAILED_OUTPUT.test(output.slice(0, OUTPUT_HEADER_LENGTH)),
      );
      const tool = this.tools.get(toolCallOf(item).id);
      if (tool) describeResult(tool, output);
      // Without usage, only a tool's result shows that a call has ended.
      if (!this.recordsUsage) this.call = undefined;
    } else if (isToolCallItem(item)) {
      const { id, name, input } = toolCallOf(item);
      this.openCall(time);
      const tool = conversation.startTool(id, AGENT, name, input);
      describeRequest(tool, this.approvalPolicy);
      this.tools.set(id, tool);
      this.lastTool = tool;
      if (tool.awaits) this.waits.push(tool);
    } else if (item.type === 'reasoning') this.openCall(time);
    else if (item.role === 'assistant') this.openCall(time).output = text;
    else if (item.role === 'user' && !INJECTED_MESSAGE.test(text)) {
      this.call = undefined;
      this.turn = undefined;
      conversation.advance(time);
      conversation.add({ kind: 'human', name: 'User message', agent: 'User', output: text });
    }
  }
}
