/**
 * Runs the shop: idle machines pick their next operation, finished jobs move to their next machine, and lost
 * transfers and schedules are sent again. With fewer agents than machines, an agent runs several machines:
 * machine m belongs to agent m mod n. A job's `progress` is the number of its operations that are finished.
 */
import type { Host } from '../../../../contract/host.ts';
import { OPEN, RIGHT, WORKING } from '../../../../contract/work.ts';
import { dequeue, earliestTime } from '../../../../math/timeQueue.ts';
import { addDeadline, rearmTimer } from '../shared/deadlines.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import { type JobShopState, machineAgent, nextOperation, queuedWork } from './state.ts';

/** All events share this timer, which is set for the earliest one in `state.events`. */
const EVENT_TIMER = 0;

const NO_JOB = -1;
/** The agent that sends each machine its planned order of jobs. */
export const SCHEDULER = 0;

/** Message kinds. */
const JOB_TRANSFER = 0;
export const QUEUE_STATUS = 1;
export const SCHEDULE = 2;

const TRANSFER_BYTES = 256;
const STATUS_BYTES = 64;
const BYTES_PER_SCHEDULED_JOB = 16;

/** Event kinds. An event's key is kind + EVENT_KINDS × index, where the index is a machine or a job. */
const OPERATION_END = 0;
const DISPATCH = 1;
const RESEND_JOB = 2;
const RESEND_SCHEDULE = 3;
const EVENT_KINDS = 4;

/** A job or schedule that has not arrived after this many mean network latencies is retransmitted. */
const TIMEOUT_LATENCIES = 40;
/** Keeps the timeout positive on a network without latency. */
const MIN_LATENCY_SECONDS = 0.001;

const retransmitTime = (host: Host): number =>
  host.now + TIMEOUT_LATENCIES * Math.max(MIN_LATENCY_SECONDS, host.expectedLatencySeconds);

const isBusy = ({ currentJob }: JobShopState, machine: number): boolean => currentJob[machine] !== NO_JOB;

/** The place in `reportedWork` of the queued work that one machine last reported to another. */
const reportIndex = ({ shop }: JobShopState, receiver: number, reporter: number): number =>
  receiver * shop.machines + reporter;

function addEvent({ events }: JobShopState, host: Host, time: number, kind: number, index: number): void {
  addDeadline(events, host, EVENT_TIMER, time, kind + EVENT_KINDS * index);
}

export function handleDueEvents(state: JobShopState, host: Host, values: Values): void {
  const { events } = state;
  while (earliestTime(events) <= host.now) {
    const key = dequeue(events);
    const index = Math.floor(key / EVENT_KINDS);
    const kind = key % EVENT_KINDS;
    if (kind === OPERATION_END) finishOperation(state, host, values, index);
    else if (kind === DISPATCH) dispatch(state, host, values);
    else if (kind === RESEND_JOB) resendJob(state, host, index);
    else sendSchedule(state, host, values, index);
  }
  rearmTimer(events, host, EVENT_TIMER);
}

/** Dispatching is deferred behind the other events at this time, so that it sees simultaneous arrivals. */
export function requestDispatch(state: JobShopState, host: Host): void {
  if (state.isDispatchPending) return;
  state.isDispatchPending = true;
  addEvent(state, host, host.now, DISPATCH, 0);
}

/** Starts the next operation on every idle machine that has one. */
function dispatch(state: JobShopState, host: Host, values: Values): void {
  state.isDispatchPending = false;
  for (let machine = 0; machine < state.shop.machines; machine++) {
    const agent = machineAgent(host, machine);
    if (isBusy(state, machine) || !host.alive[agent]) continue;
    const job =
      values.rule === 'plan' ? nextPlannedJob(state, machine) : mostUrgentJob(state, values, machine);
    if (job !== NO_JOB) {
      host.log?.followed(agent, values.rule === 'plan' ? RULES.followPlan : RULES.dispatch);
      startOperation(state, host, values, machine, job);
    } else if (state.queues[machine].length > 0) {
      host.log?.followed(agent, RULES.hold);
      if (state.heldSince[machine] < 0) state.heldSince[machine] = host.now;
    }
  }
}

export function endHold({ heldSince, pastHolds }: JobShopState, host: Host, machine: number): void {
  if (heldSince[machine] < 0) return;
  pastHolds.push(Object.freeze({ machine, from: heldSince[machine], to: host.now }));
  heldSince[machine] = -1;
}

