/** The record of a client's request, from its arrival to its answer. calls.ts makes the calls in between. */
import type { Answer, Task } from '../../../contract/task.ts';
import { LATE, RIGHT, WRONG } from '../../../contract/work.ts';
import { NO_STEPS } from './callGraph.ts';
import { countFlow } from './recentFlows.ts';
import { NO_WORK, traceEnd } from './requestScene.ts';
import { type CallResult, type Deployment, NO_DEPLOY, type OpenRequest } from './state.ts';

/** Records a new request, which stays open until its `pendingCalls` have ended. */
export function addRequest({ state, host }: Deployment, task: Task, pendingCalls: number): void {
  state.latestTask = task;
  state.requests.set(task.serial, {
    task,
    work: NO_WORK,
    openedAt: host.now,
    pendingCalls,
    attempts: 0,
    failed: false,
    isDegraded: false,
    isUnserved: false,
    // The activity log sees a request as a task with one step that depends on nothing.
    logId: host.log?.pieces([NO_STEPS]) ?? -1,
  });
}

/** Answers a request. `result` and `retrySeconds` are those of its last call, which set its latency. */
export function closeRequest(
  deployment: Deployment,
  request: OpenRequest,
  result: CallResult | null,
  retrySeconds: number,
): void {
  const { state, host } = deployment;
  const { task } = request;
  const right = !request.failed;
  state.requests.delete(task.serial);
  state.completed += 1;
  if (right) state.succeeded += 1;
  if (state.deploying !== NO_DEPLOY) {
    state.completedInDeploy += 1;
    if (request.failed) state.failedInDeploy += 1;
  }
  logOutcome(deployment, request);

  const service = result?.serviceSeconds ?? 0;
  const queueing = result?.queueSeconds ?? 0;
  const network = Math.max(0, host.now - request.openedAt - service - queueing - retrySeconds);
  const answer: Answer = {
    serial: task.serial,
    right,
    partial: Number(right),
    turns: request.attempts,
    tokens: 0,
    isDegraded: request.isDegraded,
    isUnserved: request.isUnserved,
    latency: { service, queueing, network },
  };
  // The quarantine mitigation asks for each callee's results by setting `without`.
  if (task.without) answer.judged = state.judged.splice(0);
  if (request.failed) answer.cut = 'error';
  host.answer(answer);
}

function logOutcome(deployment: Deployment, request: OpenRequest): void {
  const { state, host } = deployment;
  if (!host.log) return;
  const timeliness = host.now <= request.task.deadline ? RIGHT : LATE;
  const outcome = request.failed ? WRONG : timeliness;
  host.log.recordResult(request.logId, outcome);
  countFlow(deployment, outcome === RIGHT ? 'inTime' : 'missed', Math.min(host.now, request.task.deadline));
  traceEnd(state, request, host.now, outcome);
}
