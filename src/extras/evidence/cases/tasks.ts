/**
 * Runs the cases of cases.json on dividing tasks among workers. A case is a reference figure, with its experiment
 * described in the source's own terms, such as { tasks: 100, workers: 10, durations: "Exp(1), independent" }.
 */
import { Chance } from '../../../engine/math/chance.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import { agentLoad, type PoolState } from '../../../engine/modules/architectures/teams/pool.ts';
import { listSchedule } from '../theory/listSchedule.ts';
import { minCostAssignment } from '../theory/assignment.ts';
import { bestOfSuccess, chainSuccess, unionError, verifiedSuccess } from '../theory/teamErrors.ts';
import { layerState } from '../layerState.ts';
import { CLOSED_LOOP, defaultScenario, PARALLEL_STEPS, runToVerdict, startWorld } from '../simulation.ts';
import { meanOf, numberIn, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** By the exact `metric` of a case. `measure…` draws random samples, and `evaluate…` computes a formula. */
const translatorByMetric: Partial<Record<string, Translator>> = {
  makespan: measureMakespan,
  'E[makespan]': measureMakespan,
  'throughput tasks per unit time': measureCoordinatorThroughput,
  'E[optimal assignment cost]': measureAssignmentCost,
  'distinct sites': measureDistinctSites,
  'E[distinct sites]': measureDistinctSites,
  'E[time]': measureSearchTime,
  'E[max load]': measureHighestLoad,
  'E[max]': measureBestSkill,
  'N* = (Z+s)/s': evaluateCoordinatorKnee,
  'P(task success)': evaluateChain,
  'system error; amplification vs single': evaluateUnionError,
  success: evaluateBestOf,
  'P(correct delivered)': evaluateVerification,
};

export const taskCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'tasks') return null;
  // The metric of a task graph is not fixed, because it lists the numbers of workers.
  if ('predecessors' in testCase.scenario) return scheduleTaskGraph(testCase);
  return translatorByMetric[testCase.metric]?.(testCase, effort) ?? null;
};

/** The outcome of a formula. */
const exactly = (value: Outcome['value']): Outcome => ({ value, reps: 1 });
const numberAt = ({ scenario: fields }: Case, key: string): number => {
  const value = Number(fields[key]);
  if (!Number.isFinite(value))
    throw new RangeError(`scenario.${key}: ${textOf(fields[key])}; expected a number`);
  return value;
};

/** Identical agents of full skill, on a network with negligible latency. */
const baseScenario = {
  ...defaultScenario,
  network: { id: 'constant', meanSeconds: 0.001 },
  protocol: { id: 'broadcast' },
  population: { id: 'alike', skill: 1 },
};
/** Tasks of one step that always succeeds. */
const trivialTasks = { shape: PARALLEL_STEPS, steps: 1, difficulty: 0, spread: 0, tools: 1 };
/** Takes no turn to read a task, and has tests that reject nothing, so that a task lasts as long as its one step. */
const singleAttemptPool = { id: 'pool', firstTurn: 0, testCatches: 0, testAlarms: 0, budget: 10_000 };

/** The means of the distributions that a text writes as "Exp(2)" or "Exp(mean 2)", in order. */
const parseExponentialMeans = (text: unknown): number[] =>
  Array.from(textOf(text).matchAll(/Exp\((?:mean )?([\d.]+)\)/g), ([, mean]) => Number(mean));

/**
 * The number of workers N* = (Z + s)/s beyond which a coordinator is the bottleneck, if each works for a mean
 * time Z and then queues for a service of mean s. This is the machine-repair model M/M/1//N (Kleinrock,
 * Queueing Systems I, section 3.8).
 */
function evaluateCoordinatorKnee({ scenario: fields }: Case): Outcome {
  // The model may only say "as COORD", so the defaults are the times of the other COORD cases.
  const [workSeconds = 1, approvalSeconds = 0.1] = parseExponentialMeans(fields.model);
  return exactly((workSeconds + approvalSeconds) / approvalSeconds);
}

