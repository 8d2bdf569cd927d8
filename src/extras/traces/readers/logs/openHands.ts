/**
 * Reads the event streams of OpenHands, in which an agent's action is followed by the environment's observation. A
 * file holds one event, the events of one run, or evaluation results with one run per line. An observation's
 * `cause` is the id of its action:
 *
 *   {"id": 4, "source": "agent", "timestamp": "…", "action": "run", "args": {"command": "ls"}}
 *   {"id": 5, "source": "agent", "timestamp": "…", "observation": "run", "cause": 4, "content": "…"}
 */
import { group, sum } from 'd3';
import type { TraceRecord } from '../../model.ts';
import { addUsage, emptyUsage, readProviderUsage } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  isObject,
  type JsonObject,
} from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { addRunUsage, Conversation } from './conversation.ts';
import {
  convertSdkEvents,
  findMetrics,
  isSdkEvent,
  SUBAGENT_METRICS,
  toProviderUsage,
} from './openHandsSdk.ts';
import { objectsOf, type Reader, toLabels } from '../reader.ts';

/** Actions and observations that involve no work, and are skipped. */
const BOOKKEEPING = new Set<unknown>([
  'system',
  'change_agent_state',
  'recall',
  'null',
  'condensation',
  'agent_state_changed',
]);
/** Actions that answer the user. They are tool calls only if the model made them through a function. */
const REPLIES = new Set<unknown>(['message', 'finish', 'reject']);

const isEvent = (value: JsonObject): boolean =>
  isSdkEvent(value) ||
  ('source' in value && 'timestamp' in value && ('action' in value || 'observation' in value));

/** The SDK's `base_state.json`. */
const isState = ({ stats }: JsonObject): boolean => isObject(asObject(stats).usage_to_metrics);

/** Evaluation output keeps each run's events under `history`. */
const eventsIn = (value: unknown): JsonObject[] =>
  objectsOf(isObject(value) ? value.history : value).filter(isEvent);

class Run {
  readonly conversation = new Conversation();
  /** The chain of delegation. The last agent is the active one. */
  private readonly agents = ['agent'];
  private readonly seenResponseIds = new Set<unknown>();

  add(event: JsonObject): void {
    if (BOOKKEEPING.has(event.action ?? event.observation)) return;
    this.conversation.advance(asTime(event.timestamp));
    if (event.observation) this.addObservation(event);
    else if (event.source === 'agent') this.addAction(event);
    else if (event.source === 'user' && this.agents.length === 1)
      this.conversation.add({
        kind: 'human',
        name: 'User message',
        agent: 'User',
        output: asObject(event.args).content ?? event.message,
      });
  }

  private addObservation(event: JsonObject): void {
    const output = contentText(event.content);
    const failed = event.observation === 'error';
    const answersAction = asString(event.cause) !== undefined;
    // The code is −1 while a command still runs.
    const { metadata, exit_code = asObject(metadata).exit_code } = asObject(event.extras);
    // The observation 'delegate' is the result of a delegation, so control returns to the agent before.
    if (event.observation === 'delegate') {
      if (this.agents.length > 1) this.agents.pop();
    } else if (failed && !answersAction)
      this.conversation.add({
        kind: 'other',
        name: 'Error',
        agent: this.agents.at(-1),
        error: output || 'Error',
      });
    else this.conversation.finishTool(event.cause, output, failed || Boolean(asNumber(exit_code)));
  }

  private addAction(event: JsonObject): void {
    const { conversation, agents } = this;
    const agent = agents[agents.length - 1];
    const metadata = asObject(event.tool_call_metadata);
    const response = asObject(metadata.model_response);
    const { thought, ...input } = asObject(event.args);
    // One response can request several tools, and is repeated on each.
    if (!response.id || !this.seenResponseIds.has(response.id))
      conversation.add({
        kind: 'llm',
        name: 'Model call',
        agent,
        model: asString(response.model),
        usage: readProviderUsage(response.usage),
        output: thought || event.message,
      });
    this.seenResponseIds.add(response.id);
    if (event.action === 'delegate') {
      const to = asString(input.agent) ?? 'delegate';
      conversation.add({ kind: 'tool', name: 'delegate', agent, to, input, output: input.inputs });
      agents.push(to);
    } else if (metadata.function_name || !REPLIES.has(event.action)) {
      const tool = conversation.startTool(
        event.id,
        agent,
        asString(metadata.function_name ?? event.action),
        input,
      );
      tool.mayNeedApproval = (input.confirmation_state ?? 'confirmed') !== 'confirmed';
    }
  }
}

