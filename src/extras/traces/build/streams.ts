/**
 * Corrects the end times of streamed model calls ("streams"). The Vercel AI SDK keeps the span of such a call open
 * until the tools that it requested have ended, so their time would count as the model's. `byStart` lists the
 * indices of all spans in order of their start.
 */
import { union } from '../intervals.ts';
import type { Span } from '../model.ts';
import { getOrCreate } from '../values.ts';
import type { Warnings } from '../warnings.ts';
import { CLOCK_TOLERANCE } from './sequence.ts';
import type { SpanTree } from './tree.ts';

/** A stream that outlasts its tools by more seconds than this was still being written while they ran. */
const MAX_CLOSING_SECONDS = 0.25;

/** By stream, the tools beside it that start while it is open. Recorded ids also match where the parent is missing. */
function findRequestedTools({ spans, records }: SpanTree, byStart: readonly number[]): Map<Span, Span[]> {
  const latestStreams = new Map<string, Span>();
  const tools = new Map<Span, Span[]>();
  for (const index of byStart) {
    const span = spans[index];
    const { parentId, awaitsTools } = records[index];
    if (!parentId) continue;
    if (span.kind === 'llm' && awaitsTools) latestStreams.set(parentId, span);
    const stream = span.kind === 'tool' ? latestStreams.get(parentId) : undefined;
    if (stream && span.start < stream.end) getOrCreate(tools, stream, () => []).push(span);
  }
  return tools;
}

/**
 * Ends each stream that waited for tools at the start of the last one, since the model wrote until then. Returns, for
 * each of them, the start of the tools that it waited for: they depend on it, although it may overlap them.
 */
export function trimStreams(
  tree: SpanTree,
  byStart: readonly number[],
  warnings: Warnings,
): Map<Span, number> {
  const toolStarts = new Map<Span, number>();
  for (const [stream, tools] of findRequestedTools(tree, byStart)) {
    const periods = union(tools);
    const awaited = periods[periods.length - 1];
    const closing = stream.end - awaited.end;
    if (closing < -CLOCK_TOLERANCE || closing > MAX_CLOSING_SECONDS) continue;
    stream.end = tools[tools.length - 1].start;
    toolStarts.set(stream, awaited.start);
  }
  warnings.count('Streamed model calls shortened by the time that they waited for tools', toolStarts.size);
  return toolStarts;
}
