/**
 * Runs the cases of cases.json on dividing tasks among workers. A case is a reference figure, with its experiment
 * described in the source's own terms, such as { tasks: 100, workers: 10, durations: "Exp(1), independent" }.
 */
import { openWorld } from '../../engine/open.ts';
import { Chance } from '../../engine/math/chance.ts';
import { metricValues, verdictOf } from '../../engine/kernel/outcome.ts';
import type { World } from '../../engine/kernel/world.ts';
import { agentLoad, type PoolState } from '../../engine/modules/architectures/teams/pool.ts';
import { listSchedule } from '../theory/listSchedule.ts';
import { minCostAssignment } from '../theory/assignment.ts';
import { bestOfSuccess, chainSuccess, unionError, verifiedSuccess } from '../theory/teamErrors.ts';
import { layerState } from '../layerState.ts';
import { meanOf, numberIn, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** Cases on makespan, coordination, search and team errors. Their keys and texts tell them apart. */
export const taskCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'tasks') return null;
  const { scenario, metric } = testCase;
  const has = (...keys: string[]): boolean => keys.every((key) => key in scenario);
  const model = textOf(scenario.model);
  if (has('tasks', 'workers')) return measureMakespan(testCase, effort);
  if (has('durations', 'predecessors')) return scheduleTaskGraph(testCase);
  if (has('steps', 'step_success')) return evaluateChain(testCase);
  if (has('N') && /coordinator/.test(model)) return measureCoordinatorThroughput(testCase, effort);
  if (/coordinator|as COORD/.test(model) && metric.includes('N*')) return evaluateCoordinatorKnee(model);
  if (/assignment cost/.test(metric)) return measureAssignmentCost(testCase, effort);
  if (has('sites', 'samples')) return measureDistinctSites(testCase, effort);
  if (has('agents', 'time_to_hit')) return measureSearchTime(testCase, effort);
  if (has('balls', 'bins', 'choices')) return measureHighestLoad(testCase, effort);
  if (/best of n/.test(model)) return measureBestSkill(testCase, effort);
  if (/any wrong part spoils/.test(model)) return evaluateUnionError(testCase);
  if (/perfect verifier/.test(model)) return evaluateBestOf(testCase);
  if (has('catch', 'checked_rounds')) return evaluateVerification(testCase);
  return null;
};

/** The outcome of a formula. */
const exactly = (value: Outcome['value']): Outcome => ({ value, reps: 1 });
const numberAt = ({ scenario }: Case, key: string): number => {
  const value = Number(scenario[key]);
  if (!Number.isFinite(value))
    throw new RangeError(`scenario.${key}: ${textOf(scenario[key])}; expected a number`);
  return value;
};

const baseScenario = {
  version: 1,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.001 },
  protocol: { id: 'broadcast' },
  population: { id: 'alike', skill: 1 },
};
/** Tasks of one step that always succeeds. */
const trivialTasks = { shape: 'apart', steps: 1, difficulty: 0, spread: 0, tools: 1 };
/** Takes no turn to read a task, and has tests that reject nothing, so that a task lasts as long as its one step. */
const singleAttemptPool = { id: 'pool', firstTurn: 0, testCatches: 0, testAlarms: 0, budget: 10_000 };

function runToEnd(scenario: Record<string, unknown>, maxSeconds = 1e9): World {
  const world = openWorld(scenario, [], { checks: false });
  world.advance(maxSeconds, Infinity, () => verdictOf(world).state !== 'running');
  return world;
}

/** The mean of the `index`th distribution that the text writes as "Exp(2)" or "Exp(mean 2)". */
const parseExponentialMean = (text: string, index: number): number =>
  Number([...text.matchAll(/Exp\((?:mean )?([\d.]+)\)/g)][index]?.[1] ?? Number.NaN);

/**
 * The number of workers N* = (Z + s)/s beyond which a coordinator is the bottleneck, if each works for a mean
 * time Z and then queues for a service of mean s. This is the machine-repair model M/M/1//N (Kleinrock,
 * Queueing Systems I, section 3.8).
 */
function evaluateCoordinatorKnee(model: string): Outcome {
  // The text "as COORD" refers to the cases with that id, which have work Exp(mean 1) and approval Exp(mean 0.1).
  const statesTimes = /Exp/.test(model);
  const workSeconds = statesTimes ? parseExponentialMean(model, 0) : 1;
  const approvalSeconds = statesTimes ? parseExponentialMean(model, 1) : 0.1;
  return exactly((workSeconds + approvalSeconds) / approvalSeconds);
}

