/** Which worker has which job. In a pool of n agents, worker w belongs to agent w mod n, and has its speed. */
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { DeploymentValues } from './params.ts';
import {
  type Deployment,
  type DeploymentState,
  isReplacingInstance,
  type Job,
  NO_JOB,
  type Station,
} from './state.ts';

export interface Worker {
  agent: number;
  job?: Job;
}

/** A replica's workers are interchangeable, so only the pictures need to tell them apart. */
export function assignWorker(deployment: Deployment, station: Station, job: Job): void {
  const { jobByWorker } = station;
  if (deployment.isPooled) assignPoolWorker(deployment, station, job);
  else if (deployment.host.log) {
    const free = jobByWorker.indexOf(NO_JOB);
    jobByWorker[free < 0 ? jobByWorker.length : free] = job.id;
  }
}

/** Agents with a free worker take turns, so that a straggler's effect does not depend on its index. */
function assignPoolWorker(deployment: Deployment, { jobByWorker, workers }: Station, job: Job): void {
  const { state, host } = deployment;
  const stopped = isReplacingInstance(deployment) ? state.deploying : NO_AGENT;
  for (let i = 0; i < host.n; i++) {
    const agent = (state.nextReplica[0] + i) % host.n;
    let worker = agent;
    while (worker < jobByWorker.length && jobByWorker[worker] !== NO_JOB) worker += host.n;
    if (worker >= workers || agent === stopped) continue;
    while (jobByWorker.length < worker) jobByWorker.push(NO_JOB);
    jobByWorker[worker] = job.id;
    job.runsOn = agent;
    state.nextReplica[0] = agent + 1;
    return;
  }
}

/** A rolling deploy aborts a pool's oldest jobs. Any others on the stopped instance move to free workers. */
export function vacateInstance(deployment: Deployment, station: Station): void {
  const { state, host } = deployment;
  for (let worker = state.deploying; worker < station.jobByWorker.length; worker += host.n) {
    const job = state.jobs.get(station.jobByWorker[worker]);
    station.jobByWorker[worker] = NO_JOB;
    if (job) assignPoolWorker(deployment, station, job);
  }
}

/** Under processor sharing, all agents of a pool serve every job, which therefore has their mean speed. */
export function speedOfJob({ host, values, isPooled }: Deployment, { runsOn }: Job): number {
  const { speed } = host.traits;
  if (!isPooled || values.discipline !== 'sharing') return speed[runsOn];
  // A sum of differences leaves equal speeds free of rounding.
  let difference = 0;
  for (let agent = 0; agent < host.n; agent++) if (host.alive[agent]) difference += speed[agent] - speed[0];
  return speed[0] + difference / Math.max(1, host.n - host.down);
}

/** The ids of the jobs that an agent is serving. Jobs that share a pool's processors count as spread evenly. */
export function listRunningJobs(
  { stations }: DeploymentState,
  { n }: Host,
  { layout, discipline }: DeploymentValues,
  agent: number,
): number[] {
  if (layout !== 'pooled') return stations[agent].running;
  const all = discipline === 'sharing' ? stations[0].running : stations[0].jobByWorker;
  const own: number[] = [];
  for (let worker = agent; worker < all.length; worker += n)
    if (all[worker] !== NO_JOB) own.push(all[worker]);
  return own;
}

export function freeWorker({ jobByWorker }: Station, jobId: number): void {
  const worker = jobByWorker.indexOf(jobId);
  if (worker >= 0) jobByWorker[worker] = NO_JOB;
}

/** In a fixed order, including those of crashed agents. Where their number is unlimited, only the busy ones. */
export function listWorkers({ state, host, values, isPooled }: Deployment): Worker[] {
  return (isPooled ? [0] : state.replicas.flat()).flatMap((station) => {
    const { workers, running, jobByWorker } = state.stations[station];
    const jobIds = workers === Infinity || values.discipline === 'sharing' ? running : jobByWorker;
    return Array.from({ length: workers === Infinity ? running.length : workers }, (_, worker) => {
      const job = state.jobs.get(jobIds[worker]);
      if (job && values.discipline !== 'sharing') return { agent: job.runsOn, job };
      return { agent: isPooled ? worker % host.n : station, job };
    });
  });
}

/** At most `limit` items, at even intervals. */
export function pickEvenly<T>(items: readonly T[], limit: number): T[] {
  const length = Math.min(items.length, limit);
  return Array.from({ length }, (_, i) => items[Math.floor((i * items.length) / length)]);
}