/** List scheduling, for each pool size in a metric such as "makespan for 1,2,infinite workers". */
function scheduleTaskGraph({ scenario: fields, metric }: Case): Outcome {
  const listed = /makespan for (.+) workers/.exec(metric)?.[1] ?? '';
  const poolSizes = listed.split(',').map((text) => (text.includes('inf') ? Infinity : Number(text)));
  const { durations, predecessors } = fields as { durations: number[]; predecessors: number[][] };
  return exactly(poolSizes.map((workers) => listSchedule(durations, predecessors, workers).makespan));
}

/** The probability that every step of a chain succeeds. */
function evaluateChain(testCase: Case): Outcome {
  const retries = Number(testCase.scenario.retries ?? 0);
  return exactly(chainSuccess(numberAt(testCase, 'steps'), numberAt(testCase, 'step_success'), retries));
}

/** The error rate of a result that any of its n parts can spoil, and its ratio to that of one part. */
function evaluateUnionError(testCase: Case): Outcome {
  const { error, amplification } = unionError(numberAt(testCase, 'p'), numberAt(testCase, 'n'));
  return exactly([error, amplification]);
}

/** The probability that at least one of n attempts is correct. */
function evaluateBestOf(testCase: Case): Outcome {
  return exactly(bestOfSuccess(numberAt(testCase, 'p'), numberAt(testCase, 'n')));
}

/** The probability of success when an imperfect verifier sends work back for another round. */
function evaluateVerification(testCase: Case): Outcome {
  const success = numberAt(testCase, 'p');
  const catchRate = numberAt(testCase, 'catch');
  const falseRejectRate = Number(testCase.scenario.false_reject ?? 0);
  return exactly(verifiedSuccess(success, catchRate, falseRejectRate, numberAt(testCase, 'checked_rounds')));
}

/** A pool with one shared queue. For equal durations, the formula is reported beside the simulated value. */
function measureMakespan(testCase: Case, { reps, seed }: Effort): Outcome {
  const [count, workers] = [numberAt(testCase, 'tasks'), numberAt(testCase, 'workers')];
  const text = textOf(testCase.scenario.durations);
  const isRandom = /exp/i.test(text);
  // Equal durations are written as the word "all" and a number.
  const seconds = isRandom ? parseExponentialMeans(text)[0] : numberIn(text, 'all');
  const setup = {
    ...baseScenario,
    agents: workers,
    environment: {
      id: 'tasks',
      arrivals: CLOSED_LOOP,
      atOnce: count,
      limit: count,
      ...trivialTasks,
      workLaw: isRandom ? 'exponential' : 'equal',
    },
    architecture: { ...singleAttemptPool, turnSeconds: seconds },
  };
  const run = (runSeed: number) => runToVerdict({ ...setup, seed: runSeed }).now;
  const scenario = { ...setup, seed };
  if (isRandom) return { ...meanOf(replicate(reps, seed, run)), scenario };
  return {
    ...exactly(Math.ceil(count / workers) * seconds),
    engine: { value: run(seed), reps: 1, se: 0 },
    scenario,
  };
}

/** One run already averages over many tasks, so throughput takes fewer runs than `Effort` asks for. */
const THROUGHPUT_RUNS = 20;
const WARM_UP_SECONDS = 20;
const MEASURED_SECONDS = 500;

/** Throughput of a closed loop with one task per worker, each of which the coordinator must approve. */
function measureCoordinatorThroughput(testCase: Case, { seed }: Effort): Outcome {
  const workers = numberAt(testCase, 'N');
  const [workSeconds, approvalSeconds] = parseExponentialMeans(testCase.scenario.model);
  const setup = {
    ...baseScenario,
    // One more agent is the coordinator.
    agents: workers + 1,
    environment: {
      id: 'tasks',
      arrivals: CLOSED_LOOP,
      atOnce: workers,
      workLaw: 'exponential',
      ...trivialTasks,
    },
    architecture: {
      ...singleAttemptPool,
      turnSeconds: workSeconds,
      signOffSeconds: approvalSeconds,
    },
  };
  const rates = replicate(THROUGHPUT_RUNS, seed, (runSeed) => {
    const world = startWorld({ ...setup, seed: runSeed });
    const answered = () => metricValues(world)['environment.answered-tasks'];
    world.advance(WARM_UP_SECONDS);
    const before = answered();
    world.advance(WARM_UP_SECONDS + MEASURED_SECONDS);
    return (answered() - before) / MEASURED_SECONDS;
  });
  return { ...meanOf(rates), scenario: { ...setup, seed } };
}

