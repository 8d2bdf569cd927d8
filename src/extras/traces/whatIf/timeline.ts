/**
 * Prepares the what-if analysis of a trace for the page: what the user can change, and the timeline after a change.
 */
import type { Bounded } from '../../../analysis/statistics/regression.ts';
import { totalLength } from '../intervals.ts';
import type { Trace } from '../model.ts';
import { createReplay, type Replay } from '../replay/replay.ts';
import { listCaveats } from './caveats.ts';
import type { Changes, Replayer, Saving } from './replayer.ts';
import type { Schedule } from './schedule.ts';
import type { Target } from './targets.ts';

/** What can be changed in a trace. Numbers that stand for agents and tools are indices into `targets`. */
export interface WhatIfOptions {
  targets: Target[];
  /** -1 where there is none. */
  targetOfSpan: Int32Array;
  targetOfAgent: Int32Array;
  savings: (Saving & { target: number })[];
  /** The time in which only a human was awaited. */
  humanSeconds: number;
  caveats: string[];
}

export interface WhatIfResult {
  changes: Changes;
  seconds: Bounded;
  isAmbiguous: boolean;
  replay: Replay;
}

export function listOptions(replayer: Replayer): WhatIfOptions {
  const { trace, targets } = replayer;
  const targetOfSpan = new Int32Array(trace.spans.length).fill(-1);
  const targetOfAgent = new Int32Array(trace.participants.length).fill(-1);
  for (const [step, { span, kind }] of trace.steps.entries()) {
    if (targets.ofStep[step] < 0) continue;
    targetOfSpan[span] = targets.ofStep[step];
    if (kind !== 'tool') targetOfAgent[trace.spans[span].participant] = targets.ofStep[step];
  }
  const humanSeconds = replayer.timing.humanWait;
  const savings = replayer.rank();
  return {
    targets: targets.list,
    targetOfSpan,
    targetOfAgent,
    savings,
    humanSeconds,
    caveats: listCaveats(replayer, savings),
  };
}

/** The trace with the times of a schedule. A span covers the steps within it. */
function retime(trace: Trace, { starts, ends, blockers, seconds }: Schedule): Trace {
  const spans = trace.spans.map((span) => ({ ...span, start: Infinity, end: 0 }));
  const cover = (index: number, start: number, end: number): void => {
    spans[index].start = Math.min(spans[index].start, start);
    spans[index].end = Math.max(spans[index].end, end);
  };
  const steps = trace.steps.map((step, index) => {
    cover(step.span, starts[index], ends[index]);
    // A step's blocker is the step that it last waited for, or -1.
    const needs = blockers[index] < 0 ? [] : [blockers[index]];
    return { ...step, start: starts[index], end: ends[index], needs };
  });
  // Children come after their parents, so in reverse order a span is complete before it extends its parent.
  for (const { parent, start, end } of spans.toReversed()) if (parent >= 0) cover(parent, start, end);
  // A span without any step shrinks to the moment at which its parent starts.
  for (const span of spans) {
    if (span.start !== Infinity) continue;
    span.start = spans[span.parent]?.start ?? 0;
    span.end = span.start;
  }
  const handoffs = trace.handoffs
    .map((handoff) => ({
      ...handoff,
      time: spans[handoff.span][handoff.kind === 'result' ? 'end' : 'start'],
    }))
    .toSorted((a, b) => a.time - b.time);
  return {
    ...trace,
    spans,
    steps,
    handoffs,
    length: ends.reduce((latest, end) => Math.max(latest, end), seconds),
  };
}

export function drawReplay(replayer: Replayer, changes: Changes): WhatIfResult {
  const { trace } = replayer;
  const { seconds, isAmbiguous, schedule } = replayer.replay(changes);
  const replay = createReplay(retime(trace, schedule), totalLength(replayer.timing.active));
  return { changes, seconds, isAmbiguous, replay };
}