/** List scheduling, for each pool size in a metric such as "makespan for 1,2,infinite workers". */
function scheduleTaskGraph({ scenario, metric }: Case): Outcome {
  const listed = /makespan for ([^w]+) workers/.exec(metric)?.[1] ?? '';
  const poolSizes = listed.split(',').map((text) => (/inf/.test(text) ? Infinity : Number(text)));
  const { durations, predecessors } = scenario as { durations: number[]; predecessors: number[][] };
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
const evaluateBestOf = (testCase: Case): Outcome =>
  exactly(bestOfSuccess(numberAt(testCase, 'p'), numberAt(testCase, 'n')));

/** The probability of success when an imperfect verifier sends work back for another round. */
function evaluateVerification(testCase: Case): Outcome {
  const success = numberAt(testCase, 'p');
  const catchRate = numberAt(testCase, 'catch');
  const falseRejectRate = Number(testCase.scenario.false_reject ?? 0);
  return exactly(verifiedSuccess(success, catchRate, falseRejectRate, numberAt(testCase, 'checked_rounds')));
}

/** The makespan of n equal tasks on m workers: ⌈n/m⌉ durations. */
const equalMakespan = (tasks: number, workers: number, seconds = 1): number =>
  Math.ceil(tasks / workers) * seconds;

/** A pool with one shared queue. For equal durations, the formula is reported beside the simulated value. */
function measureMakespan(testCase: Case, { reps, seed }: Effort): Outcome {
  const [count, workers] = [numberAt(testCase, 'tasks'), numberAt(testCase, 'workers')];
  const text = textOf(testCase.scenario.durations);
  const isRandom = /exp/i.test(text);
  // Equal durations are written as the word "all" and a number.
  const seconds = isRandom ? parseExponentialMean(text, 0) : numberIn(text, 'all');
  const setup = {
    ...baseScenario,
    agents: workers,
    environment: {
      id: 'tasks',
      arrivals: 'one',
      atOnce: count,
      limit: count,
      ...trivialTasks,
      workLaw: isRandom ? 'exponential' : 'equal',
    },
    architecture: { ...singleAttemptPool, turnSeconds: seconds },
  };
  const run = (runSeed: number) => runToEnd({ ...setup, seed: runSeed }).now;
  const scenario = { ...setup, seed };
  if (isRandom) return { ...meanOf(replicate(reps, seed, run)), scenario };
  return {
    ...exactly(equalMakespan(count, workers, seconds)),
    engine: { value: run(seed), reps: 1, se: 0 },
    scenario,
  };
}

/** Throughput of a closed loop with one task per worker, each of which the coordinator must approve. */
function measureCoordinatorThroughput(testCase: Case, { seed }: Effort): Outcome {
  const workers = numberAt(testCase, 'N');
  const text = textOf(testCase.scenario.model);
  const setup = {
    ...baseScenario,
    // One more agent is the coordinator.
    agents: workers + 1,
    environment: { id: 'tasks', arrivals: 'one', atOnce: workers, workLaw: 'exponential', ...trivialTasks },
    architecture: {
      ...singleAttemptPool,
      turnSeconds: parseExponentialMean(text, 0),
      signOffSeconds: parseExponentialMean(text, 1),
    },
  };
  const warmUp = 20;
  const seconds = 500;
  const batches = 20;
  const rates = replicate(batches, seed, (runSeed) => {
    const world = openWorld({ ...setup, seed: runSeed }, [], { checks: false });
    const answered = () => metricValues(world)['environment.answered-tasks'];
    world.advance(warmUp);
    const before = answered();
    world.advance(warmUp + seconds);
    return (answered() - before) / seconds;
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
  const mean = parseExponentialMean(textOf(testCase.scenario.time_to_hit), 0);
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
    environment: { id: 'tasks', arrivals: 'one', atOnce: balls, limit: balls, ...trivialTasks },
    architecture: {
      ...singleAttemptPool,
      dispatch: 'lines',
      choices: numberAt(testCase, 'choices'),
      turnSeconds: 1000,
    },
  };
  const loads = replicate(reps, seed, (runSeed) => {
    const world = openWorld({ ...setup, seed: runSeed }, [], { checks: false });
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
    population: { id: 'spread', mean, deviation, speedSigma: 0 },
    architecture: { id: 'centralized', giving: 'skill' },
  };
  const best = replicateWithin(testCase, effort, (seed) => {
    const { traits } = openWorld({ ...setup, seed }, [], { checks: false });
    return (Math.max(...traits.skill) - mean) / deviation;
  });
  return { ...meanOf(best), scenario: { ...setup, seed: effort.seed } };
}
