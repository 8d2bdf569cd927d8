// Simulates a queueing system as services that answer requests, for the cases on queues and reliability.

import type { FullName } from '../../../engine/contract/metric.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { DeploymentState } from '../../../engine/modules/architectures/services/state.ts';
import { percentile } from '../../../engine/modules/environments/workloads/requests/percentiles.ts';
import type { RequestState } from '../../../engine/modules/environments/workloads/requests/metrics.ts';
import { layerState } from '../layerState.ts';
import { meanOf } from '../summary.ts';
import { defaultScenario, startWorld } from '../simulation.ts';

/** The fraction of a run that is discarded before measuring. */
export const WARM_UP = 0.1;
/** The lowest latency that a network accepts, because queueing theory assumes free hops. */
const HOP_SECONDS = 0.0001;

/** The settings of a service scenario that differ from the defaults. */
export interface ServiceSetup {
  agents: number;
  environment: JsonObject;
  architecture: JsonObject & { id: 'monolith' | 'microservices' };
  loss?: number;
}

/** Measurements over the part of a run after its warm-up. Times are in seconds and shares are fractions. */
export interface ServiceMeasurement {
  throughput: number;
  /** The mean time from a request's arrival to its answer. */
  sojourn: number;
  /** Requests that missed their deadline, and requests that failed. */
  lateShare: number;
  lostShare: number;
  /** The mean time that a call spends in a queue, and the calls that queue at all. */
  wait: number;
  waitedShare: number;
  /** Calls per request, including retries. */
  attempts: number;
  /** The mean and the variance of the number of open requests. */
  meanInSystem: number;
  variance: number;
  /** The 99th percentile of the sojourn time. */
  p99: number;
}

export const serviceScenario = (
  { agents, environment, architecture, loss = 0 }: ServiceSetup,
  seed: number,
) => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: HOP_SECONDS, loss },
  // Nothing is shared, so this protocol sends no messages.
  protocol: { id: 'flooding' },
  environment: { id: 'requests', ...environment },
  architecture,
});

/** The engine's metrics that match these measurements, apart from the warm-up. */
const METRICS: Partial<Record<keyof ServiceMeasurement, FullName>> = {
  throughput: 'environment.throughput',
  sojourn: 'environment.sojourn',
  p99: 'environment.p99',
  wait: 'architecture.wait',
  waitedShare: 'architecture.waited',
  attempts: 'architecture.attempts',
};

/** The first replicate, for the page to open and read at the same time. */
export function shownRun(setup: ServiceSetup, seed: number, seconds: number, key: keyof ServiceMeasurement) {
  const metric = METRICS[key];
  return {
    scenario: serviceScenario(setup, seed),
    readout: metric && { metric, seconds: Math.round(seconds) },
  };
}

/** Runs a scenario and measures it between two simulated times. */
export function measureService(
  setup: ServiceSetup,
  seed: number,
  warmSeconds: number,
  endSeconds: number,
): ServiceMeasurement {
  const world = startWorld(serviceScenario(setup, seed));
  const requests = layerState<RequestState>(world, 'environment');
  const deployment = layerState<DeploymentState>(world, 'architecture');
  world.advance(warmSeconds);
  const before = { ...readCounters(requests, deployment, world.now), latencies: new Map(requests.latencies) };
  world.advance(endSeconds);
  const after = readCounters(requests, deployment, world.now);
  const delta = (key: keyof typeof after) => after[key] - before[key];
  const seconds = endSeconds - warmSeconds;
  const completions = delta('answered');
  const meanInSystem = delta('occupancyIntegral') / seconds;
  return {
    throughput: completions / seconds,
    sojourn: delta('sojournSeconds') / delta('succeeded'),
    lateShare: delta('late') / completions,
    lostShare: 1 - delta('succeeded') / completions,
    wait: delta('waitSeconds') / delta('served'),
    waitedShare: delta('queued') / delta('served'),
    attempts: delta('attempts') / completions,
    meanInSystem,
    variance: delta('occupancySquaredIntegral') / seconds - meanInSystem * meanInSystem,
    p99: percentile(requests.latencies, 0.99, before.latencies),
  };
}

/** Totals since time 0. The state updates its integrals only at events, so they are extended to `now`. */
function readCounters(requests: RequestState, deployment: DeploymentState, now: number) {
  const elapsed = now - requests.occupancyUpdatedAt;
  const { answered, succeeded, late, sojournSeconds } = requests;
  const { served, queued, waitSeconds, attempts } = deployment;
  const occupancyIntegral = requests.occupancyIntegral + requests.open.size * elapsed;
  const occupancySquaredIntegral = requests.occupancySquaredIntegral + requests.open.size ** 2 * elapsed;
  return {
    answered,
    succeeded,
    late,
    sojournSeconds,
    served,
    queued,
    waitSeconds,
    attempts,
    occupancyIntegral,
    occupancySquaredIntegral,
  };
}

const cache = new Map<string, ServiceMeasurement[]>();
const MAX_CACHED = 8;

/**
 * Runs `measureService` with consecutive seeds. Results are cached, because several cases read the same runs.
 */
export function measureReplicates(
  setup: ServiceSetup,
  seed: number,
  reps: number,
  warmSeconds: number,
  endSeconds: number,
): ServiceMeasurement[] {
  const key = JSON.stringify([setup, seed, reps, warmSeconds, endSeconds]);
  const cached = cache.get(key);
  if (cached) return cached;
  const runs = Array.from({ length: reps }, (_, r) =>
    measureService(setup, seed + r, warmSeconds, endSeconds),
  );
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(key, runs);
  return runs;
}

/** The means of one or more measurements over the runs. The deviation and error are those of the first. */
export function summarizeRuns(runs: readonly ServiceMeasurement[], ...keys: (keyof ServiceMeasurement)[]) {
  const first = meanOf(runs.map((run) => run[keys[0]]));
  if (keys.length === 1) return first;
  return { ...first, value: keys.map((key) => meanOf(runs.map((run) => run[key])).value) };
}
