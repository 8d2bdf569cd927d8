import type { Host } from '../../../../contract/host.ts';
import { createTimeQueue, dequeue, enqueue, type TimeQueue } from '../../../../math/timeQueue.ts';
import { percent } from '../../../../math/ratio.ts';

/**
 * One priority queue served by many agents. The job with the lowest rank is served first (FIFO on a tie), by
 * the agent that has been idle longest. Both heaps use lazy deletion: `nextAssignment` skips stale entries.
 */
export interface ServerPool {
  /** Job ids, ordered by rank. */
  jobs: TimeQueue;
  /** Agents, ordered by the time they became idle. */
  idleServers: TimeQueue;
  isIdle: Uint8Array;
  /** The number of busy servers. */
  busy: number;
  /** Total busy time of all servers up to the time `updatedAt`. */
  busySeconds: number;
  updatedAt: number;
}

export function createServerPool(n: number): ServerPool {
  const pool: ServerPool = {
    jobs: createTimeQueue(),
    idleServers: createTimeQueue(),
    isIdle: new Uint8Array(n),
    busy: 0,
    busySeconds: 0,
    updatedAt: 0,
  };
  for (let agent = 0; agent < n; agent++) markIdle(pool, agent, 0);
  return pool;
}

/** To change a job's rank, enqueue it again. The old entry becomes stale. */
export function enqueueJob({ jobs }: ServerPool, rank: number, job: number): void {
  enqueue(jobs, rank, job);
}

export function markIdle(pool: ServerPool, agent: number, now: number): void {
  pool.isIdle[agent] = 1;
  enqueue(pool.idleServers, now, agent);
}

export function startService(pool: ServerPool, agent: number, now: number): void {
  accumulateBusyTime(pool, now);
  pool.isIdle[agent] = 0;
  pool.busy += 1;
}

/** Stops counting one server as busy. It takes no new job until `markIdle` is called. */
export function endService(pool: ServerPool, now: number): void {
  accumulateBusyTime(pool, now);
  pool.busy -= 1;
}

function accumulateBusyTime(pool: ServerPool, now: number): void {
  pool.busySeconds += pool.busy * (now - pool.updatedAt);
  pool.updatedAt = now;
}

/** A crashed server is neither busy nor idle. */
export const utilizationPercent = (pool: ServerPool, { now, runningSeconds }: Host): number =>
  percent(pool.busySeconds + pool.busy * (now - pool.updatedAt), runningSeconds);

/**
 * Dequeues the next idle server and the next job, or returns null if either is missing. `isCurrent` says
 * whether a job is still waiting with the given rank.
 */
export function nextAssignment(
  { jobs, idleServers, isIdle }: ServerPool,
  host: Host,
  isCurrent: (job: number, rank: number) => boolean,
): { agent: number; job: number } | null {
  // Index 0 of a heap is its first entry. In `jobs`, the "time" of an entry is its rank.
  while (idleServers.keys.length > 0) {
    const agent = idleServers.keys[0];
    if (isIdle[agent] && host.alive[agent]) break;
    dequeue(idleServers);
  }
  if (idleServers.keys.length === 0) return null;
  while (jobs.keys.length > 0 && !isCurrent(jobs.keys[0], jobs.times[0])) dequeue(jobs);
  if (jobs.keys.length === 0) return null;
  return { agent: dequeue(idleServers), job: dequeue(jobs) };
}
