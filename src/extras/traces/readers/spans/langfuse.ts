/**
 * Reads traces from Langfuse's API and exports. Langfuse calls a span an observation:
 *
 *   {"id": "o1", "traceId": "t1", "type": "GENERATION", "startTime": "…", "model": "…", "usageDetails": {…}}
 *
 * Observations come singly, as a page of the API (`data`), or as the `observations` of a trace.
 */
import type { Label, SpanKind, SpanRecord, Usage } from '../../model.ts';
import { createUsage, readUsageBuckets, withTotal } from '../../usage.ts';
import {
  asNumber,
  asObject,
  asObjects,
  asString,
  asTime,
  type JsonObject,
  parseEmbedded,
} from '../../values.ts';
import { attributesOf, kindNamed } from '../attributes/collect.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { matchingObjects, type Reader, TraceCollector, toLabels } from '../reader.ts';

const OTEL_PARTS = ['attributes', 'resourceAttributes', 'scope'] as const;
type OtelPart = (typeof OTEL_PARTS)[number];

const isObservation = (value: JsonObject): boolean =>
  typeof value.type === 'string' &&
  ('startTime' in value || ('start_time' in value && 'parent_observation_id' in value));

/** The Python SDK's models have the API's fields in snake case. Nested values, such as metadata, keep their keys. */
function withApiKeys(object: JsonObject): JsonObject {
  if ('startTime' in object) return object;
  const toCamelCase = (key: string): string =>
    key.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [toCamelCase(key), value]));
}

function observationsOf(value: JsonObject): JsonObject[] {
  if (isObservation(value) && ('traceId' in value || 'trace_id' in value)) return [value];
  const lists = [value.observations, asObject(value.trace).observations, value.data];
  return lists.map(asObjects).find((list) => list.some(isObservation)) ?? [];
}

/**
 * Langfuse keeps a span's OpenTelemetry data in three objects of the metadata. Newer exports flatten them into keys
 * such as "attributes.gen_ai.agent.name".
 */
function splitMetadata(metadata: unknown): Record<OtelPart | 'custom', JsonObject> {
  const entries = Object.entries(asObject(parseEmbedded(metadata)));
  const isIn = (key: string, part: string): boolean => key === part || key.startsWith(`${part}.`);
  const [attributes, resourceAttributes, scope] = OTEL_PARTS.map((part) =>
    Object.fromEntries(
      entries
        .filter(([key]) => isIn(key, part))
        .flatMap(([key, value]) =>
          key === part
            ? Object.entries(asObject(parseEmbedded(value)))
            : [[key.slice(part.length + 1), value]],
        ),
    ),
  );
  const custom = Object.fromEntries(entries.filter(([key]) => !OTEL_PARTS.some((part) => isIn(key, part))));
  return { attributes, resourceAttributes, scope, custom };
}

/** Langfuse drops "details." from the names of counts that it passes on, so that they look like buckets of its own. */
function restoreDetailNames(buckets: unknown, attributes: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(asObject(parseEmbedded(buckets))).map(([key, count]) => [
      `gen_ai.usage.details.${key}` in attributes ? `details.${key}` : key,
      count,
    ]),
  );
}

function readUsage(observation: JsonObject, attributes: JsonObject): Usage | undefined {
  const legacy = asObject(observation.usage);
  const usage = createUsage(
    legacy.input ?? observation.inputUsage ?? observation.promptTokens,
    legacy.output ?? observation.outputUsage ?? observation.completionTokens,
  );
  const total = legacy.total ?? observation.totalUsage ?? observation.totalTokens;
  return (
    readUsageBuckets(restoreDetailNames(observation.usageDetails, attributes)) ?? withTotal(usage, total)
  );
}

/** Undefined for a plain span, whose kind is then guessed from its attributes. */
function observationKind({ type, output }: JsonObject): SpanKind | undefined {
  if (type !== 'SPAN') return kindNamed(type) ?? 'other';
  // Older LangChain integrations record a tool as a plain span that returns a tool message.
  return asObject(parseEmbedded(output)).type === 'tool' ? 'tool' : undefined;
}

function readObservation(observation: JsonObject): SpanRecord {
  const { attributes, resourceAttributes, scope, custom } = splitMetadata(observation.metadata);
  const start = asTime(observation.startTime);
  const header = {
    id: asString(observation.id) ?? '',
    parentId: asString(observation.parentObservationId),
    name: asString(observation.name) ?? 'observation',
    start,
    end: observation.type === 'EVENT' ? start : asTime(observation.endTime),
    error: observation.level === 'ERROR' ? (asString(observation.statusMessage) ?? 'Error') : undefined,
    scope: asString(scope.name),
  };
  const span = interpretSpan(
    header,
    attributesOf(attributes).addAll(custom, 'metadata.'),
    observationKind(observation),
  );
  // Langfuse's own fields take precedence over the OpenTelemetry attributes that it keeps in the metadata.
  const usage = readUsage(observation, attributes);
  // The attributes may have left the cached tokens out of the input, but this usage does not.
  if (usage) Object.assign(span, { usage, cacheBeside: false });
  const cost =
    observation.totalCost ?? observation.calculatedTotalCost ?? asObject(observation.costDetails).total;
  span.cost = asNumber(cost) || span.cost;
  span.model = asString(observation.model ?? observation.providedModelName) ?? span.model;
  span.input = observation.input ?? span.input;
  span.output = observation.output ?? span.output;
  span.resource = toLabels(resourceAttributes);
  span.isEmbedding ||= observation.type === 'EMBEDDING';
  return span;
}

function scoreLabels({ name, value, dataType, stringValue }: JsonObject): Label[] {
  // The number of a category is its position, or 0, and no measure of success.
  const score = dataType === 'CATEGORICAL' ? stringValue : value;
  return toLabels({ [asString(name) ?? 'unnamed']: score }, 'score.');
}

function traceLabels(header: JsonObject, scores: unknown): Label[] {
  const { release, version, environment, sessionId } = header;
  return [
    ...toLabels({ release, version, environment, 'session.id': sessionId }),
    ...toLabels(parseEmbedded(header.metadata), 'metadata.'),
    ...asObjects(scores).map(withApiKeys).flatMap(scoreLabels),
  ];
}

export const langfuse: Reader = {
  format: 'langfuse',
  matches: (value) => observationsOf(value).length > 0,
  read(files, warnings) {
    const traces = new TraceCollector();
    for (const [value, { path }] of matchingObjects(files, langfuse, warnings)) {
      // The trace's own fields, which are under `trace` or beside the observations. Empty if there are none.
      const header = withApiKeys(asObject(value.trace ?? (value.observations && value)));
      for (const observation of observationsOf(value).map(withApiKeys)) {
        const id = asString(observation.traceId ?? header.id) ?? path;
        traces.add(id, readObservation(observation), path);
        const trace = traces.trace(id);
        trace.name ??= asString(header.name ?? observation.traceName);
        trace.labels ??= traceLabels(header, value.scores ?? header.scores);
      }
    }
    return traces.all();
  },
};