/** The next job in the machine's schedule, or NO_JOB until both the schedule and that job have arrived. */
function nextPlannedJob(state: JobShopState, machine: number): number {
  if (!state.hasSchedule[machine]) return NO_JOB;
  const job = state.plannedOrders[machine][state.schedulePosition[machine]];
  return state.queues[machine].includes(job) ? job : NO_JOB;
}

/** The queued job that the dispatching rule ranks first, or NO_JOB. The lowest job number wins a tie. */
function mostUrgentJob(state: JobShopState, { rule }: Values, machine: number): number {
  let best = NO_JOB;
  let lowest = Infinity;
  for (const job of state.queues[machine]) {
    const priority = priorityIndex(state, rule, machine, job);
    if (priority < lowest || (priority === lowest && job < best)) [best, lowest] = [job, priority];
  }
  return best;
}

/** The job with the lowest priority index goes first. */
function priorityIndex(state: JobShopState, rule: Values['rule'], machine: number, job: number): number {
  const { queuedAt, remainingWork, reportedWork, shop, progress } = state;
  const duration = nextOperation(state, job)?.duration ?? 0;
  if (rule === 'first') return queuedAt[job];
  if (rule === 'shortest') return duration;
  if (rule === 'longest') return -duration;
  if (rule === 'most-work-left') return -remainingWork[job];
  // The rule 'least-next' (WINQ, work in next queue): the work that the job's next machine last reported to this one.
  const following = shop.jobs[job][progress[job] + 1];
  return following === undefined ? 0 : reportedWork[reportIndex(state, machine, following.machine)];
}

function startOperation(state: JobShopState, host: Host, values: Values, machine: number, job: number): void {
  const operation = nextOperation(state, job);
  if (operation === undefined) return;
  if (operation.machine !== machine || isBusy(state, machine))
    host.violate(
      'Machine exclusivity',
      `job ${job + 1} starts on machine ${machine + 1}, which is busy or the wrong machine`,
    );
  endHold(state, host, machine);
  const { queues } = state;
  queues[machine].splice(queues[machine].indexOf(job), 1);
  state.currentJob[machine] = job;
  state.startedAt[machine] = host.now;
  state.endsAt[machine] = host.now + operation.duration * values.unitSeconds;
  state.startTimes[job * state.maxOperations + state.progress[job]] = host.now;
  host.log?.started(machineAgent(host, machine), WORKING, job, state.endsAt[machine]);
  addEvent(state, host, state.endsAt[machine], OPERATION_END, machine);
  broadcastQueueStatus(state, host, values, machine);
}

/** Ends the machine's operation, whether completed or interrupted, and records it. */
function releaseMachine(state: JobShopState, host: Host, machine: number): void {
  const [job, from] = [state.currentJob[machine], state.startedAt[machine]];
  state.currentJob[machine] = NO_JOB;
  state.endsAt[machine] = Infinity;
  state.busySeconds[machine] += host.now - from;
  state.pastOperations.push(Object.freeze({ machine, job, from, to: host.now }));
  host.log?.recordActivity(machineAgent(host, machine), WORKING, job, from, host.now, 0, OPEN);
}

function finishOperation(state: JobShopState, host: Host, values: Values, machine: number): void {
  // The event is stale if a breakdown interrupted the operation.
  if (state.endsAt[machine] !== host.now || !isBusy(state, machine)) return;
  const job = state.currentJob[machine];
  releaseMachine(state, host, machine);
  host.log?.followed(machineAgent(host, machine), RULES.transfer);
  state.remainingWork[job] -= nextOperation(state, job)?.duration ?? 0;
  state.progress[job] += 1;
  state.schedulePosition[machine] += 1;
  state.operationsDone += 1;
  requestDispatch(state, host);
  const next = nextOperation(state, job);
  if (next === undefined) {
    finishJob(state, host, job);
    return;
  }
  const from = machineAgent(host, machine);
  const to = machineAgent(host, next.machine);
  if (values.transport === 'at-once' || from === to) enqueueAtNextMachine(state, host, values, job);
  else {
    state.inTransit[job] = 1;
    sendJob(state, host, job, from);
  }
}