/** The mean optimal cost of a random assignment problem, drawn with the engine's generator. */
function measureAssignmentCost(testCase: Case, { reps, seed }: Effort): Outcome {
  const n = numberAt(testCase, 'n');
  const costs = replicate(reps, seed, (runSeed) => {
    const chance = new Chance(runSeed, 'assignment');
    const cost = Float64Array.from({ length: n * n }, () => chance.exponential(1));
    return minCostAssignment(cost, n, n).reduce((sum, column, row) => sum + cost[row * n + column], 0);
  });
  return meanOf(costs);
}

/** The number of distinct sites that uniform samples visit. */
function measureDistinctSites(testCase: Case, effort: Effort): Outcome {
  const [sites, samples] = [numberAt(testCase, 'sites'), numberAt(testCase, 'samples')];
  // Searchers who share all that they have seen never revisit a site.
  if (/perfect/.test(textOf(testCase.scenario.sharing))) return exactly(Math.min(sites, samples));
  const found = replicateWithin(testCase, effort, (seed) => {
    const chance = new Chance(seed, 'sites');
    return new Set(Array.from({ length: samples }, () => chance.below(sites))).size;
  });
  return meanOf(found);
}

/** The time until the first of several independent searchers succeeds. */
function measureSearchTime(testCase: Case, effort: Effort): Outcome {
  const [mean] = parseExponentialMeans(testCase.scenario.time_to_hit);
  const times = replicateWithin(testCase, effort, (seed) => {
    const chance = new Chance(seed, 'search');
    return Math.min(...Array.from({ length: numberAt(testCase, 'agents') }, () => chance.exponential(mean)));
  });
  return meanOf(times);
}

/** Balls into bins with d choices: the highest load when all tasks arrive before any finishes. */
function measureHighestLoad(testCase: Case, { reps, seed }: Effort): Outcome {
  const balls = numberAt(testCase, 'balls');
  const setup = {
    ...baseScenario,
    agents: numberAt(testCase, 'bins'),
    environment: { id: 'tasks', arrivals: CLOSED_LOOP, atOnce: balls, limit: balls, ...trivialTasks },
    architecture: {
      ...singleAttemptPool,
      // Each task joins the shortest of `choices` random queues.
      dispatch: 'lines',
      choices: numberAt(testCase, 'choices'),
      turnSeconds: 1000,
    },
  };
  const loads = replicate(reps, seed, (runSeed) => {
    const world = startWorld({ ...setup, seed: runSeed });
    // The tasks are dispatched when the world opens, so it need not advance.
    const pool = layerState<PoolState>(world, 'architecture');
    return pool.agentQueues.reduce((highest, _, agent) => Math.max(highest, agentLoad(pool, agent)), 0);
  });
  return { ...meanOf(loads), scenario: { ...setup, seed } };
}

/** The expected maximum of n normal skills, in standard deviations above the mean. */
function measureBestSkill(testCase: Case, effort: Effort): Outcome {
  const [mean, deviation] = [0.5, 0.05];
  const setup = {
    ...baseScenario,
    agents: numberAt(testCase, 'n'),
    environment: { id: 'tasks', limit: 1 },
    // Only the skills that this population draws are read. The rest is for a user who opens the run.
    population: { id: 'spread', mean, deviation, speedSigma: 0 },
    // Each step goes to the most skilled idle worker.
    architecture: { id: 'centralized', giving: 'skill' },
  };
  const best = replicateWithin(testCase, effort, (seed) => {
    const { traits } = startWorld({ ...setup, seed });
    return (Math.max(...traits.skill) - mean) / deviation;
  });
  return { ...meanOf(best), scenario: { ...setup, seed: effort.seed } };
}
