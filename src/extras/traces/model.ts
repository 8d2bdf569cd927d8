/**
 * The types of recorded agent runs. A reader in `readers` turns a file into `TraceRecord`s, and `build/trace.ts` resolves
 * each into a `Trace`, which the analyses and views read. A span is one recorded operation, and may contain others.
 */

export type TraceFormat =
  | 'otlp'
  | 'otel-spans'
  | 'langfuse'
  | 'claude-code'
  | 'chat'
  | 'swe-agent'
  | 'openhands'
  | 'tau-bench'
  | 'who-and-when'
  | 'claude-stream'
  | 'langsmith'
  | 'codex'
  | 'openai-agents'
  | 'mlflow'
  | 'gemini-cli'
  | 'jaeger'
  | 'phoenix'
  | 'zipkin'
  | 'inspect'
  | 'mini-swe-agent'
  | 'atif'
  | 'tau2-bench'
  | 'codex-exec'
  | 'qwen-code';

/** `message` is an agent's turn without a model call. `human` lasts from the start of a wait to the person's message. */
export type SpanKind = 'llm' | 'tool' | 'agent' | 'message' | 'human' | 'other';

/** Names the span that covers failed requests and their backoff, where a log records only the errors. */
export const RETRY_SPAN_NAME = 'Retrying after API errors';

/** As a `fallbackAgent`: the agent has no name, and is called after the tool in which it runs. */
export const CALLING_TOOL = '\0calling tool';

/** As an `agentSource`: no attribute names the agent, so its span's name was taken. */
export const SPAN_NAME_SOURCE = 'agent span names';

/** The id of the agent to which the user of a coding agent talks. */
export const MAIN_AGENT = 'main';

/** In `awaits`: the log does not say for whom, so it is every agent that has worked until then. */
export const ALL_AGENTS = '\0all agents';

/** An attribute with a short value. */
export type Label = readonly [key: string, value: string];

/** Token counts; null means not recorded. `input` includes both cache counts, and `output` includes reasoning. */
export interface Usage {
  input: number | null;
  output: number | null;
  cacheRead: number | null;
  cacheWrite: number | null;
  /** The parts of `input` and `output` that are audio, which has its own prices. */
  audioInput?: number;
  audioOutput?: number;
  /** The part of `cacheWrite` that is kept for an hour, which costs more. */
  cacheWriteHour?: number;
  /** The service tier, such as "priority", unless it is the standard one. */
  tier?: string;
  /** Tokens that only the recorded total shows. A finished trace has them in `output`. */
  unlisted?: number;
}

/** One task of a LangGraph run. The spans inside the node's own span carry it too. */
export interface GraphTask {
  node: string;
  step: number;
  /** The checkpoint namespace, which differs between copies of a node and repeats in a retry. */
  id: string;
  triggers: readonly string[];
}

interface SpanContent {
  id: string;
  name: string;
  kind: SpanKind;
  model?: string;
  /** The model that answered, where the trace records it apart from the one requested. */
  responseModel?: string;
  /** The provider that the trace names, and the host to which the request went. */
  provider?: string;
  server?: string;
  usage?: Usage;
  /** The recorded cost in US dollars. */
  cost?: number;
  /** Text or JSON, as recorded. */
  input?: unknown;
  output?: unknown;
  error?: string;
  graphTask?: GraphTask;
}

/** A span as a reader finds it, before duplicates, parents and agents are resolved. */
export interface SpanRecord extends SpanContent {
  parentId?: string;
  /** Unix seconds, or step numbers in a trace without times. NaN if missing. */
  start: number;
  end: number;
  /** The id of the participant that owns this span and those below it. */
  agent?: string;
  /** The display name, where it differs from the id. */
  agentName?: string;
  /** On an agent's span: the harness runs it for its own ends, such as a compaction, and nobody hands it a task. */
  isAuxiliary?: boolean;
  /** Tells apart agents that share the name in `agent`. */
  agentId?: string;
  /** Where `agent` or `fallbackAgent` came from, such as the attribute's key. */
  agentSource?: string;
  /** The owner of a call that has no agent above it, such as its LangGraph node. */
  fallbackAgent?: string;
  /** The stated sender and recipient of a handoff. */
  from?: string;
  to?: string;
  /** The model's output asks for a tool. */
  requestsTool?: boolean;
  /** A streamed model call whose span stays open while the tools that it requested run. */
  awaitsTools?: boolean;
  /** `usage.input` is known to leave out the cache counts. */
  cacheBeside?: boolean;
  isEmbedding?: boolean;
  /** Retrieves the response of an earlier model call, which has the same `callId`. */
  isFetch?: boolean;
  /** Recorded by a client or server of the Model Context Protocol. */
  isMcp?: boolean;
  /** The provider's id of the request or tool call. */
  callId?: string;
  /** The attributes of the span, and of the process that recorded it. */
  labels?: readonly Label[];
  resource?: readonly Label[];
  /** The instrumentation library. */
  scope?: string;
  /** A wait for a human that ended without a message. */
  silent?: boolean;
  /** The id of the model call that asked for this tool. */
  requestedBy?: string;
  /** A tool that runs beside other such tools of its reply. */
  isConcurrent?: boolean;
  /** The span only waits, for the agents or background tasks with these ids. */
  awaits?: string[];
  /** The tool's span includes any wait for a person's approval. */
  mayNeedApproval?: boolean;
  /** How long the tool ran, where the log states it. */
  workSeconds?: number;
  /** The name of the tool whose running command this one polls. */
  continues?: string;
  /** An operation such as retrieval, which takes time without being a call. */
  isWork?: boolean;
  /** No other agent and no person waits for it. */
  isDetached?: boolean;
}

