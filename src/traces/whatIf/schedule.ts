/**
 * Computes when the steps of a trace would run after a change. A step's needs are the steps that it waits for. It
 * starts when they have ended, plus the gap that it had in the recording.
 */
import { greatest } from 'd3';
import type { Chance } from '../../engine/contract/chance.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../engine/math/timeQueue.ts';
import type { Trace } from '../model.ts';

/** Under a limit, calls that start within this many seconds queue in random order, since spans do not show theirs. */
const ORDER_JITTER = 0.01;
const NO_STEP = -1;

/** By step, the steps that it waits for. Entries beyond the trace's steps are joins, which take no time. */
export type Needs = readonly (readonly number[])[];

export interface Schedule {
  starts: Float64Array;
  ends: Float64Array;
  /** By step: the step whose end let it start, or NO_STEP. */
  blockers: Int32Array;
  seconds: number;
}

export interface Conditions {
  /** 2 halves a step's recorded duration. */
  speedOf(step: number): number;
  /** The most model calls in progress, with the source of their order among near ties. */
  limit?: { calls: number; chance: Chance };
}

/** The need that ended last in the recording, or NO_STEP. */
export const lastNeed = ({ steps }: Trace, step: number): number =>
  greatest(steps[step].needs, (need) => steps[need].end) ?? NO_STEP;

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
  const needsOfFirstRun = needs[runs[0][0]];
  const rewired = needs.map((own, step) => {
    const run = runOf.get(step);
    if (run === undefined) return own.map(rewire);
    const inner = own.filter((need) => runOf.get(need) === run);
    return inner.length > 0 ? inner : needsOfFirstRun;
  });
  const needsOfJoinOfAll = [...runOf.keys()];
  const needsOfRunJoins = runs.map(([firstStep]) => [joinOfAll, ...needs[firstStep].map(rewire)]);
  return [...rewired, needsOfJoinOfAll, ...needsOfRunJoins];
}

const savedSeconds = (seconds: number, speed: number): number => seconds * (1 - 1 / speed);

/** Returns a function that plays the steps. It throws a RangeError if they wait for each other in a cycle. */
export function createScheduler(trace: Trace, needs: Needs): (conditions: Conditions) => Schedule {
  const { steps } = trace;
  const dependents = needs.map((): number[] => []);
  for (const [step, own] of needs.entries()) for (const need of own) dependents[need].push(step);
  const lastNeeds = steps.map((_, step) => lastNeed(trace, step));
  const recordedEnd = steps.reduce((latest, { end }) => Math.max(latest, end), 0);
  const isJoin = (step: number): boolean => step >= steps.length;

  /**
   * A step's start if its needs end at `readyAt`. It shifts the recorded start, so an unchanged step keeps
   * its exact time.
   */
  function shiftStart(step: number, readyAt: number, speedOf: Conditions['speedOf']): number {
    const need = lastNeeds[step];
    const recordedReadyAt = need === NO_STEP ? 0 : steps[need].end;
    // A tool may start while the call that requested it still streams, and that overlap follows the call's speed.
    const overlap = recordedReadyAt - steps[step].start;
    const lostOverlap = overlap > 0 ? savedSeconds(overlap, speedOf(need)) : 0;
    const shift = readyAt - recordedReadyAt + lostOverlap;
    return Math.max(0, steps[step].start + shift);
  }

  return ({ speedOf, limit }) => {
    const starts = new Float64Array(needs.length);
    const ends = new Float64Array(needs.length);
    const blockers = new Int32Array(needs.length).fill(NO_STEP);
    const openNeeds = needs.map(({ length }) => length);
    /** The steps whose needs have ended, by their start. */
    const readySteps = createTimeQueue();
    /** The model calls that count against the limit, by their end. */
    const runningCalls = createTimeQueue();
    const endOf = (step: number): number => (step === NO_STEP ? 0 : ends[step]);

    function markReady(step: number): void {
      const readyAt = endOf(blockers[step]);
      starts[step] = isJoin(step) ? readyAt : shiftStart(step, readyAt, speedOf);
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
      ends[step] = Math.max(starts[step], end + shift - savedSeconds(end - start, speedOf(step)));
      if (isLimited) enqueue(runningCalls, ends[step], step);
    }

    for (const [step, count] of openNeeds.entries()) if (count === 0) markReady(step);
    let latest = 0;
    for (let step = dequeue(readySteps); step >= 0; step = dequeue(readySteps)) {
      if (isJoin(step)) ends[step] = starts[step];
      else play(step);
      latest = Math.max(latest, ends[step]);
      for (const next of dependents[step]) {
        // A join is no step of the trace, so it passes on its own blocker.
        if (ends[step] >= endOf(blockers[next])) blockers[next] = isJoin(step) ? blockers[step] : step;
        if (--openNeeds[next] === 0) markReady(next);
      }
    }
    if (openNeeds.some((count) => count > 0))
      throw new RangeError('the steps marked as parallel would wait for each other; expected fewer of them');
    return { starts, ends, blockers, seconds: trace.length + (latest - recordedEnd) };
  };
}
