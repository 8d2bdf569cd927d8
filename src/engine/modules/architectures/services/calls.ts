import type { Answer, Task } from '../../../contract/task.ts';
import { LATE, RIGHT, WRONG } from '../../../contract/work.ts';
import { enqueue } from '../../../math/timeQueue.ts';
import { sampleBackoff } from '../../remedies/shared/backoff.ts';
import { hasCapacity } from '../../remedies/shared/capacity.ts';
import { popDueTimer } from '../../remedies/shared/timers.ts';
import { breakersAllow, updateBreakers } from './breaker.ts';
import { isOptional, NO_STEPS, nextSteps } from './callGraph.ts';
import { RULES } from './explanation.ts';
import { chooseReplica } from './loadBalancer.ts';
import {
  MESSAGE_BYTES,
  pack,
  REPLY,
  REQUEST,
  type RequestPayload,
  unpackAttempt,
  unpackCallId,
  unpackFlag,
} from './messages.ts';
import { NO_WORK, traceEnd, traceWork } from './requestScene.ts';
import {
  type Call,
  type CallResult,
  CLIENT,
  type Deployment,
  type Job,
  type OpenRequest,
  queueOwner,
} from './state.ts';
import { admitJob } from './station.ts';

/*
 * The life cycle of a call. A request starts a call to each entry service. A call makes one or more attempts,
 * each attempt becomes a job at a replica, and a finished job calls the downstream services before it
 * replies. Callers handle timeouts, retries, backoff, the retry budget, bulkheads and breakers.
 */

export const CALL_TIMER = 1;
export const RESTART_TIMER = 5;

/** Capacity of the retry budget's token bucket, which limits a burst of retries. */
const MAX_RETRY_TOKENS = 10;

/** Used in place of a callee when a bulkhead or breaker blocks the attempt. */
const SHORT_CIRCUITED = -2;

/** Starts a client request by calling every step that has no dependencies. */
export function openRequest(deployment: Deployment, task: Task): void {
  const { state, host, isMonolith } = deployment;
  // Step -1 stands for the whole task, which a monolith runs as one job.
  const entrySteps = isMonolith || task.steps.length === 0 ? [-1] : nextSteps(task, -1);
  state.latestTask = task;
  state.requests.set(task.serial, {
    task,
    work: NO_WORK,
    openedAt: host.now,
    pendingCalls: entrySteps.length,
    attempts: 0,
    failed: false,
    isDegraded: false,
    logId: host.log?.pieces([NO_STEPS]) ?? -1,
  });
  for (const step of entrySteps) startCall(deployment, task, step, 0, CLIENT);
}

function startCall(
  deployment: Deployment,
  task: Task,
  step: number,
  parentJobId: number,
  caller: number,
): void {
  const { state, host, values } = deployment;
  const service = step < 0 ? 0 : task.steps[step].skill % state.serviceCount;
  const call: Call = {
    id: state.nextId++,
    task,
    step,
    service,
    parentJobId,
    caller,
    startedAt: host.now,
    attempt: 0,
    isInFlight: false,
    callee: -1,
    sentAt: host.now,
  };
  state.calls.set(call.id, call);
  if (values.retryBudget > 0)
    state.retryTokens[service] = Math.min(MAX_RETRY_TOKENS, state.retryTokens[service] + values.retryBudget);
  sendAttempt(deployment, call);
}

/** Sends the call's next attempt. It fails at once if it is blocked or the service has no live replica. */
function sendAttempt(deployment: Deployment, call: Call): void {
  const { state, host, values, isMonolith } = deployment;
  const { service, caller } = call;
  call.attempt += 1;
  call.sentAt = host.now;
  const slot = bulkheadSlot(deployment, call);
  const isBulkheadFull = !isMonolith && !hasCapacity(values.bulkhead, state.callsInFlight[slot]);
  const callee =
    isBulkheadFull || !breakersAllow(deployment, call)
      ? SHORT_CIRCUITED
      : chooseReplica(deployment, service, call.task.without);
  if (callee < 0) {
    if (callee === SHORT_CIRCUITED) state.shortCircuits += 1;
    else updateBreakers(deployment, call, false);
    retryOrFinish(deployment, call, false, null);
    return;
  }
  host.log?.followed(caller, RULES.route);
  state.attempts += 1;
  if (call.attempt > 1) state.retries += 1;
  const request = state.requests.get(call.task.serial);
  if (request) request.attempts += 1;
  state.callsInFlight[slot] += 1;
  call.isInFlight = true;
  call.callee = callee;
  if (values.timeoutSeconds > 0 && canRetry(deployment, call))
    setCallTimer(deployment, call, host.patience(caller, callee, values.timeoutSeconds), false);
  if (caller === CLIENT || caller === callee) onRequest(deployment, callee, caller, call.id, call);
  else {
    const payload: RequestPayload = { task: call.task, step: call.step, attempt: call.attempt };
    host.route(caller, callee, REQUEST, call.id, payload, MESSAGE_BYTES);
  }
}

