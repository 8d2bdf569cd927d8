/**
 * Predicts what one recorded run would have taken after a change, with the same calls and the same results. A
 * target is an agent or a tool that can be changed. Most traces do not show which earlier steps a step waited
 * for, so every change is played twice: with the strict dependencies and with the loose ones.
 */
import { max, min, range } from 'd3';
import type { Bounded } from '../../../analysis/statistics/regression.ts';
import { Chance } from '../../../engine/math/chance.ts';
import { analyzeTiming, type Timing } from '../analysis/timing.ts';
import { CLOCK_TOLERANCE } from '../build/sequence.ts';
import { countPeak } from '../intervals.ts';
import type { Trace } from '../model.ts';
import { getOrCreate } from '../values.ts';
import {
  type Conditions,
  createScheduler,
  loosenNeeds,
  type Needs,
  runInParallel,
  type Schedule,
  type Scheduler,
} from './schedule.ts';
import { findRuns, findTargets, type Target, type Targets } from './targets.ts';
import { findQueuedAgents, findThrottledCalls, isFailedRequest } from './throttling.ts';

/**
 * Under a limit on concurrency, the order of calls that start almost together matters, and the trace does not show
 * it. This many random orders are tried, and fewer for a long trace.
 */
const MAX_ORDERS = 41;
const MIN_ORDERS = 3;
const MAX_PLAYED_STEPS = 200_000;
const NEGLIGIBLE_SHARE = 0.001;
/** A tool does not lead a ranking if more than this share of its time may be waiting. */
const MAX_DOUBTFUL_SHARE = 0.05;
/** A ranking replays this many targets: those with the most time on the critical path. */
const MAX_RANKED = 40;
export const RANKED_SPEED = 2;

/** Numbers that stand for agents and tools are indices into `Targets.list`. */
export interface Changes {
  /** How many times as fast each target is. */
  speeds: ReadonlyMap<number, number>;
  /** The most model calls in progress, or 0 for no limit. */
  concurrency: number;
  /** The runs of the targets in each group do not depend on one another. */
  parallel: readonly (readonly number[])[];
}

export interface Outcome {
  /** The range covers the order of simultaneous calls, what each step waited for, and possible rate limits. */
  seconds: Bounded;
  /** The result depends on waits that the trace does not show. */
  isAmbiguous: boolean;
  /** The most model calls in progress. */
  peak: number;
  /** The one that takes `seconds.value`. */
  schedule: Schedule;
}

/** The seconds that a target would save if it were twice as fast. */
export interface Saving extends Target {
  /** If each step waited for all that ended just before it, all time that may be a wait is one, and rate limits hold. */
  seconds: number;
  /** If it waited only for the last of them and its copies, and that time is work. */
  atMost: number;
}

export const canReplay = ({ startedAt, steps }: Trace): boolean =>
  startedAt !== null &&
  steps.some(({ kind, start, end }) => (kind === 'llm' || kind === 'tool') && end > start);

const middleOf = (sorted: readonly Schedule[]): Schedule => sorted[Math.floor(sorted.length / 2)];

/** The steps that determine when a schedule ends, from the last backwards. A step's blocker is what it waited for. */
function listCriticalPath({ steps }: Trace, { ends, blockers }: Schedule): number[] {
  const awaited = ends.map((end, step) => (steps[step].isDetached ? 0 : end));
  const path: number[] = [];
  for (let step = awaited.lastIndexOf(max(awaited) ?? 0); step >= 0; step = blockers[step]) path.push(step);
  return path;
}

export class Replayer {
  readonly trace: Trace;
  readonly targets: Targets;
  /** See `findThrottledCalls`. */
  readonly throttled: ReadonlyMap<number, number>;
  /** The most that each step can have waited for. */
  private readonly strictNeeds: Needs;
  /** The least that each step can have waited for. */
  private readonly looseNeeds: Needs;
  /** The steps whose time may be a wait. */
  private readonly doubtfulSteps: number[];
  private readonly schedulers = new Map<Needs, Scheduler>();
  private analyzed?: Timing;

  constructor(trace: Trace) {
    this.trace = trace;
    this.targets = findTargets(trace);
    this.strictNeeds = trace.steps.map(({ needs }) => needs);
    this.looseNeeds = trace.hasLinks ? this.strictNeeds : loosenNeeds(trace, this.targets.ofStep);
    this.doubtfulSteps = trace.steps.flatMap((step, index) =>
      step.mayIncludeWait || isFailedRequest(trace, step) ? index : [],
    );
    this.throttled = findThrottledCalls(trace);
  }

  /** The timing of the recording, which is analyzed on first use. */
  get timing(): Timing {
    return (this.analyzed ??= analyzeTiming(this.trace));
  }

  private peakOf({ starts, ends }: Schedule): number {
    const { steps } = this.trace;
    const calls = range(steps.length)
      .filter((step) => steps[step].kind === 'llm')
      .map((step) => ({ start: starts[step], end: ends[step] }));
    return countPeak(calls, CLOCK_TOLERANCE);
  }

  /** With `onlyKnownWork`, a step that may be a wait keeps its time, and every possible rate limit holds. */
  private toConditions(speeds: Changes['speeds'], onlyKnownWork: boolean): Conditions {
    const { ofStep } = this.targets;
    const ofSteps = new Float64Array(ofStep.length).fill(1);
    for (const [target, speed] of speeds)
      for (let step = ofStep.indexOf(target); step >= 0; step = ofStep.indexOf(target, step + 1))
        ofSteps[step] = speed;
    if (!onlyKnownWork) return { speeds: ofSteps };
    for (const step of this.doubtfulSteps) ofSteps[step] = 1;
    return { speeds: ofSteps, throttled: this.throttled };
  }

