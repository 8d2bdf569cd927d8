import type { FullName } from '../../../engine/contract/metric.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import { log, pow } from '../../../engine/math/index.ts';
import { meanQueueWait } from '../theory/erlang.ts';
import { CLOSED_LOOP, defaultScenario, readAtVerdict, PARALLEL_STEPS } from '../simulation.ts';
import type { Outcome, Experiment } from '../types.ts';
import { meanTolerance, proportionTolerance } from '../summary.ts';

const caseDefaults = { family: 'teams', how: 'engine', kind: 'closed' } as const;

const TASKS = 4000;
const POOL_TASKS = 20 * TASKS;
/** Inverts the engine's logistic success curve, whose steepness is 8, at a difficulty of 0.5. */
const skillForAccuracy = (p: number): number => 0.5 + log(p / (1 - p)) / 8;

interface Team {
  agents: number;
  /** The probability that an agent gets a step right. */
  accuracy: number;
  environment: JsonObject;
  architecture: JsonObject;
}

/** A team with identical steps, lossless handoffs and an ample budget. */
const teamScenario = (seed: number, { agents, accuracy, environment, architecture }: Team): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: 0.001 },
  protocol: { id: 'broadcast' },
  environment: {
    id: 'tasks',
    arrivals: CLOSED_LOOP,
    shape: PARALLEL_STEPS,
    difficulty: 0.5,
    spread: 0,
    tools: 1,
    limit: TASKS,
    ...environment,
  },
  population: { id: 'alike', skill: skillForAccuracy(accuracy), memory: 1000 },
  architecture: {
    budget: 10_000,
    tries: 'all',
    handoffLoss: 0,
    stateLoss: 0,
    overlook: 0,
    firstTurn: 0,
    ...architecture,
  },
});

/** Runs all tasks and reads a metric. The success rate is converted from percent to a fraction. */
function measure(scenario: JsonObject, metric: FullName, reading: string, reps = TASKS): Outcome {
  const factor = metric === 'environment.allRight' ? 0.01 : 1;
  const run = readAtVerdict(scenario, metric);
  return { ...run, value: run.value * factor, reps, reading };
}

const STEP_ACCURACY = 0.7;
const DETECTION_RATE = 0.8;
const FALSE_POSITIVE_RATE = 0.05;
const STEPS = 4;
/** The probability that an attempt passes its test, whether it is correct or not. */
const PASS_PROBABILITY =
  STEP_ACCURACY * (1 - FALSE_POSITIVE_RATE) + (1 - STEP_ACCURACY) * (1 - DETECTION_RATE);
const TASK_SUCCESS = pow((STEP_ACCURACY * (1 - FALSE_POSITIVE_RATE)) / PASS_PROBABILITY, STEPS);
const retryScenario = (seed: number): JsonObject =>
  teamScenario(seed, {
    agents: 1,
    accuracy: STEP_ACCURACY,
    environment: { steps: STEPS },
    architecture: { id: 'single', testCatches: DETECTION_RATE, testAlarms: FALSE_POSITIVE_RATE },
  });

/** A pipeline whose tests accept every result. */
const pipelineScenario = (seed: number): JsonObject =>
  teamScenario(seed, {
    agents: STEPS,
    accuracy: STEP_ACCURACY,
    environment: { shape: 'chain', steps: STEPS },
    architecture: { id: 'chain', testCatches: 0, testAlarms: 0 },
  });

const SERVERS = 4;
const ARRIVAL_RATE = 3;
const poolScenario = (seed: number): JsonObject =>
  teamScenario(seed, {
    agents: SERVERS,
    accuracy: 0.98,
    environment: {
      arrivals: 'poisson',
      meanSeconds: 1 / ARRIVAL_RATE,
      steps: 1,
      workLaw: 'exponential',
      limit: POOL_TASKS,
    },
    architecture: { id: 'pool', testCatches: 0, testAlarms: 0 },
  });

const RETRY_SETTINGS = {
  steps: STEPS,
  step_success: STEP_ACCURACY,
  test_catches: DETECTION_RATE,
  test_fails_right: FALSE_POSITIVE_RATE,
};

/** Turns, errors and queues of teams against closed forms. */
export const turnCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'TURN-redo-success',
    scenario: RETRY_SETTINGS,
    metric: 'P(all steps correct)',
    expected: TASK_SUCCESS,
    tol: proportionTolerance(TASK_SUCCESS, TASKS),
    source: '(p(1 − a)/(p(1 − a) + (1 − p)(1 − c)))^k: geometric retries until a test passes',
    run: ({ seed }) =>
      measure(
        retryScenario(seed),
        'environment.allRight',
        'One agent retries each independent step until it passes its test. No step is overlooked.',
      ),
  },
  {
    ...caseDefaults,
    id: 'TURN-redo-turns',
    scenario: RETRY_SETTINGS,
    metric: 'turns per task',
    expected: STEPS / PASS_PROBABILITY,
    tol: meanTolerance(Math.sqrt((STEPS * (1 - PASS_PROBABILITY)) / PASS_PROBABILITY ** 2), TASKS),
    source: 'k/(p(1 − a) + (1 − p)(1 − c)): mean of a geometric distribution',
    run: ({ seed }) =>
      measure(retryScenario(seed), 'environment.turns', 'Working turns of one agent per task.'),
  },
  {
    ...caseDefaults,
    id: 'TURN-chain-success',
    scenario: { links: STEPS, step_success: STEP_ACCURACY },
    metric: 'P(correct)',
    expected: pow(STEP_ACCURACY, STEPS),
    tol: proportionTolerance(pow(STEP_ACCURACY, STEPS), TASKS),
    source: 'p^k',
    run: ({ seed }) =>
      measure(
        pipelineScenario(seed),
        'environment.allRight',
        'A pipeline without review is correct only if every stage is.',
      ),
  },
  {
    ...caseDefaults,
    id: 'TURN-pool-erlang',
    scenario: { servers: SERVERS, arrivals: ARRIVAL_RATE, service: 1 },
    metric: 'mean time from arrival to answer',
    expected: 1 + meanQueueWait(SERVERS, ARRIVAL_RATE, 1),
    tol: { type: 'abs', value: 0.05 },
    source: 'M/M/c, Erlang C; Kleinrock, Queueing Systems I, 1975, section 3.4',
    run: ({ seed }) =>
      measure(
        poolScenario(seed),
        'environment.seconds',
        '4 agents share one queue of single-step tasks with exponential service times.',
        POOL_TASKS,
      ),
  },
];
