/** Corrects the times of spans from machines whose clocks disagree. */
import type { SpanRecord } from '../model.ts';
import type { Warnings } from '../warnings.ts';
import { findLabel } from './labels.ts';
import type { SpanTree } from './tree.ts';

/** Smaller differences, in seconds, change no result that is shown. */
const MIN_SKEW = 0.05;
const PROCESS_KEYS = ['host.name', 'service.name', 'service.instance.id'];

const isOtherProcess = (a: SpanRecord, b: SpanRecord): boolean =>
  a.resource !== b.resource &&
  PROCESS_KEYS.some((key) => findLabel(a.resource, key) !== findLabel(b.resource, key));

/**
 * A span cannot start before its parent, so one from another process that does is centred in the parent, and the spans
 * below it move with it. A late start may be real, as with a queue, and is only reported.
 */
export function correctClockSkew({ spans, records }: SpanTree, warnings: Warnings): void {
  // By span, the seconds that are added to its times. Parents come first, and so are corrected before their children.
  const offsets = new Float64Array(spans.length);
  for (const [index, span] of spans.entries()) {
    if (span.parent < 0) continue;
    const parent = spans[span.parent];
    const isEarly = span.start < parent.start - MIN_SKEW;
    const isLate = parent.kind === 'tool' && span.start > parent.end + MIN_SKEW;
    if (!isEarly && !isLate && offsets[span.parent] === 0) continue;
    if (!isOtherProcess(records[index], records[span.parent])) offsets[index] = offsets[span.parent];
    else if (isEarly) {
      const slack = parent.end - parent.start - (span.end - span.start);
      offsets[index] = parent.start + (slack > 0 ? slack / 2 : 0) - span.start;
      warnings.count('Spans moved into their parent because their process’s clock is behind');
    } else if (isLate)
      warnings.count('Spans that start after the tool that called them ended (their clock may be ahead)');
    span.start += offsets[index];
    span.end += offsets[index];
  }
}
