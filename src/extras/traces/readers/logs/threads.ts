/** Joins the logs of a coding agent's session and of its subagents into one trace. */
import { MAIN_AGENT, type SpanRecord, type TraceRecord } from '../../model.ts';
import { asLabel, getOrCreate } from '../../values.ts';
import type { Conversation } from './conversation.ts';

/** A session of a coding agent, or of one of its subagents, which has a file of its own. */
export interface Thread {
  id: string;
  file: string;
  conversation: Conversation;
  /** Set for a subagent. `launch` is the tool call that started it. */
  parent?: { thread: Thread; launch?: SpanRecord };
  name?: string;
  /** As in `SpanRecord`. */
  isAuxiliary?: boolean;
}

export const MISSING_SUBAGENTS =
  'Subagents not counted because their logs are missing (add the session’s folder)';
export const WAIT_SPAN_NAME = 'Waiting for other work';
export const IDLE_SPAN_NAME = 'Idle at the prompt';
const TITLE_LENGTH = 60;

/** The id of a thread's agent in the joined trace. */
export const agentIdOf = (thread?: Thread): string => (thread?.parent ? thread.id : MAIN_AGENT);

function findRoot(thread: Thread): Thread {
  // A damaged log can make the parents a cycle.
  const seen = new Set<Thread>();
  let root = thread;
  for (; root.parent && !seen.has(root); root = root.parent.thread) seen.add(root);
  return root;
}

/** Each thread numbers its own steps from 0. This gives them one sequence, with each subagent where it was started. */
function numberSteps(spans: readonly SpanRecord[]): void {
  const children = new Map<string | undefined, SpanRecord[]>();
  for (const span of spans) getOrCreate(children, span.parentId, () => []).push(span);
  let step = 0;
  const place = (span: SpanRecord): void => {
    span.start = step;
    for (const child of children.get(span.id) ?? []) place(child);
    step = Math.max(step, span.start + 1);
    span.end = step;
  };
  for (const root of children.get(undefined) ?? []) place(root);
}

/** The span around all of a subagent's own `spans`. */
function createSubagentSpan(thread: Thread, spans: readonly SpanRecord[], prompt: unknown): SpanRecord {
  const { id, parent, isAuxiliary, name = `Subagent ${id.slice(-8)}` } = thread;
  const { start } = spans[0];
  const end = spans.reduce((latest, span) => Math.max(latest, span.end), start);
  return {
    id,
    parentId: parent?.launch?.id,
    name,
    kind: 'agent',
    agent: id,
    agentName: name,
    isAuxiliary,
    start,
    end,
    input: prompt,
  };
}

/** One trace per main session, with each subagent below the call that started it. */
export function joinThreads(threads: readonly Thread[]): TraceRecord[] {
  const traces = new Map<Thread, TraceRecord>();
  for (const thread of threads) {
    const root = findRoot(thread);
    const trace = getOrCreate(traces, root, () => ({
      id: root.id,
      file: root.file,
      spans: [],
      hasLinks: true,
    }));
    const { id, conversation } = thread;
    const { spans, untimed } = conversation.finish(id);
    if (spans.length === 0) continue;
    trace.untimed ||= untimed;
    const prompt = spans.find(({ kind }) => kind === 'human')?.output;
    if (thread === root) {
      if (typeof prompt === 'string') trace.name = asLabel(prompt, TITLE_LENGTH);
      trace.spans = trace.spans.concat(spans);
      continue;
    }
    trace.spans.push(createSubagentSpan(thread, spans, prompt));
    // A subagent's "user" is the agent that started it.
    const awaits = [agentIdOf(thread.parent?.thread)];
    for (const span of spans) {
      const own = { ...span, parentId: id, agent: undefined };
      if (span.kind !== 'human') trace.spans.push(own);
      else if (!untimed && span.end > span.start)
        trace.spans.push({ ...own, kind: 'other', name: WAIT_SPAN_NAME, awaits });
    }
  }
  for (const { untimed, spans } of traces.values()) if (untimed) numberSteps(spans);
  return [...traces.values()];
}
