/**
 * Reads evaluation logs of Inspect AI. Each sample of each epoch is one trace. A log's `eval`, here called `spec`,
 * describes the whole evaluation, and each sample has a flat list of events:
 *
 *   {"eval": {"task": "qa", …}, "samples": [{"id": 1, "epoch": 1, "scores": {"match": {"value": "C"}}, "events": [
 *     {"event": "span_begin", "id": "s1", "type": "agent", "name": "writer"},
 *     {"event": "model", "span_id": "s1", "output": {…}}, {"event": "span_end", "id": "s1"}]}]}
 */
import { group } from 'd3';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../../../engine/math/timeQueue.ts';
import { checkSpanCount } from '../../../../input/traceLimits.ts';
import { type Label, SPAN_NAME_SOURCE, type SpanRecord, type TraceRecord } from '../../model.ts';
import { readProviderUsage } from '../../usage.ts';
import { asNumber, asObject, asObjects, asString, asTime, isObject, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { transferRecipient } from '../attributes/interpret.ts';
import { readMessages } from '../logs/chat.ts';
import { matchingObjects, type Reader, toLabels } from '../reader.ts';
import { BridgedTools } from './inspectBridge.ts';

/** Inspect's values for correct, partly correct, incorrect and unanswered. */
const GRADES = new Map<unknown, number>([
  ['C', 1],
  ['P', 0.5],
  ['I', 0],
  ['N', 0],
]);
const ATTACHMENT = 'attachment://';
/** Less time than this before a model call's request is Inspect's own overhead, and no wait. */
const MIN_WAIT_SECONDS = 0.1;

const errorText = (error: unknown): string | undefined =>
  error ? (asString(error) ?? asString(asObject(error).message) ?? 'Error') : undefined;

/** The spans that overlap another of them in time. */
function findOverlapping(spans: readonly SpanRecord[]): SpanRecord[] {
  const sorted = spans.toSorted((a, b) => a.start - b.start);
  let latestEnd = -Infinity;
  return sorted.filter(({ start, end }, i) => {
    const overlaps = start < latestEnd || sorted[i + 1]?.start < (end || Infinity);
    latestEnd = Math.max(latestEnd, end || Infinity);
    return overlaps;
  });
}

/** Copies of an agent share its name. Runs that overlap in time get different ids, and a later run reuses a free one. */
function separateCopies(spans: readonly SpanRecord[]): void {
  const agents = spans.filter(({ kind }) => kind === 'agent');
  for (const [name, runs] of group(agents, (span) => span.name)) {
    const ids = new Set<string | undefined>(runs.map(({ id }) => id));
    // A span directly inside one of the same name is the same run, unless several run there at once.
    const ownRuns = [...group(runs, (span) => span.parentId)].flatMap(([parentId, siblings]) =>
      ids.has(parentId) ? findOverlapping(siblings) : siblings,
    );
    /** The copies so far, by the end of their latest run. */
    const copies = createTimeQueue();
    for (const run of ownRuns.toSorted((a, b) => a.start - b.start)) {
      const count = copies.times.length;
      // In a log without times, no runs overlap.
      const areAllBusy = count === 0 || earliestTime(copies) > run.start;
      const copy = areAllBusy ? count : dequeue(copies);
      enqueue(copies, run.end || Infinity, copy);
      run.agentId = copy === 0 ? name : `${name} (${copy + 1})`;
    }
  }
}

/**
 * Turns the events of one sample into spans. Those of scorers, which grade the sample afterwards, are left out.
 */
class Transcript {
  readonly spans: SpanRecord[] = [];
  scorerCalls = 0;
  cachedReplies = 0;
  delayedCalls = 0;
  /** Older logs mark a scorer with step events instead of a span. */
  private isScoring = false;
  /** The spans that have begun, by their id in the log. */
  private readonly open = new Map<unknown, SpanRecord>();
  /** Spans of the type "tool". Each becomes a tool call when the `tool` event within it is read. */
  private readonly unfilledToolSpans = new Set<SpanRecord>();
  private readonly scorerSpans = new Set<unknown>();
  private readonly bridged = new BridgedTools();
  private readonly attachments: JsonObject;
  /** Newer logs store each message once, and a model call's `input_refs` are ranges of this list. */
  private readonly messagePool: JsonObject[];

  constructor(sample: JsonObject) {
    this.attachments = asObject(sample.attachments);
    this.messagePool = asObjects(asObject(sample.events_data).messages);
    for (const event of asObjects(sample.events)) this.add(event, asString(event.span_id));
    this.addBridgedCalls(asObjects(sample.messages));
    separateCopies(this.spans);
  }

  /** Long texts are stored once per sample and referred to by their hash. */
  private resolve(value: unknown): unknown {
    if (typeof value === 'string')
      return value.startsWith(ATTACHMENT)
        ? (asString(this.attachments[value.slice(ATTACHMENT.length)]) ?? value)
        : value;
    if (Array.isArray(value)) return value.map((item) => this.resolve(item));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.resolve(item)]));
  }

  private push(
    event: JsonObject,
    fields: Pick<SpanRecord, 'name' | 'kind'> & Partial<SpanRecord>,
  ): SpanRecord {
    const span = {
      id: `event ${this.spans.length}`,
      start: asTime(event.timestamp),
      end: asTime(event.completed),
      error: errorText(event.error),
      ...fields,
    };
    checkSpanCount(this.spans.push(span));
    return span;
  }

  private add(event: JsonObject, parentId?: string): void {
    const kind = event.event;
    if (kind === 'span_begin') {
      this.begin(event);
    } else if (kind === 'span_end') {
      const span = this.open.get(event.id);
      if (span) span.end = asTime(event.timestamp);
    } else if (kind === 'step' && event.type === 'scorer') {
      this.isScoring = event.action === 'begin';
    } else if (this.isScoring || this.scorerSpans.has(parentId)) {
      if (kind === 'model') this.scorerCalls += 1;
    } else if (kind === 'model') {
      this.addModelCall(event, parentId);
    } else if (kind === 'tool') {
      this.addToolCall(event, parentId);
    }
  }

  private begin(event: JsonObject): void {
    const { id, type, parent_id: parentId } = event;
    if (type === 'scorers' || type === 'scorer' || this.scorerSpans.has(parentId)) {
      this.scorerSpans.add(id);
      return;
    }
    const name = asString(event.name) ?? 'span';
    const span = this.push(event, {
      id: asString(id) ?? '',
      parentId: asString(parentId),
      name,
      kind: type === 'agent' ? 'agent' : 'other',
      agent: type === 'agent' ? name : undefined,
      agentSource: SPAN_NAME_SOURCE,
    });
    this.open.set(id, span);
    if (type === 'tool') this.unfilledToolSpans.add(span);
  }

  private inputOf({ input, input_refs: ranges }: JsonObject): JsonObject[] {
    if (!Array.isArray(ranges) || ranges.length === 0) return asObjects(input);
    return ranges.filter(Array.isArray).flatMap(([start, end]) => this.messagePool.slice(start, end));
  }

  /**
   * An event is dated from before the wait for a free connection and any retries, and `working_time` is the request
   * that succeeded. Gives the wait a span of its own, and returns the start of that request.
   */
  private separateWait(event: JsonObject, parentId?: string): number {
    const askedAt = asTime(event.timestamp);
    const sentAt = asTime(event.completed) - (asNumber(event.working_time) ?? Number.NaN);
    const hasWaited = sentAt - askedAt >= MIN_WAIT_SECONDS;
    if (!hasWaited) return askedAt;
    this.delayedCalls += 1;
    const name = 'Waiting for a connection or a retry';
    this.push(event, { parentId, name, kind: 'other', end: sentAt, error: undefined });
    return sentAt;
  }

  private addModelCall(event: JsonObject, parentId?: string): void {
    const input = this.inputOf(event);
    this.bridged.addModelCall(asTime(event.timestamp), input, parentId);
    this.addBridgedCalls(input);
    const output = asObject(event.output);
    const replies = asObjects(output.choices).map(({ message }) => message);
    // A reply from Inspect's own cache repeats the usage of the call that was made earlier.
    const isCached = event.cache === 'read';
    this.cachedReplies += Number(isCached);
    const usage = isCached ? undefined : output.usage;
    const seconds = isCached ? 0 : (asNumber(output.time) ?? Number.NaN);
    const start = isCached ? asTime(event.timestamp) : this.separateWait(event, parentId);
    const call = this.push(event, {
      parentId,
      name: isCached ? 'Cached reply' : (asString(event.model) ?? 'Model call'),
      kind: isCached ? 'message' : 'llm',
      start,
      end: asTime(event.completed) || start + seconds,
      fallbackAgent: 'solver',
      model: asString(event.model),
      responseModel: asString(output.model),
      usage: readProviderUsage(usage),
      cost: asNumber(asObject(usage).total_cost) || undefined,
      input: this.resolve(input.slice(-1)),
      output: this.resolve(replies),
    });
    this.bridged.addReply(call, asObject(replies.at(0)));
  }

  private addBridgedCalls(messages: readonly JsonObject[]): void {
    for (const { request, result, ...place } of this.bridged.takeAnswered(messages))
      this.push(result, {
        ...place,
        name: asString(request.function) ?? 'tool',
        kind: 'tool',
        input: this.resolve(request.arguments),
        output: this.resolve(result.content),
      });
  }

  private addToolCall(event: JsonObject, parentId?: string): void {
    this.bridged.forget(event.id);
    const name = asString(event.function) ?? 'tool';
    const call = {
      name,
      kind: 'tool' as const,
      input: this.resolve(event.arguments),
      output: this.resolve(event.result),
      error: errorText(event.error),
      to: transferRecipient(name, event.arguments),
    };
    // A tool's span holds both this event and the agent that the tool runs.
    const parent = this.open.get(parentId);
    const fillsParent = parent !== undefined && this.unfilledToolSpans.delete(parent);
    const tool = fillsParent ? Object.assign(parent, call) : this.push(event, { parentId, ...call });
    // Older logs nest the events of a tool.
    for (const nested of asObjects(event.events)) this.add(nested, tool.id);
  }
}

