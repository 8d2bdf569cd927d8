/**
 * Builds the spans of one Claude Code session from its log lines, which must be added in order of time. Each line
 * also has a `uuid` and a `timestamp`, and a subagent's lines have its `agentId`:
 *
 *   {"type": "user", "message": {"content": "Fix the test"}}
 *   {"type": "assistant", "message": {"id": "m1", "usage": {…}, "content": [{"type": "tool_use", "id": "t1", …}]}}
 *   {"type": "user", "message": {"content": [{"type": "tool_result", "tool_use_id": "t1", "content": "…"}]}}
 */

import { MAIN_AGENT as MAIN, RETRY_SPAN_NAME, type SpanRecord, type TraceRecord } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  getOrCreate,
  type JsonObject,
  shorten,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { ClaudeLinks, COMPACTION, findSenders, nameBuiltInAgent, PROMPT_SUGGESTION } from './claudeLinks.ts';
import { IDLE_SPAN_NAME, MISSING_SUBAGENTS, WAIT_SPAN_NAME } from './threads.ts';

/** A notification that arrives this many seconds late was held up at the prompt. */
const MAX_NOTIFICATION_DELAY = 30;
/** A subagent gives its report to this tool, instead of ending with it. */
const HAND_BACK_TOOL = 'SubagentHandback';
/** Some versions fill the prompt cache at start-up, with subagents that get only this prompt. */
const WARM_UP_PROMPT = 'Warmup';
const SIDE_CALLS = new Map<unknown, string>([
  ['advisor_message', 'Advisor'],
  ['compaction', 'Compaction'],
]);

/** The main conversation or one subagent. */
interface Thread {
  id: string;
  /** Covers all of the thread's lines. Its end is the time of the latest one. */
  span: SpanRecord;
  /** What the next model call responds to. */
  input?: string;
  /** When the pending request was last sent again after an API error. */
  retriedAt?: number;
  /** Between turns, the time of the latest line of any type. The next model call starts no earlier. */
  idleUntil?: number;
}

export class Session {
  private readonly spans: SpanRecord[] = [];
  private readonly threads = new Map<string, Thread>();
  private readonly threadOfLine = new Map<unknown, string>();
  /** Model calls, by the id of their message. */
  private readonly calls = new Map<string, SpanRecord>();
  private readonly sideCalls = new Set<string>();
  /** The model calls whose last line gives a stop reason, so that their usage is final. */
  private readonly stopped = new Set<SpanRecord>();
  /** By the id of the tool use: its span, and the model call that requested it. */
  private readonly tools = new Map<unknown, { tool: SpanRecord; call: SpanRecord }>();
  private readonly links = new ClaudeLinks();
  private readonly firstCallLength: number;
  private title?: string;

  /** `firstCallLength` is the time given to a reply that is the first line of its thread. */
  constructor(firstCallLength = 0) {
    this.firstCallLength = firstCallLength;
  }

  add(line: JsonObject): void {
    const id = this.threadId(line);
    const isMessage = line.type === 'user' || line.type === 'assistant';
    const time = asTime(line.timestamp);
    this.links.addLine(line, time);
    if (!isMessage && line.subtype !== 'api_error') {
      const known = this.threads.get(id);
      if (known && (known.idleUntil || line.subtype === 'turn_duration')) known.idleUntil = time;
      return;
    }
    const thread = getOrCreate(this.threads, id, () => this.startThread(id, time - this.firstCallLength));
    if (line.type === 'user') this.addUserLine(thread, line, time);
    else if (isMessage && !line.isApiErrorMessage) this.addAssistantLine(thread, line, time);
    else this.addApiError(thread, line, time);
    if (!isMessage) return;
    thread.retriedAt = undefined;
    const endsTurn = asObject(line.message).stop_reason === 'end_turn' || line.toolEndsTurn;
    thread.idleUntil = endsTurn ? time : undefined;
    if (time > thread.span.end) thread.span.end = time;
  }

  private addApiError(thread: Thread, line: JsonObject, time: number): void {
    thread.retriedAt = time + (asNumber(line.retryInMs) ?? 0) / 1000;
    const error =
      asString(asObject(line.cause).code) ?? (contentText(asObject(line.message).content) || 'Error');
    this.addSpan(thread, {
      id: String(line.uuid),
      name: 'API error',
      kind: 'other',
      start: time,
      end: time,
      error,
    });
  }

