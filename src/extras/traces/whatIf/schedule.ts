/**
 * Computes when the steps of a trace would run after a change. A step's needs are the steps that it waits for. It
 * starts when they have ended, plus the gap that it had in the recording. A wait ends then instead, so it shrinks
 * with the work that it waits for.
 */
import { greatest, max } from 'd3';
import type { Chance } from '../../../engine/contract/chance.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../../engine/math/timeQueue.ts';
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
  /** By step. 2 halves its recorded duration. */
  speeds: Float64Array;
  /** The most model calls in progress, with the source of their order among near ties. */
  limit?: { calls: number; chance: Chance };
  /** Steps that a rate limit holds back. Each starts at least as long after the step that it maps to as it did. */
  throttled?: ReadonlyMap<number, number>;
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

/** What a replay needs to know of a step. A ranking plays each step many times, so these all have one shape. */
interface Plan {
  start: number;
  end: number;
  due: number;
  /** When its needs had ended in the recording. */
  readyAt: number;
  role: 'join' | 'wait' | 'call' | 'work';
  /** The run waits for its end. */
  isAwaited: boolean;
  dependents: number[];
}

function planSteps({ steps }: Trace, needs: Needs): Plan[] {
  const plans = needs.map((_, index): Plan => {
    const step = steps.at(index);
    if (!step)
      return { start: 0, end: 0, due: 0, readyAt: 0, role: 'join', isAwaited: false, dependents: [] };
    const { start, end, kind, isDetached } = step;
    const due = dueTime(step);
    const readyAt = Math.min(due, max(step.needs, (need) => steps[need].end) ?? 0);
    const work = kind === 'llm' ? 'call' : 'work';
    return {
      start,
      end,
      due,
      readyAt,
      role: isWait(step) ? 'wait' : work,
      isAwaited: !isDetached,
      dependents: [],
    };
  });
  for (let step = 0; step < needs.length; step++)
    for (const need of needs[step]) plans[need].dependents.push(step);
  return plans;
}

/** One playing of the steps. Its arrays are indexed by step. */
class Playback {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  readonly blockers: Int32Array;
  private readonly readyAt: Float64Array;
  /** The steps whose needs have ended, by their start. */
  private readonly readySteps = createTimeQueue();
  /** The model calls that count against the limit, by their end. */
  private readonly runningCalls = createTimeQueue();
  private readonly trace: Trace;
  private readonly needs: Needs;
  private readonly plans: readonly Plan[];
  private readonly speeds: Conditions['speeds'];
  private readonly limit: Conditions['limit'];
  private readonly throttled: Conditions['throttled'];

  constructor(trace: Trace, needs: Needs, plans: readonly Plan[], { speeds, limit, throttled }: Conditions) {
    this.trace = trace;
    this.needs = needs;
    this.plans = plans;
    this.speeds = speeds;
    this.limit = limit;
    this.throttled = throttled;
    this.starts = new Float64Array(plans.length);
    this.ends = new Float64Array(plans.length);
    this.blockers = new Int32Array(plans.length).fill(NO_STEP);
    this.readyAt = new Float64Array(plans.length);
  }

  /** Returns the latest end for which the run waits. `openNeeds` counts each step's needs, and is used up. */
  playAll(openNeeds: Int32Array): number {
    const { plans, starts, ends, blockers, readyAt, readySteps } = this;
    for (let step = 0; step < plans.length; step++) if (openNeeds[step] === 0) this.markReady(step);
    let latest = 0;
    let played = 0;
    for (let step = dequeue(readySteps); step >= 0; step = dequeue(readySteps)) {
      const { role, isAwaited, dependents } = plans[step];
      if (role === 'join') ends[step] = starts[step];
      else if (role === 'wait') this.playWait(step);
      else this.play(step);
      played += 1;
      if (isAwaited) latest = Math.max(latest, ends[step]);
      for (const next of dependents) {
        const released = this.releaseTime(step, next);
        if (released >= readyAt[next]) {
          readyAt[next] = released;
          // A join is no step of the trace, so it passes on its own blocker.
          blockers[next] = role === 'join' ? blockers[step] : step;
        }
        if (--openNeeds[next] === 0) this.markReady(next);
      }
    }
    if (played < plans.length)
      throw new RangeError('the steps marked as parallel would wait for each other; expected fewer of them');
    return latest;
  }

  /** When `need` has got as far as `step` needs it. A tool, for example, may start while its reply still streams. */
  private releaseTime(need: number, step: number): number {
    const { plans, starts, ends } = this;
    const { start, end, role } = plans[need];
    const { due } = plans[step];
    if (role === 'join' || plans[step].role === 'join') return ends[need];
    if (end <= due || !this.trace.steps[step].needs.includes(need)) return ends[need];
    if (role === 'wait') return due + (ends[need] - end);
    return due + (starts[need] - start) - savedSeconds(due - start, this.speeds[need]);
  }

  /** A wait begins as much earlier as the steps before it end. */
  private playWait(step: number): void {
    const { plans, starts, ends } = this;
    const { start, end } = plans[step];
    const before = this.needs[step].filter((need) => plans[need].role !== 'join' && plans[need].end <= start);
    const last = greatest(before, (need) => plans[need].end);
    ends[step] = starts[step];
    const shift = last === undefined ? ends[step] - end : ends[last] - plans[last].end;
    starts[step] = Math.max(0, Math.min(ends[step], start + shift));
  }

  private markReady(step: number): void {
    const { starts, limit } = this;
    const { due, readyAt } = this.plans[step];
    // The recorded time is shifted, so that an unchanged step keeps it exactly.
    starts[step] = due + (this.readyAt[step] - readyAt);
    const first = this.throttled?.get(step);
    if (first !== undefined)
      starts[step] = Math.max(starts[step], due + (starts[first] - this.plans[first].start));
    enqueue(this.readySteps, starts[step] + (limit ? ORDER_JITTER * limit.chance.uniform() : 0), step);
  }

  private play(step: number): void {
    const { starts, ends, limit, runningCalls } = this;
    const { role, start, end } = this.plans[step];
    const isLimited = limit !== undefined && role === 'call';
    // The call takes the slot of the one that ends first, and waits if that has not ended yet.
    if (isLimited && runningCalls.times.length >= limit.calls) {
      const isQueued = earliestTime(runningCalls) > starts[step];
      const holder = dequeue(runningCalls);
      if (isQueued) {
        starts[step] = ends[holder];
        this.blockers[step] = holder;
      }
    }
    const shift = starts[step] - start;
    ends[step] = Math.max(starts[step], end + shift - savedSeconds(end - start, this.speeds[step]));
    if (isLimited) enqueue(runningCalls, ends[step], step);
  }
}

/** Plays the steps. It throws a RangeError if they wait for each other in a cycle. */
export type Scheduler = (conditions: Conditions) => Schedule;

export function createScheduler(trace: Trace, needs: Needs): Scheduler {
  const plans = planSteps(trace, needs);
  const needCounts = new Int32Array(needs.map(({ length }) => length));
  const recordedEnd = max(plans, ({ end, isAwaited }) => (isAwaited ? end : 0)) ?? 0;
  return (conditions) => {
    const playback = new Playback(trace, needs, plans, conditions);
    const latest = playback.playAll(needCounts.slice());
    const { starts, ends, blockers } = playback;
    return { starts, ends, blockers, seconds: trace.length + (latest - recordedEnd) };
  };
}
