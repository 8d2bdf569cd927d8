/** Measures two properties that the replay of any trace should have. */
import { greatest, max, pairs } from 'd3';
import { isWait } from '../../../src/extras/traces/build/sequence.ts';
import { buildTrace } from '../../../src/extras/traces/build/trace.ts';
import { totalLength, union } from '../../../src/extras/traces/intervals.ts';
import type { Trace, TraceRecord } from '../../../src/extras/traces/model.ts';
import { Warnings } from '../../../src/extras/traces/warnings.ts';
import { Replayer } from '../../../src/extras/traces/whatIf/replayer.ts';

/** The saving from doubling every speed, as a share of half the time in which anything worked. It should be 1. */
export function measureDoubling(trace: Trace): number {
  const replayer = new Replayer(trace);
  const { list, ofStep } = replayer.targets;
  const speeds = new Map(list.map((_, target) => [target, 2]));
  const { seconds } = replayer.replay({ speeds, concurrency: 0, parallel: [] });
  const work = trace.steps.filter(({ isDetached }, step) => ofStep[step] >= 0 && !isDetached);
  return (trace.length - seconds.value) / (totalLength(union(work)) / 2);
}

/** The largest change of a saving, in seconds, if the longest idle gap lasts an hour more. Null without a gap. */
export function measureLongerGap(record: TraceRecord, trace: Trace): number | null {
  // A longer command would no longer match the time that it says it sleeps.
  const busy = trace.steps.filter(
    (step) => !isWait(step) || /sleep/.test(JSON.stringify(trace.spans[step.span].input)),
  );
  const gap = greatest(pairs(union(busy)), ([before, after]) => after.start - before.end);
  if (!gap || gap[1].start - gap[0].end < 1) return null;
  const middle = (trace.startedAt ?? 0) + (gap[0].end + gap[1].start) / 2;
  const shift = (time: number): number => (time > middle ? time + 3600 : time);
  const spans = record.spans.map((span) => ({ ...span, start: shift(span.start), end: shift(span.end) }));
  const original = new Map(
    new Replayer(trace).rank().map(({ name, kind, seconds }) => [kind + name, seconds]),
  );
  const changed = new Replayer(buildTrace({ ...record, spans }, trace.format, new Warnings())).rank();
  return max(changed, ({ name, kind, seconds }) => Math.abs(seconds - (original.get(kind + name) ?? 0))) ?? 0;
}
