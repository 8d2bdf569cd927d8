/**
 * Runs the cases of cases.json on queueing. A case is a reference figure, with its experiment described in the
 * source's own terms, such as { system: "M/M/1 FCFS", lam: 0.8, mu: 1 } for arrivals at rate λ and service at rate μ.
 * In the setups that simulate them, `environment.services` holds one row: the mean seconds of work at each service.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { DeploymentState } from '../../../engine/modules/architectures/services/state.ts';
import type { RequestState } from '../../../engine/modules/environments/workloads/requests/metrics.ts';
import { erlangB, erlangC } from '../theory/erlang.ts';
import { anySlowProbability, shortestQueueSojourn } from '../theory/queueLimits.ts';
import { seriesAvailability } from '../theory/reliability.ts';
import { retryAmplification } from '../theory/retries.ts';
import { amdahl, gustafson, peakSize, universalScalability } from '../theory/scaling.ts';
import { parseArrivalRate, parseDemands, parseMetric, parseOpenSystem } from './queueSpecs.ts';
import {
  summarizeRuns,
  type ServiceSetup,
  serviceScenario,
  shownRun,
  measureService,
  measureReplicates,
  WARM_UP,
} from './serving.ts';
import { layerState } from '../layerState.ts';
import { meanOf, numberIn, replicate, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { runFor, startWorld } from '../simulation.ts';

/** Most cases run this many replicates, which gives their result a confidence interval. */
const REPLICATES = 8;
/** The requests that one replicate completes, and those for a metric that converges slowly. */
const COMPLETIONS = 150_000;
const LONG_RUN_COMPLETIONS = 400_000;
/** The simulated value only accompanies the formula in these cases, so their replicates are shorter. */
const ERLANG_COMPLETIONS = 50_000;
/** The length of a run of the supermarket model, unless the case states it. */
const SUPERMARKET_SECONDS = 6000;

/** When a run must end to complete this many requests after its warm-up, at `rate` requests per second. */
const secondsToComplete = (completions: number, rate: number): number => completions / rate / (1 - WARM_UP);

/**
 * Translates the cases on queues, retries and scaling laws. Systems are simulated. Formulas are evaluated,
 * with a simulated estimate beside them where there is one.
 */
export const queueCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'queue') return null;
  const { scenario: fields } = testCase;
  const system = textOf(fields.system);
  if (fields.offered_erlangs !== undefined) return erlangCase(testCase, effort);
  // "same, n=100" refers to the preceding cases on the shortest queue.
  if (system.includes('join shortest') || system.startsWith('same, n='))
    return shortestQueueCase(testCase, effort);
  if (system.startsWith('any stable run')) return littlesLawCase(effort);
  if (system.startsWith('closed')) return closedNetworkCase(fields, effort);
  if (fields.shared !== undefined && fields.split !== undefined) return poolingCase(fields, effort);
  if (fields.failure_prob !== undefined) return retryCase(fields, effort);
  if (fields.layers !== undefined) return retryAmplificationCase(fields, effort);
  if (fields.fanout !== undefined) return fanOutCase(fields, effort);
  // Any system that is not named above is an open one, and a case without a system is a formula.
  if (system !== '') return openSystemCase(testCase, effort);
  return formulaCase(testCase);
};

/** An open queueing system with Poisson arrivals, described in Kendall's notation. */
function openSystemCase(testCase: Case, { reps, seed }: Effort): Outcome | null {
  const setup = parseOpenSystem(testCase);
  const measurements = parseMetric(testCase.metric);
  if (setup === null || measurements === null) return null;
  // Only a statistical tolerance states how many replicates it needs.
  const replicates = testCase.tol.type === 'stat' ? Math.max(REPLICATES, reps) : REPLICATES;
  const end = secondsToComplete(completionsFor(testCase), parseArrivalRate(testCase.scenario));
  const runs = measureReplicates(setup, seed, replicates, end * WARM_UP, end);
  return { ...summarizeRuns(runs, ...measurements), ...shownRun(setup, seed, end, measurements[0]) };
}

/** The length of one replicate, which a case can state as "one replication = 20000 customers". */
function completionsFor({ scenario: fields, metric }: Case): number {
  const stated = /(\d+) customers/.exec(textOf(fields.run));
  if (stated) return Number(stated[1]);
  // In a busy queue, percentiles and the number in the system converge more slowly than the mean wait.
  return /percentile|number in system/.test(metric) ? LONG_RUN_COMPLETIONS : COMPLETIONS;
}

