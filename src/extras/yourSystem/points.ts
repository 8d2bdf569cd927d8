/** The points of a process: the study that gives each one, and the formula that answers it where it is exact. */
import { sum } from 'd3';
import { difference, meanOf } from '../../analysis/statistics/interval.ts';
import { clamp } from '../../analysis/statistics/scaling/sizes.ts';
import type { Study } from '../../analysis/studies/study.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { type System, toEnvironment } from '../../content/yourSystem/starts.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import {
  agentCapacityPerHour,
  inWholePeriods,
  isExponential,
  isLogNormal,
  passesPerTask,
  type Process,
  SECONDS_PER_HOUR,
  settleSeconds,
  type Step,
  usableTokens,
  withUsualConflicts,
} from '../../engine/contract/processSteps.ts';
import { exactThroughput, isExact } from '../../engine/modules/environments/workloads/process/formula.ts';
import { isErlangPool, meanQueueLength } from './erlang.ts';
import { agentSeconds, canBypassPile, ceilingOf, handsOff, listLimits, upperBound } from './limits.ts';

const THROUGHPUT = 'environment.settledThroughput';
const BATCH_SECONDS = 'environment.batchSeconds';
const TASK_SECONDS = 'environment.settledTaskSeconds';
const BILL = 'environment.batchCost';
const COST_PER_TASK = 'environment.settledCostPerTask';
export const WAIT_SECONDS = 'environment.settledWaitSeconds';
export const STEP_WAIT_SECONDS = 'environment.settledStepWaitSeconds';
export const BACKLOG_PER_HOUR = 'environment.backlogPerHour';

const SEEDS = 6;
/** Each seed measures this many tasks, and at least this many for each agent. That leaves about 1.5% of noise. */
const SEED_TASKS = 1000;
const MIN_TASKS_PER_AGENT = 8;
/** Tasks of many passes vary less, so fewer of them are measured: as many as have this many passes in all. */
const USUAL_PASSES = 30_000;
/** The passes after which a point stops adding tasks or seeds for the sake of precision. */
const MAX_PASSES = 300_000;
/** A batch is repeated until about this many tasks have been simulated. */
const BATCH_TASKS = 3000;
/** A batch ends with its slowest tasks, so a figure that is quoted needs this many times the runs if times are log-normal. */
const LONG_TAIL_FACTOR = 3;
/** Exponential times, rework and skipped steps make a small batch vary far more than ranges do. */
const BATCH_SEEDS = { even: { min: 2, max: 120 }, uneven: { min: 2, max: 600 } };
/** A queue's mean wait is about 7% off after this many tasks, divided by the square of its spare capacity. */
const QUEUE_TASKS = 800;
/** In the long run a larger bucket allows under 0.5% more, and it would take far longer to drain. */
const MAX_BUCKET_PASSES = 300;
/** A quota runs out by chance more often than a bucket of its size, since nothing carries over. */
const MAX_QUOTA_PASSES = 3000;
const MIN_BUCKET_SECONDS = 0.001;

function withSmallBucket(step: Step): Step {
  const shrinkage = Math.min(
    usableTokens(step) / step.uses / (step.resets ? MAX_QUOTA_PASSES : MAX_BUCKET_PASSES),
    step.rateSeconds / MIN_BUCKET_SECONDS,
  );
  if (shrinkage <= 1) return step;
  const rateSeconds = Math.max(MIN_BUCKET_SECONDS, step.rateSeconds / shrinkage);
  return { ...step, rate: usableTokens(step) / shrinkage, rateSeconds };
}

/** Names are left out, so that renaming a step keeps its points. All points have the same seeds. */
function defineStudy({ process, agents }: System, rules: Pick<Study, 'measure' | 'seeds'>): Study {
  const environment = toEnvironment({
    ...process,
    steps: process.steps.map((step) => ({ ...step, name: '' })),
  });
  return {
    scenario: { ...plainScenario, agents, environment },
    vary: {},
    designs: { system: {} },
    // The work follows from the tasks that are measured.
    maxEvents: Number.MAX_SAFE_INTEGER,
    ...rules,
  };
}