/** What a reader returns for one trace. */
export interface TraceRecord {
  id: string;
  name?: string;
  /** The path of the file in which it starts. */
  file?: string;
  spans: SpanRecord[];
  /** Attributes of the whole run. Scores are under `score.NAME`, and the task's id is `task`. */
  labels?: Label[];
  /** The recorded cost of the whole run in US dollars. */
  cost?: number;
  /** The log says that the run broke off. */
  failed?: boolean;
  /** Each agent is one conversation, and the spans record who launched and awaited whom. */
  hasLinks?: boolean;
  /** Set if the times are step numbers. */
  untimed?: boolean;
  /** The length of a run whose steps have no times, where the log states it. */
  statedSeconds?: number;
  outcome?: string;
  outputIsLowerBound?: boolean;
}

/** A resolved span. Summing `usage` or `cost` over all spans counts everything once. */
export interface Span extends SpanContent {
  /** Index into `Trace.spans`, or -1. Parents come before their children. */
  parent: number;
  /** Index into `Trace.participants`, or -1. */
  participant: number;
  /** Seconds, or steps, since the start of the trace. */
  start: number;
  end: number;
  /** Unix seconds, for prices that depend on the date. Absent in a trace without times. */
  calledAt?: number;
  unfinished: boolean;
  /** A model call that asks for tools, in a trace that records none. */
  hasUnrecordedTools: boolean;
}

export interface Participant {
  id: string;
  name: string;
  human: boolean;
  /** Run by the harness, as a compaction is. Its calls count, but it is no member of the team. */
  isAuxiliary?: boolean;
}

export interface Handoff {
  kind: 'delegation' | 'result' | 'message';
  /** Indices into `Trace.participants`. */
  from: number;
  to: number;
  time: number;
  /** The tokens that the recipient then used; for a result, the output tokens of the last model call. */
  tokens: number | null;
  /** True if the link was derived from timing or speaking order. */
  inferred: boolean;
  /** The span that holds what was handed over. */
  span: number;
}

/** A period in which a participant did one thing itself, or waited for a person (`human`) or for other work. */
export interface Step {
  span: number;
  kind: 'llm' | 'tool' | 'human' | 'waiting' | 'other';
  start: number;
  end: number;
  /**
   * The steps that it followed, which all come earlier in `Trace.steps`. Work needs them to start, and a wait to end.
   * One that was still running then is needed only as far as it had got.
   */
  needs: readonly number[];
  /** The tool whose work this is, if not that of its span. */
  name?: string;
  /** The log cannot separate this work from a wait, as for an approval. */
  mayIncludeWait?: boolean;
  /** The run did not wait for it. */
  isDetached?: boolean;
}

export interface Trace {
  id: string;
  name: string;
  format: TraceFormat;
  /** The path of the file in which it starts, or null for a live trace. */
  file: string | null;
  /** The attributes of the root span, and those with one value throughout. */
  attributes: Record<string, string>;
  /** The attributes or rules by which agents were identified. */
  agentSources: string[];
  /** The attributes that could identify agents instead. */
  agentKeys: string[];
  /** Unix seconds, or null if the trace has no times and is measured in steps. */
  startedAt: number | null;
  /** Seconds or steps. */
  length: number;
  /** The length of a run whose steps have no times, where the log states it. */
  statedSeconds?: number;
  spans: Span[];
  participants: Participant[];
  handoffs: Handoff[];
  steps: Step[];
  /** The steps' dependencies were read from the log, not inferred from nesting and timing. */
  hasLinks?: boolean;
  /** The result as the file states it. */
  outcome: string | null;
  /** The run as a whole ended in an error. */
  failed: boolean;
  inputIsLowerBound: boolean;
  outputIsLowerBound: boolean;
}

export interface TraceSet {
  format: TraceFormat | 'mixed';
  traces: Trace[];
  warnings: string[];
}