/** Adds the SDK's recorded cost, and its total usage in case the calls have none. */
function addMetrics(trace: TraceRecord, byUse: JsonObject, warnings: Warnings): void {
  const metrics = Object.keys(byUse).flatMap((use) =>
    SUBAGENT_METRICS.test(use) ? [] : [asObject(byUse[use])],
  );
  warnings.count(
    'OpenHands subagents, which count only as traces of their own',
    Object.keys(byUse).length - metrics.length,
  );
  trace.cost = sum(metrics, ({ accumulated_cost }) => asNumber(accumulated_cost)) || undefined;
  const usages = metrics.flatMap(
    (one) => readProviderUsage(toProviderUsage(asObject(one.accumulated_token_usage))) ?? [],
  );
  if (usages.length === 0 || trace.spans.some((span) => span.usage)) return;
  const usage = emptyUsage();
  for (const one of usages) addUsage(usage, one);
  addRunUsage(trace, { agent: 'agent', usage, model: asString(metrics[0].model_name) });
}

/** `state` is what was saved beside the events. */
function readRun(
  events: readonly JsonObject[],
  name: string,
  state: JsonObject,
  warnings: Warnings,
): TraceRecord {
  const run = new Run();
  // An event that occurs twice counts once.
  const unique = new Map(
    events.map((event, index) => [`${asString(event.id) ?? index} ${asString(event.timestamp)}`, event]),
  );
  for (const event of convertSdkEvents([...unique.values()], state)) run.add(event);
  const trace = run.conversation.finish(name);
  if (events.some(isSdkEvent)) addMetrics(trace, findMetrics(events, state), warnings);
  if (events.some(({ kind }) => kind === 'ACPToolCallEvent'))
    warnings.count('OpenHands runs of an external agent (ACP), whose own calls are not read');
  return trace;
}

/** A list of events, or an evaluation result with its task and score. Anything else gives an empty run. */
function readNestedRun(item: unknown, fileName: string, warnings: Warnings): TraceRecord {
  const { instance_id: task, report } = asObject(item);
  const labels = toLabels({ task, 'score.resolved': asObject(report).resolved });
  return { ...readRun(eventsIn(item), asString(task) ?? fileName, asObject(item), warnings), labels };
}

export const openHands: Reader = {
  format: 'openhands',
  matches: (value) => isEvent(value) || isState(value) || eventsIn(value).length > 0,
  // Runs are yielded for every layout. Those of the layouts that a file does not have are empty, and are dropped later.
  *read(files, warnings) {
    // A session's folder has one file per event in `events`, and may have its state beside that.
    const loose: { folder: string; value: JsonObject }[] = [];
    for (const { name, path, values } of files) {
      // A list of events stays whole, and any other list, such as one of results, is flattened.
      const items = [...values].flatMap((value) => (eventsIn(value).length > 0 ? [value] : value));
      const topLevelEvents = asObjects(items).filter(isEvent);
      const value = topLevelEvents.length === 1 ? topLevelEvents[0] : asObjects(items).find(isState);
      if (value) loose.push({ folder: path.slice(0, -name.length).replace(/events\/$/, ''), value });
      if (topLevelEvents.length > 1) yield { ...readRun(topLevelEvents, name, {}, warnings), file: path };
      for (const item of items) yield { ...readNestedRun(item, name, warnings), file: path };
    }
    for (const [folder, found] of group(loose, (one) => one.folder)) {
      const values = found.map(({ value }) => value);
      const events = values.filter(isEvent).sort((a, b) => asTime(a.timestamp) - asTime(b.timestamp));
      const trace = readRun(events, 'OpenHands session', asObject(values.find(isState)), warnings);
      yield { ...trace, id: folder || trace.id };
    }
  },
};