function sampleLabels(spec: JsonObject, sample: JsonObject): Label[] {
  const scores = Object.entries(asObject(sample.scores)).flatMap(([scorer, score]) => {
    const { value, answer } = asObject(score);
    // A scorer gives one grade, or an object of several by name.
    const values: [string, unknown][] = isObject(value) ? Object.entries(value) : [[scorer, value]];
    return values.map(([name, grade]) => ({ name, grade: GRADES.get(grade) ?? grade, answer }));
  });
  // A single score's answer is already in "inspect.answer".
  const answers = scores.length > 1 ? scores.map(({ name, answer }) => [name, answer]) : [];
  return [
    ...toLabels({ ...asObject(spec.metadata), ...asObject(sample.metadata) }, 'metadata.'),
    ...toLabels(spec.task_args, 'task_args.'),
    ...toLabels({
      task: [asString(asObject(spec.dataset).name), asString(sample.id)].filter(Boolean).join(' '),
      epoch: sample.epoch,
      'inspect.task': spec.task,
      'inspect.task_id': spec.task_id,
      'inspect.dataset': asObject(spec.dataset).name,
      'inspect.model': spec.model,
      'inspect.solver': spec.solver,
      'inspect.answer': scores.find(({ answer }) => answer)?.answer,
    }),
    ...toLabels(spec.solver_args, 'solver_args.'),
    ...toLabels(spec.model_generate_config, 'generate_config.'),
    ...toLabels(Object.fromEntries(scores.map(({ name, grade }) => [name, grade])), 'score.'),
    ...toLabels(Object.fromEntries(answers), 'inspect.answer.'),
  ];
}

