/**
 * Reads the event streams of OpenHands, in which an agent's action is followed by the environment's observation. A
 * file holds one event, the events of one run, or evaluation results with one run per line. An observation's
 * `cause` is the id of its action:
 *
 *   {"id": 4, "source": "agent", "timestamp": "…", "action": "run", "args": {"command": "ls"}}
 *   {"id": 5, "source": "agent", "timestamp": "…", "observation": "run", "cause": 4, "content": "…"}
 */
import type { TraceRecord } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import {
  asObject,
  asObjects,
  asString,
  asTime,
  contentText,
  isObject,
  type JsonObject,
} from '../../values.ts';
import { Conversation } from './conversation.ts';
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
  'source' in value && 'timestamp' in value && ('action' in value || 'observation' in value);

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
    const answersAction = typeof event.cause === 'number';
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
    else this.conversation.finishTool(event.cause, output, failed);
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

function readRun(events: readonly JsonObject[], name: string): TraceRecord {
  const run = new Run();
  // An event that occurs twice counts once.
  const unique = new Map(
    events.map((event, index) => [`${asString(event.id) ?? index} ${asString(event.timestamp)}`, event]),
  );
  for (const event of unique.values()) run.add(event);
  return run.conversation.finish(name);
}

/** A list of events, or an evaluation result with its task and score. Anything else gives an empty run. */
function readNestedRun(item: unknown, fileName: string): TraceRecord {
  const { instance_id: task, report } = asObject(item);
  const labels = toLabels({ task, 'score.resolved': asObject(report).resolved });
  return { ...readRun(eventsIn(item), asString(task) ?? fileName), labels };
}

export const openHands: Reader = {
  format: 'openhands',
  matches: (value) => isEvent(value) || eventsIn(value).length > 0,
  // Runs are yielded for every layout. Those of the layouts that a file does not have are empty, and are dropped later.
  *read(files) {
    // A session folder has one file per event.
    const loneEvents: JsonObject[] = [];
    for (const { name, path, values } of files) {
      // A list of events stays whole, and any other list, such as one of results, is flattened.
      const items = [...values].flatMap((value) => (eventsIn(value).length > 0 ? [value] : value));
      const topLevelEvents = asObjects(items).filter(isEvent);
      if (topLevelEvents.length === 1) loneEvents.push(topLevelEvents[0]);
      else yield { ...readRun(topLevelEvents, name), file: path };
      for (const item of items) yield { ...readNestedRun(item, name), file: path };
    }
    loneEvents.sort((a, b) => asTime(a.timestamp) - asTime(b.timestamp));
    yield readRun(loneEvents, 'OpenHands session');
  },
};
