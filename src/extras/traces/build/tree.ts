/** The first steps of building a trace: links the records to a tree of spans, and resolves their times. */
import type { Span, SpanRecord } from '../model.ts';
import { asLabel } from '../values.ts';
import type { Warnings } from '../warnings.ts';

/** Spans with parents before children. `records[i]` is what the reader found for `spans[i]`. */
export interface SpanTree {
  spans: Span[];
  records: SpanRecord[];
}

const MAX_ERROR_LENGTH = 500;

/** Keeps the last copy of each span, unless only an earlier one is finished. */
function deduplicate(all: readonly SpanRecord[]): { unique: SpanRecord[]; byId: Map<string, number> } {
  const unique: SpanRecord[] = [];
  const byId = new Map<string, number>();
  for (const record of all) {
    const index = byId.get(record.id);
    if (index === undefined) {
      if (record.id) byId.set(record.id, unique.length);
      unique.push(record);
    } else if (!Number.isNaN(record.end) || Number.isNaN(unique[index].end)) unique[index] = record;
  }
  return { unique, byId };
}

/** LangGraph throws these to hand off or to wait for a person. Nothing has failed. */
const CONTROL_FLOW =
  /(?:^|\n|errors\.)(?:ParentCommand|GraphInterrupt|NodeInterrupt|GraphBubbleUp)(?:[:(\n]|$)|^Command\(graph=|^[[(]Interrupt\(/;

export const createSpan = (record: SpanRecord, parent: number): Span => ({
  id: record.id,
  name: asLabel(record.name),
  kind: record.kind,
  parent,
  participant: -1,
  start: record.start,
  end: record.end,
  unfinished: !(record.end >= record.start),
  hasUnrecordedTools: false,
  model: record.model && asLabel(record.model),
  responseModel: record.responseModel && asLabel(record.responseModel),
  provider: record.provider,
  server: record.server,
  calledAt: undefined,
  usage: record.usage,
  cost: record.cost,
  input: record.input,
  output: record.output,
  graphTask: record.graphTask,
  error:
    record.error && !CONTROL_FLOW.test(record.error) ? asLabel(record.error, MAX_ERROR_LENGTH) : undefined,
});

/** Links spans to their parents without recursion. Orphans become roots, and a cycle is cut at one link. */
export function buildTree(all: readonly SpanRecord[], warnings: Warnings): SpanTree {
  const { unique, byId } = deduplicate(all);
  warnings.count('Duplicate spans counted once', all.length - unique.length);
  const tree: SpanTree = { spans: [], records: [] };
  const visited = new Uint8Array(unique.length);
  // By index in `unique`, the index in the tree. It is -1 until the span has been added.
  const position = new Int32Array(unique.length).fill(-1);
  const chain: number[] = [];
  for (let first = 0; first < unique.length; first++) {
    // Climb to a root or to a span that was seen before, then add the chain from the top down.
    let at: number | undefined = first;
    while (at !== undefined && !visited[at]) {
      visited[at] = 1;
      chain.push(at);
      const parentId: string | undefined = unique[at].parentId;
      at = parentId ? byId.get(parentId) : undefined;
      if (parentId && at === undefined) warnings.count('Spans kept although their parent is missing');
    }
    let parent = at === undefined ? -1 : position[at];
    // A span that was visited but not yet added is on this very chain, so the links form a cycle.
    if (at !== undefined && parent < 0) warnings.count('Cycles of parent links that were cut');
    for (let index = chain.pop(); index !== undefined; index = chain.pop()) {
      tree.records.push(unique[index]);
      parent = tree.spans.push(createSpan(unique[index], parent)) - 1;
      position[index] = parent;
    }
  }
  return tree;
}

/** Fills in missing times and makes all relative to the earliest, which is returned. Null if there are none. */
export function resolveTimes(spans: readonly Span[], warnings: Warnings): number | null {
  let origin = Infinity;
  for (const span of spans) {
    if (Number.isNaN(span.start)) span.start = span.end;
    if (span.start < origin) origin = span.start;
  }
  const isTimed = origin < Infinity;
  for (const [index, span] of spans.entries()) {
    if (isTimed) {
      span.start -= origin;
      if (Number.isNaN(span.start)) span.start = span.parent < 0 ? 0 : spans[span.parent].start;
      span.end = span.unfinished ? span.start : span.end - origin;
    } else {
      // Without any times, the spans last one unit each, in their order.
      span.start = index;
      span.end = index + 1;
    }
    if (span.unfinished) warnings.count('Spans that are unfinished or have invalid times');
  }
  // An unfinished span lasts as long as anything below it.
  for (const { parent, end } of spans.toReversed())
    if (parent >= 0 && spans[parent].unfinished) spans[parent].end = Math.max(spans[parent].end, end);
  return isTimed ? origin : null;
}
