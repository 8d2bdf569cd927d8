/**
 * The state of a job shop, in which each job visits a fixed sequence of machines, and agents run the
 * machines.
 */
import type { Host } from '../../../../contract/host.ts';
import { createTimeQueue, type TimeQueue } from '../../../../math/timeQueue.ts';
import type { JobShop, Operation } from '../../../tasks/read/jobShop.ts';

/** A time in which a machine could work, but waits for its planned job. */
export interface Hold {
  machine: number;
  from: number;
  to: number;
}

/** Times are in simulated seconds. Amounts of work are in the instance's time units. */
export interface JobShopState {
  /** Frozen, so that snapshots can share it. */
  shop: JobShop;
  /** True if a team architecture processes the jobs instead of the dispatching rule. */
  usesArchitecture: boolean;

  /** Per job: the number of completed operations, which is also the index of the next one. */
  progress: Int32Array;
  /** Per job: when it joined its current queue. */
  queuedAt: Float64Array;
  remainingWork: Float64Array;
  /** Per job: 1 while it is being transferred between machines. */
  inTransit: Uint8Array;

  /** Per machine: the waiting jobs, in order of arrival. */
  queues: number[][];
  /** Per machine: the job being processed (or -1), and the start and end of that operation. */
  currentJob: Int32Array;
  startedAt: Float64Array;
  endsAt: Float64Array;
  busySeconds: Float64Array;
  /** Per machine: the length of its past breakdowns, and when the latest began. */
  downSeconds: Float64Array;
  downSince: Float64Array;
  /**
   * Per machine: its job order in the central schedule, 1 once it has received it, and its position in it.
   */
  plannedOrders: number[][];
  hasSchedule: Uint8Array;
  schedulePosition: Int32Array;
  /** Per machine: since when it has left queued jobs waiting for the sake of the plan, or -1. */
  heldSince: Float64Array;
  pastHolds: Readonly<Hold>[];
  /** At index m × machines + k: the work queued at machine k, as last reported to machine m. */
  reportedWork: Float64Array;

  /** At index job × maxOperations + operation: when the operation started, or -1 if it has not. */
  startTimes: Float64Array;
  maxOperations: number;
  /** Completed and interrupted operations in the order in which they ended, for the scene. */
  pastOperations: Readonly<{ machine: number; job: number; from: number; to: number }>[];
  /** For the scene. `to` is Infinity while the agent is down. */
  breakdowns: { agent: number; from: number; to: number }[];
  /** Pending operation ends, dispatch decisions and retransmissions. */
  events: TimeQueue;
  isDispatchPending: boolean;

  operations: number;
  operationsDone: number;
  jobsDone: number;
  /** When the latest job finished, and which it was, or -1. */
  finishedAt: number;
  lastJob: number;
  /** The sum of the completion times. All jobs are released at time 0, so these are their flow times. */
  flowSeconds: number;
  interrupted: number;
}

export function createState(shop: JobShop): JobShopState {
  const { machines, jobs } = shop;
  const maxOperations = Math.max(...jobs.map(({ length }) => length));
  return {
    shop,
    usesArchitecture: false,
    progress: new Int32Array(jobs.length),
    queuedAt: new Float64Array(jobs.length),
    remainingWork: Float64Array.from(jobs, (job) => job.reduce((sum, { duration }) => sum + duration, 0)),
    inTransit: new Uint8Array(jobs.length),
    queues: Array.from({ length: machines }, () => []),
    currentJob: new Int32Array(machines).fill(-1),
    startedAt: new Float64Array(machines),
    endsAt: new Float64Array(machines).fill(Infinity),
    busySeconds: new Float64Array(machines),
    downSeconds: new Float64Array(machines),
    downSince: new Float64Array(machines),
    plannedOrders: [],
    hasSchedule: new Uint8Array(machines),
    schedulePosition: new Int32Array(machines),
    heldSince: new Float64Array(machines).fill(-1),
    pastHolds: [],
    reportedWork: new Float64Array(machines * machines),
    startTimes: new Float64Array(jobs.length * maxOperations).fill(-1),
    maxOperations,
    pastOperations: [],
    breakdowns: [],
    events: createTimeQueue(),
    isDispatchPending: false,
    operations: jobs.reduce((sum, { length }) => sum + length, 0),
    operationsDone: 0,
    jobsDone: 0,
    finishedAt: 0,
    lastJob: -1,
    flowSeconds: 0,
    interrupted: 0,
  };
}

/** The job's current or next operation, or undefined if it is finished. */
export const nextOperation = ({ shop, progress }: JobShopState, job: number): Operation | undefined =>
  shop.jobs[job][progress[job]];

/** Machines are assigned to agents round-robin. */
export const machineAgent = (host: Pick<Host, 'n'>, machine: number): number => machine % host.n;

export const agentMachines = ({ shop }: JobShopState, host: Host, agent: number): number[] =>
  Array.from({ length: Math.ceil((shop.machines - agent) / host.n) }, (_, i) => agent + i * host.n);

export const listHolds = ({ pastHolds, heldSince }: JobShopState, now: number): Hold[] => [
  ...pastHolds,
  ...[...heldSince].flatMap((from, machine) => (from < 0 ? [] : { machine, from, to: now })),
];

/** The total duration of the operations waiting at a machine. */
export function queuedWork(state: JobShopState, machine: number): number {
  let sum = 0;
  for (const job of state.queues[machine]) sum += nextOperation(state, job)?.duration ?? 0;
  return sum;
}