function readSample(spec: JsonObject, sample: JsonObject, file: string, warnings: Warnings): TraceRecord {
  const name = `${asString(spec.task) ?? 'Task'}, sample ${asString(sample.id) ?? '?'}, epoch ${asString(sample.epoch) ?? 1}`;
  const transcript = new Transcript(sample);
  warnings.count('Model calls of scorers, which are left out', transcript.scorerCalls);
  warnings.count(
    'Replies from Inspect’s cache, which count as no call, tokens or cost',
    transcript.cachedReplies,
  );
  warnings.count(
    'Model calls that waited for a connection or a retry (a replay keeps the wait, so savings may be larger)',
    transcript.delayedCalls,
  );
  const hasEvents = transcript.spans.length > 0;
  return {
    ...(hasEvents ? { spans: transcript.spans } : readMessages(asObjects(sample.messages)).finish(name)),
    id: asString(sample.uuid) ?? name,
    name,
    file,
    labels: sampleLabels(spec, sample),
    outcome: errorText(sample.error),
    failed: Boolean(sample.error),
  };
}

export const inspect: Reader = {
  format: 'inspect',
  matches: (log) => isObject(log.eval) && 'task' in log.eval,
  *read(files, warnings) {
    for (const [log, { path }] of matchingObjects(files, inspect, warnings))
      for (const sample of asObjects(log.samples))
        yield readSample(asObject(log.eval), sample, path, warnings);
  },
};
