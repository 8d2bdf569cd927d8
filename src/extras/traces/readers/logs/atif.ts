/**
 * Reads Harbor's Agent Trajectory Interchange Format. A trial is one run of a task. Its folder has the rewards in
 * `result.json`, and the steps in `agent/trajectory.json`:
 *
 *   {"schema_version": "ATIF-v1.4", "agent": {"name": "coder"}, "steps": [
 *     {"source": "agent", "message": "…", "metrics": {…}, "tool_calls": [{"tool_call_id": "c1", …}],
 *      "observation": {"results": [{"source_call_id": "c1", "content": "…"}]}}]}
 *
 * A trajectory may continue in another file, and a result may refer to a subagent's trajectory. A thread is one
 * agent's trajectory with its continuations, and a trace is a thread with those of its subagents.
 */
import { group } from 'd3';
import { isTableFileName } from '../../../../input/traceLimits.ts';
import type { SpanRecord, TraceRecord } from '../../model.ts';
import { createUsage } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  getOrCreate,
  type JsonObject,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { matchingObjects, type Reader, toLabels } from '../reader.ts';
import { isAtifVariant, toStandardAtif } from './atifVariant.ts';
import { addRunUsage, Conversation } from './conversation.ts';
import { joinThreads, MISSING_SUBAGENTS, type Thread } from './threads.ts';

/** A file's trajectory, or one that is embedded in it. */
interface Trajectory {
  id: string;
  file: string;
  json: JsonObject;
}

/** Finds the trajectory that a reference in `file` points to. */
type Resolve = (file: string, reference: JsonObject) => Trajectory | undefined;

const TRIAL_TRAJECTORY = /agent\/trajectory[^/]*\.json$/;
const TRIAL_RESULT = 'result.json';

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);
const isTrajectory = (value: JsonObject): boolean =>
  Boolean(asString(value.schema_version)?.startsWith('ATIF')) && Array.isArray(value.steps);
const agentName = ({ agent }: JsonObject): string => asString(asObject(agent).name) ?? 'agent';

/** A trial's folder also holds the agent's own logs, which would count the same run again. */
export function dropTrialCopies<T extends { name: string }>(files: readonly T[], warnings: Warnings): T[] {
  const paths = files.map(({ name }) => name.replaceAll('\\', '/'));
  const all = new Set(paths);
  const trials = new Set(
    paths
      .filter((path) => TRIAL_TRAJECTORY.test(path))
      .map((path) => path.replace(TRIAL_TRAJECTORY, ''))
      .filter((trial) => all.has(trial + TRIAL_RESULT)),
  );
  const isCopy = (path: string): boolean => {
    for (let folder = folderOf(path); ; folder = folderOf(folder.slice(0, -1))) {
      if (trials.has(folder)) return path !== folder + TRIAL_RESULT && !TRIAL_TRAJECTORY.test(path);
      if (folder === '') return false;
    }
  };
  const kept = files.filter(({ name }, index) => isTableFileName(name) || !isCopy(paths[index]));
  warnings.count('Other files of Harbor trials, which are left out', files.length - kept.length);
  return kept;
}

function createResolver(trajectories: readonly Trajectory[]): Resolve {
  // By the trajectory's own id, which is its file's path if it is the first there, and by "file trajectory_id".
  const byKey = new Map<string, Trajectory>();
  for (const trajectory of trajectories) {
    const { id, file, json } = trajectory;
    byKey.set(id, trajectory);
    if (json.trajectory_id) byKey.set(`${file} ${asString(json.trajectory_id)}`, trajectory);
  }
  // A path may be absolute on the machine that ran the trial, but the file lies beside the one that names it.
  return (file, { trajectory_id: id, trajectory_path: path }) =>
    byKey.get(`${file} ${asString(id)}`) ?? byKey.get(folderOf(file) + asString(path)?.split('/').at(-1));
}

const continuationOf = ({ file, json }: Trajectory, resolve: Resolve): Trajectory | undefined =>
  resolve(file, { trajectory_path: json.continued_trajectory_ref });

/** Adds a model call, or a message unless `isCall`. Returns the tool calls that it starts, by their ids. */
function addAgentStep(
  conversation: Conversation,
  step: JsonObject,
  json: JsonObject,
  isCall: boolean,
): Map<unknown, SpanRecord> {
  const agent = agentName(json);
  const metrics = asObject(step.metrics);
  const model = asString(step.model_name ?? asObject(json.agent).model_name);
  const cacheWrite = asObject(metrics.extra).cache_creation_input_tokens;
  conversation.add({
    kind: isCall ? 'llm' : 'message',
    name: isCall ? (model ?? 'Model call') : 'Message',
    agent,
    model,
    usage: createUsage(metrics.prompt_tokens, metrics.completion_tokens, metrics.cached_tokens, cacheWrite),
    cost: asNumber(metrics.cost_usd) || undefined,
    output: contentText(step.message),
    // Some agents keep their commands in the text, and only the observation shows that any ran.
    requestsTool: asObjects(asObject(step.observation).results).length > 0,
  });
  return new Map(
    asObjects(step.tool_calls).map(({ tool_call_id: id, function_name: name, arguments: input }) => [
      id,
      conversation.startTool(id, agent, asString(name), input),
    ]),
  );
}

