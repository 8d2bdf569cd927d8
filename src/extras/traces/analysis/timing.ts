/**
 * Works out where the time of a trace went: who worked, who waited for whom, and the critical path. A step is a
 * period of work or of waiting for a human, and `needs` lists the steps that it followed.
 */
import { isWait } from '../build/sequence.ts';
import { type Interval, subtract, totalLength, union } from '../intervals.ts';
import type { Step, Trace } from '../model.ts';

/** A period in which an agent did nothing itself while the agent at `span` worked for it, or in which `span` waited. */
export interface Wait extends Interval {
  span: number;
}

export interface Timing {
  /** By participant. */
  steps: Step[][];
  waits: Wait[][];
  /** The periods in which any agent worked. */
  active: Interval[];
  /** The same without the work that nothing waited for. */
  awaitedWork: Interval[];
  /** The time in which only a human was awaited. */
  humanWait: number;
  /** The time in which only a timer, or work that the trace lacks, was awaited. */
  otherWait: number;
  /** The time without any work or wait. */
  unaccounted: number;
  criticalPath: Step[];
}

const isWork = (step: Step): boolean => !isWait(step);

/** Walks back from the step that ends last, always to the prerequisite that ended last. */
function findCriticalPath(steps: readonly Step[]): Step[] {
  const path: Step[] = [];
  let candidates = steps.filter(({ isDetached }) => !isDetached);
  while (candidates.length > 0) {
    const latest = candidates.reduce((a, b) => (b.end >= a.end ? b : a));
    path.push(latest);
    candidates = latest.needs.map((index) => steps[index]);
  }
  return path.toReversed();
}

function clipOverlaps(waits: readonly Wait[]): Wait[] {
  const clipped: Wait[] = [];
  for (const { start, end, span } of waits.toSorted((a, b) => a.start - b.start)) {
    const from = Math.max(start, clipped.at(-1)?.end ?? 0);
    if (from < end) clipped.push({ start: from, end, span });
  }
  return clipped;
}

export function analyzeTiming(trace: Trace): Timing {
  const { spans, participants } = trace;
  const steps = participants.map((): Step[] => []);
  const awaited = participants.map((): Wait[] => []);
  for (const { kind, from, span } of trace.handoffs)
    if (kind === 'delegation') awaited[from].push({ start: spans[span].start, end: spans[span].end, span });
  for (const step of trace.steps)
    (step.kind === 'waiting' ? awaited : steps)[spans[step.span].participant].push(step);
  // Each union then finds its steps in order.
  const sorted = trace.steps.toSorted((a, b) => a.start - b.start);
  const active = union(sorted.filter(isWork));
  const awaitingHuman = union(sorted.filter(({ kind }) => kind === 'human'));
  const awaitedWork = union(sorted.filter((step) => isWork(step) && !step.isDetached));
  const humanWait = totalLength(subtract(awaitingHuman, awaitedWork));
  const accounted = totalLength(union(sorted));
  return {
    steps,
    waits: awaited.map((periods, index) =>
      periods.length > 0 ? subtract(clipOverlaps(periods), union(steps[index])) : [],
    ),
    active,
    awaitedWork,
    humanWait,
    otherWait: Math.max(0, accounted - totalLength(union([...active, ...awaitingHuman]))),
    unaccounted: Math.max(0, trace.length - accounted),
    criticalPath: findCriticalPath(trace.steps).filter(isWork),
  };
}
