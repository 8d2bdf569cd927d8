/** Measures of how busy the services are: offered load, utilization, and whether one is overloaded. */
import { percent } from '../../../math/ratio.ts';
import { countJobs, type Deployment, isAutoscaled, SPARE, STARTING } from './state.ts';

/** With fewer requests, the estimate of the offered load is too noisy to report an overload. */
const MIN_REQUESTS = 500;
/** A queue counts as growing once it holds more than this many jobs per worker. */
const OVERLOAD_JOBS_PER_WORKER = 20;

/**
 * Offered load ρ: seconds of work offered per second of a live worker, including retries. It is 0 with
 * unlimited workers.
 */
export function offeredLoad(deployment: Deployment, service: number): number {
  const { state, host } = deployment;
  const replicaSeconds =
    state.replicaSeconds[service] + state.liveReplicas[service] * (host.now - state.replicasUpdatedAt);
  if (replicaSeconds === 0) return 0;
  return state.offeredSeconds[service] / (replicaSeconds * state.workersPerReplica[service]);
}

/** Accrues the replica-seconds up to now and recounts the live replicas. Call it after their number changes. */
export function updateLiveReplicas({ state, host }: Deployment): void {
  state.replicas.forEach((agents, service) => {
    state.replicaSeconds[service] += state.liveReplicas[service] * (host.now - state.replicasUpdatedAt);
    state.liveReplicas[service] = agents.reduce((count, agent) => count + host.alive[agent], 0);
  });
  state.replicasUpdatedAt = host.now;
}

/**
 * Busy worker-seconds as a percentage of the billed ones, which include workers that do not fit in memory.
 * With unlimited workers, each replica counts as one worker.
 */
export function utilisation(deployment: Deployment): number {
  const { state, host, values } = deployment;
  let busy = 0;
  for (const { busySeconds, workers, running, updatedAt } of state.stations) {
    const sinceUpdate = Math.min(workers, running.length) * (host.now - updatedAt);
    busy += busySeconds + sinceUpdate;
  }
  const available = billedSeconds(deployment) * Math.max(1, values.workers);
  return percent(busy, available);
}

/** Replica-seconds so far. */
export const billedSeconds = ({ state, host }: Deployment): number =>
  state.costSeconds + state.billedReplicas * (host.now - state.costUpdatedAt);

/** The number of queued and running jobs at a service. */
function countServiceJobs(deployment: Deployment, service: number): number {
  if (deployment.isPooled) return countJobs(deployment.state.stations[0]);
  let jobs = 0;
  for (const agent of deployment.state.replicas[service]) jobs += countJobs(deployment.state.stations[agent]);
  return jobs;
}

/** The first service with ρ ≥ 1 and a long queue, or -1 if there is none. */
export function findOverloadedService(deployment: Deployment): number {
  const { state, host } = deployment;
  const hasEnoughRequests = state.completed + state.requests.size >= MIN_REQUESTS;
  // A closed loop has no arrival rate, and its queues are bounded by the number of users.
  const isClosedLoop = host.demand?.rate === null;
  if (!hasEnoughRequests || isClosedLoop || canScaleUp(deployment)) return -1;
  for (let service = 0; service < state.serviceCount; service++) {
    const workers = state.liveReplicas[service] * state.workersPerReplica[service];
    const isOverloaded =
      offeredLoad(deployment, service) >= 1 &&
      countServiceJobs(deployment, service) > OVERLOAD_JOBS_PER_WORKER * workers;
    if (isOverloaded) return service;
  }
  return -1;
}

/** Whether autoscaling has spare agents left, or replicas that are starting. */
const canScaleUp = ({ state, values }: Deployment): boolean =>
  isAutoscaled(values) && state.status.some((status) => status === SPARE || status === STARTING);
