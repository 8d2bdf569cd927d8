/**
 * Reads LangSmith's runs, which is what it calls spans. They come one a line, in a list, nested in `child_runs`, or in
 * the batches that the client sends.
 *
 *   {"id": "r2", "trace_id": "r1", "parent_run_id": "r1", "run_type": "llm", "start_time": "…", "outputs": {…}}
 */
import type { Label, SpanRecord, Usage } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import { asNumber, asObject, asObjects, asString, asTime, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { kindNamed, SpanAttributes } from '../attributes/collect.ts';
import { interpretSpan } from '../attributes/interpret.ts';
import { type JsonFile, objectsOf, type Reader, TraceCollector, toLabels } from '../reader.ts';

const isRun = (value: JsonObject): boolean => typeof value.run_type === 'string' && 'start_time' in value;

/** The objects that may be runs: the value itself, its list of `runs`, or the posts and patches of a batch. */
function runsIn(value: JsonObject): JsonObject[] {
  if (isRun(value)) return [value];
  const isBatch = Boolean(value.post || value.patch);
  return asObjects(value.runs ?? (isBatch ? [value.post, value.patch].flat() : [value]));
}

const withoutNulls = (object: unknown): JsonObject =>
  Object.fromEntries(Object.entries(asObject(object)).filter(([, value]) => value !== null));

function mergeRun(earlier: JsonObject, later: JsonObject): JsonObject {
  const metadata = {
    ...asObject(asObject(earlier.extra).metadata),
    ...asObject(asObject(later.extra).metadata),
  };
  return { ...earlier, ...withoutNulls(later), extra: { metadata } };
}

/** The client sends a run's start as a "post", and its end and output later as a "patch" with the same id. */
function collectRuns(files: readonly JsonFile[], warnings: Warnings): { run: JsonObject; path: string }[] {
  const runs = new Map<unknown, { run: JsonObject; path: string }>();
  for (const { path, values } of files)
    for (const value of values)
      for (const run of objectsOf(value).flatMap(runsIn)) {
        const key = run.id ?? run;
        const earlier = runs.get(key);
        if (earlier) earlier.run = mergeRun(earlier.run, run);
        else runs.set(key, { run, path });
      }
  const complete = [...runs.values()].filter(({ run }) => isRun(run));
  warnings.count(
    'Records skipped because they are no run, or only the end of one',
    runs.size - complete.length,
  );
  return complete;
}

/** The server adds token counts to a run. A run saved by the client has them only in its output. */
function readUsage(run: JsonObject): Usage | undefined {
  const outputs = asObject(run.outputs);
  const [generation] = asObjects([outputs.generations].flat(2));
  const message = asObject(generation?.message);
  const modelOutput = asObject(outputs.llm_output ?? outputs.llmOutput);
  const candidates = [
    { ...run, prompt_tokens_details: run.prompt_token_details },
    outputs.usage_metadata,
    asObject(message.kwargs ?? message).usage_metadata,
    modelOutput.token_usage ?? modelOutput.tokenUsage,
    outputs.usage,
  ];
  return candidates.map(readProviderUsage).find(Boolean);
}

function readRun(run: JsonObject, parentId?: string): SpanRecord {
  const header = {
    id: asString(run.id) ?? '',
    parentId: asString(run.parent_run_id) ?? parentId,
    name: asString(run.name) ?? 'run',
    start: asTime(run.start_time),
    end: asTime(run.end_time),
    error: asString(run.error),
  };
  const attributes = new SpanAttributes()
    .add('metadata', asObject(run.extra).metadata)
    .add('langsmith.span.kind', run.run_type);
  const span = interpretSpan(header, attributes, kindNamed(run.run_type));
  span.usage = readUsage(run);
  span.cost = asNumber(run.total_cost) || undefined;
  span.input = run.inputs;
  span.output = run.outputs;
  return span;
}

function runLabels(run: JsonObject): Label[] {
  const scores = Object.entries(asObject(run.feedback_stats)).map(([name, stats]) => [
    name,
    asObject(stats).avg,
  ]);
  return [
    ...toLabels({ task: run.reference_example_id, 'langsmith.session_id': run.session_id }),
    ...toLabels(Object.fromEntries(scores), 'score.'),
  ];
}

export const langSmith: Reader = {
  format: 'langsmith',
  matches: (value) => runsIn(value).some(isRun),
  read(files, warnings) {
    const traces = new TraceCollector();
    const add = (run: JsonObject, path: string, outerTraceId?: string, parentId?: string): void => {
      const idIfRoot = run.parent_run_id ? undefined : asString(run.id);
      const traceId = asString(run.trace_id) ?? outerTraceId ?? idIfRoot ?? path;
      const span = traces.add(traceId, readRun(run, parentId), path);
      if (!span.parentId) traces.trace(traceId).labels = runLabels(run);
      for (const child of asObjects(run.child_runs)) add(child, path, traceId, span.id);
    };
    for (const { run, path } of collectRuns(files, warnings)) add(run, path);
    return traces.all();
  },
};
