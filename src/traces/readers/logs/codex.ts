/**
 * Reads the session logs ("rollouts") of the Codex CLI: one file per thread, with lines of `{timestamp, type,
 * payload}`. A thread that was forked or spawned from another may start with a copy of its history, which is left
 * out. A model call has no line of its own: it is a series of items, with a count of tokens before or after them.
 *
 *   {"type": "response_item", "payload": {"type": "function_call", "call_id": "c1", "name": "shell", …}}
 *   {"type": "event_msg", "payload": {"type": "token_count", "info": {"total_token_usage": {"input_tokens": 90, …}}}}
 */
import { group } from 'd3';
import { ALL_AGENTS, MAIN_AGENT as AGENT, type SpanRecord } from '../../model.ts';
import { readProviderUsage, setTier } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asString,
  asTime,
  contentText,
  isObject,
  type JsonObject,
  parseEmbedded,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { matchingObjects, type Reader } from '../reader.ts';
import { describeEnd, describeRequest, describeResult, findError } from './codexTools.ts';
import { Conversation } from './conversation.ts';
import { isToolCallItem, isToolResultItem, toolCallOf } from './messageShapes.ts';
import {
  agentIdOf,
  IDLE_SPAN_NAME,
  joinThreads,
  MISSING_SUBAGENTS,
  type Thread,
  WAIT_SPAN_NAME,
} from './threads.ts';

interface Log {
  id: string;
  file: string;
  meta: JsonObject;
  lines: JsonObject[];
}