/** Queues an attempt as a job at the callee, or rejects it if the queue is full. */
export function onRequest(
  deployment: Deployment,
  agent: number,
  caller: number,
  callId: number,
  { task, step, attempt }: RequestPayload,
): void {
  const { state, host } = deployment;
  let work = 0;
  if (step >= 0) work = task.steps[step].work;
  else for (const part of task.steps) work += part.work;
  const job: Job = {
    id: state.nextId++,
    callId,
    attempt,
    agent,
    caller,
    task,
    step,
    work,
    arrivedAt: host.now,
    serviceSeconds: 0,
    queueSeconds: 0,
    isInCriticalSection: false,
    lockRequestedAt: 0,
    pendingCalls: 0,
    failed: false,
    isDegraded: false,
  };
  state.offeredSeconds[step < 0 ? 0 : task.steps[step].skill % state.serviceCount] += work;
  host.log?.followed(agent, RULES.admit);
  if (admitJob(deployment, agent, job)) return;
  state.rejected += 1;
  job.failed = true;
  reply(deployment, job, 0);
}

/** After a job's own work, calls its downstream services, or replies if there are none. */
export function onWorkDone(deployment: Deployment, job: Job): void {
  const { values, host } = deployment;
  const { task, step } = job;
  if (host.log) traceWork(deployment, job);
  const ranLastStep = step < 0 || step === task.steps.length - 1;
  if (values.crashing > 0 && ranLastStep && host.dice.uniform() < values.crashing) {
    crashOnJob(deployment, job);
    return;
  }
  const next = step < 0 ? NO_STEPS : nextSteps(task, step);
  if (next.length === 0) {
    if (values.failing > 0) drawErrors(deployment, job);
    reply(deployment, job, 0);
    return;
  }
  host.log?.followed(job.agent, RULES.callNext);
  job.pendingCalls = next.length;
  for (const nextStep of next) startCall(deployment, task, nextStep, job.id, job.agent);
}

/** A bug in the last step crashes the machine that runs it, together with whatever else that machine holds. */
function crashOnJob(deployment: Deployment, job: Job): void {
  const { state, host, values, isPooled } = deployment;
  const agent = isPooled ? queueOwner(deployment) : job.agent;
  state.jobs.delete(job.id);
  host.crash(agent);
  host.after(agent, RESTART_TIMER, values.deploySeconds);
  onAttemptEnded(deployment, job.callId, job.attempt, false, null);
}

/** Each leaf of the call graph can fail. A monolith runs them all, and survives an error in an optional one. */
function drawErrors({ host, values }: Deployment, job: Job): void {
  const { task } = job;
  if (job.step >= 0 || task.steps.length === 0) {
    job.failed = host.dice.uniform() < values.failing;
    return;
  }
  for (let step = 0; step < task.steps.length; step++) {
    if (nextSteps(task, step).length > 0 || host.dice.uniform() >= values.failing) continue;
    if (isOptional(task, step)) job.isDegraded = true;
    else job.failed = true;
  }
}

/** Ends a job and sends its result to the caller. `retrySeconds` is the time that its own calls lost. */
function reply(deployment: Deployment, job: Job, retrySeconds: number): void {
  const { state, host } = deployment;
  const { agent, caller, callId, attempt, serviceSeconds, queueSeconds, isDegraded } = job;
  const result: CallResult = { serviceSeconds, queueSeconds, retrySeconds, isDegraded };
  state.jobs.delete(job.id);
  host.log?.followed(agent, RULES.reply);
  if (caller === CLIENT || caller === agent) onAttemptEnded(deployment, callId, attempt, !job.failed, result);
  else host.route(agent, caller, REPLY, pack(callId, attempt, !job.failed), result, MESSAGE_BYTES);
}

export function onReply(deployment: Deployment, value: number, result: CallResult): void {
  onAttemptEnded(deployment, unpackCallId(value), unpackAttempt(value), unpackFlag(value), result);
}

/** Handles the end of an attempt, unless it has already timed out. `result` is null if the callee crashed. */
export function onAttemptEnded(
  deployment: Deployment,
  callId: number,
  attempt: number,
  ok: boolean,
  result: CallResult | null,
): void {
  const { state, host } = deployment;
  const call = state.calls.get(callId);
  if (call === undefined || call.attempt !== attempt || !call.isInFlight) {
    host.redundant();
    return;
  }
  reportAttempt(deployment, call, ok, true);
  retryOrFinish(deployment, call, ok, result);
}

/** Frees an attempt's bulkhead slot and reports its outcome to the mitigations. */
function reportAttempt(deployment: Deployment, call: Call, ok: boolean, gotReply: boolean): void {
  const { state, host } = deployment;
  clearInFlight(deployment, call);
  // The quarantine mitigation asks for results by setting `without`.
  if (call.task.without) state.judged.push({ agent: call.callee, right: Number(ok), wrong: Number(!ok) });
  host.waited(call.caller, call.callee, host.now - call.sentAt, gotReply);
  updateBreakers(deployment, call, ok);
}

