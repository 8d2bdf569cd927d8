/** Finds timed work that is neither a model call nor a tool call, such as retrieval. */
import { subtract, union } from '../intervals.ts';
import type { Step } from '../model.ts';
import { isTurn } from './participants.ts';
import type { Period } from './toolTime.ts';
import type { SpanTree } from './tree.ts';

/** A shorter span that states no operation is a framework's bookkeeping. */
const MIN_SECONDS = 0.05;

function kindByName(name: string): Step['kind'] {
  if (/human|approval|user.?input/i.test(name)) return 'human';
  return /(?:^|[^a-z])(?:a?wait|sleep|idle|queue|backoff)/i.test(name) ? 'waiting' : 'tool';
}

/** The outermost spans that neither contain a call nor lie in one. */
export function findOtherWork({ spans, records }: SpanTree): Period[] {
  const hasCalls = new Uint8Array(spans.length);
  for (let index = spans.length - 1; index >= 0; index--) {
    const { kind, parent } = spans[index];
    if (kind !== 'other' || records[index].kind === 'llm') hasCalls[index] = 1;
    if (parent >= 0 && hasCalls[index]) hasCalls[parent] = 1;
  }
  const isCovered = new Uint8Array(spans.length);
  const periods: Period[] = [];
  for (const [span, { parent, name, start, end }] of spans.entries()) {
    if (parent >= 0 && (isCovered[parent] || isTurn(spans[parent]) || !hasCalls[parent]))
      isCovered[span] = Number(spans[span].kind !== 'agent');
    if (isCovered[span] || hasCalls[span]) continue;
    if (records[span].isWork) periods.push({ span, kind: 'tool', start, end });
    else if (end - start >= MIN_SECONDS) periods.push({ span, kind: kindByName(name), start, end });
  }
  if (periods.length === 0) return periods;
  // An untyped span that coincides with calls may only describe them, as an HTTP client's does.
  const sorted = periods.toSorted((a, b) => a.start - b.start);
  const alone = subtract(sorted, union(spans.filter(isTurn))).filter(
    ({ span, start, end }) => end - start > (spans[span].end - spans[span].start) / 2,
  );
  const distinct = new Set(alone.map(({ span }) => span));
  return sorted.filter(({ span }) => records[span].isWork || distinct.has(span));
}