/** Erlang B, the probability that a call is blocked, or Erlang C, the probability that it waits. */
function erlangCase({ scenario: fields, metric }: Case, { seed }: Effort): Outcome {
  const servers = Number(fields.servers);
  const offered = Number(fields.offered_erlangs);
  const isLoss = metric.startsWith('blocking');
  // With a mean service time of 1 s, the arrival rate equals the offered load in erlangs.
  const setup: ServiceSetup = {
    agents: servers,
    environment: { rate: offered, services: [[1]] },
    architecture: { id: 'monolith', layout: 'pooled', ...(isLoss ? { capacity: servers } : {}) },
  };
  const end = ERLANG_COMPLETIONS / offered;
  const runs = measureReplicates(setup, seed, REPLICATES, end * WARM_UP, end);
  const { value, reps, se } = meanOf(runs.map((run) => (isLoss ? run.lostShare : run.waitedShare)));
  return {
    value: isLoss ? erlangB(servers, offered) : erlangC(servers, offered),
    reps: 1,
    engine: { value, reps, se },
    ...shownRun(setup, seed, end, isLoss ? 'lostShare' : 'waitedShare'),
  };
}

/** The supermarket model: each job joins the shortest of d sampled queues. */
function shortestQueueCase({ scenario: fields, id, metric }: Case, { reps, seed }: Effort): Outcome | null {
  if (!metric.startsWith('mean sojourn')) return null;
  const system = textOf(fields.system);
  const load = Number(fields.lam_per_server) / Number(fields.mu ?? 1);
  // d is a key of the case, or part of its id ("-d2") or of its description.
  const choices = Number(fields.d ?? (numberIn(id, '-d') || numberIn(system, 'd')));
  // NaN if the case gives no number of servers.
  const n = fields.n === undefined ? numberIn(system, 'n') : numberIn(textOf(fields.n));
  if (!Number.isFinite(n))
    return {
      value: shortestQueueSojourn(choices, load) / Number(fields.mu ?? 1),
      reps: 1,
      reading: `In the limit of infinitely many queues; ${choices} sampled per job.`,
    };
  const setup: ServiceSetup = {
    agents: n,
    environment: { rate: n * Number(fields.lam_per_server), services: [[1 / Number(fields.mu)]] },
    architecture: { id: 'microservices', services: 1, routing: 'shortest', choices },
  };
  // The run is described as "T=6000, first 1000 discarded".
  const end = numberIn(textOf(fields.run), 'T') || SUPERMARKET_SECONDS;
  const warmUp = numberIn(textOf(fields.run), 'first') || end * WARM_UP;
  const runs = measureReplicates(setup, seed, reps, warmUp, end);
  // The run has more events than the page allows a curve, so the page quotes the figure.
  return { ...summarizeRuns(runs, 'sojourn'), scenario: serviceScenario(setup, seed) };
}

/** The relative error of Little's law, L = λW. It is exact between two empty states, so the run ends in one. */
function littlesLawCase({ seed }: Effort): Outcome {
  const setup: ServiceSetup = {
    agents: 1,
    environment: { rate: 0.8, services: [[1]] },
    architecture: { id: 'monolith', layout: 'pooled' },
  };
  const world = startWorld(serviceScenario(setup, seed));
  const state = layerState<RequestState>(world, 'environment');
  world.advance(Infinity, Infinity, () => state.answered >= COMPLETIONS && state.open.size === 0);
  const meanInSystem = state.occupancyIntegral / world.now;
  const throughput = state.answered / world.now;
  const meanSojourn = state.sojournSeconds / state.answered;
  return {
    value: Math.abs(meanInSystem - throughput * meanSojourn) / meanInSystem,
    reps: 1,
    scenario: serviceScenario(setup, seed),
    reading:
      'M/M/1 at load 0.8, from an empty system to an empty one; L by integration over time, W by requests.',
  };
}

/** N users who each think, visit every station once, and start again. */
function closedNetworkCase(fields: JsonObject, { seed }: Effort): Outcome {
  const description = textOf(fields.system);
  const demands = parseDemands(description);
  const think = numberIn(description, 'think');
  const setup: ServiceSetup = {
    agents: demands.length,
    environment: { arrivals: 'closed', users: Number(fields.N), thinkSeconds: think, services: [demands] },
    architecture: { id: 'microservices', services: demands.length },
  };
  // The throughput cannot exceed the users' unloaded rate or the bottleneck's service rate.
  const rate = Math.min(Number(fields.N) / think, 1 / Math.max(...demands));
  const end = secondsToComplete(COMPLETIONS, rate);
  const runs = measureReplicates(setup, seed, REPLICATES, end * WARM_UP, end);
  return {
    ...summarizeRuns(runs, 'throughput', 'sojourn'),
    ...shownRun(setup, seed, end, 'throughput'),
    reading:
      'Each hop between stations takes the minimum network latency of 0.1 ms, which adds 0.2 ms to the response time.',
  };
}