  /** The scheduler of the strict or the loose needs, which is prepared once. */
  private schedulerOf(needs: Needs): Scheduler {
    return getOrCreate(this.schedulers, needs, () => createScheduler(this.trace, needs));
  }

  /** The possible schedules, the quickest first. There are several only if calls have to queue for the limit. */
  private play(
    recorded: Needs,
    { speeds, concurrency, parallel }: Changes,
    onlyKnownWork = false,
  ): Schedule[] {
    const { trace, targets } = this;
    const needs = parallel.reduce(
      (all, group) => runInParallel(all, findRuns(trace, targets, group)),
      recorded,
    );
    const schedule = needs === recorded ? this.schedulerOf(needs) : createScheduler(trace, needs);
    const conditions = this.toConditions(speeds, onlyKnownWork);
    const unlimited = schedule(conditions);
    if (concurrency === 0 || this.peakOf(unlimited) <= concurrency) return [unlimited];
    const limit = { calls: concurrency, chance: new Chance(1, 'order of arrival') };
    const orders = Math.min(MAX_ORDERS, Math.max(MIN_ORDERS, Math.floor(MAX_PLAYED_STEPS / needs.length)));
    return range(orders)
      .map(() => schedule({ ...conditions, limit }))
      .toSorted((a, b) => a.seconds - b.seconds);
  }

  /** Under a limit above the recorded peak, the schedules in which an agent's runs had only queued for a lower one. */
  private playUnqueued(changes: Changes): Schedule[] {
    const { trace, targets } = this;
    const calls = trace.steps.filter(({ kind }) => kind === 'llm');
    // Further groups could wait for the user's own in a cycle.
    if (trace.hasLinks || changes.concurrency === 0 || changes.parallel.length > 0) return [];
    if (changes.concurrency <= countPeak(calls, CLOCK_TOLERANCE)) return [];
    return findQueuedAgents(trace, targets).flatMap((agent) =>
      this.play(this.strictNeeds, { ...changes, parallel: [[agent]] }),
    );
  }

  replay(changes: Changes): Outcome {
    const strictSchedules = this.play(this.strictNeeds, changes);
    const looseSchedules = this.play(this.looseNeeds, changes);
    const unqueued = this.playUnqueued(changes);
    const schedule = middleOf(strictSchedules);
    const loose = middleOf(looseSchedules);
    const hasDoubts = this.doubtfulSteps.length > 0 || this.throttled.size > 0;
    const cautious = hasDoubts ? this.play(this.strictNeeds, changes, true) : [];
    const times = [...strictSchedules, ...looseSchedules, ...unqueued, ...cautious].map(
      ({ seconds }) => seconds,
    );
    const { seconds: value } = schedule;
    return {
      seconds: { value, low: min(times) ?? value, high: max(times) ?? value },
      isAmbiguous: [loose, ...unqueued].some(
        ({ seconds }) => Math.abs(seconds - value) > Math.max(CLOCK_TOLERANCE, NEGLIGIBLE_SHARE * value),
      ),
      peak: this.peakOf(schedule),
      schedule,
    };
  }

  /** For each target, its recorded seconds within these steps. */
  private sumByTarget(steps: Iterable<number>): number[] {
    const { trace, targets } = this;
    const sums = targets.list.map(() => 0);
    for (const step of steps) {
      const target = targets.ofStep[step];
      if (target >= 0) sums[target] += trace.steps[step].end - trace.steps[step].start;
    }
    return sums;
  }

  /** The seconds by which the run is shorter if one target is `RANKED_SPEED` times as fast. */
  private measureSaving(schedule: Scheduler, target: number, onlyKnownWork: boolean): number {
    const conditions = this.toConditions(new Map([[target, RANKED_SPEED]]), onlyKnownWork);
    return Number(Math.max(0, this.trace.length - schedule(conditions).seconds).toFixed(3));
  }

  /** The largest saving first, except that a doubtful tool never leads. Only time on the critical path can be saved. */
  rank(): (Saving & { target: number })[] {
    const { trace, targets } = this;
    const scheduleStrictly = this.schedulerOf(this.strictNeeds);
    const scheduleLoosely = this.schedulerOf(this.looseNeeds);
    const total = this.sumByTarget(trace.steps.keys());
    const unchanged = scheduleStrictly(this.toConditions(new Map(), false));
    const critical = this.sumByTarget(listCriticalPath(trace, unchanged));
    const doubtful = this.sumByTarget(this.doubtfulSteps);
    const canLead = (target: number): boolean =>
      targets.list[target].kind === 'agent' || doubtful[target] <= MAX_DOUBTFUL_SHARE * total[target];
    const negligible = NEGLIGIBLE_SHARE * (max(total, (seconds, target) => seconds - doubtful[target]) ?? 0);
    const savings = [...targets.list.keys()]
      .filter((target) => total[target] > negligible)
      .toSorted((a, b) => critical[b] - critical[a] || total[b] - total[a])
      .slice(0, MAX_RANKED)
      .map((target) => {
        const isCritical = critical[target] > 0;
        const seconds = isCritical ? this.measureSaving(scheduleStrictly, target, true) : 0;
        const atMost = isCritical ? this.measureSaving(scheduleLoosely, target, false) : 0;
        return { ...targets.list[target], target, seconds, atMost };
      })
      .toSorted((a, b) => b.seconds - a.seconds || b.atMost - a.atMost);
    const leader = savings.find(({ target }) => canLead(target));
    return leader ? [leader, ...savings.filter((saving) => saving !== leader)] : savings;
  }
}
