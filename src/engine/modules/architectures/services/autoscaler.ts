/** The autoscaler, which starts spare agents as replicas of busy services and drains those of idle ones. */
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import {
  AUTOSCALE_TIMER,
  type Deployment,
  type DeploymentState,
  DRAINING,
  isBeingDeployed,
  NO_SERVICE,
  SERVING,
  SPARE,
  STARTING,
  STARTUP_TIMER,
} from './state.ts';
import { updateBusyTime } from './station.ts';
import { updateLiveReplicas } from './load.ts';

/** The autoscaler ignores utilization within this fraction of the target, as Kubernetes does. */
const TOLERANCE = 0.1;
/** Keeps a rounding error in a whole number of replicas from being rounded up to one more. */
const EPSILON = 1e-9;

/** Accrues the cost up to now, then changes the number of billed replicas. */
export function changeBilledReplicas(state: DeploymentState, host: Host, change: number): void {
  state.costSeconds += state.billedReplicas * (host.now - state.costUpdatedAt);
  state.costUpdatedAt = host.now;
  state.billedReplicas += change;
}

/**
 * One autoscaler decision for each service: desired replicas = ⌈replicas × utilization ÷ target⌉. It scales
 * up at once, and down only to the highest recommendation within the stabilization window. Kubernetes,
 * Horizontal Pod Autoscaling, "Algorithm details" and "Stabilization window".
 */
export function autoscale(deployment: Deployment): void {
  const { state, host, values } = deployment;
  host.after(NO_AGENT, AUTOSCALE_TIMER, values.checkSeconds);
  releaseDrainedReplicas(deployment);
  for (let service = 0; service < state.serviceCount; service++) {
    const desired = recommendReplicas(deployment, service);
    const recommendations = state.recommendations[service];
    recommendations.push({ at: host.now, count: desired });
    while (recommendations[0].at < host.now - values.coolDownSeconds) recommendations.shift();
    const highestInWindow = recommendations.reduce((max, { count }) => Math.max(max, count), 0);
    const current = countCurrentReplicas(deployment, service);
    if (desired > current) scaleUp(deployment, service, desired - current);
    else if (highestInWindow < current) scaleDown(deployment, service, current - highestInWindow);
  }
}

/** A service without live replicas has no utilization to measure, so it keeps its last recommendation. */
function recommendReplicas(deployment: Deployment, service: number): number {
  const { state, host, values } = deployment;
  const live = state.replicas[service].filter((agent) => host.alive[agent]);
  const minReplicas = values.fewest;
  if (live.length === 0) return state.recommendations[service].at(-1)?.count ?? minReplicas;
  const ratio = measureUtilisation(deployment, service, live) / values.targetShare;
  const isNearTarget = Math.abs(ratio - 1) <= TOLERANCE;
  const desired = isNearTarget ? live.length : Math.ceil(live.length * ratio - EPSILON);
  return Math.max(minReplicas, desired);
}

/** The mean utilization of the agents since the last check. Starts their next measurement interval. */
function measureUtilisation(deployment: Deployment, service: number, agents: readonly number[]): number {
  const { state, host, values } = deployment;
  const workers = state.workersPerReplica[service];
  if (workers === Infinity) return 0;
  let sum = 0;
  for (const agent of agents) {
    const station = state.stations[agent];
    updateBusyTime(deployment, station);
    sum += station.busySeconds - state.busySecondsAtLastCheck[agent];
    state.busySecondsAtLastCheck[agent] = station.busySeconds;
  }
  return sum / (agents.length * workers * Math.min(host.now, values.checkSeconds));
}

/** Serving and starting replicas. A crashed one does not count, unless a deploy is about to restart it. */
function countCurrentReplicas(deployment: Deployment, service: number): number {
  const { state, host } = deployment;
  let count = 0;
  for (let agent = 0; agent < host.n; agent++) {
    if (state.serviceOf[agent] !== service || state.status[agent] === DRAINING) continue;
    if (host.alive[agent] || isBeingDeployed(deployment, agent)) count += 1;
  }
  return count;
}

function scaleUp(deployment: Deployment, service: number, wanted: number): void {
  const { state, host, values } = deployment;
  let missing = wanted;
  for (let agent = 0; agent < host.n && missing > 0; agent++) {
    if (state.status[agent] !== SPARE || !host.alive[agent]) continue;
    missing -= 1;
    state.status[agent] = STARTING;
    state.serviceOf[agent] = service;
    state.stations[agent].workers = state.workersPerReplica[service];
    state.replicasStarted += 1;
    changeBilledReplicas(state, host, 1);
    host.after(agent, STARTUP_TIMER, values.startSeconds);
  }
  if (missing < wanted)
    host.note('scaling', `${state.serviceNames[service]} scales up by ${wanted - missing}.`);
}

/** Adds a replica to the load balancer when its startup has finished. */
export function onReplicaStarted(deployment: Deployment, agent: number): void {
  const { state } = deployment;
  if (state.status[agent] !== STARTING) return;
  state.status[agent] = SERVING;
  state.busySecondsAtLastCheck[agent] = state.stations[agent].busySeconds;
  state.replicas[state.serviceOf[agent]].push(agent);
  updateLiveReplicas(deployment);
}

/** Drains the newest live replicas, but never the last: they get no new calls and finish their jobs. */
function scaleDown(deployment: Deployment, service: number, surplus: number): void {
  const { state, host } = deployment;
  const live = state.replicas[service].filter((agent) => host.alive[agent]);
  const removed = live.slice(Math.max(1, live.length - surplus));
  if (removed.length === 0) return;
  for (const agent of removed) state.status[agent] = DRAINING;
  state.replicas[service] = state.replicas[service].filter((agent) => state.status[agent] === SERVING);
  updateLiveReplicas(deployment);
  host.note('scaling', `${state.serviceNames[service]} scales down by ${removed.length}.`);
}

/** Returns draining replicas that have no jobs left to the pool of spares. */
function releaseDrainedReplicas({ state, host }: Deployment): void {
  if (!state.status.includes(DRAINING)) return;
  // A job stays in `state.jobs` until it has replied, so this includes those that wait for downstream calls.
  const working = new Set<number>();
  for (const { agent } of state.jobs.values()) working.add(agent);
  for (let agent = 0; agent < host.n; agent++) {
    if (state.status[agent] !== DRAINING || working.has(agent) || !host.alive[agent]) continue;
    state.status[agent] = SPARE;
    state.serviceOf[agent] = NO_SERVICE;
    state.replicasStopped += 1;
    changeBilledReplicas(state, host, -1);
  }
}
