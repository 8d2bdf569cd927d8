/**
 * The life cycle of a call between services:
 *
 * 1. A client's request starts a call to each entry service (`openRequest`).
 * 2. The caller sends an attempt to one of the service's replicas (`sendAttempt`).
 * 3. The replica queues the attempt as a job (`onRequest`), which station.ts serves.
 * 4. After its own work, the job calls its downstream services (`onWorkDone`), and replies when they have.
 * 5. After a failure or a timeout the caller may retry (`retryOrFail`). Otherwise the call ends (`finishCall`).
 *
 * A call from the client, or from an agent to itself, needs no message. A `task` is the client's request, and each
 * of its steps is the work of one service. callLimits.ts has the bulkheads and the retry budget.
 */
import { NO_AGENT } from '../../../contract/host.ts';
import type { Task } from '../../../contract/task.ts';
import { createTimeQueue, enqueue } from '../../../math/timeQueue.ts';
import { sampleBackoff } from '../../remedies/shared/backoff.ts';
import { popDueTimer } from '../../remedies/shared/timers.ts';
import { breakersAllow, updateBreakers } from './breaker.ts';
import { entrySteps, isOptional, NO_STEPS, nextSteps, serviceOfStep, WHOLE_TASK } from './callGraph.ts';
import {
  clearInFlight,
  earnRetryToken,
  hasRetriesLeft,
  isBulkheadFull,
  markInFlight,
  mayRetry,
  spendRetryToken,
  usesRetries,
} from './callLimits.ts';
import { RULES } from './explanation.ts';
import { createJob, drawErrors, drawsCrash } from './jobs.ts';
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
import { countFlow } from './recentFlows.ts';
import { addRequest, closeRequest } from './requests.ts';
import { traceWork } from './requestScene.ts';
import {
  type Call,
  CALL_TIMER,
  type CallResult,
  CLIENT,
  type Deployment,
  type Job,
  NO_JOB,
  queueOwner,
  RESTART_TIMER,
} from './state.ts';
import { admitJob } from './station.ts';

type Outcome = 'succeeded' | 'failed';

// The caller sends a call.

export function openRequest(deployment: Deployment, task: Task): void {
  const steps = entrySteps(task, deployment.isMonolith);
  addRequest(deployment, task, steps.length);
  countFlow(deployment, 'arrived');
  for (const step of steps) startCall(deployment, task, step, NO_JOB, CLIENT);
}

function startCall(
  deployment: Deployment,
  task: Task,
  step: number,
  parentJobId: number,
  caller: number,
): void {
  const { state, host } = deployment;
  const service = serviceOfStep(task, step, state.serviceCount);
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
    callee: NO_AGENT,
    sentAt: host.now,
  };
  state.calls.set(call.id, call);
  earnRetryToken(deployment, call);
  sendAttempt(deployment, call);
}

/** Sends the call's next attempt. It fails at once if it is blocked or the service has no live replica. */
function sendAttempt(deployment: Deployment, call: Call): void {
  call.attempt += 1;
  call.sentAt = deployment.host.now;
  if (isBulkheadFull(deployment, call) || !breakersAllow(deployment, call)) {
    deployment.state.shortCircuits += 1;
    retryOrFail(deployment, call, null);
    return;
  }
  const excludedAgents = call.task.without;
  const callee = chooseReplica(deployment, call.service, excludedAgents);
  if (callee < 0) {
    const ok = false;
    updateBreakers(deployment, call, ok);
    retryOrFail(deployment, call, null);
  } else sendToReplica(deployment, call, callee);
}

function sendToReplica(deployment: Deployment, call: Call, callee: number): void {
  const { state, host } = deployment;
  const { caller } = call;
  host.log?.followed(caller, RULES.route);
  state.attempts += 1;
  if (call.attempt > 1) state.retries += 1;
  const request = state.requests.get(call.task.serial);
  if (request) request.attempts += 1;

  markInFlight(deployment, call);
  call.callee = callee;
  startTimeout(deployment, call);

  if (caller === CLIENT || caller === callee) onRequest(deployment, callee, caller, call.id, call);
  else {
    const payload: RequestPayload = { task: call.task, step: call.step, attempt: call.attempt };
    host.route(caller, callee, REQUEST, call.id, payload, MESSAGE_BYTES);
  }
}

// The callee serves an attempt.

