/** What happens to jobs, calls and costs when a machine crashes or restarts. */
import { changeBilledReplicas } from './autoscaler.ts';
import { abandonAttempt } from './breaker.ts';
import { clearInFlight } from './callLimits.ts';
import { onJobLost } from './calls.ts';
import { updateLiveReplicas } from './load.ts';
import {
  type Deployment,
  type DeploymentState,
  type Job,
  NO_JOB,
  SPARE,
  STARTING,
  STARTUP_TIMER,
} from './state.ts';
import { dropAllJobs } from './station.ts';

/** A crash takes down one machine with its queue or, in a pooled monolith, every machine. */
export function onCrash(deployment: Deployment, agent: number): void {
  const { state, host, isPooled } = deployment;
  if (state.status[agent] !== SPARE) changeBilledReplicas(state, host, -1);
  updateLiveReplicas(deployment);
  // `host.crash` calls this function again for each of the other machines.
  if (state.isPropagating) return;
  if (isPooled) {
    state.isPropagating = true;
    for (let other = 0; other < host.n; other++) host.crash(other);
    state.isPropagating = false;
  }
  const stationIndex = isPooled ? 0 : agent;
  failJobs(deployment, stationIndex, dropAllJobs(deployment, stationIndex));
}

export function onRestart(deployment: Deployment, agent: number): void {
  const { state, host, values, isPooled } = deployment;
  if (state.status[agent] !== SPARE) changeBilledReplicas(state, host, 1);
  updateLiveReplicas(deployment);
  // A crash cancels the startup timer, so the startup begins again.
  if (state.status[agent] === STARTING) host.after(agent, STARTUP_TIMER, values.startSeconds);
  if (!isPooled || state.isPropagating) return;
  state.isPropagating = true;
  for (let other = 0; other < host.n; other++) host.restart(other);
  state.isPropagating = false;
}

/** Whether a client still waits for the job. After a timeout, a job runs on for nobody. */
function isAwaited(state: DeploymentState, { callId, attempt }: Job): boolean {
  const call = state.calls.get(callId);
  if (!call?.isInFlight || call.attempt !== attempt) return false;
  const parent = state.jobs.get(call.parentJobId);
  return parent ? isAwaited(state, parent) : call.parentJobId === NO_JOB;
}

/**
 * Fails the jobs of a crashed agent. Their callers see a broken connection at once, and the agent's own
 * outgoing calls are abandoned.
 */
export function failJobs(deployment: Deployment, agent: number, jobs: readonly Job[]): void {
  const { state } = deployment;
  // `jobs` has only those at the agent's station. These have done their own work and wait for downstream replies.
  const awaitingCalls = [...state.jobs.values()]
    .filter((job) => job.pendingCalls > 0 && job.agent === agent)
    .sort((a, b) => a.id - b.id);
  const affected = [...jobs, ...awaitingCalls];
  // The blast radius of a crash is the share of the open requests that it affects.
  if (state.requests.size > 0) {
    const awaited = affected.filter((job) => isAwaited(state, job));
    state.crashes += 1;
    state.blastRadiusSum += new Set(awaited.map(({ task }) => task.serial)).size / state.requests.size;
  }
  for (const call of [...state.calls.values()])
    if (call.caller === agent) {
      if (call.isInFlight) {
        clearInFlight(deployment, call);
        abandonAttempt(deployment, call);
      }
      state.calls.delete(call.id);
    }
  for (const job of affected) state.jobs.delete(job.id);
  for (const job of affected) onJobLost(deployment, job);
}
