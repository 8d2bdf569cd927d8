// A replica executes committed batches in the order of their sequence numbers, and replies to their clients.
// A request's own `sequence` is a different number, which counts the requests of one client.

import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { corruptResult } from '../shared/adversary.ts';
import { findPosition } from '../shared/executed.ts';
import { type Batch, mixDigest, type Request } from '../shared/requests.ts';
import { unicast } from '../shared/send.ts';
import { takeCheckpoint } from './checkpoints.ts';
import { checkExecuted } from './invariants.ts';
import { REPLY, VOTE_BYTES } from './messages.ts';
import { startViewChangeTimer, stopViewChangeTimer } from './replica.ts';
import type { Pbft } from './rules.ts';
import type { LogEntry } from './state.ts';

/** Executes committed batches in order, stopping at the first gap. */
export function executeReady(pbft: Pbft, agent: number): void {
  for (;;) {
    const next = findExecutable(pbft, agent);
    if (!next?.commitCertificate) return;
    execute(pbft, agent, next.sequence, next.commitCertificate.batch);
  }
}

/** The committed entry that the replica may execute next, if there is one. */
function findExecutable({ state, rules }: Pbft, agent: number): LogEntry | undefined {
  const { log, lastExecuted } = state.replicas[agent];
  const successor = log.get(lastExecuted + 1);
  let next = successor?.commitCertificate ? successor : undefined;
  // The standard rules never allow a gap. A mutation test does, to show that the invariant checks notice it.
  const maySkipGap = !next && rules.mayExecute(lastExecuted, lastExecuted + 2);
  if (maySkipGap) next = findLowestCommitted(log, lastExecuted);
  return next && rules.mayExecute(lastExecuted, next.sequence) ? next : undefined;
}

function findLowestCommitted(log: Map<number, LogEntry>, lastExecuted: number): LogEntry | undefined {
  let lowest: LogEntry | undefined;
  for (const entry of log.values()) {
    if (entry.commitCertificate === null || entry.sequence <= lastExecuted) continue;
    if (lowest === undefined || entry.sequence < lowest.sequence) lowest = entry;
  }
  return lowest;
}

/** Executes a batch, replies to its clients and takes a checkpoint when one is due. */
export function execute(pbft: Pbft, agent: number, sequence: number, batch: Batch): void {
  const { state, rules, values } = pbft;
  const replica = state.replicas[agent];
  replica.lastExecuted = sequence;
  replica.stateDigest = mixDigest(replica.stateDigest, batch.digest);
  const firstPosition = replica.commandCount;
  const newRequests: Request[] = [];
  for (const request of batch.requests) {
    const key = requestKey(request.client, request.sequence);
    replica.pendingRequests.delete(key);
    if (!rules.executeOnce(replica.sessions, request.client, request.sequence)) continue;
    newRequests.push(request);
    replica.commandCount += 1;
  }
  checkExecuted(pbft, agent, sequence, batch, replica.commandCount, replica.stateDigest);
  newRequests.forEach((request, i) => {
    pbft.host.committed(agent, firstPosition + i, request.command);
    sendReply(pbft, agent, request, firstPosition + i);
  });
  if (newRequests.length > 0) replica.backoffExponent = 0;
  // The timer waits for the request in `timerKey`. Once that has been executed, it starts again for the next one.
  // Between views (not `active`), it is waiting for the new-view message instead.
  if (replica.active && replica.timerKey !== null && !replica.pendingRequests.has(replica.timerKey)) {
    stopViewChangeTimer(pbft, agent);
    startViewChangeTimer(pbft, agent);
  }
  if (sequence % values.checkpointPeriod === 0) takeCheckpoint(pbft, agent, sequence);
}

/** The result of a request is its position in the total order. `via` is the agent at which its client submitted it. */
function sendReply(pbft: Pbft, agent: number, { client, sequence, via }: Request, result: number): void {
  const { view } = pbft.state.replicas[agent];
  const payload = Object.freeze({
    view,
    key: requestKey(client, sequence),
    result: corruptResult(pbft.host, agent, result),
  });
  unicast(pbft, agent, via, REPLY, payload, VOTE_BYTES);
}

/** A reply is resent only for a request that was executed within this many checkpoint periods. */
const REPLY_LOOKBACK_CHECKPOINTS = 64;

/** Replies again to a request that has been executed. Returns false if it has not. */
export function resendReply(pbft: Pbft, agent: number, request: Request): boolean {
  const { state, values } = pbft;
  const { sessions, lastExecuted } = state.replicas[agent];
  if (!wasApplied(sessions, request.client, request.sequence)) return false;
  // The paper caches the last reply to each client. Here the result is looked up in the recent batches.
  const oldestSequence = lastExecuted - REPLY_LOOKBACK_CHECKPOINTS * values.checkpointPeriod;
  const position = findPosition(state.history, request, oldestSequence, lastExecuted);
  if (position !== undefined) sendReply(pbft, agent, request, position);
  return true;
}