function finishJob(state: JobShopState, host: Host, job: number): void {
  host.log?.recordResult(job, RIGHT);
  state.jobsDone += 1;
  // Every job is released at time 0, so its flow time is the time at which it finishes.
  state.flowSeconds += host.now;
  state.finishedAt = host.now;
  state.lastJob = job;
  host.note('job', `Job ${job + 1} finished.`, undefined, 'good');
}

/** Sends a job to its next machine, and retransmits until it arrives. */
function sendJob(state: JobShopState, host: Host, job: number, from: number): void {
  const next = nextOperation(state, job);
  if (next === undefined) return;
  // The message includes the job's progress, so that duplicates of earlier transfers can be recognized.
  const transferId = job + state.shop.jobs.length * state.progress[job];
  if (host.alive[from])
    host.route(from, machineAgent(host, next.machine), JOB_TRANSFER, transferId, undefined, TRANSFER_BYTES);
  addEvent(state, host, retransmitTime(host), RESEND_JOB, job);
}

function resendJob(state: JobShopState, host: Host, job: number): void {
  if (!state.inTransit[job]) return;
  const previous = state.shop.jobs[job][state.progress[job] - 1];
  sendJob(state, host, job, machineAgent(host, previous === undefined ? 0 : previous.machine));
}

export function onJobTransfer(state: JobShopState, host: Host, values: Values, transferId: number): void {
  const jobCount = state.shop.jobs.length;
  const job = transferId % jobCount;
  const isExpected = state.inTransit[job] && state.progress[job] === Math.floor(transferId / jobCount);
  if (isExpected) enqueueAtNextMachine(state, host, values, job);
  else host.redundant();
}

export function enqueueAtNextMachine(state: JobShopState, host: Host, values: Values, job: number): void {
  const next = nextOperation(state, job);
  if (next === undefined) return;
  state.inTransit[job] = 0;
  state.queuedAt[job] = host.now;
  state.queues[next.machine].push(job);
  host.log?.followed(machineAgent(host, next.machine), RULES.queue);
  broadcastQueueStatus(state, host, values, next.machine);
  requestDispatch(state, host);
}

/** Under the WINQ rule, a machine reports its queued work to all others whenever it changes. */
function broadcastQueueStatus(state: JobShopState, host: Host, { rule }: Values, machine: number): void {
  if (rule !== 'least-next' || !host.alive[machineAgent(host, machine)]) return;
  const { machines } = state.shop;
  const work = queuedWork(state, machine);
  const sender = machineAgent(host, machine);
  for (let other = 0; other < machines; other++) {
    // The sender's own machines need no message. Every other agent gets one: machines 0 to n − 1 have their agents' numbers.
    if (machineAgent(host, other) === sender) state.reportedWork[reportIndex(state, other, machine)] = work;
    else if (other < host.n) host.route(sender, other, QUEUE_STATUS, machine, work, STATUS_BYTES);
  }
}

/** Records a queue status for all the machines that the agent runs. */
export function onQueueStatus(
  state: JobShopState,
  host: Host,
  agent: number,
  machine: number,
  work: number,
): void {
  const { machines } = state.shop;
  for (let receiver = agent; receiver < machines; receiver += host.n)
    state.reportedWork[reportIndex(state, receiver, machine)] = work;
}

/** The scheduler sends a machine its job order, and retransmits until it arrives. */
export function sendSchedule(state: JobShopState, host: Host, { transport }: Values, machine: number): void {
  if (state.hasSchedule[machine]) return;
  const to = machineAgent(host, machine);
  const bytes = BYTES_PER_SCHEDULED_JOB * state.plannedOrders[machine].length;
  if (to === SCHEDULER || transport === 'at-once') onSchedule(state, host, machine);
  else if (host.alive[SCHEDULER]) host.route(SCHEDULER, to, SCHEDULE, machine, undefined, bytes);
  if (!state.hasSchedule[machine]) addEvent(state, host, retransmitTime(host), RESEND_SCHEDULE, machine);
}

export function onSchedule(state: JobShopState, host: Host, machine: number): void {
  state.hasSchedule[machine] = 1;
  requestDispatch(state, host);
}

/** When an agent crashes, the operations on its machines are aborted and must restart from the beginning. */
export function abortOperations(state: JobShopState, host: Host, agent: number): void {
  for (let machine = agent; machine < state.shop.machines; machine += host.n) {
    const job = state.currentJob[machine];
    if (job === NO_JOB) continue;
    releaseMachine(state, host, machine);
    state.queues[machine].unshift(job);
    state.interrupted += 1;
  }
}