/** A result without a call id answers the step's last call. Returns the call if it is among the step's `tools`. */
function finishToolCall(
  conversation: Conversation,
  result: JsonObject,
  tools?: ReadonlyMap<unknown, SpanRecord>,
): SpanRecord | undefined {
  const callId = result.source_call_id ?? [...(tools?.keys() ?? [])].at(-1);
  conversation.finishTool(callId, contentText(result.content), result.success === false);
  const tool = tools?.get(callId);
  // Only the format in `atifVariant.ts` gives a result a time of its own.
  const time = asTime(result.timestamp);
  if (tool && Number.isFinite(time)) Object.assign(tool, { start: time, end: time });
  return tool;
}

/** Adds a trajectory's own steps. Returns its references to subagents, each with the tool call that started it. */
function addSteps(
  conversation: Conversation,
  json: JsonObject,
  warnings: Warnings,
): [JsonObject, SpanRecord][] {
  // A copied step repeats one of another trajectory, where it is counted.
  const steps = asObjects(json.steps).filter((step) => !step.is_copied_context);
  const recordsUsage = steps.some(({ metrics }) => metrics);
  const references: [JsonObject, SpanRecord][] = [];
  let timestamp = steps.find((step) => step.timestamp)?.timestamp;
  for (const step of steps) {
    // Prompts often have no time of their own.
    timestamp = step.source === 'agent' ? step.timestamp : (step.timestamp ?? timestamp);
    conversation.advance(asTime(timestamp));
    if (step.source === 'user')
      conversation.add({
        kind: 'human',
        name: 'User message',
        agent: 'User',
        output: contentText(step.message),
      });
    // Converters write each part of one reply as a step, and put the usage on one of them.
    const looksLikeCall = Boolean(step.metrics) || !recordsUsage;
    const calls = asNumber(step.llm_call_count) ?? (looksLikeCall ? 1 : 0);
    const tools = step.source === 'agent' ? addAgentStep(conversation, step, json, calls > 0) : undefined;
    if (calls > 1) warnings.count('Steps that sum several model calls and count as one');
    for (const result of asObjects(asObject(step.observation).results)) {
      const tool = finishToolCall(conversation, result, tools);
      const subagents = asObjects(result.subagent_trajectory_ref);
      if (subagents.length === 0) continue;
      // The framework itself starts some subagents, such as those that summarize the context.
      const launch =
        tool ?? conversation.add({ kind: 'other', name: 'Start subagents', agent: agentName(json) });
      for (const reference of subagents) references.push([reference, launch]);
    }
  }
  return references;
}

/** The totals of a run stand in where its steps have no usage, and are otherwise a check. */
function addTotals(trace: TraceRecord, json: JsonObject, warnings: Warnings): void {
  const totals = asObject(json.final_metrics);
  const usage = createUsage(
    totals.total_prompt_tokens,
    totals.total_completion_tokens,
    totals.total_cached_tokens,
  );
  const input = trace.spans.reduce((sum, span) => sum + (span.usage?.input ?? 0), 0);
  trace.cost = asNumber(totals.total_cost_usd) || undefined;
  if (usage && input === 0)
    addRunUsage(trace, { agent: agentName(json), usage, model: asString(asObject(json.agent).model_name) });
  else
    warnings.count(
      'Input tokens in a trajectory’s totals that no step records and that are left out',
      (usage?.input ?? 0) - input,
    );
}

function addResult(trace: TraceRecord, result: JsonObject): void {
  trace.name = asString(result.trial_name) ?? trace.name;
  trace.outcome = asString(asObject(result.exception_info).exception_type);
  const rewards = toLabels(asObject(result.verifier_result).rewards, 'score.');
  // An agent that runs out of time is still verified, and may have solved the task.
  trace.failed = trace.outcome !== undefined && rewards.length === 0;
  trace.labels = [
    ...toLabels({ task: result.task_name, 'harbor.agent': asObject(result.agent_info).name }),
    ...rewards,
  ];
}

/** `results` are by the folder of their trial. */
function addResults(
  traces: readonly TraceRecord[],
  results: ReadonlyMap<string | undefined, JsonObject>,
  warnings: Warnings,
): void {
  const used = new Set<JsonObject>();
  for (const trace of traces) {
    const result = results.get(trace.file?.replace(TRIAL_TRAJECTORY, ''));
    if (!result) continue;
    addResult(trace, result);
    used.add(result);
  }
  warnings.count(
    'Harbor trials without a trajectory, which are left out of all figures',
    results.size - used.size,
  );
}