/** Whether the caller uses timeouts and retries. For external clients this is optional. */
const canRetry = ({ values }: Deployment, call: Call): boolean =>
  call.caller !== CLIENT || values.clientRetries;

const bulkheadSlot = ({ state, host }: Deployment, { caller, service }: Call): number =>
  (caller === CLIENT ? host.n : caller) * state.serviceCount + service;

/** Marks the current attempt as ended and frees its bulkhead slot. */
export function clearInFlight(deployment: Deployment, call: Call): void {
  call.isInFlight = false;
  deployment.state.callsInFlight[bulkheadSlot(deployment, call)] -= 1;
}

/** Retries a failed attempt if the retry limit and budget allow it, and otherwise ends the call. */
function retryOrFinish(deployment: Deployment, call: Call, ok: boolean, result: CallResult | null): void {
  const { state, values, host } = deployment;
  const shouldRetry =
    !ok &&
    call.attempt <= values.retries &&
    canRetry(deployment, call) &&
    (values.retryBudget === 0 || state.retryTokens[call.service] >= 1);
  if (!shouldRetry) {
    finishCall(deployment, call, ok, result);
    return;
  }
  host.log?.followed(call.caller, RULES.retry);
  if (values.retryBudget > 0) state.retryTokens[call.service] -= 1;
  if (values.backoffSeconds === 0) sendAttempt(deployment, call);
  else setCallTimer(deployment, call, sampleBackoff(host.dice, values.backoffSeconds, call.attempt), true);
}

/**
 * Passes a call's result to its parent job or, for a client's call, to the request. The failure of an optional
 * step only degrades the response. Of parallel calls, the last to end is on the critical path, so only its
 * times count.
 */
function finishCall(deployment: Deployment, call: Call, ok: boolean, result: CallResult | null): void {
  const { state, host } = deployment;
  state.calls.delete(call.id);
  const parent =
    call.parentJobId > 0 ? state.jobs.get(call.parentJobId) : state.requests.get(call.task.serial);
  if (parent === undefined) return;
  parent.pendingCalls -= 1;
  if (ok) parent.isDegraded ||= result?.isDegraded === true;
  else if (isOptional(call.task, call.step)) parent.isDegraded = true;
  else parent.failed = true;
  if (parent.pendingCalls > 0) return;

  const retrySeconds =
    result === null ? host.now - call.startedAt : call.sentAt - call.startedAt + result.retrySeconds;
  if ('openedAt' in parent) {
    closeRequest(deployment, call.task, parent, result, retrySeconds);
    return;
  }
  parent.serviceSeconds += result?.serviceSeconds ?? 0;
  parent.queueSeconds += result?.queueSeconds ?? 0;
  reply(deployment, parent, retrySeconds);
}

function closeRequest(
  { state, host }: Deployment,
  task: Task,
  request: OpenRequest,
  result: CallResult | null,
  retrySeconds: number,
): void {
  const { serial } = task;
  const right = !request.failed;
  state.requests.delete(serial);
  state.completed += 1;
  if (state.deploying >= 0) {
    state.completedInDeploy += 1;
    state.failedInDeploy += right ? 0 : 1;
  }
  if (host.log) {
    const timeliness = host.now <= task.deadline ? RIGHT : LATE;
    const outcome = right ? timeliness : WRONG;
    host.log.handedIn(request.logId, outcome);
    traceEnd(state, request, host.now, outcome);
  }
  const service = result?.serviceSeconds ?? 0;
  const queueing = result?.queueSeconds ?? 0;
  const network = Math.max(0, host.now - request.openedAt - service - queueing - retrySeconds);
  const answer: Answer = {
    serial,
    right,
    partial: Number(right),
    turns: request.attempts,
    tokens: 0,
    isDegraded: request.isDegraded,
    latency: { service, queueing, network },
  };
  if (task.without) answer.judged = state.judged.splice(0);
  if (!right) answer.cut = 'error';
  host.answer(answer);
}

function setCallTimer({ state, host }: Deployment, call: Call, seconds: number, isBackoff: boolean): void {
  const key = pack(call.id, call.attempt, isBackoff);
  if (enqueue(state.callTimers, host.now + seconds, key)) host.after(-1, CALL_TIMER, seconds);
}

/** Handles the earliest timer: either a backoff has elapsed or an attempt has timed out. */
export function onCallTimer(deployment: Deployment): void {
  const { state, host } = deployment;
  const key = popDueTimer(state.callTimers, host, CALL_TIMER);
  const call = state.calls.get(unpackCallId(key));
  if (key < 0 || call === undefined || call.attempt !== unpackAttempt(key)) return;
  const isBackoff = unpackFlag(key);
  if (isBackoff) sendAttempt(deployment, call);
  else if (call.isInFlight) {
    host.log?.followed(call.caller, RULES.timeout);
    state.timeouts += 1;
    reportAttempt(deployment, call, false, false);
    retryOrFinish(deployment, call, false, null);
  }
}
