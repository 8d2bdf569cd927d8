/**
 * Reads the traces and spans that the OpenAI Agents SDK exports without OpenTelemetry.
 *
 *   {"object": "trace", "id": "t1", "workflow_name": "Support"}
 *   {"object": "trace.span", "id": "s1", "trace_id": "t1", "span_data": {"type": "agent", "name": "Triage"}}
 */
import type { SpanKind, SpanRecord } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import { asObject, asObjects, asString, asTime, type JsonObject } from '../../values.ts';
import { matchingObjects, type Reader, TraceCollector, toLabels } from '../reader.ts';

const KINDS = new Map<unknown, SpanKind>([
  ['agent', 'agent'],
  ['generation', 'llm'],
  ['response', 'llm'],
  ['function', 'tool'],
  ['handoff', 'tool'],
]);

const isItem = ({ object }: JsonObject): boolean => object === 'trace' || object === 'trace.span';

const itemsIn = (value: JsonObject): JsonObject[] =>
  isItem(value) ? [value] : asObjects(value.data).filter(isItem);

function readSpan(item: JsonObject): SpanRecord {
  const data = asObject(item.span_data);
  const kind = KINDS.get(data.type) ?? 'other';
  const response = asObject(data.response ?? asObjects(data.output)[0]);
  // Turns and tasks are exported as custom spans, and hold the only usage where response spans have none.
  const usage = data.usage ?? response.usage ?? asObject(data.data).usage;
  const to = asString(data.to_agent);
  return {
    id: asString(item.id) ?? '',
    parentId: asString(item.parent_id),
    name: to ? `handoff to ${to}` : (asString(data.name ?? data.type) ?? 'span'),
    kind,
    start: asTime(item.started_at),
    end: asTime(item.ended_at),
    error: item.error ? (asString(asObject(item.error).message) ?? 'Error') : undefined,
    agent: kind === 'agent' ? asString(data.name) : undefined,
    agentSource: 'agent span names',
    to,
    model: asString(data.model ?? response.model),
    responseModel: asString(response.model),
    usage: readProviderUsage(usage) ?? readProviderUsage(response.usage),
    input: data.input,
    output: data.output ?? response.output,
  };
}

export const openAiAgents: Reader = {
  format: 'openai-agents',
  matches: (value) => itemsIn(value).length > 0,
  read(files, warnings) {
    const traces = new TraceCollector();
    for (const [value, { path }] of matchingObjects(files, openAiAgents, warnings))
      for (const item of itemsIn(value)) {
        if (item.object === 'trace.span') {
          traces.add(asString(item.trace_id) ?? path, readSpan(item), path);
          continue;
        }
        const trace = traces.trace(asString(item.id) ?? path);
        trace.name = asString(item.workflow_name);
        trace.labels = [...toLabels({ group_id: item.group_id }), ...toLabels(item.metadata, 'metadata.')];
      }
    return traces.all();
  },
};