  /** Older versions write subagents into the main file without an id; their chain of parents identifies them. */
  private threadId(line: JsonObject): string {
    if (line.agentId || !line.isSidechain) return asString(line.agentId) ?? MAIN;
    const id = this.threadOfLine.get(line.parentUuid) ?? asString(line.uuid) ?? MAIN;
    this.threadOfLine.set(line.uuid, id);
    return id;
  }

  private startThread(id: string, time: number): Thread {
    const span: SpanRecord = { id: `thread ${id}`, name: 'Session', kind: 'other', start: time, end: time };
    this.spans.push(span);
    return { id, span };
  }

  private addSpan(thread: Thread, span: SpanRecord): SpanRecord {
    span.parentId = thread.span.id;
    if (thread.id === MAIN) span.agent ??= MAIN;
    if (thread.id.startsWith(PROMPT_SUGGESTION)) span.isDetached = true;
    this.spans.push(span);
    return span;
  }

  /** Gives failed attempts and their backoff a span of their own. Returns the start of the attempt that succeeded. */
  private separateRetries(thread: Thread, callId: string, repliedAt: number): number {
    const start = Math.min(repliedAt, thread.idleUntil || thread.span.end);
    if (!thread.retriedAt || thread.retriedAt <= start) return start;
    const end = Math.min(repliedAt, thread.retriedAt);
    this.addSpan(thread, { id: `retries ${callId}`, name: RETRY_SPAN_NAME, kind: 'message', start, end });
    return end;
  }

  /** A message is written as one line per content block. The last line has the final usage. */
  private addAssistantLine(thread: Thread, line: JsonObject, time: number): void {
    const message = asObject(line.message);
    const model = asString(message.model);
    // Claude Code wrote this reply itself, without a model call.
    if (model === '<synthetic>') return;
    const id = asString(message.id ?? line.requestId ?? line.uuid) ?? '';
    const call = getOrCreate(this.calls, id, () =>
      this.addSpan(thread, {
        id,
        name: model ?? 'Model call',
        kind: 'llm',
        model,
        start: this.separateRetries(thread, id, time),
        end: time,
        input: thread.input,
      }),
    );
    call.end = time;
    call.usage = readProviderUsage(message.usage) ?? call.usage;
    this.addSideCalls(thread, call, asObject(message.usage).iterations);
    if (message.stop_reason) this.stopped.add(call);
    const text = contentText(message.content);
    if (text) {
      call.output = contentText([call.output, text]);
      thread.span.output = call.output;
    }
    this.startTools(thread, call, message.content, time);
  }

  /** A tool's span has no end until a later line brings its result. */
  private startTools(thread: Thread, call: SpanRecord, content: unknown, time: number): void {
    for (const { type, id: toolId, name, input } of asObjects(content)) {
      if (type !== 'tool_use' || this.tools.has(toolId)) continue;
      const tool = this.addSpan(thread, {
        id: asString(toolId) ?? '',
        name: asString(name) ?? 'tool',
        kind: 'tool',
        start: time,
        end: Number.NaN,
        input,
        requestedBy: call.id,
      });
      this.tools.set(toolId, { tool, call });
      this.links.addRequest(tool);
      if (name === HAND_BACK_TOOL) thread.span.output = asObject(input).message ?? thread.span.output;
    }
  }

  /** The tokens of an advisor or a compaction are listed among a request's iterations, but are not in its usage. */
  private addSideCalls(thread: Thread, call: SpanRecord, iterations: unknown): void {
    for (const [index, iteration] of asObjects(iterations).entries()) {
      const name = SIDE_CALLS.get(iteration.type);
      const id = `${call.id} ${index}`;
      if (!name || this.sideCalls.has(id)) continue;
      this.sideCalls.add(id);
      const model = asString(iteration.model) ?? call.model;
      const usage = readProviderUsage(iteration);
      this.addSpan(thread, { id, name, kind: 'llm', model, usage, start: call.end, end: call.end });
    }
  }