/** What is collected while trajectories are read into threads. */
interface Threading {
  resolve: Resolve;
  /** A trajectory and its continuations map to the same thread. */
  threads: Map<Trajectory, Thread>;
  /** For a subagent's trajectory, the thread and the tool call that started it. */
  parents: Map<Trajectory, Thread['parent']>;
  /** By the thread's id. The last part has the totals of the run. */
  lastParts: Map<string, JsonObject>;
}

/** Reads a trajectory and its continuations into one thread. */
function readThread(first: Trajectory, threading: Threading, warnings: Warnings): void {
  const { resolve, threads, parents, lastParts } = threading;
  const { id, file, json } = first;
  const name = agentName(json);
  // Harbor's Terminus 2 compacts its context with three agents, such as "terminus-2-summarization-summary".
  const isAuxiliary = name.startsWith('terminus-2-summarization');
  const thread: Thread = { id, file, name, isAuxiliary, conversation: new Conversation(`${id} `) };
  let part: Trajectory | undefined = first;
  while (part && !threads.has(part)) {
    threads.set(part, thread);
    lastParts.set(id, part.json);
    for (const [reference, launch] of addSteps(thread.conversation, part.json, warnings)) {
      const child = resolve(part.file, reference);
      if (child) parents.set(child, { thread, launch });
      else warnings.count(MISSING_SUBAGENTS);
    }
    const continuation = continuationOf(part, resolve);
    if (part.json.continued_trajectory_ref && !continuation)
      warnings.count('Trajectories whose continuation is missing (add their folder)');
    part = continuation;
  }
}

/** A step has only one time, so the reply after a delegation would include the wait for the subagent. */
function separateWaits({ spans, untimed }: TraceRecord): void {
  if (untimed) return;
  const subagents = group(
    spans.filter(({ kind }) => kind === 'agent'),
    ({ parentId }) => parentId,
  );
  let launches: SpanRecord[] = [];
  for (const span of spans) {
    if (subagents.has(span.id)) launches.push(span);
    if (span.kind === 'tool' || span.kind === 'other') continue;
    for (const launch of launches.filter(({ parentId }) => parentId === span.parentId))
      for (const { id, end } of subagents.get(launch.id) ?? []) {
        if (end > span.end) continue;
        launch.awaits = [...(launch.awaits ?? []), id];
        launch.end = Math.max(launch.end, end);
        span.start = Math.max(span.start, end);
      }
    launches = [];
  }
}

/** Joins each run's threads into a trace. `embedders` has the trajectory around each embedded one. */
function readRuns(
  trajectories: readonly Trajectory[],
  embedders: ReadonlyMap<Trajectory, Trajectory>,
  warnings: Warnings,
): TraceRecord[] {
  const resolve = createResolver(trajectories);
  const threading: Threading = { resolve, threads: new Map(), parents: new Map(), lastParts: new Map() };
  const continuations = new Set(trajectories.map((one) => continuationOf(one, resolve)));
  for (const trajectory of trajectories)
    if (!continuations.has(trajectory)) readThread(trajectory, threading, warnings);
  const { threads, parents, lastParts } = threading;
  for (const [trajectory, thread] of threads) {
    // An embedded trajectory that no step refers to belongs to the one around it.
    const embedder = embedders.get(trajectory);
    const outer = embedder && threads.get(embedder);
    thread.parent ??= parents.get(trajectory) ?? (outer && { thread: outer });
  }
  const traces = joinThreads([...new Set(threads.values())]);
  for (const trace of traces) {
    separateWaits(trace);
    addTotals(trace, lastParts.get(trace.id) ?? {}, warnings);
  }
  return traces;
}

export const atif: Reader = {
  format: 'atif',
  matches: (value) =>
    isTrajectory(value) || isAtifVariant(value) || ('trial_name' in value && 'verifier_result' in value),
  read(files, warnings) {
    const trajectories: Trajectory[] = [];
    const embedders = new Map<Trajectory, Trajectory>();
    const results = new Map<string | undefined, JsonObject>();
    const byFile = new Map<string, Trajectory[]>();
    const add = (json: JsonObject, file: string): Trajectory => {
      // Session ids repeat across trials and among subagents, so the path identifies a trajectory.
      const siblings = getOrCreate(byFile, file, () => []);
      const trajectory = { id: siblings.length > 0 ? `${file} #${siblings.length + 1}` : file, file, json };
      siblings.push(trajectory);
      trajectories.push(trajectory);
      for (const inner of asObjects(json.subagent_trajectories)) embedders.set(add(inner, file), trajectory);
      return trajectory;
    };
    for (const [json, { path }] of matchingObjects(files, atif, warnings)) {
      if (isTrajectory(json)) add(json, path);
      else if (isAtifVariant(json)) {
        add(toStandardAtif(json), path);
        warnings.count('Trajectories read as ATIF although their schema_version does not start with “ATIF”');
      } else results.set(folderOf(path), json);
    }
    const traces = readRuns(trajectories, embedders, warnings);
    addResults(traces, results, warnings);
    return traces;
  },
};