const LINE_TYPES = new Set<unknown>([
  'session_meta',
  'turn_context',
  'response_item',
  'event_msg',
  'compacted',
  'inter_agent_communication',
]);
/** Codex sends its own instructions as user messages too. They start with a tag or the heading of AGENTS.md. */
const INJECTED_MESSAGE = /^(?:<[a-z_ ]+>|# AGENTS\.md)/;
/** A nonzero exit code, as text or JSON. It is looked for only in the header of a tool's output. */
const FAILED_OUTPUT = /^(?:Exit code:|Process exited with code) -?[1-9]|"exit_code":\s*-?[1-9]/m;
const OUTPUT_HEADER_LENGTH = 300;
/** Copied lines are written in one burst, and no model answers within this many seconds. */
const MAX_BURST_GAP = 0.25;

const totalUsage = ({ payload }: JsonObject): JsonObject =>
  asObject(asObject(asObject(payload).info).total_token_usage);

const joinCounts = (counts: JsonObject): string => Object.values(counts).map(asNumber).join();

/** Identifies a `token_count` event, which is repeated with the same totals. Empty for other lines. */
const usageSignature = (line: JsonObject): string => joinCounts(totalUsage(line));
const hasUsage = (line: JsonObject): boolean => usageSignature(line) !== '';

function isModelItem({ type, payload }: JsonObject): boolean {
  const item = asObject(payload);
  return (
    type === 'response_item' &&
    (item.role === 'assistant' || item.type === 'reasoning' || isToolCallItem(item))
  );
}

/**
 * Counts the lines of a log's opening burst, up to its last model call. A copy has the fork's time or an
 * earlier one.
 */
function countCopiedLines(lines: readonly JsonObject[]): number {
  let latest = asTime(lines[0].timestamp);
  let count = 0;
  for (const [index, line] of lines.entries()) {
    const time = asTime(line.timestamp);
    const isInBurst = time - latest <= MAX_BURST_GAP;
    if (!isInBurst) break;
    latest = Math.max(latest, time);
    if (hasUsage(line) || isModelItem(line)) count = index + 1;
  }
  return count;
}

/** Older versions write a call's usage before its items. In newer ones, only a compaction's usage comes first. */
function writesUsageFirst(lines: readonly JsonObject[]): boolean {
  const opening = lines.slice(0, Math.max(0, lines.findIndex(isModelItem)));
  return opening.some(hasUsage) && !opening.some(({ type }) => type === 'compacted');
}

/** Turns the lines of one log into a conversation of model calls, tool calls and user messages. */
class Rollout {
  readonly conversation: Conversation;
  private readonly recordsUsage: boolean;
  private readonly usageComesFirst: boolean;
  private readonly provider?: string;
  private model?: string;
  /** The model call whose items are being written. */
  private call?: SpanRecord;
  private previousTotal: JsonObject = {};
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
  constructor({ id, meta, lines }: Log, inherited: number) {
    this.conversation = new Conversation(`${id} `);
    this.recordsUsage = lines.some(hasUsage);
    this.usageComesFirst = writesUsageFirst(lines);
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
        if (hasUsage(line)) this.previousTotal = totalUsage(line);
      } else if (hasUsage(line)) this.addUsage(line, asObject(payload.info));
      else if (line.type === 'event_msg') this.addEvent(payload, time);
      else if (typeof payload.author === 'string') this.addAgentMessage(payload.author, time);
      else if (line.type === 'response_item') this.addItem(payload, time);
    }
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
  private addUsage(line: JsonObject, info: JsonObject): void {
    const total = totalUsage(line);
    if (usageSignature(line) === joinCounts(this.previousTotal)) return;
    const increase = Object.entries(total).map(([key, count]) => [
      key,
      (asNumber(count) ?? 0) - (asNumber(this.previousTotal[key]) ?? 0),
    ]);
    this.previousTotal = total;
    const usage = readProviderUsage(info.last_token_usage ?? Object.fromEntries(increase));
    if (!usage) return;
    setTier(usage, this.tier);
    // Usage separates two calls: it starts the next one if it comes first, and otherwise ends the current one.
    if (this.usageComesFirst) this.call = undefined;
    // A compaction is a call without items.
    const call = this.call ?? this.openCall(asTime(line.timestamp));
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

function parentThreadId(meta: JsonObject): unknown {
  const { subagent } = asObject(meta.source);
  return subagent && (asObject(asObject(subagent).thread_spawn).parent_thread_id ?? meta.parent_thread_id);
}

/** The number of lines at the start that repeat another thread's history, whether or not its log is at hand. */
function countInherited(
  { id, meta, lines }: Log,
  logs: ReadonlyMap<unknown, Log>,
  warnings: Warnings,
): number {
  const copiedMeta = lines.find(
    ({ type, payload }) => type === 'session_meta' && asObject(payload).id !== id,
  );
  const forkedFrom = meta.forked_from_id ?? asObject(copiedMeta?.payload).id;
  const origin = logs.get(forkedFrom ?? parentThreadId(meta));
  const original = new Set(origin?.lines.filter(hasUsage).map(usageSignature));
  // Two estimates: up to the last usage that the original also has, and the burst of lines at the start.
  const shared = lines.findLastIndex((line) => original.has(usageSignature(line))) + 1;
  const copied = forkedFrom || parentThreadId(meta) ? countCopiedLines(lines) : 0;
  if (!origin && copied > 0)
    warnings.count('Forks whose copied history is left out (add the original session to count it)');
  return Math.max(shared, copied);
}

/** A refused spawn returns a sentence instead of the new agent's id. */
const startsAgent = ({ name, output }: SpanRecord): boolean =>
  name === 'spawn_agent' && (output === undefined || isObject(parseEmbedded(output)));

/** The log of each thread, by its id. */
function collectLogs(files: Parameters<Reader['read']>[0]): Map<unknown, Log> {
  const logs = new Map<unknown, Log>();
  for (const file of files) {
    const lines = Array.from(matchingObjects([file], codex), ([line]) => line);
    const meta = asObject(lines.find(({ type }) => type === 'session_meta')?.payload);
    const id = asString(meta.id) ?? file.path;
    // Of two copies of a resumed thread, the longer holds the other.
    if (lines.length > (logs.get(id)?.lines.length ?? 0)) logs.set(id, { id, file: file.path, meta, lines });
  }
  return logs;
}

/** The task name by which other agents of the session address a subagent, such as "/root/tests". */
const agentPath = ({ agent_path, source }: JsonObject): unknown =>
  agent_path ?? asObject(asObject(asObject(source).subagent).thread_spawn).agent_path;

/** Links a subagent's thread to its parent, and to the tool call that returned its id or its task name. */
function linkToParent(thread: Thread, parent: Thread, path: unknown): void {
  const launch = parent.conversation
    .toolCalls()
    .filter(startsAgent)
    .find(
      ({ output }) =>
        String(output).includes(thread.id) || (path && asObject(parseEmbedded(output)).task_name === path),
    );
  thread.parent = { thread: parent, launch };
}

/** Replaces the paths in waits by agent ids. Those of other sessions match no agent of its trace. */
function resolveWaits(waits: readonly SpanRecord[], threadsByPath: ReadonlyMap<unknown, Thread[]>): void {
  for (const wait of waits)
    wait.awaits = wait.awaits?.flatMap((name) => {
      const isRootPath = name.lastIndexOf('/') === 0;
      return isRootPath ? AGENT : (threadsByPath.get(name)?.map(agentIdOf) ?? name);
    });
}

export const codex: Reader = {
  format: 'codex',
  matches: (line) => LINE_TYPES.has(line.type) && isObject(line.payload),
  read(files, warnings) {
    const logs = collectLogs(files);
    const threads = new Map<unknown, Thread>();
    const waitsByThread: SpanRecord[][] = [];
    for (const log of logs.values()) {
      const { id, file, meta } = log;
      const { conversation, waits } = new Rollout(log, countInherited(log, logs, warnings));
      waitsByThread.push(waits);
      threads.set(id, { id, file, conversation, name: asString(meta.agent_nickname ?? meta.agent_role) });
    }
    const all = [...threads.values()];
    const metaOf = ({ id }: Thread): JsonObject => logs.get(id)?.meta ?? {};
    for (const thread of all) {
      const parent = threads.get(parentThreadId(metaOf(thread)));
      if (parent) linkToParent(thread, parent, agentPath(metaOf(thread)));
    }
    resolveWaits(
      waitsByThread.flat(),
      group(all, (thread) => agentPath(metaOf(thread))),
    );
    const spawned = all.flatMap(({ conversation }) => conversation.toolCalls().filter(startsAgent));
    warnings.count(MISSING_SUBAGENTS, spawned.length - all.filter(({ parent }) => parent).length);
    return joinThreads(all);
  },
};