/** The ratio of the mean sojourn with one queue per server to that with one shared queue. */
function poolingCase(fields: JsonObject, { seed }: Effort): Outcome {
  const servers = Number(/M\/M\/(\d+)/.exec(textOf(fields.shared))?.[1]);
  const rate = numberIn(textOf(fields.shared), 'lam');
  const environment = { rate, services: [[1 / Number(fields.mu)]] };
  const shared: ServiceSetup = {
    agents: servers,
    environment,
    architecture: { id: 'monolith', layout: 'pooled' },
  };
  const split: ServiceSetup = {
    agents: servers,
    environment,
    architecture: { id: 'microservices', services: 1, routing: 'random' },
  };
  const end = secondsToComplete(COMPLETIONS, rate);
  const ratios = replicate(REPLICATES, seed, (runSeed) => {
    const sojourn = (setup: ServiceSetup): number =>
      measureService(setup, runSeed, end * WARM_UP, end).sojourn;
    return sojourn(split) / sojourn(shared);
  });
  return { ...meanOf(ratios), scenario: serviceScenario(split, seed) };
}

/** The mean attempts per request and the probability of success, when attempts fail independently. */
function retryCase(fields: JsonObject, { seed }: Effort): Outcome {
  const setup: ServiceSetup = {
    agents: 1,
    environment: { rate: 1, services: [[0]] },
    architecture: {
      id: 'monolith',
      failing: Number(fields.failure_prob),
      retries: Number(fields.max_retries),
    },
  };
  // One request arrives per second.
  const end = COMPLETIONS;
  const runs = measureReplicates(setup, seed, REPLICATES, 0, end);
  const outcome = summarizeRuns(runs, 'attempts', 'lostShare');
  const [attempts, lost] = outcome.value as number[];
  return { ...outcome, value: [attempts, 1 - lost], ...shownRun(setup, seed, end, 'attempts') };
}

/** Calls to the bottom service per client request, when it always fails and every layer retries. */
function retryAmplificationCase(fields: JsonObject, { seed }: Effort): Outcome {
  const count = Number(fields.layers);
  const retries = Number(fields.retries_per_layer);
  const callSeconds = 0.001;
  const setup: ServiceSetup = {
    agents: count,
    environment: {
      rate: 1,
      services: [new Array<number>(count).fill(callSeconds)],
      distribution: 'deterministic',
      limit: 20,
    },
    // `failing` is the error rate of the last service, and 0 workers means no limit.
    architecture: { id: 'microservices', services: count, retries, failing: 1, workers: 0 },
  };
  const world = runFor(serviceScenario(setup, seed), 1e6);
  const deployment = layerState<DeploymentState>(world, 'architecture');
  // Every call offers the same work, so the work offered to the last service counts its calls.
  const bottomCalls = Math.round(deployment.offeredSeconds[count - 1] / callSeconds);
  return {
    value: retryAmplification(count, retries),
    reps: 1,
    engine: { value: bottomCalls / deployment.completed, reps: deployment.completed, se: 0 },
    scenario: serviceScenario(setup, seed),
  };
}

/** A request that waits for all of its leaf calls: the chance that one is slow, or the mean of the slowest. */
function fanOutCase(fields: JsonObject, { seed }: Effort): Outcome {
  const leaves = Number(fields.fanout);
  if (fields.p_slow !== undefined)
    return { value: anySlowProbability(leaves, Number(fields.p_slow)), reps: 1 };
  const description = textOf(fields.leaf);
  const mean = numberIn(description, 'mean');
  const seconds = mean * (description.includes('ms') ? 0.001 : 1);
  const setup: ServiceSetup = {
    agents: leaves,
    environment: { rate: 1, services: [new Array<number>(leaves).fill(seconds)], shape: 'parallel' },
    architecture: { id: 'microservices', services: leaves, workers: 0 },
  };
  const end = COMPLETIONS / leaves;
  const runs = measureReplicates(setup, seed, REPLICATES, 0, end);
  // Converts from seconds back to the case's unit.
  const outcome = meanOf(runs.map(({ sojourn }) => (sojourn / seconds) * mean));
  return {
    ...outcome,
    scenario: serviceScenario(setup, seed),
    reading: 'Leaves have unlimited workers, so nothing queues.',
  };
}

/** Cases that only evaluate a formula. */
function formulaCase({ scenario: fields, metric }: Case): Outcome | null {
  const value = evaluateFormula(fields, metric);
  return value === null ? null : { value, reps: 1 };
}

function evaluateFormula(fields: JsonObject, metric: string): number | null {
  const n = Number(fields.n);
  if (fields.serial_fraction !== undefined) {
    const speedup = metric.startsWith('scaled') ? gustafson : amdahl;
    return speedup(Number(fields.serial_fraction), n);
  }
  if (fields.sigma !== undefined) {
    const contention = Number(fields.sigma);
    const coherency = Number(fields.kappa);
    return fields.n === undefined
      ? peakSize(contention, coherency)
      : universalScalability(contention, coherency, n);
  }
  if (fields.services !== undefined && fields.type === 'serial')
    return seriesAvailability(Number(fields.services), Number(fields.each));
  return null;
}
