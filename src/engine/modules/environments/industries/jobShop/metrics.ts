import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { sum } from '../../../../math/sum.ts';
import { forRun, referenceMakespan } from './instances.ts';
import type { Values } from './params.ts';
import { type JobShopState, listHolds, machineAgent } from './state.ts';

export const metrics: readonly Metric<JobShopState, Values>[] = [
  {
    id: 'makespan',
    label: 'Makespan',
    unit: 'units',
    help: 'Time until the last job finishes.',
    better: 'less',
    isTimeToFinish: () => true,
    read: (state, _host, { unitSeconds }) => (isDone(state) ? state.finishedAt / unitSeconds : Number.NaN),
  },
  {
    id: 'time-taken',
    label: 'Time taken',
    unit: 's',
    help: 'The makespan as a stopwatch, which stops when the last job finishes.',
    better: 'less',
    isTimeToFinish: () => true,
    read: (state, { now }) => (isDone(state) ? state.finishedAt : now),
  },
  {
    id: 'operations',
    label: 'Operations completed',
    unit: '%',
    better: 'more',
    help: 'Percentage of all operations that have finished.',
    primary: true,
    read: ({ operations, operationsDone }) => (operations === 0 ? 100 : (100 * operationsDone) / operations),
  },
  {
    id: 'waiting',
    label: 'Jobs waiting',
    unit: '',
    help: 'Jobs queued at machines.',
    better: 'less',
    primary: true,
    read: ({ queues }) => queues.reduce((total, { length }) => total + length, 0),
  },
  {
    id: 'busy',
    label: 'Machine utilization',
    unit: '%',
    help: 'Percentage of machine time spent processing, leaving out breakdowns.',
    primary: true,
    weight: (state, host) => sumOverMachines(state, host, runningSeconds),
    read: (state, host) =>
      percent(sumOverMachines(state, host, busySeconds), sumOverMachines(state, host, runningSeconds)),
  },
  {
    id: 'flow',
    label: 'Mean flow time',
    unit: 'units',
    help: 'Mean time from the start to a job’s end, over finished jobs.',
    better: 'less',
    isTimeToFinish: () => true,
    // Few jobs finish in a run, and later ones always have longer flow times.
    sinceStartOnly: true,
    read: ({ jobsDone, flowSeconds }, _host, { unitSeconds }) => ratio(flowSeconds, jobsDone) / unitSeconds,
  },
  {
    id: 'interrupted',
    label: 'Interrupted operations',
    unit: '',
    help: 'Operations that had to restart after a breakdown.',
    better: 'less',
    read: ({ interrupted }) => interrupted,
  },
  {
    id: 'earliest-finish',
    label: 'Earliest possible finish',
    short: 'Earliest finish',
    unit: 's',
    help: 'When the last job would finish if no job had to wait again. It ends at the makespan.',
    better: 'less',
    isTimeToFinish: () => true,
    read: (state, { now }, { unitSeconds }) => earliestFinish(state, now, unitSeconds),
  },
  {
    id: 'bound',
    label: 'Lower bound',
    unit: 'units',
    help: 'A makespan that no schedule can beat: the optimum if it is known.',
    read: (_state, host, values) => referenceMakespan(forRun(values, host)).units,
  },
  {
    id: 'last-work',
    label: 'Processing of the last job',
    short: 'Last job’s processing',
    unit: 'units',
    help: 'Processing time of the job that finished last.',
    read: (state) => lastJobWork(state),
  },
  {
    id: 'last-wait',
    label: 'Waiting of the last job',
    short: 'Last job’s waiting',
    unit: 'units',
    help: 'Time that the job that finished last spent in queues and in transit.',
    better: 'less',
    isTimeToFinish: () => true,
    read: (state, _host, { unitSeconds }) => Math.max(0, state.finishedAt / unitSeconds - lastJobWork(state)),
  },
  {
    id: 'delay',
    label: 'Delay beyond the lower bound',
    short: 'Delay',
    unit: 'min',
    help: 'How much later the last job finishes than an ideal that no schedule can beat. While jobs remain, it is the delay that is already certain.',
    better: 'less',
    isTimeToFinish: () => true,
    read(state, host, values) {
      const idealSeconds = referenceMakespan(forRun(values, host)).units * values.unitSeconds;
      return Math.max(0, earliestFinish(state, host.now, values.unitSeconds) - idealSeconds) / 60;
    },
  },
  {
    id: 'held',
    label: 'Idle for the plan',
    unit: 'min',
    better: 'less',
    help: 'Time in which the mean machine had a job in its queue, but waited for the planned one.',
    read: (state, { now }) =>
      sum(listHolds(state, now).map(({ from, to }) => to - from)) / state.shop.machines / 60,
  },
];

const isDone = ({ jobsDone, shop }: JobShopState): boolean => jobsDone === shop.jobs.length;

const lastJobWork = ({ shop, lastJob }: JobShopState): number =>
  (shop.jobs[lastJob] ?? []).reduce((total, { duration }) => total + duration, 0);

/**
 * When the last job would finish if no job had to wait again. Under an architecture, the progress of a job is
 * unknown until it ends.
 */
function earliestFinish(state: JobShopState, now: number, unitSeconds: number): number {
  if (isDone(state)) return state.finishedAt;
  if (state.usesArchitecture) return now;
  // A job's remaining work includes all of its current operation, so it counts from that operation's start.
  const resumesAt = new Float64Array(state.shop.jobs.length).fill(now);
  state.currentJob.forEach((job, machine) => {
    if (job >= 0) resumesAt[job] = state.startedAt[machine];
  });
  return resumesAt.reduce(
    (latest, time, job) => Math.max(latest, time + state.remainingWork[job] * unitSeconds),
    0,
  );
}

/** The fraction of its running time that a machine has been busy, including its current operation. */
export function machineUtilization(state: JobShopState, host: Host, machine: number): number {
  const seconds = runningSeconds(state, host, machine);
  return seconds > 0 ? busySeconds(state, host, machine) / seconds : 0;
}

function busySeconds(state: JobShopState, { now }: Host, machine: number): number {
  const currentSeconds = state.currentJob[machine] < 0 ? 0 : now - state.startedAt[machine];
  return state.busySeconds[machine] + currentSeconds;
}

const runningSeconds = ({ downSeconds, downSince }: JobShopState, host: Host, machine: number): number =>
  (host.alive[machineAgent(host, machine)] ? host.now : downSince[machine]) - downSeconds[machine];

const sumOverMachines = (state: JobShopState, host: Host, seconds: typeof busySeconds): number =>
  state.queues.reduce((total, _, machine) => total + seconds(state, host, machine), 0);
