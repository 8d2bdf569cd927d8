/**
 * Deploys, which restart replicas all at once or one after another (rolling). A replica is in scope if the deploy
 * changes its service. A station is one queue with its workers.
 */
import { NO_AGENT } from '../../../contract/host.ts';
import { failJobs } from './crashes.ts';
import {
  DEPLOY_TIMER,
  type Deployment,
  isInScope,
  jobsOnInstance,
  NO_DEPLOY,
  queueOwner,
  SERVICE_TIMER,
} from './state.ts';
import { updateBusyTime, evictJobs, resumeStation } from './station.ts';

/** `state.deploying` during an all-at-once deploy. In a rolling deploy it is instead the agent that is down. */
const ALL_STOPPED = 0;

/** Advances a deploy: restarts what the previous step stopped, then stops the next replicas or finishes. */
export function advanceDeploy(deployment: Deployment): void {
  const { state, host, values } = deployment;
  const isRolling = values.deployStrategy === 'rolling';
  const period = isRolling ? 'Rolling deploy' : 'All-at-once deploy';
  if (state.deploying === NO_DEPLOY) host.note('deploy', `${period} started.`, undefined, 'neutral', period);
  if (!isRolling) replaceAll(deployment);
  else if (deployment.isPooled && host.n > 1) replaceNextInstance(deployment);
  else replaceNextReplica(deployment);
  if (state.deploying !== NO_DEPLOY) {
    state.deployStepAt = host.now;
    scheduleDeployStep(deployment);
    return;
  }
  state.deploys += 1;
  host.note('deploy', 'Deploy finished.', undefined, 'good');
  if (values.deployEverySeconds > 0) host.after(NO_AGENT, DEPLOY_TIMER, values.deployEverySeconds);
}

/** Sets the timer for the end of a deploy's current step, if there is one. */
export function scheduleDeployStep({ state, host, values }: Deployment): void {
  if (state.deploying === NO_DEPLOY) return;
  const elapsed = host.now - state.deployStepAt;
  host.after(NO_AGENT, DEPLOY_TIMER, Math.max(0, values.deploySeconds - elapsed));
}

/** The first call stops every replica in scope, and the second restarts them. */
function replaceAll(deployment: Deployment): void {
  const { state, host } = deployment;
  const isFinishing = state.deploying !== NO_DEPLOY;
  state.deploying = isFinishing ? NO_DEPLOY : ALL_STOPPED;
  for (let agent = 0; agent < host.n; agent++) {
    if (!isInScope(deployment, agent)) continue;
    if (isFinishing) host.restart(agent);
    else host.crash(agent);
  }
}

function replaceNextReplica(deployment: Deployment): void {
  const { state, host } = deployment;
  if (state.deploying !== NO_DEPLOY) host.restart(state.deploying);
  // At the start of a deploy, this is agent 0, because NO_DEPLOY is -1.
  let next = state.deploying + 1;
  while (next < host.n && !isInScope(deployment, next)) next += 1;
  state.deploying = next < host.n ? next : NO_DEPLOY;
  if (next < host.n) host.crash(next);
}

/**
 * One instance of a pooled monolith stops while the others keep serving the shared queue. Like a replica, it
 * is not drained first, so the requests that it was serving fail.
 */
function replaceNextInstance(deployment: Deployment): void {
  const { state, host } = deployment;
  const [station] = state.stations;
  const previous = state.deploying;
  const next = previous + 1 < host.n ? previous + 1 : NO_DEPLOY;
  const owner = queueOwner(deployment);
  updateBusyTime(deployment, station);
  state.deploying = next;
  // A fault has taken the whole monolith down, and its recovery restarts every instance.
  if (!host.alive[owner]) return;
  host.cancel(owner, SERVICE_TIMER);
  // A crash normally takes down all instances of the pool. This flag keeps a planned restart from doing so.
  state.isPropagating = true;
  if (previous !== NO_DEPLOY) host.restart(previous);
  if (next !== NO_DEPLOY) host.crash(next);
  state.isPropagating = false;
  if (next === NO_DEPLOY) {
    resumeStation(deployment, 0);
    return;
  }
  const evicted = evictJobs(deployment, station, jobsOnInstance(station.running.length, next, host.n));
  resumeStation(deployment, 0);
  failJobs(deployment, next, evicted);
}
