/** Which worker has which job, for the pictures. Workers are interchangeable, so no result depends on it. */
import { type Deployment, type Job, NO_JOB, type Station } from './state.ts';

export interface Worker {
  agent: number;
  job?: Job;
}

export function assignWorker({ host }: Deployment, { jobByWorker }: Station, jobId: number): void {
  if (!host.log) return;
  const free = jobByWorker.indexOf(NO_JOB);
  jobByWorker[free < 0 ? jobByWorker.length : free] = jobId;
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
    return Array.from({ length: workers === Infinity ? running.length : workers }, (_, worker) => ({
      agent: isPooled ? worker % host.n : station,
      job: state.jobs.get(jobIds[worker]),
    }));
  });
}

/** At most `limit` items, at even intervals. */
export function pickEvenly<T>(items: readonly T[], limit: number): T[] {
  const length = Math.min(items.length, limit);
  return Array.from({ length }, (_, i) => items[Math.floor((i * items.length) / length)]);
}
