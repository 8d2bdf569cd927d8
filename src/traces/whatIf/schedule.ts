/**
 * Computes when the steps of a trace would run after a change. A step's needs are the steps that it waits for. It
 * starts when they have ended, plus the gap that it had in the recording. A wait ends then instead, so it shrinks
 * with the work that it waits for.
 */
import { greatest, max } from 'd3';
import type { Chance } from '../../engine/contract/chance.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../engine/math/timeQueue.ts';
import { dueTime, isWait } from '../build/sequence.ts';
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
const lastNeed = ({ steps }: Trace, step: number): number =>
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
  const recordedReadyAt = steps.map((step) =>
    Math.min(dueTime(step), max(step.needs, (need) => steps[need].end) ?? 0),
  );
  const recordedEnd = max(steps, ({ end, isDetached }) => (isDetached ? 0 : end)) ?? 0;
  const isJoin = (step: number): boolean => step >= steps.length;

  return ({ speedOf, limit }) => {
    const starts = new Float64Array(needs.length);
    const ends = new Float64Array(needs.length);
    const blockers = new Int32Array(needs.length).fill(NO_STEP);
    const openNeeds = needs.map(({ length }) => length);
    /** The steps whose needs have ended, by their start. */
    const readySteps = createTimeQueue();
    /** The model calls that count against the limit, by their end. */
    const runningCalls = createTimeQueue();
    const readyAt = new Float64Array(needs.length);

    /** When `need` has got as far as `step` needs it. A tool, for example, may start while its reply still streams. */
    function releaseTime(need: number, step: number): number {
      if (isJoin(need) || isJoin(step)) return ends[need];
      const due = dueTime(steps[step]);
      const { start, end } = steps[need];
      if (end <= due || !steps[step].needs.includes(need)) return ends[need];
      if (isWait(steps[need])) return due + (ends[need] - end);
      return due + (starts[need] - start) - savedSeconds(due - start, speedOf(need));
    }

    /** A wait begins as much earlier as the steps before it end. */
    function playWait(step: number): void {
      const { start } = steps[step];
      const before = needs[step].filter((need) => !isJoin(need) && steps[need].end <= start);
      const last = greatest(before, (need) => steps[need].end);
      ends[step] = starts[step];
      const shift = last === undefined ? ends[step] - steps[step].end : ends[last] - steps[last].end;
      starts[step] = Math.max(0, Math.min(ends[step], start + shift));
    }

    function markReady(step: number): void {
      // The recorded time is shifted, so that an unchanged step keeps it exactly.
      starts[step] = isJoin(step)
        ? readyAt[step]
        : dueTime(steps[step]) + (readyAt[step] - recordedReadyAt[step]);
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
      else if (isWait(steps[step])) playWait(step);
      else play(step);
      if (!isJoin(step) && !steps[step].isDetached) latest = Math.max(latest, ends[step]);
      for (const next of dependents[step]) {
        const released = releaseTime(step, next);
        if (released >= readyAt[next]) {
          readyAt[next] = released;
          // A join is no step of the trace, so it passes on its own blocker.
          blockers[next] = isJoin(step) ? blockers[step] : step;
        }
        if (--openNeeds[next] === 0) markReady(next);
      }
    }
    if (openNeeds.some((count) => count > 0))
      throw new RangeError('the steps marked as parallel would wait for each other; expected fewer of them');
    return { starts, ends, blockers, seconds: trace.length + (latest - recordedEnd) };
  };
}
