import type { JobShop, Operation } from './read/jobShop.ts';

/** How an idle machine chooses among its waiting operations. */
export type DispatchRule = 'first' | 'shortest' | 'most-work-left';

/** `starts` is indexed by job and by operation within the job. */
export interface ShopSchedule {
  starts: number[][];
  makespan: number;
}

/**
 * Builds a non-delay schedule: an idle machine immediately starts the waiting operation that its rule ranks
 * first, breaking ties by job number. The result may be worse than the optimum. Baker, Introduction to
 * Sequencing and Scheduling, 1974, chapter 7.
 */
export function scheduleByRule({ machines, jobs }: JobShop, rule: DispatchRule): ShopSchedule {
  const starts = jobs.map(() => [] as number[]);
  // When each job's latest operation ends, and when each machine becomes free.
  const readyAt = new Float64Array(jobs.length);
  const freeAt = new Float64Array(machines);
  const workLeft = Float64Array.from(jobs, (job) => job.reduce((sum, { duration }) => sum + duration, 0));
  const operations = jobs.reduce((sum, job) => sum + job.length, 0);
  const nextOperation = (job: number): Operation => jobs[job][starts[job].length];
  // The lowest value goes first.
  const priority = (job: number): number => {
    if (rule === 'shortest') return nextOperation(job).duration;
    return rule === 'most-work-left' ? -workLeft[job] : readyAt[job];
  };
  for (let done = 0; done < operations; done++) {
    let best = -1;
    let bestAt = Infinity;
    // Finds the job whose next operation can start first.
    for (let job = 0; job < jobs.length; job++) {
      if (starts[job].length === jobs[job].length) continue;
      const startAt = Math.max(readyAt[job], freeAt[nextOperation(job).machine]);
      const winsTie = startAt === bestAt && priority(job) < priority(best);
      if (startAt < bestAt || winsTie) {
        best = job;
        bestAt = startAt;
      }
    }
    const { machine, duration } = nextOperation(best);
    starts[best].push(bestAt);
    readyAt[best] = bestAt + duration;
    freeAt[machine] = bestAt + duration;
    workLeft[best] -= duration;
  }
  return { starts, makespan: readyAt.reduce((latest, time) => Math.max(latest, time), 0) };
}

/** No schedule is shorter than the longest job or the busiest machine. */
export function makespanLowerBound({ machines, jobs }: JobShop): number {
  const load = new Float64Array(machines);
  let longest = 0;
  for (const job of jobs) {
    longest = Math.max(
      longest,
      job.reduce((sum, { duration }) => sum + duration, 0),
    );
    for (const { machine, duration } of job) load[machine] += duration;
  }
  return load.reduce((latest, time) => Math.max(latest, time), longest);
}