/** Measures about `tasks` tasks in all, after the warm-up. */
function longRunStudy({ process: given, agents }: System, measure: string[], tasks: number): Study {
  const process = { ...given, steps: given.steps.map(withSmallBucket) };
  const usual = withUsualConflicts(process, agents);
  const passes = sum(passesPerTask(usual.steps, agents));
  const affordable = Math.min(tasks, MAX_PASSES / Math.max(1, passes)) / SEEDS;
  const flow = Math.min(upperBound(process, agents), process.arrivalsPerHour || Infinity);
  const wanted = Math.max(affordable, MIN_TASKS_PER_AGENT * agents) / flow;
  // Agents that hand off can start far more tasks than are ever finished.
  const started = Math.min(agentCapacityPerHour(process, agents), process.arrivalsPerHour || Infinity);
  const seconds = SECONDS_PER_HOUR * Math.min(wanted, MAX_PASSES / started);
  return {
    ...defineStudy({ process, agents }, { measure, seeds: SEEDS }),
    seconds: settleSeconds(process, agents) + inWholePeriods(usual, agents, seconds),
  };
}

const hasLongTail = ({ tasks, steps }: Process): boolean => tasks > 0 && steps.some(isLogNormal);

/** The study of a batch's time, or else of the output. */
function outputStudy({ process, agents }: System, isRough = false): Study {
  if (process.tasks > 0) {
    const isEven = process.steps.every(
      (step) => !isExponential(step) && !isLogNormal(step) && step.back === 0 && step.share === 1,
    );
    const tasks = BATCH_TASKS * (!isRough && hasLongTail(process) ? LONG_TAIL_FACTOR : 1);
    const seeds = clamp(Math.ceil(tasks / process.tasks), BATCH_SEEDS[isEven ? 'even' : 'uneven']);
    return {
      ...defineStudy({ process, agents }, { measure: [BATCH_SECONDS], seeds }),
      maxSeconds: Number.MAX_SAFE_INTEGER,
    };
  }
  // A step that few tasks take can still decide the output, so it needs as many passes as the others.
  const passes = passesPerTask(process.steps, agents).filter((one) => one > 0);
  const tasks = Math.min(SEEDS * SEED_TASKS, USUAL_PASSES / sum(passes)) / Math.min(1, ...passes);
  const measure = handsOff(process) ? [THROUGHPUT, BACKLOG_PER_HOUR] : [THROUGHPUT];
  return longRunStudy({ process, agents }, measure, tasks);
}

/** The same runs as those of the output, measured for their cost. */
const costStudy = (system: System, isRough: boolean): Study => ({
  ...outputStudy(system, isRough),
  measure: [system.process.tasks > 0 ? BILL : COST_PER_TASK],
});

/** Prices change no time, so a study of times leaves them out, and a new price keeps its points. */
const withoutPrices = (process: Process): Process => ({
  ...process,
  agentPrice: 0,
  steps: process.steps.map((step) => ({ ...step, price: 0 })),
});

/** The study of how long arriving tasks take. Only agents that keep up have such a mean. */
function delayStudy(system: System): Study {
  const spare = 1 - system.process.arrivalsPerHour / upperBound(system.process, system.agents);
  const tasks = Math.max(4 * SEEDS * SEED_TASKS, QUEUE_TASKS / (spare * spare));
  return longRunStudy(system, [TASK_SECONDS, WAIT_SECONDS, STEP_WAIT_SECONDS], tasks);
}

/** One finished point. A calculated one has a single outcome, and a simulated one has one for each seed. */
export interface Reading {
  mean: number;
  outcomes: readonly number[];
  means: Sample['means'];
}

export const calculatedReading = (mean: number, means: Reading['means'] = {}): Reading => ({
  mean,
  outcomes: [mean],
  means,
});

function calculateDelay(process: Process, agents: number): Reading {
  const perSecond = process.arrivalsPerHour / SECONDS_PER_HOUR;
  const working = agentSeconds(process, agents);
  const wait = meanQueueLength(agents, perSecond * working) / perSecond;
  return calculatedReading(working + wait, { [WAIT_SECONDS]: wait, [STEP_WAIT_SECONDS]: 0 });
}

export const isCalculated = ({ outcomes }: Reading): boolean => outcomes.length === 1;