/** Queues an attempt as a job at the callee, or rejects it if the queue is full. */
export function onRequest(
  deployment: Deployment,
  agent: number,
  caller: number,
  callId: number,
  payload: RequestPayload,
): void {
  const { state, host } = deployment;
  const job = createJob(deployment, agent, caller, callId, payload);
  state.offeredSeconds[serviceOfStep(job.task, job.step, state.serviceCount)] += job.work;
  host.log?.followed(agent, RULES.admit);
  if (admitJob(deployment, agent, job)) return;
  state.rejected += 1;
  job.failed = true;
  job.isUnserved = true;
  reply(deployment, job);
}

/** After a job's own work, calls its downstream services, or replies if there are none. */
export function onWorkDone(deployment: Deployment, job: Job): void {
  const { values, host } = deployment;
  const { task, step } = job;
  if (host.log) traceWork(deployment, job);
  if (drawsCrash(deployment, job)) {
    crashOnJob(deployment, job);
    return;
  }
  // A monolith does all steps in one job, so it calls no other service.
  const next = step === WHOLE_TASK ? NO_STEPS : nextSteps(task, step);
  if (next.length === 0) {
    if (values.failing > 0) drawErrors(deployment, job);
    reply(deployment, job);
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
  onJobLost(deployment, job);
}

/** Ends a job and sends its result to the caller. `retrySeconds` is the time that its own calls lost. */
function reply(deployment: Deployment, job: Job, retrySeconds = 0): void {
  const { state, host } = deployment;
  const { agent, caller, callId, attempt, serviceSeconds, queueSeconds, isDegraded, isUnserved } = job;
  const result: CallResult = { serviceSeconds, queueSeconds, retrySeconds, isDegraded, isUnserved };
  state.jobs.delete(job.id);
  host.log?.followed(agent, RULES.reply);
  const outcome = job.failed ? 'failed' : 'succeeded';
  if (caller === CLIENT || caller === agent) onAttemptEnded(deployment, callId, attempt, outcome, result);
  else host.route(agent, caller, REPLY, pack(callId, attempt, !job.failed), result, MESSAGE_BYTES);
}

// The caller handles the end of an attempt.

/** `value` is the reply's call id, attempt and success, as `pack` combines them. */
export function onReply(deployment: Deployment, value: number, result: CallResult): void {
  const outcome = unpackFlag(value) ? 'succeeded' : 'failed';
  onAttemptEnded(deployment, unpackCallId(value), unpackAttempt(value), outcome, result);
}

/** The job's agent has crashed, which its caller sees at once as a broken connection. */
export function onJobLost(deployment: Deployment, { callId, attempt }: Job): void {
  onAttemptEnded(deployment, callId, attempt, 'failed', null);
}

/** `result` is null if no reply came. */
function onAttemptEnded(
  deployment: Deployment,
  callId: number,
  attempt: number,
  outcome: Outcome,
  result: CallResult | null,
): void {
  const { state, host } = deployment;
  const call = state.calls.get(callId);
  // The caller has already given up on this attempt.
  if (call === undefined || call.attempt !== attempt || !call.isInFlight) {
    host.redundant();
    return;
  }
  reportAttempt(deployment, call, outcome);
  if (outcome === 'succeeded') finishCall(deployment, call, outcome, result);
  else retryOrFail(deployment, call, result);
}

/** Ends the attempt in flight and reports its outcome to the mitigations. */
function reportAttempt(deployment: Deployment, call: Call, outcome: Outcome | 'timedOut'): void {
  const { state, host } = deployment;
  const ok = outcome === 'succeeded';
  clearInFlight(deployment, call);
  // The quarantine mitigation sets `without`, the agents to avoid, and needs each callee's outcome in return.
  if (call.task.without) state.judged.push({ agent: call.callee, right: Number(ok), wrong: Number(!ok) });
  const wasAnswered = outcome !== 'timedOut';
  host.waited(call.caller, call.callee, host.now - call.sentAt, wasAnswered);
  updateBreakers(deployment, call, ok);
}

/** After a failed attempt, retries if the retry limit and budget allow it, and otherwise fails the call. */
function retryOrFail(deployment: Deployment, call: Call, result: CallResult | null): void {
  const { values, host } = deployment;
  const isRetried = mayRetry(deployment, call);
  if (call.caller === CLIENT && hasRetriesLeft(deployment, call))
    countFlow(deployment, isRetried ? 'retried' : 'refused');
  if (!isRetried) {
    finishCall(deployment, call, 'failed', result);
    return;
  }
  host.log?.followed(call.caller, RULES.retry);
  spendRetryToken(deployment, call);
  if (values.backoffSeconds === 0) sendAttempt(deployment, call);
  else
    setCallTimer(
      deployment,
      call,
      sampleBackoff(host.moduleRandom, values.backoffSeconds, call.attempt),
      'backoff',
    );
}

/**
 * Passes a call's result to its parent job or, for a client's call, to the request. The failure of an optional
 * step only degrades the response. Of parallel calls, the last to end is on the critical path, so only its
 * times count.
 */
function finishCall(deployment: Deployment, call: Call, outcome: Outcome, result: CallResult | null): void {
  const { state, host } = deployment;
  state.calls.delete(call.id);
  const parent =
    call.parentJobId === NO_JOB ? state.requests.get(call.task.serial) : state.jobs.get(call.parentJobId);
  if (parent === undefined) return;
  parent.pendingCalls -= 1;
  if (outcome === 'succeeded') parent.isDegraded ||= result?.isDegraded === true;
  else if (isOptional(call.task, call.step)) parent.isDegraded = true;
  else {
    parent.failed = true;
    parent.isUnserved ||= result?.isUnserved ?? true;
  }
  if (parent.pendingCalls > 0) return;

  const retrySeconds = secondsLostToRetries(call, result, host.now);
  const isRequest = 'openedAt' in parent;
  if (isRequest) {
    closeRequest(deployment, parent, result, retrySeconds);
    return;
  }
  parent.serviceSeconds += result?.serviceSeconds ?? 0;
  parent.queueSeconds += result?.queueSeconds ?? 0;
  reply(deployment, parent, retrySeconds);
}

/** Without a reply, all of the call's time was lost. With one, the time before its last attempt was. */
function secondsLostToRetries(call: Call, result: CallResult | null, now: number): number {
  if (result === null) return now - call.startedAt;
  return call.sentAt - call.startedAt + result.retrySeconds;
}

// Timeouts and backoff.

/** All calls share one queue of timers, and the module's CALL_TIMER is set for the earliest. */
function setCallTimer(
  { state, host }: Deployment,
  call: Call,
  seconds: number,
  kind: 'timeout' | 'backoff',
): void {
  const key = pack(call.id, call.attempt, kind === 'backoff');
  const isEarliest = enqueue(state.callTimers, host.now + seconds, key);
  if (isEarliest) host.after(NO_AGENT, CALL_TIMER, seconds);
}

/** The timeout counts from when the attempt was sent. Mitigations may adapt it. */
function startTimeout(deployment: Deployment, call: Call): void {
  const { host, values } = deployment;
  if (values.timeoutSeconds === 0 || !usesRetries(deployment, call)) return;
  const seconds = host.timeout(call.caller, call.callee, values.timeoutSeconds);
  setCallTimer(deployment, call, Math.max(0, seconds - (host.now - call.sentAt)), 'timeout');
}

/** After a live change, gives every attempt in flight the present timeout, and scales what is left of each backoff. */
export function resetCallTimers(deployment: Deployment, backoffFactor: number): void {
  const { state, host } = deployment;
  const { keys, times } = state.callTimers;
  state.callTimers = createTimeQueue();
  host.cancel(NO_AGENT, CALL_TIMER);
  for (const [index, key] of keys.entries()) {
    const call = state.calls.get(unpackCallId(key));
    if (call && unpackFlag(key) && call.attempt === unpackAttempt(key))
      setCallTimer(deployment, call, Math.max(0, times[index] - host.now) * backoffFactor, 'backoff');
  }
  for (const call of state.calls.values()) if (call.isInFlight) startTimeout(deployment, call);
}

/** Handles the earliest timer: either a backoff has elapsed or an attempt has timed out. */
export function onCallTimer(deployment: Deployment): void {
  const { state, host } = deployment;
  const key = popDueTimer(state.callTimers, host, CALL_TIMER);
  const call = state.calls.get(unpackCallId(key));
  // Timers are never cancelled, so the call may have ended or gone on to another attempt.
  if (key < 0 || call === undefined || call.attempt !== unpackAttempt(key)) return;
  const isBackoff = unpackFlag(key);
  if (isBackoff) sendAttempt(deployment, call);
  else if (call.isInFlight) {
    host.log?.followed(call.caller, RULES.timeout);
    state.timeouts += 1;
    reportAttempt(deployment, call, 'timedOut');
    retryOrFail(deployment, call, null);
  }
}
