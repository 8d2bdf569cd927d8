/**
 * Computes when the steps of a trace would run after a change. A step's needs are the steps that it waits for. It
 * starts when they have ended, plus the gap that it had in the recording.
 */
import { greatest } from 'd3';
import type { Chance } from '../../engine/contract/chance.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../engine/math/timeQueue.ts';
import type { Trace } from '../model.ts';

/** Spans do not show the order of calls that start within this many seconds. */
const ORDER_JITTER = 0.01;

/** By step, the steps that it waits for. Entries beyond the trace's steps are joins, which take no time. */
export type Needs = readonly (readonly number[])[];

export interface Schedule {
  starts: Float64Array;
  ends: Float64Array;
  /** By step: the step whose end let it start, or -1. */
  blockers: Int32Array;
  seconds: number;
}

export interface Conditions {
  speedOf(step: number): number;
  /** The most model calls in progress, with the source of their order among near ties. */
  limit?: { calls: number; chance: Chance };
}

/** The need that ended last in the recording, or -1. */
export const lastNeed = ({ steps }: Trace, step: number): number =>
  greatest(steps[step].needs, (need) => steps[need].end) ?? -1;

/**
 * Keeps only the needs of the same target as the last one: the least that each step can have waited for. `targets`
 * has, by step, the agent or tool that did it.
 */
export const loosenNeeds = (trace: Trace, targets: Int32Array): Needs =>
  trace.steps.map(({ needs }, step) => {
    const target = targets[lastNeed(trace, step)];
    return needs.filter((need) => targets[need] === target);
  });

/**
 * Makes several runs of an agent or tool, each a list of steps, independent of each other. They all start where the
 * first one does, and whatever needed one of them needs all.
 */
export function runInParallel(needs: Needs, runs: readonly (readonly number[])[]): Needs {
  if (runs.length < 2) return needs;
  const runOf = new Map(runs.flatMap((steps, run) => steps.map((step) => [step, run])));
  // Joins are appended to the steps. The first follows all runs. Then each run gets one that follows the first join
  // and whatever the run used to wait for, so that the steps between the runs stay in order.
  const joinOfAll = needs.length;
  const joinOf = (run: number): number => joinOfAll + 1 + run;
  const rewire = (need: number): number => {
    const run = runOf.get(need);
    return run === undefined ? need : joinOf(run);
  };
  const first = needs[runs[0][0]];
  const rewired = needs.map((own, step) => {
    const run = runOf.get(step);
    if (run === undefined) return own.map(rewire);
    const inner = own.filter((need) => runOf.get(need) === run);
    return inner.length > 0 ? inner : first;
  });
  const needsOfJoinOfAll = [...runOf.keys()];
  const needsOfRunJoins = runs.map(([firstStep]) => [joinOfAll, ...needs[firstStep].map(rewire)]);
  return [...rewired, needsOfJoinOfAll, ...needsOfRunJoins];
}

/** Returns a function that plays the steps. It throws a RangeError if they wait for each other in a cycle. */
export function createScheduler(trace: Trace, needs: Needs): (conditions: Conditions) => Schedule {
  const { steps } = trace;
  const dependents = needs.map((): number[] => []);
  for (const [step, own] of needs.entries()) for (const need of own) dependents[need].push(step);
  const lastNeeds = steps.map((_, step) => lastNeed(trace, step));
  const recordedEnd = steps.reduce((latest, { end }) => Math.max(latest, end), 0);

  return ({ speedOf, limit }) => {
    const starts = new Float64Array(needs.length);
    const ends = new Float64Array(needs.length);
    const blockers = new Int32Array(needs.length).fill(-1);
    const openNeeds = needs.map(({ length }) => length);
    /** The steps whose needs have ended, by their start. */
    const readySteps = createTimeQueue();
    /** The model calls that count against the limit, by their end. */
    const runningCalls = createTimeQueue();
    const endOf = (step: number): number => (step < 0 ? 0 : ends[step]);

    // Times are shifts of the recorded ones, so that an unchanged step keeps its exact time.
    function markReady(step: number): void {
      starts[step] = endOf(blockers[step]);
      if (step < steps.length) {
        const last = lastNeeds[step];
        const recordedReady = last < 0 ? 0 : steps[last].end;
        // A tool may start while the call that requested it still streams, and that overlap follows the call's speed.
        const overlap = Math.max(0, recordedReady - steps[step].start);
        const shift = starts[step] - recordedReady + (overlap > 0 ? overlap * (1 - 1 / speedOf(last)) : 0);
        starts[step] = Math.max(0, steps[step].start + shift);
      }
      enqueue(readySteps, starts[step] + (limit ? ORDER_JITTER * limit.chance.uniform() : 0), step);
    }

    function play(step: number): void {
      const { kind, start, end } = steps[step];
      const isLimited = limit !== undefined && kind === 'llm';
      // The call takes the slot of the one that ends first, and waits if that has not ended yet.
      if (isLimited && runningCalls.times.length >= limit.calls) {
        const isQueued = earliestTime(runningCalls) > starts[step];
        const holder = dequeue(runningCalls);
        if (isQueued) {
          starts[step] = ends[holder];
          blockers[step] = holder;
        }
      }
      const shift = starts[step] - start;
      const savedSeconds = (end - start) * (1 - 1 / speedOf(step));
      ends[step] = Math.max(starts[step], end + shift - savedSeconds);
      if (isLimited) enqueue(runningCalls, ends[step], step);
    }

    for (const [step, count] of openNeeds.entries()) if (count === 0) markReady(step);
    let latest = 0;
    for (let step = dequeue(readySteps); step >= 0; step = dequeue(readySteps)) {
      const isJoin = step >= steps.length;
      if (isJoin) ends[step] = starts[step];
      else play(step);
      latest = Math.max(latest, ends[step]);
      for (const next of dependents[step]) {
        if (ends[step] >= endOf(blockers[next])) blockers[next] = isJoin ? blockers[step] : step;
        if (--openNeeds[next] === 0) markReady(next);
      }
    }
    if (openNeeds.some((count) => count > 0))
      throw new RangeError('the steps marked as parallel would wait for each other; expected fewer of them');
    return { starts, ends, blockers, seconds: trace.length + (latest - recordedEnd) };
  };
}
