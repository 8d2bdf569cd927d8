/**
 * Works out where the time of a trace went: who worked, who waited for whom, and the critical path. A step is a
 * period of work or of waiting for a human, and `needs` lists the steps that it followed.
 */
import { type Interval, subtract, totalLength, union } from '../intervals.ts';
import type { Step, Trace } from '../model.ts';

/** A period in which an agent did nothing itself while the agent at `span` worked for it. */
export interface Wait extends Interval {
  span: number;
}

export interface Timing {
  /** By participant. */
  steps: Step[][];
  waits: Wait[][];
  /** The periods in which any agent worked. */
  active: Interval[];
  /** The time in which only a human was awaited. */
  humanWait: number;
  criticalPath: Step[];
}

const isWork = ({ kind }: Step): boolean => kind !== 'human';

/** Walks back from the step that ends last, always to the prerequisite that ended last. */
function findCriticalPath(steps: readonly Step[]): Step[] {
  const path: Step[] = [];
  let candidates = steps;
  while (candidates.length > 0) {
    const latest = candidates.reduce((a, b) => (b.end >= a.end ? b : a));
    path.push(latest);
    candidates = latest.needs.map((index) => steps[index]);
  }
  return path.toReversed();
}

export function analyzeTiming(trace: Trace): Timing {
  const { spans, participants } = trace;
  const steps = participants.map((): Step[] => []);
  for (const step of trace.steps) steps[spans[step.span].participant].push(step);
  // For each agent, the periods in which others worked for it. Each is clipped so that none overlap.
  const delegated = participants.map((): Wait[] => []);
  for (const { kind, from, span } of trace.handoffs) {
    if (kind !== 'delegation') continue;
    const start = Math.max(spans[span].start, delegated[from].at(-1)?.end ?? 0);
    if (start < spans[span].end) delegated[from].push({ start, end: spans[span].end, span });
  }
  const active = union(trace.steps.filter(isWork));
  const awaitingHuman = union(trace.steps.filter((step) => !isWork(step)));
  return {
    steps,
    waits: delegated.map((periods, index) =>
      periods.length > 0 ? subtract(periods, union(steps[index])) : [],
    ),
    active,
    humanWait: totalLength(subtract(awaitingHuman, active)),
    criticalPath: findCriticalPath(trace.steps).filter(isWork),
  };
}
