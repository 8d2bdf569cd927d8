/** The names of the trace formats, and a quick test for a trace that needs none of the readers. */
import type { TraceFormat } from './model.ts';

export const formatLabels: Record<TraceFormat, string> = {
  otlp: 'OTLP/JSON',
  'otel-spans': 'OpenTelemetry Python spans',
  langfuse: 'Langfuse',
  langsmith: 'LangSmith',
  'openai-agents': 'OpenAI Agents SDK',
  mlflow: 'MLflow',
  phoenix: 'Phoenix',
  jaeger: 'Jaeger',
  zipkin: 'Zipkin',
  'claude-code': 'Claude Code',
  'claude-stream': 'Claude Code stream-json',
  codex: 'Codex',
  'codex-exec': 'codex exec',
  'gemini-cli': 'Gemini CLI',
  'qwen-code': 'Qwen Code',
  chat: 'Chat messages',
  inspect: 'Inspect',
  atif: 'Harbor ATIF',
  'swe-agent': 'SWE-agent',
  'mini-swe-agent': 'mini-swe-agent',
  openhands: 'OpenHands',
  'tau-bench': 'τ-bench',
  'tau2-bench': 'τ²-bench',
  'who-and-when': 'Who&When',
};

/** A file that has all the JSON keys of any one of these sets near its start is taken for a trace. */
const KEY_SETS = [
  ['resourceSpans'],
  ['resource_spans'],
  ['resourceLogs'],
  ['run_type'],
  ['span_data'],
  ['workflow_name'],
  ['traceID', 'spanID'],
  ['traceId', 'localEndpoint'],
  ['span_id', 'start_time_unix_nano'],
  ['span_kind', 'start_time'],
  ['session_id', 'type'],
  ['timestamp', 'type', 'payload'],
  ['lc', 'kwargs'],
  ['additional_kwargs'],
  ['role', 'parts'],
  ['batches', 'spans'],
  ['span_id', 'start_time'],
  ['observations'],
  ['traceId', 'startTime'],
  ['trace', 'projectId'],
  ['sessionId'],
  ['leafUuid'],
  ['trajectory'],
  ['traj'],
  ['schema_version', 'agent'],
  ['user_info', 'num_trials'],
  ['type', 'thread_id'],
  ['agent_states'],
  ['llm_context'],
  ['history', 'content'],
  ['source', 'models_usage'],
  ['source', 'type', 'content'],
  ['source', 'timestamp', 'action'],
  ['source', 'timestamp', 'llm_message'],
];

/**
 * The keys of chat messages. They are weaker evidence, because the results of an evaluation often quote messages too.
 */
const CHAT_KEYS = ['role', 'content'];
/** An object under "eval" whose first value is no list. */
const INSPECT_HEADER = /"eval"\s*:\s*\{\s*"[a-z_]+"\s*:\s*[^\s[]/;
const INSPECT_HEADER_LENGTH = 300;
/** The first key of a scenario, a graph, a workflow or a task list. */
const OTHER_DOCUMENT = /^\s*\{\s*"(?:\$schema|version|scenario|directed|nodes|tasks)"/;

/**
 * A quick guess from the start of a file, for sending a dropped file to the right section. With `isSure`, chat messages
 * alone do not count.
 */
export function looksLikeTrace(head: string, { isSure = false } = {}): boolean {
  const hasKey = (key: string): boolean => head.includes(`"${key}":`) || head.includes(`"${key}" :`);
  // This comes first, because an Inspect log starts with a version, as a saved scenario does.
  if (INSPECT_HEADER.test(head.slice(0, INSPECT_HEADER_LENGTH))) return true;
  if (OTHER_DOCUMENT.test(head)) return false;
  if (KEY_SETS.some((keys) => keys.every(hasKey))) return true;
  return !isSure && CHAT_KEYS.every(hasKey);
}