  private addUserLine(thread: Thread, line: JsonObject, time: number): void {
    const { content } = asObject(line.message);
    const results = asObjects(content).filter(({ type }) => type === 'tool_result');
    if (results.length === 0) return this.addPrompt(thread, line, time);
    for (const result of results) {
      thread.input = contentText(result.content);
      const { tool, call } = this.tools.get(result.tool_use_id) ?? {};
      if (!tool || !call) continue;
      // The request's line may have been written while the model was still replying.
      tool.start = Math.min(call.end, time);
      tool.end = time;
      tool.output = thread.input;
      if (result.is_error) tool.error = thread.input || 'Error';
      this.links.addResult(tool, asObject(line.toolUseResult));
    }
  }

  /** A user line without tool results: a person's message, a subagent's task, or text that Claude Code inserts. */
  private addPrompt(thread: Thread, line: JsonObject, time: number): void {
    const text = contentText(asObject(line.message).content);
    thread.input = text;
    thread.span.input ??= text;
    const idleSince = Math.min(time, thread.span.end);
    const senders = findSenders(text, asObject(line.origin));
    if (line.isCompactSummary) {
      if (thread.id === MAIN && thread.idleUntil) return this.addWaitForUser(thread, line, idleSince, time);
      return this.addWait(thread, line, idleSince, time, [COMPACTION]);
    }
    if (thread.id !== MAIN) {
      if (time > idleSince && (senders || thread.idleUntil || !line.isMeta))
        this.addWait(thread, line, idleSince, time, senders ?? [MAIN]);
      return;
    }
    if (senders) {
      // While the task ran, the session was waiting for it and not for the user.
      const dueAt = Math.max(idleSince, ...senders.map((id) => this.threads.get(id)?.span.end ?? time));
      const isHeldUp = time - dueAt >= MAX_NOTIFICATION_DELAY;
      this.addWait(thread, line, idleSince, isHeldUp ? dueAt : time, senders);
      if (isHeldUp) this.addWaitForUser(thread, line, dueAt, time);
      return;
    }
    // `isMeta` marks text that the user did not write.
    if (line.isMeta) return this.addWaitForUser(thread, line, idleSince, time);
    // Slash commands and their output are logged in tags such as <command-name>, and would make a poor title.
    if (!text.startsWith('<')) this.title ??= shorten(text, 60);
    this.addWaitForUser(thread, line, idleSince, time, text);
  }

  private addWait(thread: Thread, line: JsonObject, start: number, end: number, awaits: string[]): void {
    this.addSpan(thread, {
      id: `wait ${String(line.uuid)}`,
      name: line.isCompactSummary ? 'Waiting for compaction' : WAIT_SPAN_NAME,
      kind: 'other',
      start,
      end,
      awaits,
    });
  }

  /** `message` is what the user wrote, if that is what ended the wait. */
  private addWaitForUser(
    thread: Thread,
    line: JsonObject,
    start: number,
    end: number,
    message?: string,
  ): void {
    const silent = message === undefined;
    this.addSpan(thread, {
      id: String(line.uuid),
      name: silent ? IDLE_SPAN_NAME : 'User message',
      kind: 'human',
      agent: 'User',
      start,
      end,
      output: message,
      silent,
    });
  }

  /** Puts each subagent's thread below the tool call that started it, and returns the trace. */
  finish(id: string, warnings: Warnings): TraceRecord {
    for (const thread of this.threads.values()) {
      const { id: agentId, span } = thread;
      if (agentId === MAIN) continue;
      const launch = this.links.addSubagent(agentId, span);
      span.kind = 'agent';
      span.parentId = launch?.id;
      const isWarmUp = !launch && span.input === WARM_UP_PROMPT;
      const builtIn = isWarmUp ? 'Warm-up' : nameBuiltInAgent(agentId);
      span.isAuxiliary = builtIn !== undefined;
      const unnamed = builtIn ?? `Subagent ${agentId.slice(0, 8)}`;
      span.name = asString(asObject(launch?.input).description) ?? unnamed;
      span.agent = agentId;
      span.agentName = span.name;
    }
    for (const span of this.spans) span.awaits &&= this.links.resolve(span.awaits);
    warnings.count(MISSING_SUBAGENTS, this.links.countMissing());
    const unstopped = this.calls.size - this.stopped.size;
    warnings.count(
      'Model calls logged before their stream ended (output tokens are a lower bound)',
      unstopped,
    );
    return { id, name: this.title, spans: this.spans, hasLinks: true, outputIsLowerBound: unstopped > 0 };
  }
}
