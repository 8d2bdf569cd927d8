/**
 * Infers from timing which earlier visits each visit waited for. A visit is one execution of a workflow's node. If
 * a framework such as LangGraph recorded the step in which it ran, that is in `graphTask`.
 */
import { group, max, min, pairs } from 'd3';
import { endsBefore, overlap, type RecordedRun, type Visit } from './runs.ts';

/** Whether two visits can run at the same time, so that neither waits for the other. */
type IndependenceTest = (a: Visit, b: Visit) => boolean;

const keyOf = (a: Visit, b: Visit): string => `${a.node}\n${b.node}`;

/** Whether both belong to one recorded step. A limit on concurrency can make such visits run in turn. */
const shareStep = (a: Visit, b: Visit): boolean =>
  a.graphTask !== undefined && a.graphTask.step === b.graphTask?.step;

/** Two nodes that overlap in any run are independent. Visits with a recorded step are judged one by one. */
export function findIndependence(runs: readonly Visit[][]): IndependenceTest {
  const independent = new Set<string>();
  for (const visits of runs) {
    const latest = new Map<string, Visit>();
    for (const visit of visits) {
      for (const other of latest.values())
        if (other.node !== visit.node && overlap(other, visit))
          independent.add(keyOf(other, visit)).add(keyOf(visit, other));
      latest.set(visit.node, visit);
    }
  }
  return (a, b) =>
    a.graphTask && b.graphTask ? shareStep(a, b) || overlap(a, b) : independent.has(keyOf(a, b));
}

/**
 * Sets what each visit follows (`after`) and its `delay` since then, and groups the visits into steps by the length of
 * the longest chain before them. `visits` are those of one run, in order of start, and `begin` is when the run began.
 */
export function orderVisits(
  visits: readonly Visit[],
  begin: number,
  areIndependent: IndependenceTest,
): Visit[][] {
  const depths = new Map<Visit, number>();
  const depthOf = (visit: Visit): number => depths.get(visit) ?? 0;
  const precedes = (a: Visit, b: Visit): boolean => endsBefore(a, b) && !areIndependent(a, b);
  // The latest two visits of each node. If the latest runs beside a new visit, the one before it may still precede
  // it.
  const latest = new Map<string, Visit[]>();
  for (const visit of visits) {
    const recent = [...latest.values()].flat();
    const ended = recent.filter((other) => precedes(other, visit));
    // Keep only the direct predecessors.
    visit.after = ended.filter((a) => !ended.some((b) => depthOf(a) < depthOf(b) && precedes(a, b)));
    depths.set(visit, 1 + (max(visit.after, depthOf) ?? 0));
    // The delay is that of the whole step, so that waiting for a free slot does not count.
    const together = recent.filter((other) => shareStep(other, visit));
    const start = min([visit, ...together], (one) => one.start) ?? visit.start;
    visit.delay = Math.max(0, start - (max(visit.after, ({ end }) => end) ?? begin));
    latest.set(visit.node, [...(latest.get(visit.node)?.slice(-1) ?? []), visit]);
  }
  return [...group(visits, depthOf)].toSorted(([a], [b]) => a - b).map(([, step]) => step);
}

/** Whether each step began only after the whole step before it had ended. */
export const runsInSteps = ({ steps }: RecordedRun): boolean =>
  pairs(steps).every(([before, step]) => before.every((a) => step.every((b) => endsBefore(a, b))));
