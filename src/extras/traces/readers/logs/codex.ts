/**
 * Reads the session logs ("rollouts") of the Codex CLI, whose lines are `{timestamp, type, payload}`. A thread has one
 * file, and another after each revert. A thread that was forked or spawned from another may start with a copy of its
 * history, which is left out.
 */
import { group, rollup } from 'd3';
import { MAIN_AGENT as AGENT, type SpanRecord } from '../../model.ts';
import { asObject, asString, asTime, isObject, type JsonObject, parseEmbedded } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { type JsonFile, matchingObjects, type Reader } from '../reader.ts';
import { hasUsage, isModelItem, type Log, Rollout, usageSignature } from './codexRollout.ts';
import { waitForReviews } from './codexTools.ts';
import { agentIdOf, joinThreads, MISSING_SUBAGENTS, type Thread } from './threads.ts';

const LINE_TYPES = new Set<unknown>([
  'session_meta',
  'turn_context',
  'response_item',
  'event_msg',
  'compacted',
  'token_usage_record',
  'inter_agent_communication',
]);
/** Copied lines are written in one burst, and no model answers within this many seconds. */
const MAX_BURST_GAP = 0.25;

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

function parentThreadId(meta: JsonObject): unknown {
  const { subagent } = asObject(meta.source);
  return subagent && (asObject(asObject(subagent).thread_spawn).parent_thread_id ?? meta.parent_thread_id);
}

/** Whether the thread approves its parent's commands in place of the user. */
const isReviewer = ({ source }: JsonObject): boolean =>
  asObject(asObject(source).subagent).other === 'guardian';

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
  if (meta.history_base && !logs.has(forkedFrom))
    warnings.count('Threads whose earlier history is in a file that is missing (add that file to count it)');
  return Math.max(shared, copied);
}

/** A refused spawn returns a sentence instead of the new agent's id. */
const startsAgent = ({ name, output }: SpanRecord): boolean =>
  name === 'spawn_agent' && (output === undefined || isObject(parseEmbedded(output)));

function readLog(file: JsonFile): Log {
  const lines = Array.from(matchingObjects([file], codex), ([line]) => line);
  const meta = asObject(lines.find(({ type }) => type === 'session_meta')?.payload);
  return { id: asString(meta.id) ?? file.path, file: file.path, meta, lines };
}

const startOf = ({ lines }: Log): number => asTime(lines.at(0)?.timestamp);

/**
 * Joins the files of one thread. With a paginated history, a later file refers to the turns that a revert kept, and
 * copies nothing. The reverted turns were paid for, so they stay.
 */
function joinFiles(files: readonly Log[]): Log {
  const parts: Log[] = [];
  for (const log of files.toSorted((a, b) => startOf(a) - startOf(b))) {
    const last = parts.at(-1);
    if (!last || (log.meta.history_mode === 'paginated' && startOf(log) > startOf(last))) parts.push(log);
    // Of two copies of a resumed thread, the longer holds the other.
    else if (log.lines.length > last.lines.length) parts[parts.length - 1] = log;
  }
  return { ...parts[0], lines: parts.flatMap(({ lines }) => lines) };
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
    const logs: ReadonlyMap<unknown, Log> = rollup(files.map(readLog), joinFiles, ({ id }) => id);
    const threads = new Map<unknown, Thread>();
    const waitsByThread: SpanRecord[][] = [];
    for (const log of logs.values()) {
      const { id, file, meta } = log;
      const { conversation, waits } = new Rollout(log, countInherited(log, logs, warnings));
      waitsByThread.push(waits);
      const isAuxiliary = isReviewer(meta);
      const role = isAuxiliary ? 'Approval reviewer' : meta.agent_role;
      threads.set(id, { id, file, conversation, isAuxiliary, name: asString(meta.agent_nickname ?? role) });
    }
    const all = [...threads.values()];
    const metaOf = ({ id }: Thread): JsonObject => logs.get(id)?.meta ?? {};
    for (const thread of all) {
      const parent = threads.get(parentThreadId(metaOf(thread)));
      if (parent) linkToParent(thread, parent, agentPath(metaOf(thread)));
      if (parent && isReviewer(metaOf(thread))) waitForReviews(parent, thread);
    }
    resolveWaits(
      waitsByThread.flat(),
      group(all, (thread) => agentPath(metaOf(thread))),
    );
    const spawned = all.flatMap(({ conversation }) => conversation.toolCalls().filter(startsAgent));
    const found = all.filter((thread) => thread.parent && !isReviewer(metaOf(thread)));
    warnings.count(MISSING_SUBAGENTS, spawned.length - found.length);
    return joinThreads(all);
  },
};
