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

const BOOKKEEPING = new Set<unknown>([
  'system',
  'change_agent_state',
  'recall',
  'null',
  'condensation',
  'agent_state_changed',
]);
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
  private readonly responses = new Set<unknown>();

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
    // The observation 'delegate' is the result of a delegation, so control returns to the agent before.
    if (event.observation === 'delegate') {
      if (this.agents.length > 1) this.agents.pop();
    } else if (failed && typeof event.cause !== 'number')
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
    if (!response.id || !this.responses.has(response.id))
      conversation.add({
        kind: 'llm',
        name: 'Model call',
        agent,
        model: asString(response.model),
        usage: readProviderUsage(response.usage),
        output: thought || event.message,
      });
    this.responses.add(response.id);
    if (event.action === 'delegate') {
      const to = asString(input.agent) ?? 'delegate';
      conversation.add({ kind: 'tool', name: 'delegate', agent, to, input, output: input.inputs });
      agents.push(to);
    } else if (metadata.function_name || !REPLIES.has(event.action))
      conversation.startTool(event.id, agent, asString(metadata.function_name ?? event.action), input);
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

export const openHands: Reader = {
  format: 'openhands',
  matches: (value) => isEvent(value) || eventsIn(value).length > 0,
  // Runs are yielded for every layout. Those of the layouts that a file does not have are empty, and are dropped later.
  *read(files) {
    // A session folder has one file per event.
    const singles: JsonObject[] = [];
    for (const { name, path, values } of files) {
      const items = [...values].flatMap((value) => (eventsIn(value).length > 0 ? [value] : value));
      const lines = asObjects(items).filter(isEvent);
      if (lines.length === 1) singles.push(lines[0]);
      else yield { ...readRun(lines, name), file: path };
      for (const item of items) {
        const { instance_id: task, report } = asObject(item);
        const labels = toLabels({ task, 'score.resolved': asObject(report).resolved });
        yield { ...readRun(eventsIn(item), asString(task) ?? name), file: path, labels };
      }
    }
    yield readRun(
      singles.toSorted((a, b) => asTime(a.timestamp) - asTime(b.timestamp)),
      'OpenHands session',
    );
  },
};