/** Whether two points differ by more than their noise. Their seeds are compared in pairs. */
export function differClearly(a: Reading, b: Reading): boolean {
  if (isCalculated(a) && isCalculated(b)) return true;
  const seeds = Math.max(a.outcomes.length, b.outcomes.length);
  const bySeed = (one: Reading): readonly number[] =>
    isCalculated(one) ? Array.from({ length: seeds }, () => one.mean) : one.outcomes;
  const { mean, half } = difference(bySeed(a), bySeed(b));
  return Math.abs(mean) > half;
}

/** Calculates the points of processes, or else reads them from a store of results. */
export interface Gauge {
  /** A batch's seconds, or else the tasks an hour if work never ran out. Arrivals are kept up with if they are fewer. */
  output(process: Process, agents: number): Promise<Reading>;
  /** The same as tasks an hour. A batch's rate is its tasks over its time. */
  rate(process: Process, agents: number): Promise<number>;
  /** The tasks finished in an hour, with the arrivals as they are. */
  served(process: Process, agents: number): Promise<Reading>;
  /** The seconds from a task's arrival until it is done. */
  delay(process: Process, agents: number): Promise<Reading>;
  /** A batch's bill, or else the dollars for each finished task. It is always simulated. */
  cost(process: Process, agents: number): Promise<Reading>;
  /** The gauge for the many points that only shape a process's curve or a search. It may take fewer runs for each. */
  rough(process: Process): Gauge;
}

export function createGauge(measure: (study: Study) => Promise<Sample>, isRough = false): Gauge {
  async function read(study: Study): Promise<Reading> {
    const { outcomes: all, means } = await measure(study);
    const outcomes = all.filter((outcome) => outcome !== null);
    if (outcomes.length < all.length || all.length === 0)
      throw new RangeError('A simulation finished no task, so there is nothing to measure.');
    return { mean: meanOf(outcomes), outcomes, means };
  }
  async function readOutput(process: Process, agents: number): Promise<Reading> {
    const saturated = { ...withoutPrices(process), arrivalsPerHour: 0 };
    if (isExact(saturated)) return calculatedReading(exactThroughput(saturated, agents));
    const reading = await read(outputStudy({ process: saturated, agents }, isRough));
    // Noise must not lift a long run above what its limits allow, or doubling one would seem to more than double it.
    const isBounded = process.tasks === 0 && !canBypassPile(process);
    return isBounded ? { ...reading, mean: Math.min(reading.mean, upperBound(process, agents)) } : reading;
  }
  // The searches return to the same sizes.
  const known = new Map<Process, Promise<Reading>[]>();
  function output(process: Process, agents: number): Promise<Reading> {
    const bySize = known.get(process) ?? [];
    known.set(process, bySize);
    return (bySize[agents] ??= readOutput(process, agents));
  }
  let roughGauge: Gauge | undefined;
  const gauge: Gauge = {
    output,
    async rate(process, agents) {
      const { mean } = await output(process, agents);
      return process.tasks > 0 ? (SECONDS_PER_HOUR * process.tasks) / mean : mean;
    },
    served: (process, agents) => read(outputStudy({ process: withoutPrices(process), agents })),
    delay: (process, agents) =>
      isErlangPool(process)
        ? Promise.resolve(calculateDelay(process, agents))
        : read(delayStudy({ process: withoutPrices(process), agents })),
    cost: (process, agents) => read(costStudy({ process, agents }, isRough)),
    rough: (process) => (hasLongTail(process) ? (roughGauge ??= createGauge(measure, true)) : gauge),
  };
  return gauge;
}

/** A point of the curve: a batch's seconds, or else the tasks finished in an hour, which cannot exceed the arrivals. */
export async function readCurvePoint(gauge: Gauge, { process, agents }: System): Promise<Reading> {
  const demand = process.arrivalsPerHour || Infinity;
  // After a hand-off, tasks that skip an overloaded step are still finished, so endless work says nothing about arrivals.
  const isOverloaded =
    demand < Infinity && handsOff(process) && ceilingOf(listLimits(process, agents)) <= demand;
  const reading = await (isOverloaded ? gauge.served(process, agents) : gauge.output(process, agents));
  const cap = (value: number): number => Math.min(value, demand);
  return { ...reading, mean: cap(reading.mean), outcomes: reading.outcomes.map(cap) };
}
